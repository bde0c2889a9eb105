import { figureText } from "../../result/text/figure-text.ts";
import type { CoarseScale } from "../../scenario/reasoning/scale/command-scale.ts";
import type { Verdict } from "./check-report.ts";

/**
 * A verdict from runs at a scale that is too coarse. Small pools lose requests only because of the scale, so a failure counts only if a run at
 * the deciding scale is beyond the limit, too.
 *
 * @param decisive the same budget, judged by one run at the deciding scale
 */
export function coarseVerdict(
  verdict: Verdict,
  { why, decidingK }: CoarseScale,
  decisive?: Verdict,
): Verdict {
  // Unlike an undecided budget, a budget without data always fails the check.
  if (verdict.verdict === "no data") return { ...verdict, why: `${verdict.why}; ${why}` };
  const open: Verdict = { ...verdict, verdict: "undecided", why };
  if (verdict.verdict !== "fail" || decisive === undefined || decisive.estimate === null) return open;
  const { estimate, unit, max, min, margin } = decisive;
  const run = `one run at the finer scale 1/${decidingK} gives ${figureText(estimate, unit, max, min)}`;
  if (decisive.verdict === "fail" || (margin ?? 0) < 0)
    return { ...verdict, why: `${run}, which misses the limit, too` };
  return { ...open, why: `${why}; ${run}, which is within the limit` };
}
