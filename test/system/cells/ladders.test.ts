import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { eventsOf, expectWithin, notedKeys, runOf, system, TWO_REGIONS } from "./systems.ts";

const WEB = "ladder-in-a-service";
const SHORT = ["run.to=12s", "budgets=[]"];
const takers = async (name: string, ...set: string[]) =>
  eventsOf(await runOf(name, ...SHORT, ...set), "rung")
    .flatMap(({ state, part }) => (state === "up" ? part : []))
    .sort();

test.each([
  [WEB, "services", ["services.web.queue=10k"]],
  ["ladder-drops-a-call", "services", []],
  ["rung-for-the-database", "sets", []],
])("in %s a rung ends the overload", async (name, where, set) => {
  const { goals, ladder, totals } = await runOf(
    name,
    "run.to=40s",
    "budgets.0.when={from: 20s, to: 40s}",
    ...set,
  );
  expect(goals?.[0]).toMatchObject({ value: 1, isKept: true });
  expect(ladder).toMatchObject([{ where, taken: 1 }]);
  expectWithin(
    Math.max(...Object.values(totals).map(({ answered }) => answered.degraded)),
    3000,
    ladder?.[0]?.requests ?? 0,
  );
});

const withPart = (work: string) => `services.web.does=[logic: 1ms, {part: ranking, does: [${work}]}]`;

test.each([
  ["api", "call: api", "services.api={servers: {us: 1}, threads: 9, cores: 1, does: [logic: 12ms]}"],
  ["db", "call: db/rank", "databases.db={primary: us-a, cores: 1, reads: {rank: [logic: 12ms]}}"],
  ["jobs", "publish: jobs", "queues.jobs={in: [eu-a], consumers: 1, serviceTime: 12ms}"],
  ["sets", "write: 1", "sets.storage.commits=40/s"],
])("the ladders of both regions see the load of %s", async (watched, work, part) => {
  const set = [...TWO_REGIONS, part, withPart(work), "services.web.threads=1k"];
  expect(await takers(WEB, ...set, `ladder.rungs.0.watches=${watched}`)).toEqual([
    "eu services",
    "us services",
  ]);
  expect(await takers(WEB, ...set)).toEqual([]);
});

test("a region that is cut off sees its own calls fail, but not the load beyond the cut", async () => {
  const set = [
    ...TWO_REGIONS,
    "services.api={servers: {us: 1}, threads: 9, cores: 1, does: [logic: 25ms]}",
    withPart("call: api"),
    "services.web.calls.api={timeout: 200ms}",
    "ladder.rungs.0.watches=api",
    "faults=[{kind: cutLine, line: sea, at: 0s}]",
  ];
  expect(await takers(WEB, ...set)).toEqual(["us services"]);
  expect(await takers(WEB, ...set, "ladder.rungs.0.also=[{trigger: failures, on: 50%, off: 5%}]")).toContain(
    "eu services",
  );
});

const FAILURES = "failures, on: 50%, off: 5%";

test.each([
  ["failures: 100%", FAILURES, ["services.web.calls.api.breaker={inARow: 3}"]],
  ["failures: 100%", FAILURES, ["traffic.load=0.02", "ladder.every=100ms"]],
  ["frozen: true", "queueWait, on: 200ms, off: 10ms", []],
  ["frozen: true", "queueDepth, on: 10, off: 1", []],
])("a rung sees a service with %s by its %s %j", async (how, trigger, more) => {
  const set = [
    "services.api={threads: 9, does: [logic: 1ms]}",
    withPart("call: api"),
    "ladder.rungs.0.watches=api",
    `ladder.rungs.0.also=[{trigger: ${trigger}}]`,
    ...more,
  ];
  expect(await takers(WEB, ...set)).toEqual([]);
  expect(await takers(WEB, ...set, `faults=[{kind: grayService, service: api, ${how}, at: 3s}]`)).toEqual([
    "main services",
  ]);
});

test("only the cell that is slow gives up its part", async () => {
  const result = await runOf(
    WEB,
    ...SHORT,
    "sets.count=4",
    "services.web.shards=sets",
    "services.web.servers=8",
    "faults=[{kind: grayService, service: web, shards: 1, slower: 4, at: 0s}]",
  );
  expect(result.ladder).toMatchObject([{ parts: 1 }]);
  expect(formOf(result).timeline).toContainEqual(
    expect.objectContaining({ event: "degradation", part: "set-00" }),
  );
  expectWithin(result.totals.feed?.answered.degraded, 130, 250);
});

test.each(["1", "{all: 1}"])(
  "the rungs of requests see the depth of their queue, with consumers: %s",
  async (consumers) => {
    const set = [
      "sets.count=2",
      `queues.jobs={consumers: ${consumers}, serviceTime: 40ms}`,
      "requests.vote.does=[logic: 1ms, {part: audit, does: [publish: jobs]}]",
      "ladder.rungs.0.also=[{trigger: queueDepth, on: 100, off: 10}]",
    ];
    expect(await takers("rung-for-the-database", ...set)).toEqual(["set-00", "set-01"]);
  },
);

test("operators take a rung of a service in one region", async () => {
  const byHand = "ladder.byHand=[{rung: no ranking, at: 1s, regions: [eu]}]";
  expect(await takers(WEB, ...TWO_REGIONS, withPart("read: 1"), byHand)).toEqual(["eu services"]);
});

test("each step around a request's parts is done once", async () => {
  const does =
    "[{part: a, does: [read: 1]}, read: 1, {part: tips, does: [read: 1, call: api/tips, read: 1]}, read: 1]";
  const { staleness, totals } = await runOf(
    "ladder-drops-a-call",
    ...SHORT,
    "traffic.load=0.1",
    `requests.home.does=${does}`,
  );
  expect(staleness.reads).toBe(5 * (totals.home?.offered ?? 0));
});

test("a rung that watches a part without a limit gets a note", () => {
  expect(notedKeys(WEB, "ladder.rungs.0.watches=sets")).toContain("ladder.rungs.0.on");
  expect(notedKeys(WEB)).not.toContain("ladder.rungs.0.on");
});

test.each([
  ["ladder.rungs.0.watches=wep", '"web"'],
  ["ladder.rungs.0.saves=10%", "no `saves` key"],
  ["services.app={threads: 1, does: [{part: ranking, does: [logic: 1ms]}]}", "web/ranking or app/ranking"],
])("%s is refused, and the message has %s", (set, words) => {
  expect(() => system(WEB, set)).toThrow(words);
});

test("a rule needs both thresholds of utilisation, or neither and another trigger", () => {
  const also = 'also: [{trigger: queueDepth, "on": 4, "off": 3}]';
  const withRule = (keys: string) => () =>
    system(WEB, `ladder.rungs=[{name: tips, gives: ${system(WEB).ladder.rungs[0]?.gives}, ${keys}}]`);
  expect(withRule(also)).not.toThrow();
  expect(withRule("also: []")).toThrow(".on");
  expect(withRule(`"on": 80%, ${also}`)).toThrow(".off");
  expect(withRule(`"off": 60%, ${also}`)).toThrow(".on");
});
