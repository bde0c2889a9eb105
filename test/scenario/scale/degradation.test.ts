import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/scale/scale-notes.ts";
import { web } from "../web.ts";

const traffic = (...levels: string[]) => `traffic.get.background=[{${levels.join("}, {")}}]`;

/** At 4,275/s, four sets are 70 % busy, and the rule acts at 80 %. The number of servers allows 1/4. */
const sets = (...set: string[]) =>
  web(
    "sets.count=4",
    "services.web={shards: sets, servers: 160, cores: 8, threads: 200, does: [logic: 60ms, {part: history, does: [logic: 150ms]}]}",
    'ladder={window: 2s, rungs: [{name: history, gives: web/history, "on": 80%, "off": 15%}]}',
    ...set,
  );

test.each<[string, number, string[]]>([
  ["a load just below the threshold", 1, [traffic("rate: 4275/s")]],
  ["that load before a spike", 1, [traffic("rate: 4275/s", "from: 15s, rate: 1700/s")]],
  ["that load and a long window", 4, [traffic("rate: 4275/s"), "ladder.window=1min"]],
  ["a load far below the threshold", 4, [traffic("rate: 3000/s")]],
  ["a spike far above the threshold", 4, [traffic("rate: 3000/s", "from: 15s, rate: 3000/s")]],
  [
    "a threshold only for waits",
    1,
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
  expect(coarsestScale(sets(...set))).toBe(k);
});

test("Chance does not crowd the users of a scaled run into one set.", async () => {
  const timesTriggered = async (rate: string) => {
    const small = ["services.web.servers=1280", "services.web.cores=1", "run.scale=1/32"];
    return (await run(sets(...small, traffic(rate)))).ladder?.[0]?.taken;
  };
  expect(await timesTriggered("rate: 4000/s")).toBe(0);
  expect(await timesTriggered("rate: 5500/s")).toBe(4);
});
