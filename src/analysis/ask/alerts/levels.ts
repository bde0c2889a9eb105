import { range } from "d3-array";
import { isMemberNamed, withoutPlace } from "../../../result/component-id.ts";
import { actsOn, hasTrait } from "../../../result/fault-traits.ts";
import { scenarioList, scenarioValue } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { serversOf } from "../../../result/servers.ts";
import type { RecordedRun } from "./day.ts";
import type { LevelMetric } from "./metrics.ts";
import type { Reason } from "./reasons.ts";

/** Maximum number of parts with a series of their own: those with the highest values. */
const PARTS_MAX = 20;

/** Whether a fault can keep writes from arriving at a replica. */
const cutsReplication = (kind: string): boolean =>
  actsOn({ kind }, "line", "access", "dataCentre", "region") ||
  hasTrait({ kind }, "stops replica", "partitions replica");

/** The instances of named databases report a database's lag. The sets' replicas do so only in a scenario without such databases. */
const isOfDatabases = ({ lagOf }: LevelMetric, result: Result): boolean =>
  lagOf !== undefined && Object.keys(result.databases ?? {}).length > 0;

/** The parts with a level. */
export function partsOf(metric: LevelMetric, result: Result): string[] {
  if (isOfDatabases(metric, result)) return Object.keys(result.attempts?.replicas ?? {});
  const parts = result.series.parts[metric.family] ?? {};
  const highest = (part: string) =>
    Math.max(...(parts[part]?.[metric.metric] ?? []).map((value) => value ?? 0));
  const names = Object.keys(parts).filter((part) => parts[part]?.[metric.metric] !== undefined);
  // "wallet" is the sum of the queues "set-00/wallet", "set-01/wallet" ...
  const isSummed = (part: string) => names.some((sum) => part !== sum && isMemberNamed(part, sum));
  return names
    .filter((part) => !isSummed(part))
    .sort((a, b) => highest(b) - highest(a))
    .slice(0, PARTS_MAX);
}

/** A part's level, second by second; null while the part reports nothing. */
export function levelOf(metric: LevelMetric, part: string, run: RecordedRun): (number | null)[] {
  const { result } = run;
  const columns = result.series.parts[metric.family]?.[part] ?? {};
  const factor = factorOf(metric, part, result);
  if (isOfDatabases(metric, result)) {
    const ofAll = perSecond(columns.lagMaxMs, run);
    return (result.attempts?.replicas?.[part] ?? []).map((lagMs, second) =>
      lagMs === null ? null : factor * (metric.lagOf === "received" ? lagMs : (ofAll[second] ?? 0)),
    );
  }
  const values = perSecond(columns[metric.preferred ?? metric.metric] ?? columns[metric.metric], run);
  return values.map((value) => factor * (metric.isLimit ? 1 : value));
}

/** A column of a part's series, second by second. */
export function perSecond(
  column: readonly (number | null)[] = [],
  { result, seconds }: RecordedRun,
): number[] {
  const windowS = result.series.partWindowMs / result.series.stepWindowMs;
  return range(seconds).map(
    (second) => column[Math.min(column.length - 1, Math.floor(second / windowS))] ?? 0,
  );
}

/** Why a run does not show a level that these parts report; undefined if it does. */
export function whyUnknownLevel(
  name: string,
  metric: LevelMetric,
  parts: readonly string[],
  result: Result,
): Reason | undefined {
  const isCut = (result.incidents ?? []).some(({ kind }) => cutsReplication(kind));
  if (metric.lagOf !== undefined && !isOfDatabases(metric, result) && isCut)
    return { kind: "lag", what: name };
  const isUnknown = parts.some((part) => Number.isNaN(factorOf(metric, part, result)));
  return isUnknown ? { kind: "factor", what: String(metric.times) } : undefined;
}

/** A number, or the product of some keys of a service, such as "servers*threads"; NaN if a key has no fixed number. */
function factorOf({ times }: LevelMetric, part: string, result: Result): number {
  if (typeof times === "number") return times;
  const service = withoutPlace(part);
  const numberAt = (key: string) =>
    key === "servers"
      ? fixedServers(service, result)
      : Number(scenarioValue(result, "services", service, key));
  return times.split("*").reduce((product, key) => product * numberAt(key.trim()), 1);
}

/** The servers behind the only series of a service; NaN if their number changes, or if regions or shards have series of their own. */
function fixedServers(service: string, result: Result): number {
  const { count, scaling } = serversOf(result, service);
  const parts = Object.keys(result.series.parts.services ?? {}).filter(
    (part) => withoutPlace(part) === service,
  );
  const isResized = scenarioList(result, "actions").some(
    ({ set, off }) => off !== true && set === `services.${service}.servers`,
  );
  return scaling !== undefined || isResized || parts.length !== 1 ? Number.NaN : count;
}
