import { fileURLToPath } from "node:url";
import { putTable } from "../put-table.ts";
import type { Measured } from "./measure.ts";
import type { Forecast } from "./predict.ts";
import type { Case } from "./real-system.ts";

const PAGE = fileURLToPath(new URL("../../../docs/evidence/test-systems.md", import.meta.url));
const FIGURES = ["answered", "p50", "p90", "p99"] as const;

interface Cell {
  text: string;
  /** Whether what was measured is near the predicted range, and near its middle; absent where nothing was measured. */
  near?: { range: boolean; middle: boolean };
}

/** Predicted beside measured, as far as it has been measured. */
export function tableOf(
  cases: readonly Case[],
  predicted: readonly Forecast[],
  measured: readonly Measured[],
): string {
  const rows = cases.flatMap(({ name }, i) =>
    Object.keys(predicted[i]?.[0] ?? {}).map((kind, j) => ({
      // The others were predicted from the light load.
      isPredicted: i > 0,
      head: `| ${j === 0 ? name : ""} | ${kind} |`,
      cells: FIGURES.map((figure): Cell => {
        const values = (predicted[i] ?? []).flatMap((figures) => figures[kind]?.[figure] ?? []);
        return compared(figure === "answered", values, measured[i]?.figures[kind]?.[figure]);
      }),
    })),
  );
  const judged = rows.flatMap(({ isPredicted, cells }) =>
    isPredicted ? cells.flatMap(({ near }) => near ?? []) : [],
  );
  const middle = judged.filter((near) => near.middle).length;
  const lateMs = Math.max(...measured.map((measured) => measured.lateMs)).toFixed(0);
  return [
    "| case | requests | availability [%] | p50 [ms] | p90 [ms] | p99 [ms] |",
    "| --- | --- | --- | --- | --- | --- |",
    ...rows.map(({ head, cells }) => `${head} ${cells.map(({ text }) => text).join(" | ")} |`),
    "",
    `As predicted: ${judged.filter((near) => near.range).length} of ${judged.length} values, ${middle} of them near the middle of the range. Measured on ${new Date().toISOString().slice(0, 10)}; 99 % of the requests were sent at most ${lateMs} ms late.`,
  ].join("\n");
}

/** What all seeds said, beside what was measured; bold if that is more than 2 points or a tenth off their range. */
function compared(isShare: boolean, values: readonly number[], real: number | undefined): Cell {
  if (values.length === 0) return { text: "" };
  const text = (value: number) => `${isShare ? +value.toFixed(1) : Math.round(value)}`;
  const least = Math.min(...values);
  const most = Math.max(...values);
  const range = text(least) === text(most) ? text(least) : `${text(least)}–${text(most)}`;
  if (real === undefined) return { text: `${range} / ?` };
  const isNear = (low: number, high: number) =>
    isShare ? real >= low - 2 && real <= high + 2 : real >= 0.9 * low && real <= 1.1 * high;
  const middle = (least + most) / 2;
  const near = { range: isNear(least, most), middle: isNear(middle, middle) };
  const both = `${range} / ${text(real)}`;
  return { text: near.range ? both : `**${both}**`, near };
}

/** Replaces the table below a heading of this folder's page, and the line after it. */
export function putOnPage(title: string, table: string): void {
  putTable(PAGE, title, table, true);
}
