import { sum } from "d3-array";
import { describe, expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { scenarioOf } from "./small-night.ts";

const SYSTEM = `
version: 1
name: a queue
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {get: {background: [{rate: 50/s}]}}
requests: {get: {does: [publish: q]}}
queues: {q: {consumers: 6}}
`;
const PLACED = "queues.q.in=[main-2, main-3]";
const QUEUES = [
  ["in each set", []],
  ["with places of its own", [PLACED]],
] as const;

const runWith = (...set: string[]) => run(scenarioOf(SYSTEM, set));
const offered = ({ totals }: Result) => totals.get?.offered ?? 0;
const answered = ({ totals }: Result) => totals.get?.answered.full ?? 0;
const published = ({ books }: Result) => books?.q?.published;
const worker = (does: string) => [`services.w={servers: 3, threads: 10, does: ${does}}`, "queues.q.calls=w"];
const databaseDown = (set: string) => `faults=[{kind: setDatabaseDown, set: ${set}, at: 0s}]`;
/** The share of all commits in each set. */
function commitShares({ series }: Result): number[] {
  const commits = Object.values(series.parts.sets ?? {}).map(({ commitsRps = [] }) => sum(commitsRps));
  return commits.map((own) => own / sum(commits));
}

describe.each(QUEUES)("The consumer of a queue %s", (_, queue) => {
  const consumed = (does: string, ...set: string[]) =>
    runWith("sets.count=4", ...queue, ...worker(does), ...set);

  test.each([
    ["the user's data", "[write: 1]", []],
    [
      "the user's data in another region",
      "[write: 1]",
      ["regions=[{id: main, users: 30%, campuses: [main-2, main-3]}, {id: far, users: 70%, campuses: [f]}]"],
    ],
    ["the only row", "[take: s]", ["items.s={count: 1, stock: 100k, turn: 1ms}"]],
    ["hot rows", "[write: s]", ["items.s={count: 1000, hot: {count: 1, share: 80%}, turn: 1ms}"]],
  ])("commits in the same sets as a request, for %s.", async (_, does, set) => {
    const ofRequests = commitShares(await consumed(does, ...set, "requests.get.does=[call: w]"));
    expect(ofRequests).toHaveLength(4);
    expect(commitShares(await consumed(does, ...set))).toEqual(
      ofRequests.map((share) => expect.closeTo(share, 1)),
    );
  });

  test("finds the rows of two items in their different sets.", async () => {
    const result = await consumed(
      "[write: a, write: b]",
      "items={a: {count: 1, turn: 1ms}, b: {count: 1, turn: 1ms}}",
    );
    expect(commitShares(result).sort()).toEqual([0, 0, 0.5, 0.5]);
  });

  test.each(["[keep: s]", "[write: other, keep: s]"])(
    "keeps the unit that its publisher has taken, with %s.",
    async (does) => {
      const result = await consumed(
        does,
        "items.other={count: 50, turn: 1ms}",
        "items.s={count: 100, stock: 100, hold: 10s}",
        "requests.get.does=[take: s, publish: q]",
      );
      expect(result.items?.s?.kept).toBe(offered(result));
    },
  );

  test("calls no external service while its data centre is isolated.", async () => {
    const lagMs = async (...faults: string[]) => {
      const { books } = await runWith(
        "traffic.get.background=[{to: 2s, rate: 50/s}]",
        "partners.p={serviceTime: 50ms}",
        `queues.q={consumers: 1, calls: p${queue.length === 0 ? "" : ", in: [main-1]"}}`,
        ...faults,
      );
      return books?.q?.lagMs?.max ?? 0;
    };
    const addedMs =
      (await lagMs("faults=[{kind: isolateCampus, idc: main-1, at: 3s, for: 15s}]")) - (await lagMs());
    expect(addedMs).toBeCloseTo(15_000, -3);
  });
});

describe.each(QUEUES)("A queue %s", (_, queue) => {
  const THREE = "then: [{request: put}, {request: put, after: 1s}, {request: other}]";
  const journey = (does: string) =>
    `requests={get: {does: [logic: 1ms], ${THREE}}, other: {does: [logic: 1ms], then: [request: put]}, put: {does: ${does}}}`;

  test.each([
    ["times: 1.4", 1.4, ["requests.get.does=[{publish: q, times: 1.4}]"]],
    [
      "times: 0.4 in a service",
      0.4,
      ["requests.get.does=[call: w]", "services.w={threads: 10, does: [{publish: q, times: 0.4}]}"],
    ],
    ["a feature", 0.3, ["requests.get.does=[{part: x, share: 30%, does: [publish: q]}]"]],
    ["a user's three requests of one type", 3, [journey("[publish: q]")]],
    [
      "such requests through a service",
      3,
      [journey("[call: w]"), "services.w={threads: 10, does: [publish: q]}"],
    ],
  ])("gets as many messages as the load estimate expects, with %s.", async (_, each, set) => {
    const scenario = scenarioOf(SYSTEM, [...queue, ...set]);
    const result = await run(scenario);
    expect(estimateLoad(scenario).queues.get("q")?.loads[0]?.rateRps).toBeCloseTo(50 * each);
    expect((published(result) ?? 0) / offered(result)).toBeCloseTo(each, 1);
  });

  test("gets no message from the retries of a user's requests of one type.", async () => {
    const slow = ["partners.p={serviceTime: 2s}", "client.retries=1", "requests.put.timeout=1s"];
    const result = await runWith(...queue, journey("[publish: q, call: p]"), ...slow);
    expect(result.totals.put?.answered.full).toBe(0);
    expect(published(result)).toBe(3 * answered(result));
  });
});

describe("A feature", () => {
  const SET_LOST = "faults=[{kind: loseIdc, idc: main-1, at: 0s}]";

  test.each([
    ["publish: q", "call: p", [PLACED, SET_LOST]],
    ["publish: q", "write: 1", [databaseDown("set-00")]],
    ["publish: q", "write: 1", []],
    ["call: p, publish: q", "write: 1", [databaseDown("set-00")]],
  ])("that all requests use equals its steps: [%s] before %s, with %j.", async (steps, next, set) => {
    const outcome = async (first: string) => {
      const { totals, books } = await runWith(
        "partners.p={serviceTime: 1ms}",
        `requests.get.does=[${first}, ${next}]`,
        ...set,
      );
      return { totals, books };
    };
    expect(await outcome(`{part: x, does: [${steps}]}`)).toEqual(await outcome(steps));
  });

  test("makes only the requests that use it depend on their set.", async () => {
    const result = await runWith(
      "requests.get.does=[{part: x, share: 10%, does: [write: 1]}]",
      SET_LOST,
      "access.failover=0s",
    );
    expect(answered(result) / offered(result)).toBeCloseTo(0.9, 1);
  });

  test.each([
    ["", ["mask"]],
    [", for: 10s", ["mask", "unmask"]],
  ])("whose write is skipped does not prove that a database works%s.", async (length, events) => {
    const { timeline } = await runWith(
      "run.to=60s",
      "sets.count=2",
      "traffic={get: {background: [rate: 200/s]}, put: {background: [rate: 100/s]}}",
      "requests={get: {home: new, does: [logic: 1ms, {part: x, share: 5%, does: [write: 1]}]}, put: {home: new, does: [write: 1]}}",
      `faults=[{kind: setDatabaseDown, set: set-00, at: 5s${length}}]`,
    );
    expect(timeline.map(({ kind }) => kind).filter((kind) => kind.endsWith("mask"))).toEqual(events);
  });
});
