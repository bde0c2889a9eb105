import { expect, test } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { coarsestWithin, scaleLimits } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

const traffic = (...levels: string[]) => `traffic.get.background=[{${levels.join("}, {")}}]`;

/** At 4,275/s, four sets are 70 % busy, and the rule acts at 80 %. */
const sets = (...set: string[]) =>
  web(
    "sets.count=4",
    "services.web={shards: sets, servers: 160, cores: 8, threads: 200, does: [logic: 60ms, {part: history, does: [logic: 150ms]}]}",
    'ladder={window: 2s, rungs: [{name: history, gives: web/history, "on": 80%, "off": 15%}]}',
    ...set,
  );

const RANDOM = "services.web.does.1.share=99%";

test.each<[string, number, string[]]>([
  ["an even load just below the threshold", 14, [traffic("rate: 4275/s")]],
  ["a random load just below the threshold", 1, [RANDOM, traffic("rate: 4275/s")]],
  ["that load with batches of requests", 1, [traffic("rate: 4275/s"), "traffic.get.batch=5"]],
  ["a random load before a spike", 1, [RANDOM, traffic("rate: 4275/s", "from: 15s, rate: 1700/s")]],
  ["a random load and a long window", 13, [RANDOM, traffic("rate: 4275/s"), "ladder.window=1min"]],
  ["a load far below the threshold", 24, [RANDOM, traffic("rate: 3000/s")]],
  ["a spike far above the threshold", 24, [RANDOM, traffic("rate: 3000/s", "from: 15s, rate: 3000/s")]],
  [
    "a threshold only for waits",
    5,
    [
      traffic("rate: 4275/s"),
      'ladder.rungs=[{name: history, gives: web/history, also: [{trigger: queueWait, "on": 9ms, "off": 1ms}]}]',
    ],
  ],
  [
    "one shard just below the threshold",
    1,
    [traffic("rate: 3000/s"), "services.web.shards=4", "services.web.largest=38%"],
  ],
])("With a degradation rule, %s allows 1/%i.", (_, k, set) => {
  const limits = scaleLimits(sets(...set)).filter(([cause]) => cause.includes("degradation rule"));
  expect(coarsestWithin(limits)).toBe(k);
});

test("Chance does not crowd the users of a scaled run into one set.", async () => {
  const timesTriggered = async (rate: string) => {
    const small = ["services.web.servers=1280", "services.web.cores=1", "run.scale=1/32"];
    return (await run(sets(...small, traffic(rate)))).ladder?.[0]?.taken;
  };
  expect(await timesTriggered("rate: 4000/s")).toBe(0);
  expect(await timesTriggered("rate: 5500/s")).toBe(4);
});

/** A service whose 160 cores are saturated at 16,000/s, unless a rule turns its feature off. */
const withRule = (...set: string[]) =>
  web(
    "services.web={servers: 160, cores: 1, threads: 2000, does: [logic: {exponential: 4ms}, {part: extra, does: [logic: {exponential: 6ms}]}]}",
    'ladder={window: 2s, rungs: [{name: extra, gives: web/extra, "on": 80%, "off": 10%}]}',
    ...set,
  );

test.each([
  ["75 %", 0, "rate: 12000/s"],
  ["82 %", 1, "rate: 13120/s"],
])("At a load of %s, a rule for 80 % of the cores acts %i times with every seed.", async (_, times, rate) => {
  for (const seed of ["a", "b", "c"]) {
    const { ladder } = await run(withRule(traffic(rate)), { k: 160, seed });
    expect(ladder?.[0]?.taken).toBe(times);
  }
});

test.each([
  ["a lasting overload", "from: 10s, rate: 440/s"],
  ["a burst whose backlog keeps the cores busy", "from: 10s, to: 11s, rate: 2400/s"],
])("In %s, a rule acts at the same time as at 1/1.", async (_, spike) => {
  const scenario = withRule(
    "services.web.servers=40",
    "services.web.does=[logic: 1ms, {part: extra, does: [logic: 99ms]}]",
    "ladder.window=5s",
    traffic("rate: 160/s", spike),
  );
  const actsAtMs = async (k: number) =>
    (await run(scenario, { k })).timeline.find(({ kind }) => kind === "rung")?.atMs;
  const realMs = await actsAtMs(1);
  expect(realMs).toBeGreaterThan(13_000);
  expect(await actsAtMs(4)).toBe(realMs);
});
