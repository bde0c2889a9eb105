import type { Baseline, BaselineFigure } from "../../../result/compare/baseline.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import type { Verdict } from "../check-report.ts";
import { figureKey } from "../figures-of-runs.ts";
import type { Earlier } from "./judge-increases.ts";
import { baselineFigures, isEarlierValue, isSameFigure } from "./measure.ts";

/**
 * The figures of a baseline next to the present figures. Budgets are matched by the measured figure, so they may have been renamed. A
 * new budget may match a standard figure.
 *
 * @param replications with the baseline's seeds, in its order
 */
export function sinceBaseline(baseline: Baseline, replications: readonly Replication[]): Earlier {
  const then = byKey(baseline.figures);
  const now = byKey(baselineFigures(replications));
  return {
    since: "since the baseline",
    whole: "the baseline",
    ofSeeds: (seeds) => `a baseline of ${seeds} seeds`,
    replications: [],
    pairOf: (budget, { id }) => {
      const own = now.get(figureKey("budgets", id));
      if (own === undefined) return undefined;
      const alike = baseline.figures.filter((figure) => isEarlierValue(figure, own));
      const earlier = alike.find((figure) => figure.id === id) ?? alike[0];
      if (earlier !== undefined) return { before: earlier, now: own, isExact: isSameFigure(earlier, own) };
      const standard = figureKey("figures", budget.inEveryRun ?? "");
      const [before, after] = [then.get(standard), now.get(standard)];
      if (before === undefined || after === undefined) return LACKING;
      const isExact = isSameFigure(before, after);
      // A standard figure leaves out losses, so for a budget that counts them it can only show that nothing has changed.
      return isExact || own.lossesCountAsMs === undefined ? { before, now: after, isExact } : LACKING;
    },
  };
}

/**
 * A verdict since a baseline of another minor version. A change beyond its limit may come from that version, so it does not fail. A budget
 * that misses its own `max` or `min` does so today, whatever the cause.
 */
export function acrossVersions(verdict: Verdict, { engine }: Baseline): Verdict {
  if (verdict.change === undefined || verdict.verdict !== "fail") return verdict;
  const why = `hongbao ${engine.version} wrote the baseline, so the cause may be the other version: regenerate the baseline, and review its changes`;
  return { ...verdict, verdict: "undecided", why };
}

const LACKING =
  "the baseline does not have this metric: the budget is new, counts errors differently, or had too few samples. To add it, run `hongbao baseline write`";

function byKey(figures: readonly BaselineFigure[]): Map<string, BaselineFigure> {
  return new Map(figures.map((figure) => [figureKey(figure.of, figure.id), figure]));
}
