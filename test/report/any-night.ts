import * as fc from "fast-check";
import type { Incident, Result } from "../../src/result/result.ts";
import { HITS_NOTHING } from "../result/sample-result.ts";
import { fixtureResult } from "./fixture.ts";

const SECONDS = 1200;
const KINDS = ["cutLine", "setDatabaseDown", "congestCarrier", "stopConsumers", "a kind of tomorrow"];
const PARTS = [
  "sz-sh-main",
  "set-02",
  "sh/mobile",
  "wallet",
  "支付网关",
  "a part with quite a long name of its own",
];

/** Faults anywhere in the night, of any length, some of them found and gone round. */
const anyIncident = fc
  .record({
    kind: fc.constantFrom(...KINDS),
    part: fc.constantFrom(...PARTS),
    atMs: fc.integer({ min: 0, max: 1000 * (SECONDS - 700) }),
    lastsMs: fc.integer({ min: 1, max: 600_000 }),
    avoidedAfterMs: fc.option(fc.integer({ min: 0, max: 60_000 })),
  })
  .map(
    ({ lastsMs, ...of }): Incident => ({
      ...HITS_NOTHING,
      ...of,
      text: "broken",
      untilMs: of.atMs + lastsMs,
      foundAfterMs: null,
      recoveredAfterMs: null,
      returnedAfterMs: of.avoidedAfterMs === null ? null : lastsMs + 1000,
      touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0 },
      harm: {
        kind: "putOff",
        count: 50 * lastsMs,
        fromMs: of.atMs,
        windowMs: lastsMs,
        counts: [50 * lastsMs],
      },
      blast: null,
      survivors: null,
    }),
  );

/** Nights with some faults, in which any share of the requests was lost for some time. */
export const anyNight = fc
  .record({
    incidents: fc.array(anyIncident, { maxLength: 11 }),
    fromS: fc.integer({ min: 0, max: 900 }),
    lastsS: fc.integer({ min: 0, max: 600 }),
    share: fc.constantFrom(0, 0.001, 0.2, 1),
  })
  .map(({ incidents, fromS, lastsS, share }): Result => {
    const result = fixtureResult({ seconds: SECONDS, setCount: 4 });
    const { shake } = result.series.steps;
    const lostAt = shake.full.map((count, s) =>
      s >= fromS && s < fromS + lastsS ? Math.round(count * share) : 0,
    );
    const lost = lostAt.reduce((sum, count) => sum + count, 0);
    const full = shake.full.map((count, s) => count - (lostAt[s] ?? 0));
    const totals = {
      ...result.totals.shake,
      answered: { full: full.reduce((sum, count) => sum + count, 0), degraded: 0 },
      failed: { timeout: lost },
      refused: {},
    };
    return {
      ...result,
      incidents,
      timeline: [],
      totals: { ...result.totals, shake: totals },
      series: {
        ...result.series,
        steps: { ...result.series.steps, shake: { ...shake, full, failed: lostAt } },
      },
    };
  });
