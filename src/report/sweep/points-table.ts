import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { figureText } from "../../result/text/figure-text.ts";
import type { ReportTable } from "../../result/text/report-table.ts";
import { clip } from "../../result/text/terminal-text.ts";
import { bestPoint } from "./best-point.ts";

const VALUE_MAX = 30;

/** A row for each point of a sweep, with the figures at some positions. */
export function pointsTable(result: SweepResult, shown: readonly number[]): ReportTable {
  const { plan, figures, points } = result;
  const best = bestPoint(result);
  return {
    caption: "Each combination of values (point), over all of its runs",
    columns: [...plan.axes, "runs", ...shown.map((at) => figures[at]?.id ?? "")],
    rows: points.map(({ figures: of, runs }, i) => [
      ...(plan.points[i]?.values ?? []).map((value) => clip(value, VALUE_MAX)),
      `${runs.filter(({ status }) => status === "done").length}/${runs.length}${i === best ? ", best" : ""}`,
      ...shown.map((at) => {
        const figure = of[at];
        const unit = figures[at]?.unit;
        return figure == null || unit === undefined ? "no data" : figureText(figure.estimate, unit);
      }),
    ]),
    marks: points.map((_, i) => (i === best ? { tone: "good" } : {})),
  };
}
