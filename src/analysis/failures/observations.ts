import { range, sum } from "d3-array";
import { loadLabel, rowLabel } from "../../findings/first-screen/words.ts";
import type { FailureRow } from "../../result/ask/failures.ts";
import { calleeOf } from "../../result/component-id.ts";
import { saturatedBottlenecks } from "../../result/parts/bottlenecks.ts";
import { FULL, type PartLoad, partLoads, wasOverflowing } from "../../result/parts/part-loads.ts";
import { utilisationRows, type Values } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { ofWindows } from "../experiment/window-budgets.ts";

/** What a failure's run shows once failovers have had time to act. No outcome depends on it. */
export function observationsOf(
  result: Result,
  baseline: Result,
  settled: Span,
): Pick<FailureRow, "observed" | "budgets"> {
  const { fromMs, partWindowMs } = result.series;
  const windows = range(
    Math.ceil((settled.fromMs - fromMs) / partWindowMs),
    Math.floor((settled.toMs - fromMs) / partWindowMs),
  );
  const observed = [
    ...silentServices(result, baseline, windows).map((name) => ({ state: "down" as const, name })),
    ...newBottlenecks(result, baseline, windows).map((name) => ({ state: "saturated" as const, name })),
  ];
  const goals = ofWindows(result.goals ?? [], "settled");
  return {
    ...(observed.length > 0 && { observed }),
    budgets: goals.map(({ id, text, unit, value, min, max, errorsCountAsMs }) => ({
      id,
      text,
      unit,
      value,
      min,
      max,
      ...(errorsCountAsMs !== undefined && { errorsCountAsMs }),
    })),
  };
}

/** A utilisation is a difference of sums, so that of an idle service may be slightly above 0. */
const ROUNDING_ERROR = 1e-9;

/** The services, or their shards, that are called but do no work. */
function silentServices(result: Result, baseline: Result, windows: readonly number[]): string[] {
  const isPositive = (values: Values = []) => sum(windows, (window) => values[window]) > ROUNDING_ERROR;
  const works = ({ series }: Result, part: string) =>
    isPositive(series.parts.services?.[part]?.threadsUtilisation);
  const { services = {}, calls = {} } = result.series.parts;
  const rows = utilisationRows(result, "services");
  const names = rows.flatMap((row) => {
    if (works(result, row.part) || !works(baseline, row.part)) return [];
    // Calls into a lost region never arrive, so only their callers count them.
    const isAllDown =
      !rows.some(({ name, part }) => name === row.name && works(result, part)) &&
      Object.entries(calls).some(
        ([call, { failShare }]) => calleeOf(call) === row.name && isPositive(failShare),
      );
    return isAllDown || isPositive(services[row.part]?.callsRps) ? rowLabel(result, row) : [];
  });
  return [...new Set(names)];
}

function newBottlenecks(result: Result, baseline: Result, windows: readonly number[]): string[] {
  // Refusals and drops prove nothing: they belong to the component, not to one of its resources.
  const isSaturated = (load: PartLoad) =>
    windows.some((window) => (load.full[window] ?? 0) > FULL || wasOverflowing(load, window));
  const usual = partLoads(baseline).filter(isSaturated);
  const names = saturatedBottlenecks(result)
    .map(({ load }) => load)
    .filter(
      (load) =>
        isSaturated(load) && !usual.some(({ kind, part }) => kind === load.kind && part === load.part),
    )
    .map((load) => `${loadLabel(result, load)} (${load.kind.what ?? load.kind.one})`);
  return [...new Set(names)];
}
