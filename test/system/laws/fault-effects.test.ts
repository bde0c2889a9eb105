import { sum } from "d3-array";
import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { effectsUnder, festivalWith, STEADY, sizeOf } from "./spiky-festival.ts";

const CUT = "cutLine, line: main";
const HARMLESS = "grayService, service: account, delay: 1ms";
const CARRIER = "loseEntry, region: south, carrier: mobile";
const DATA_CENTRE = "loseIdc, idc: n2";
const SOUTHERN_SET = "loseServers, service: gift, cell: set-02";
const CONSUMERS = "stopConsumers, queue: credits";
const TIPS = "grayPartner, partner: tips, failures: 50%";
const SLOW_DATABASE = "grayService, service: db, slower: 4";

const fault = (keys: string, at: number, seconds = 15) => `{kind: ${keys}, at: ${at}s, for: ${seconds}s}`;

// The spike lasts from 30 s to 70 s.
test.each([
  [CUT, CONSUMERS],
  [HARMLESS, TIPS],
  [TIPS, HARMLESS],
  [CARRIER, DATA_CENTRE],
  [DATA_CENTRE, CUT],
  [SLOW_DATABASE, SOUTHERN_SET],
  [CONSUMERS, SLOW_DATABASE],
])(
  "Without a fault, each effect that was listed under it is smaller: %s, then %s.",
  async (first, second) => {
    const faults = [fault(first, 27), fault(second, 52)];
    const result = await festivalWith(faults);
    for (const place of faults.keys()) {
      const effects = effectsUnder(result, place);
      if (effects.length === 0) continue;
      const without = await festivalWith(faults.toSpliced(place, 1));
      for (const effect of effects)
        expect(sizeOf(without, effect), JSON.stringify({ place, effect })).toBeLessThan(
          sizeOf(result, effect),
        );
    }
  },
);

test.each([
  { keys: CONSUMERS, kind: "late" },
  { keys: "loseMessages, queue: credits, share: 30%", kind: "late" },
  { keys: SLOW_DATABASE, kind: "stale" },
  { keys: TIPS, kind: "degraded" },
  { keys: "grayService, service: gift, slower: 4", kind: "degraded" },
])("Without a spike, a fault owns nearly all of its effect: $keys.", async ({ keys, kind }) => {
  const result = await festivalWith([fault(keys, 33)], ...STEADY);
  const { books, series, totals } = result;
  const total = {
    late: (books?.credits?.late ?? 0) + (books?.credits?.missing ?? 0),
    stale: sum(series.parts.staleness?.all?.oldReads ?? []),
    degraded: sum(Object.values(totals), ({ answered }) => answered.degraded),
  }[kind];
  const listed = sum(effectsUnder(result, 0), (effect) => (effect.kind === kind ? effect.count : 0));
  expect(listed).toBeGreaterThan(0.9 * (total ?? 0));
  expect(listed).toBeLessThanOrEqual(total ?? 0);
});

test("During a spike, a fault owns the late messages and degraded responses that it adds.", async () => {
  const alone = await festivalWith([]);
  const result = await festivalWith([fault(CONSUMERS, 25), fault(TIPS, 45)]);
  const added = (result.books?.credits?.late ?? 0) - (alone.books?.credits?.late ?? 0);
  expect((effectsUnder(result, 0)[0]?.count ?? 0) / added).toBeCloseTo(1, 0);
  expect(effectsUnder(result, 1)).toMatchObject([{ kind: "degraded", of: "buy" }]);
});

test("A feature that operators turn off is no effect of a fault.", async () => {
  const byHand = "ladder.byHand=[{rung: history, at: 35s, for: 10s}]";
  expect(effectsUnder(await festivalWith([fault(DATA_CENTRE, 33)], ...STEADY, byHand), 0)).not.toContainEqual(
    expect.objectContaining({ kind: "degraded" }),
  );
});

test("Messages that wait in a lost data centre belong to its fault, and not to an earlier one in the other region.", async () => {
  const result = await festivalWith(
    [fault(CUT, 30, 26), fault(SOUTHERN_SET, 45, 26), fault(DATA_CENTRE, 50, 26)],
    "queues.credits.allowedLag=30s",
    "queues.credits.serviceTime=90ms",
    "traffic.give.background=[{rate: 10/s}, {from: 30s, to: 55s, rate: 45/s}]",
    "budgets=[{id: credited, figure: queueAge, queue: credits, max: 30s}]",
  );
  const late = [0, 1, 2].map((place) => effectsUnder(result, place).filter(({ kind }) => kind === "late"));
  expect(late).toMatchObject([[], [], [{ sets: ["set-01"], count: result.books?.credits?.late }]]);
  expect(result.goals?.[0]?.miss?.periods.flatMap(({ faults }) => faults)).toEqual([2]);
});

test("Stale reads stay with the fault of their replicas when another component fails.", async () => {
  const result = await festivalWith([fault(SLOW_DATABASE, 20, 30), fault(TIPS, 25)], ...STEADY);
  const stale = [0, 1].map((place) => effectsUnder(result, place).some(({ kind }) => kind === "stale"));
  expect(stale).toEqual([true, false]);
});

test("Each fault of a set's replicas has the lag of that set.", async () => {
  const slow = (set: string, lag: string) => `slowReplicas, sets: [${set}], replica: 2, lag: ${lag}`;
  const result = await festivalWith(
    [fault(slow("set-00", "3s"), 20), fault(slow("set-02", "9s"), 24)],
    ...STEADY,
  );
  const lags = formOf(result).timeline.flatMap(({ event, text }) =>
    event === "replicaLag" ? plainText(text) : [],
  );
  expect(new Set(lags).size).toBe(2);
});
