import { describe, expect, test } from "vitest";
import type { RequestTrace } from "../../../src/model/trace/story.ts";
import { TraceRecorder } from "../../../src/model/trace/story-book.ts";
import { recordTraces } from "../../../src/model/trace/witness.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { type Result, STEPS } from "../../../src/result/result.ts";
import { endings } from "../../../src/run/trace/wanted.ts";
import { runWorld, smallNight } from "./small-night.ts";

/** Every way to end: a cut line, a lost campus, a congested carrier, a gray set, sets too small for the load. */
const night = smallNight(
  "run.to=20:01",
  "sets.logic.serviceTime={constant: 60ms}",
  "client.timeout.wifi=2s",
  `faults=[
    {kind: cutLine, line: sz-sh-main, at: "20:00:30", for: 10s},
    {kind: loseIdc, idc: sh-2, at: "20:00:50", for: 5s},
    {kind: congestCarrier, carrier: telecom, region: sz, capacity: 60%, at: "20:00:20", for: 30s, loss: 30%},
    {kind: setDatabaseDown, set: set-03, at: "20:00:40", for: 10s}]`.replaceAll("\n", " "),
);
const quiet = encodeResult(runWorld(night).result);

const sum = (counts: Record<string, number>) =>
  Object.values(counts).reduce((total, count) => total + count, 0);

const GRAB = STEPS.indexOf("grab");

/** The night as these books follow it. */
function follow(...books: TraceRecorder[]): Result {
  const { result } = runWorld(night, {}, (world) => {
    for (const book of books) recordTraces(world, book);
  });
  for (const book of books) book.closeAll();
  return result;
}

/** All stories of each step. */
const all = STEPS.map(
  (_, step) => new TraceRecorder({ step, fromMs: 0, count: 1_000_000, accepts: () => true }),
);
const result = follow(...all);

test("tracing does not change the result", () => {
  expect(encodeResult(result) === quiet).toBe(true);
});

describe.each([...STEPS.entries()])("the stories of step %d, %s", (step, name) => {
  const book = all[step] as TraceRecorder;

  test("are those of all requests that the result counts, with the same endings", () => {
    const { answered, refused, failed, inFlight } = result.totals[name];
    const { k } = result.scale;
    expect(inFlight).toBe(0);
    expect(book.ended).toEqual({
      full: answered.full / k,
      degraded: answered.degraded / k,
      refused: sum(refused) / k,
      failed: sum(failed) / k,
    });
  });

  test("end with a word that `--ended` accepts", () => {
    const words = new Set(book.stories.flatMap(({ ending, because }) => [ending, because]));
    expect([...words].filter((word) => !endings(step).includes(word))).toEqual([]);
  });

  test("begin at a handset, end at it, and have no gap and no step back in between", () => {
    const stories = book.stories.slice(0, 2000);
    expect(stories.length).toBeGreaterThan(10);
    expect(stories.filter((story) => !isWhole(story))).toEqual([]);
  });

  test("pass the air both ways if they are answered", () => {
    const answered = book.stories.slice(0, 2000).filter(({ ending }) => ending === "full");
    const onAir = answered.map(({ hops }) => hops.filter(({ where }) => where === "air").length);
    expect(Math.min(...onAir)).toBeGreaterThanOrEqual(2);
  });
});

/** Sums of times are rounded. */
const GAP_MS = 1e-6;

function isWhole({ hops, beganMs, endedMs }: RequestTrace): boolean {
  if (hops[0]?.fromMs !== beganMs || endedMs <= beganMs) return false;
  if (hops.some(({ fromMs, toMs }) => fromMs > toMs + GAP_MS || fromMs < beganMs)) return false;
  const users = hops.filter(({ where }) => !where.includes("wallet")).sort((a, b) => a.fromMs - b.fromMs);
  let untilMs = beganMs;
  for (const { fromMs, toMs } of users) {
    if (fromMs <= endedMs && fromMs - untilMs >= GAP_MS) return false;
    untilMs = Math.max(untilMs, toMs);
  }
  return true;
}

test("stories of requests that block a worker have no gap either, and include the wait for a worker", () => {
  const full = smallNight(
    "run.to=20:01",
    "access.servers=40",
    "access.blocking=true",
    "access.workers=40",
    "chain.calls.grab=friends",
    "services={friends: {threads: none, does: [wait: 2s]}}",
  );
  const books = ["shake", "grab"].map(
    (name) =>
      new TraceRecorder({
        step: STEPS.indexOf(name as "grab"),
        fromMs: 30_000,
        count: 1000,
        accepts: () => true,
      }),
  );
  runWorld(full, {}, (world) => {
    for (const book of books) recordTraces(world, book);
  });
  for (const { stories } of books) {
    expect(stories.filter((story) => !isWhole(story))).toEqual([]);
    expect(stories.some((story) => says(story, /access server|sz|sh/, /^all its workers are busy$/))).toBe(
      true,
    );
  }
});

test("only the requested number of first stories is kept, and tracing stops when no earlier story can follow", () => {
  const failed = all[GRAB]?.stories.filter(({ ending }) => ending === "failed") ?? [];
  expect(failed.length).toBeGreaterThan(5);
  const few = new TraceRecorder({
    step: GRAB,
    fromMs: 0,
    count: 5,
    accepts: ({ ending }) => ending === "failed",
  });
  follow(few);
  expect(few.isFull).toBe(true);
  expect(few.stories).toHaveLength(5);
  for (const story of few.stories) expect(failed).toContainEqual(story);
});

test("the story of a request names the breaker that stopped its call, and the answer that the user got", () => {
  const parted = smallNight(
    "run.to=20:01",
    "network.breakers={window: 1s, minCalls: 5}",
    'faults=[{kind: partitionRegions, between: [sz, sh], at: "20:00:30", for: 20s}]',
  );
  const book = new TraceRecorder({
    step: GRAB,
    fromMs: 30_000,
    count: 20,
    accepts: ({ because }) => because === "later",
  });
  runWorld(parted, {}, (world) => recordTraces(world, book));
  expect(book.stories).toHaveLength(20);
  for (const story of book.stories) {
    expect(says(story, /^access server$/, /^does not call set-\d\d: its circuit breaker is open$/)).toBe(
      true,
    );
    expect(says(story, /^client$/, /^is asked to come back later$/)).toBe(true);
    expect(story.sets).toEqual([]);
  }
});

/** Sets are dealt over the three campuses of either city in turn. */
const cityOf = (set: string) => (Number(set.slice(-2)) % 6 < 3 ? "sz" : "sh");
const says = (story: RequestTrace, where: RegExp, what: RegExp) =>
  story.hops.some((hop) => where.test(hop.where) && what.test(hop.what));

describe("a call to a set of the other city", () => {
  const stories = all[GRAB]?.stories ?? [];
  const abroad = stories.filter(
    ({ region, sets }) => sets.length === 1 && cityOf(sets[0] as string) !== region,
  );

  test("names the lines over which the call and its answer went", () => {
    const answered = abroad.filter(({ ending }) => ending === "full");
    expect(answered.length).toBeGreaterThan(100);
    for (const { hops } of answered)
      expect(hops.filter(({ where }) => /^sz-sh-(main|backup) from/.test(where)).length).toBe(2);
  });

  test("names the line that lost it, and has no answer", () => {
    const swallowed = abroad.filter((story) => says(story, /^sz-sh-main from|^line$/, /is cut|was cut/));
    expect(swallowed.length).toBeGreaterThan(5);
    for (const story of swallowed) expect(says(story, /back at the edge/, /says/)).toBe(false);
  });
});

test("a story lists each remote operation, with its way over the line and back", () => {
  const afar = smallNight(
    "run.to=20:01",
    "chain.orders={logic: access, operations: 3}",
    "chain.connections=new",
  );
  const book = new TraceRecorder({
    step: GRAB,
    fromMs: 10_000,
    count: 20,
    accepts: ({ region, sets, ending }) =>
      ending === "full" && sets.length === 1 && cityOf(sets[0] as string) !== region,
  });
  runWorld(afar, {}, (world) => recordTraces(world, book));
  expect(book.stories).toHaveLength(20);
  for (const { hops } of book.stories) {
    const count = (what: RegExp): number => hops.filter((hop) => what.test(hop.what)).length;
    expect([
      count(/^opens a connection$/),
      count(/^asks for an operation/),
      count(/^queueing and propagation delay$/),
    ]).toEqual([1, 2, 8]);
    // A story has no gap: each hop begins where the one before ends.
    for (const [i, { fromMs }] of hops.slice(1).entries())
      expect(fromMs).toBeLessThanOrEqual((hops[i]?.toMs ?? 0) + 1e-6);
  }
});

test.each([
  ["in", /calls are lost/],
  ["out", /responses are lost/],
] as const)(
  "the story of a failed call names the campus that was cut off on its way %s",
  (direction, what) => {
    const cut = smallNight(
      "run.to=20:01",
      `faults=[{kind: cutOffCampus, idc: sz-2, direction: ${direction}, at: "20:00:40", for: 10s}]`,
    );
    const book = new TraceRecorder({
      step: GRAB,
      fromMs: 40_000,
      count: 20,
      accepts: ({ because }) => because === "call",
    });
    runWorld(cut, {}, (world) => recordTraces(world, book));
    expect(book.stories.length).toBeGreaterThan(5);
    for (const story of book.stories) {
      expect(says(story, /^sz-2$/, what)).toBe(true);
      expect(says(story, /back at the edge/, /says/)).toBe(false);
    }
  },
);
