/** What an *exact run*, a single run at 1/1, means for a verdict at a scale that hongbao chose. */
import { countText } from "../../result/number-text.ts";
import { figureText } from "../../result/text/figure-text.ts";
import type { Verdict } from "./check-report.ts";

/** Requests at 1/1, warm-up included: a run of up to `always` confirms every check, and a check spends at most `all`. */
export const EXACT_REQUESTS = { always: 20_000_000, all: 200_000_000 };

/** How a verdict at a chosen scale relates to 1/1. */
export type Standing =
  | { readonly kind: "estimate" | "confirmed" | "cutShort" }
  /** It is in doubt, but another budget fails the check at any scale. */
  | { readonly kind: "besideMiss" }
  /** It is in doubt at the scale 1/k, and an exact run would be too large. */
  | { readonly kind: "tooLarge"; readonly k: number }
  /** The exact run disagrees, and no further runs at 1/1 are made. */
  | { readonly kind: "contradicted"; readonly exact: Verdict | undefined }
  /** It is from as many runs at 1/1 as a check may make. `passesAt` is the scale of an estimate that passes. */
  | { readonly kind: "outOfRuns"; readonly passesAt: number | undefined };

/** Whether two verdicts are on the same limit. A budget may also limit several kinds of change. */
export const isSameLimit = (a: Verdict, b: Verdict): boolean =>
  a.id === b.id && a.change === b.change && a.unit === b.unit && a.max === b.max;

export const includesLimit = (verdicts: readonly Verdict[], verdict: Verdict): boolean =>
  verdicts.some((one) => isSameLimit(one, verdict));

/**
 * Whether an exact run says the same as the scaled runs. It has no interval, so its value counts.
 *
 * @param exact the verdicts of that run on the same limit: one, and one more for each end of a `workRange`
 */
export function agrees({ verdict, margin }: Verdict, exact: readonly Verdict[]): boolean {
  if (exact.length === 0) return false;
  if (verdict === "pass") return exact.every(isWithinLimit);
  if (verdict === "fail") return exact.every((one) => one.verdict === "fail" || (one.margin ?? 0) < 0);
  // More runs decide nothing about work that is left open at both scales.
  return verdict === "undecided" && margin === null && exact.every((one) => one.margin === null);
}

/** A metric that keeps getting worse has no margin. */
export const isWithinLimit = ({ verdict, margin }: Verdict): boolean =>
  verdict === "pass" || (verdict === "undecided" && margin !== null && margin >= 0);

/** The verdict that counts. It says whether 1/1 has confirmed it. */
export function withStanding<Of extends Verdict>(scaled: Of, standing: Standing): Of {
  const isDecided = scaled.verdict === "pass" || scaled.verdict === "fail";
  const withheld = (why: string): Of => ({ ...scaled, verdict: "undecided", why, isConfirmed: false });
  switch (standing.kind) {
    case "confirmed":
      return { ...scaled, isConfirmed: true };
    case "outOfRuns":
      return withheld(outOfRunsText(scaled.replications, standing.passesAt));
    case "cutShort":
      if (scaled.verdict === "pass") return withheld(CUT_SHORT);
      break;
    case "besideMiss":
      if (scaled.verdict === "pass") return withheld(BESIDE_MISS);
      break;
    case "tooLarge":
      if (isDecided) return withheld(tooLargeText(standing.k));
      break;
    case "contradicted":
      if (isDecided) return withheld(contradictedText(readingText(standing.exact)));
      break;
    case "estimate":
  }
  return { ...scaled, isConfirmed: false };
}

export const CUT_SHORT = "the check ended before it could confirm this estimate at 1/1";

const BESIDE_MISS =
  "the error of the scale could decide this. It is confirmed at 1/1 once no other budget is missed by far";

const LIMIT = `a check simulates at most ${countText(EXACT_REQUESTS.all)} requests at 1/1`;

/** How to do without runs at 1/1, in a file that hongbao gave the scale 1/k. */
const acceptText = (k: number): string =>
  k === 1 ? "Use --scale 1/1 to decide" : `To accept the estimate, add \`scale: 1/${k}\` to \`run\``;

export const tooLargeText = (k: number): string =>
  `the error of the scale could decide this, and ${LIMIT}. ${acceptText(k)}`;

export const contradictedText = (reading: string): string =>
  `a run at 1/1 ${reading}, which contradicts this estimate. Use --scale 1/1 to decide`;

const outOfRunsText = (runs: number, passesAt: number | undefined): string =>
  `${runs} runs do not decide this, and ${LIMIT}. Use --scale 1/1 for more runs${passesAt === undefined ? "" : `. ${acceptText(passesAt)}`}`;

function readingText(exact: Verdict | undefined): string {
  if (exact === undefined || exact.estimate === null) return "has no value";
  const value = `gives ${figureText(exact.estimate, exact.unit, exact.max, exact.min)}`;
  return exact.margin === null ? `${value} and leaves work open` : value;
}
