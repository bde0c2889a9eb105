import { greatest, groups, max, maxIndex, range } from "d3-array";
import { isMemberOf } from "../result/component-id.ts";
import { LAG_MIN_MS } from "../result/derived/lag-min.ts";
import { isOn } from "../result/figures/budget-figures.ts";
import type { Result } from "../result/result.ts";
import type { Span } from "../result/span.ts";
import { constant, type SourcedNumber, sumAt } from "../result/text/message.ts";
import { setReplicasOf } from "./set-replicas.ts";
import { levelsOf, overlaps, type Values } from "./strips/columns.ts";

/** The lag of the replica that is furthest behind [ms]. */
interface ReplicaLag {
  /** Undefined for the replicas of all sets together. */
  readonly database: string | undefined;
  readonly values: Values;
  readonly peak: SourcedNumber;
}

/** The lag that charts show for each named database, and for the sets. */
export function replicaLagsOf(result: Result): ReplicaLag[] {
  const databaseOf = (part: string) =>
    Object.keys(result.databases ?? {}).find((name) => isMemberOf(part, name));
  // The budget `lag` counts replicas that are down, too, and the chart must show what missed it.
  const isLagMissed = result.goals?.some((goal) => goal.isKept === false && isOn(goal, "replica lag"));
  const outages = new Map(isLagMissed ? [] : setReplicasOf(result).map((one) => [one.id, one.outages]));
  return groups(Object.keys(result.series.parts.replicas ?? {}), databaseOf).map(([database, parts]) => {
    const lags = parts.map((part) => servingLag(result, part, outages.get(part)));
    const windows = range(max(lags, (lag) => lag.values.length) ?? 0);
    const values = windows.map((w) => max(lags, (lag) => lag.values[w]) ?? null);
    const worst = maxIndex(values);
    const slowest = greatest(lags, (lag) => lag.values[worst] ?? -1);
    return { database, values, peak: slowest ? sumAt(result, ...slowest.path, worst) : constant(0) };
  });
}

/** A replica's lag while it serves reads. It serves none from the start of an outage until it has caught up. */
function servingLag(result: Result, replica: string, outages: readonly Span[] = []) {
  const { lagMaxMs, lagMs = [] } = result.series.parts.replicas?.[replica] ?? {};
  // Some runs record the lag only at the end of each window.
  const recorded = lagMaxMs ?? lagMs;
  const recoveryMs = sumAt(result, "scenario", "resolved", "sets", "storage", "recovery").value;
  const values = levelsOf(result, recorded).map((window, w) => {
    const catchUpMs = (lagMs[w - 1] ?? 0) > LAG_MIN_MS.replica ? recoveryMs : 0;
    const isDown = outages.some(({ fromMs, toMs }) => overlaps(window, { fromMs, toMs: toMs + catchUpMs }));
    return isDown ? null : recorded[w];
  });
  return { values, path: ["series", "parts", "replicas", replica, lagMaxMs ? "lagMaxMs" : "lagMs"] as const };
}
