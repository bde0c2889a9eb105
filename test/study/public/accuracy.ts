import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parse } from "csv-parse/sync";
import { median, quantileSorted } from "d3-array";
import { formatProblem, loadScenario, type Result, run } from "../../../src/index.ts";
import { putTable } from "../put-table.ts";

export const PAGE = fileURLToPath(new URL("../../../docs/evidence/public-data.md", import.meta.url));

/** Forecasts of one method, each beside the measured value. */
export interface Method {
  name: string;
  pairs: readonly (readonly [forecast: number, measured: number])[];
}

export function csvRows(file: string): Record<string, string>[] {
  return parse(readFileSync(new URL(file, import.meta.url)), { columns: true });
}

/** Runs a scenario that a study builds; relative names in it start in this folder. */
export async function simulate(scenario: object, seed = "1"): Promise<Result> {
  const loaded = loadScenario({ text: JSON.stringify(scenario), name: PAGE });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return run(loaded.scenario, { seed });
}

/** Writes how far each method is off into the table below a heading of this folder's page. */
export function publish(heading: string, methods: readonly Method[]): void {
  const percent = (share: number) => `${+(100 * share).toPrecision(2)} %`;
  const rows = methods.map(({ name, pairs }) => {
    const errors = pairs
      .map(([forecast, measured]) => Math.abs(forecast / measured - 1))
      .sort((a, b) => a - b);
    const half = median(errors);
    const most = quantileSorted(errors, 0.9);
    const worst = errors.at(-1);
    return `| ${name} | ${pairs.length} | ${[half, most, worst].map((error) => percent(error ?? 0)).join(" | ")} |`;
  });
  const table = [
    "| method | set-ups | median error | 90th percentile | largest error |",
    "| --- | --- | --- | --- | --- |",
    ...rows,
  ].join("\n");
  console.log(table);
  putTable(PAGE, heading, table);
}
