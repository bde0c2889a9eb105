import { expect, test } from "vitest";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import type { Incident, Result } from "../../../src/result/result.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { HITS_NOTHING, sampleResult } from "../../result/sample-result.ts";

const SECONDS = 300;

/** Five minutes of shakes, a million a second, `answered` of them in each second. */
function night(answered: (second: number) => number, attempts = (_second: number) => 1): Result {
  const result = sampleResult({ timeline: [], incidents: [], ladder: [] });
  const per = (count: (second: number) => number) =>
    Array.from({ length: SECONDS }, (_, second) => Math.round(1e6 * count(second)));
  const none = per(() => 0);
  for (const step of Object.values(result.series.steps))
    for (const name of Object.keys(step) as (keyof typeof step)[]) step[name] = none;
  const full = per(answered);
  result.series.steps.shake = {
    offered: per(() => 1),
    attempts: per(attempts),
    full,
    degraded: none,
    refused: none,
    failed: full.map((count) => 1e6 - count),
    inFlight: none,
  };
  result.series.parts = {};
  result.clock = { ...result.clock, fromMs: 0, toMs: SECONDS * 1000, endedMs: SECONDS * 1000 };
  result.money = { ...result.money, lateCredits: 0, missingCredits: 0, rightAgainAtMs: 0 };
  return result;
}

const eventsIn = (result: Result) =>
  momentsOf(result).map(({ atMs, text, detail }) =>
    plainText([`${atMs / 1000} `, ...text, ...(detail.length === 0 ? [] : ["; ", ...detail])]),
  );

test("a run without events has no list of them", () => {
  expect(eventsIn(night(() => 1))).toEqual([]);
});

test("an overload is described step by step: saturated servers, retries, no answers, no recovery", () => {
  const result = night(
    (second) => (second < 60 ? 1 : second < 120 ? 0.5 : 0),
    (second) => (second < 90 ? 1 : 4),
  );
  const windows = Array.from({ length: SECONDS / 10 }, (_, w) => (w < 3 ? 0.9 : 1));
  const part = { utilisation: windows };
  result.series.parts = { clusters: { "sh-1/mobile": part, "sh-2/mobile": part } };
  expect(eventsIn(result)).toEqual([
    "30 all access clusters are saturated; 100 % busy",
    "60 88 % of shakes are errors until the end of the run",
    "90 clients retry; up to 4 attempts per new request",
    "120 almost no shakes get a response until 20:05:00",
    "300 shakes are still failing when the traffic ends",
  ]);
});

test("A single late loss after an outage does not mean that requests still fail.", () => {
  const result = night((second) => (second >= 280 && second < 290 ? 0.4 : second === 295 ? 0.9 : 1));
  // Ten simulated requests a second.
  expect(eventsIn({ ...result, scale: { ...result.scale, k: 1e5 } }).at(-1)).toBe(
    "290 nearly all requests succeed again",
  );
});

test("Failures that stop shortly before the traffic does have an end.", () => {
  // 27 simulated requests fail in ten seconds, and none in the last two.
  const result = night((second) => (second >= 288 && second < 298 ? 0.99 : 1));
  expect(eventsIn({ ...result, scale: { ...result.scale, k: 3700 } }).at(-1)).toBe(
    "298 nearly all requests succeed again",
  );
});

test("An overload has no end while a rare kind of request goes on failing.", () => {
  const endOf = (failsEach: number) => {
    const result = night((second) => (second >= 40 && second < 50 ? 0.9 : 1));
    const { shake } = result.series.steps;
    // One simulated request a second; of every 20, the last `failsEach` fail.
    const failed = shake.full.map((_, second) => (second % 20 >= 20 - failsEach ? 2e4 : 0));
    result.series.steps.send = {
      ...shake,
      offered: failed.map(() => 2e4),
      failed,
      full: failed.map((lost) => 2e4 - lost),
    };
    return eventsIn({ ...result, scale: { ...result.scale, k: 2e4 } }).at(-1);
  };
  expect(endOf(0)).toBe("50 nearly all requests succeed again");
  expect(endOf(5)).not.toContain("succeed");
});

test("a run that ends with unanswered requests counts them", () => {
  const result = night(() => 1);
  result.clock = { ...result.clock, toMs: 100_000 };
  const { shake } = result.series.steps;
  shake.inFlight = shake.inFlight.map((_, second) => (second === SECONDS - 1 ? 5e6 : 0));
  result.totals.shake.inFlight = 5e6;
  const end = "300 the run ends while 5 M requests are still waiting for a response";
  expect(eventsIn(result)).toContain(end);
  // Nothing has failed when the traffic ends in the last ten seconds.
  expect(eventsIn({ ...result, clock: { ...result.clock, toMs: 295_000 } })).toContain(end);
});

test("An action does not explain requests that were lost before it.", () => {
  const result = night(() => 0.9);
  const action = { kind: "action", part: "web", text: "6 servers", atMs: 6000 } as const;
  const events = (atMs: number) => eventsIn({ ...result, timeline: [{ ...action, atMs }] });
  expect(events(6000)[0]).toMatch(/^0 .* are errors/);
  expect(events(0)[0]).toBe("0 web: 6 servers");
});

test("a fault is listed with the users it hurt", () => {
  const line: Incident = {
    ...HITS_NOTHING,
    kind: "cutLine",
    part: "main",
    text: "line cut",
    atMs: 60_000,
    untilMs: 150_000,
    foundAfterMs: 3500,
    avoidedAfterMs: 4500,
    recoveredAfterMs: 6000,
    returnedAfterMs: null,
    touched: { requests: 1.1e6, membersUnseen: 0, attemptsWithoutAccess: 0 },
    blast: null,
    survivors: null,
  };
  const result = { ...night((second) => (second >= 60 && second < 66 ? 0.9 : 1)), incidents: [line] };
  expect(eventsIn(result)).toEqual([
    "60 the inter-region line main is cut for 1 min 30 s; calls of 1.1 M requests failed",
    "66 nearly all requests succeed again",
  ]);
  const later = { ...line, atMs: 200_000, untilMs: 210_000 };
  expect(eventsIn({ ...result, incidents: [line, later] }).map((text) => text.split(" ")[0])).toEqual([
    "60",
    "66",
    "200",
  ]);
});

test("simultaneous faults of a part share a line if they have the same name and end", () => {
  const figureOf = (kind: string, messagesLost: number, untilMs = 90_000): Incident => ({
    ...HITS_NOTHING,
    kind,
    part: "wallet",
    text: `${kind} (restart)`,
    name: "restart",
    atMs: 60_000,
    untilMs,
    foundAfterMs: null,
    avoidedAfterMs: null,
    recoveredAfterMs: null,
    returnedAfterMs: null,
    touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0, messagesLost },
    blast: null,
    survivors: null,
  });
  const lines = (...incidents: Incident[]) => eventsIn({ ...night(() => 1), incidents });
  expect(lines(figureOf("stopConsumers", 5e6), figureOf("loseMessages", 5e6))).toEqual([
    "60 queue wallet stops processing and loses messages for 30 s; about 5 million messages were lost on its links",
  ]);
  expect(lines(figureOf("stopConsumers", 5e6), figureOf("loseMessages", 5e6, 80_000))).toHaveLength(2);
});

test("events include the time from which no message of a custom queue was late", () => {
  const result = night(() => 1);
  const own = { published: 100, owed: 100, written: 100, missing: 0, rightAgainAtMs: 120_000 };
  const books = (late: number) => ({ wages: { ...result.books?.wallet, ...own, late } }) as Result["books"];
  result.steps = [{ name: "shake", core: true }];
  const { k } = result.scale;
  expect(eventsIn({ ...result, books: books(19 * k) })).toEqual([]);
  expect(eventsIn({ ...result, books: books(20 * k) })).toEqual(["120 the queue wages is on time again"]);
});

test("events include late credits if at least 20 were simulated, and the time from which all payments had arrived", () => {
  const late = (simulated: number) => {
    const result = night(() => 1);
    result.timeline = [{ atMs: 90_000, kind: "moneyWrong", part: "wallet", text: "late" }];
    result.money = { ...result.money, lateCredits: simulated * result.scale.k, rightAgainAtMs: 120_000 };
    return eventsIn(result);
  };
  expect(late(19)).toEqual([]);
  expect(late(20)).toEqual([
    "90 payments begin to lag; ~200 payments late",
    "120 all payments have reached the users' wallets",
  ]);
});
