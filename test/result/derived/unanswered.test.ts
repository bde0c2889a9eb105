import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { judgementOf } from "../../../src/findings/judgement.ts";
import {
  unansweredByWindow,
  unansweredForChart,
  unansweredRequests,
} from "../../../src/result/derived/unanswered.ts";
import type { Result } from "../../../src/result/result.ts";
import { sampleResult } from "../sample-result.ts";

/** Half of the shakes still waited when the run ended, which older releases left out of every share. */
function waiting(): Result {
  const result = sampleResult({ scale: { k: 1, notes: [] } });
  const { shake } = result.series.steps;
  Object.assign(shake, { offered: [500, 500], full: [250, 250], inFlight: [250, 500] });
  for (const name of ["degraded", "refused", "failed"] as const) shake[name] = [0, 0];
  Object.assign(result.totals.shake, {
    answered: { full: 500, degraded: 0 },
    refused: {},
    failed: {},
    inFlight: 500,
  });
  return result;
}

test("in a stored result, requests that still waited at the end count as unanswered", () => {
  const result = { ...waiting(), goals: [] };
  expect(unansweredRequests(result).value).toBe(500);
  expect(unansweredByWindow(result, "shake")).toEqual([0, 500]);
  expect(judgementOf(result).tone).toBe("bad");
  expect(formOf(result).lines).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ kind: "unanswered", count: 500, of: 1000 }),
      expect.objectContaining({ kind: "outage", isOpenEnded: true }),
    ]),
  );
});

test("requests that fail long after the traffic has ended are drawn at the time when their number grew", () => {
  const { clock, series } = waiting();
  const figureOf = (counts: object) => {
    const zeros = [0, 0, 0, 0, 0, 0];
    const shake = { ...series.steps.shake, refused: zeros, failed: zeros, full: zeros, ...counts };
    const toMs = series.fromMs + 240_000;
    return unansweredForChart(
      {
        complete: true,
        clock: { ...clock, toMs },
        series: { ...series, stepWindowMs: 60_000, steps: { ...series.steps, shake } },
      },
      "shake",
    );
  };
  const offered = [100, 100, 100, 100, 0, 0];
  // Five always wait for a moment, and are answered.
  const inFlight = [5, 5, 60, 115, 115, 0];
  expect(figureOf({ offered, inFlight, failed: [0, 0, 0, 0, 0, 115] })).toEqual([0, 0, 55, 60, 0, 0]);
  // A few who asked last are lost when they give up.
  expect(figureOf({ offered, inFlight: [5, 5, 5, 30, 30, 0], failed: [0, 0, 0, 0, 0, 30] })).toEqual([
    0, 0, 0, 0, 0, 30,
  ]);
});

test("a run that ends with owed money or unprocessed messages has no good verdict", () => {
  const result = sampleResult({ scale: { k: 1, notes: [] } });
  Object.assign(result.series.steps.shake, { refused: [0, 0], failed: [0, 0] });
  expect(judgementOf(result).tone).toBe("good");
  const money = { ...result.money, openedFen: 1e9, owedFen: 7.89e8, rightAgainAtMs: null };
  const owed = { ...result, money };
  expect(judgementOf(owed).tone).toBe("warn");
  expect(formOf(owed).notes[0]?.code).toBe("missing");
  const book = {
    ...(result.books?.wallet as NonNullable<Result["books"]>[string]),
    owed: 1000,
    written: 600,
    missing: 0,
  };
  const queued = { ...result, books: { mails: book } };
  expect(judgementOf(queued).tone).toBe("warn");
  expect(formOf(queued).notes[0]?.code).toBe("missing");
});
