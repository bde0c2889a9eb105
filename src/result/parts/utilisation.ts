/**
 * The table of utilisation, which budgets, charts, the map and headroom all read. It has a row for each resource that no other resource can
 * help out: the cores of a service in one set or region, the consumers of a queue in one set, one direction of a line. Rows are never
 * averaged. A summary takes the busiest row.
 */
import { max, range, rollup } from "d3-array";
import { hasOwner, nameAndQualifiers, ownerOf, withoutOwner, withoutPlace } from "../component-id.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { type SourcedNumber, sumAt } from "../text/message.ts";
import { PART_KINDS, type PartKind } from "./kinds.ts";

/** A value for each window of `series.parts`; null without data. */
export type Values = readonly (number | null)[];
type Members = Result["series"]["parts"][string];
type Recorded = Pick<Result, "series">;

export interface UtilisationRow {
  readonly kind: PartKind;
  /** The id in the series, with its set, region or direction: "set-02/mails", "shop:east", "asia:fra>sin". */
  readonly part: string;
  /** The component's name in the scenario: "mails", "shop", "asia". */
  readonly name: string;
  /** The share of the capacity in use. */
  readonly busy: Values;
}

/** What tells the resource of a row from others. */
export type ResourceId = Pick<UtilisationRow, "kind" | "part" | "name">;

/** A resource is saturated if it is at least this busy. */
export const FULL = 0.985;

/** A budget asks for its rows in each slice, and the map at each moment. */
const knownRows = new WeakMap<Members, readonly UtilisationRow[]>();

/** The rows of a family in `series.parts`, or of one of its components. */
export function utilisationRows(
  { series }: Recorded,
  family: string,
  name?: string,
): readonly UtilisationRow[] {
  const members = series.parts[family] ?? {};
  const rows = knownRows.getOrInsertComputed(members, () => rowsOfFamily(family, members));
  return name === undefined ? rows : rows.filter((row) => row.name === name);
}

/** The name of the component that a series belongs to. */
export const componentOf = (family: string, part: string): string =>
  family === "queues" ? withoutOwner(part) : withoutPlace(part);

function rowsOfFamily(family: string, members: Members): UtilisationRow[] {
  return PART_KINDS.filter((kind) => kind.family === family).flatMap((kind) =>
    withoutRepeats(
      Object.entries(members).flatMap(([part, metrics]): UtilisationRow | [] => {
        const values = metrics[kind.metric];
        if (values === undefined) return [];
        const busy = family === "services" ? withoutDowntime(values, metrics.callsRps) : values;
        return { kind, part, name: componentOf(family, part), busy };
      }),
    ),
  );
}

/** A component may have a total beside its sets or directions. The total of a single piece equals that piece, and has the shorter id. */
function withoutRepeats(rows: readonly UtilisationRow[]): UtilisationRow[] {
  const isTotal = ({ part, name }: UtilisationRow) => part === name;
  const usesTotal = rollup(
    rows,
    (same) => same.length <= 2 && same.some(isTotal),
    ({ name }) => name,
  );
  return rows.filter((row) => isTotal(row) === usesTotal.get(row.name));
}

/** A server that is stopped early in a window may have been busy for all of its few moments in it. Without any calls, that is no overload. */
const withoutDowntime = (busy: Values, callsRps: Values = []): Values =>
  busy.map((share, window) =>
    callsRps[window] === 0 && (share ?? 0) > FULL && (busy[window - 1] ?? 1) < 1 / 2 && busy[window + 1] === 0
      ? null
      : share,
  );

/** The set of a queue's or service's row. Undefined if the component is not divided into sets. */
export function setOfRow(result: Result, { kind, part, name }: UtilisationRow): string | undefined {
  if (kind.family === "queues") return hasOwner(part) ? ownerOf(part) : undefined;
  if (kind.family !== "services" || scenarioValue(result, "services", name, "shards") !== "sets")
    return undefined;
  const sets = result.topology.nodes.filter((node) => node.kind === "set");
  return sets[Number(nameAndQualifiers(part).at(-1))]?.id;
}

/** The utilisation of the busiest row in each window. */
export const highestByWindow = (rows: readonly UtilisationRow[]): Values =>
  range(max(rows, ({ busy }) => busy.length) ?? 0).map(
    (window) => max(rows, ({ busy }) => busy[window]) ?? null,
  );

/** The highest utilisation of some rows in any window, and its row. Undefined without data. */
export function busiestOf(
  result: Result,
  rows: readonly UtilisationRow[],
): { row: UtilisationRow; utilisation: SourcedNumber } | undefined {
  const highest = max(highestByWindow(rows), (share) => share) ?? Number.NaN;
  const row = rows.find(({ busy }) => busy.some((share) => share === highest));
  if (row === undefined) return undefined;
  const { kind, part, busy } = row;
  return {
    row,
    utilisation: sumAt(result, "series", "parts", kind.family, part, kind.metric, busy.indexOf(highest)),
  };
}

/** The rows of a queue's consumers: one for each set that has the queue. */
export const consumerRows = (result: Recorded, queue: string): UtilisationRow[] =>
  utilisationRows(result, "queues", queue).filter(({ kind }) => kind.mayLag !== undefined);

/** How many times as busy as the mean a service's busiest data centre is in a window. It is 1 if only chance makes any of them busier. */
export function dataCentreFactor(result: Result, row: UtilisationRow, window: number): number {
  const busiest = row.kind.family === "services" ? result.topology.busiest?.[row.part] : undefined;
  if (busiest === undefined) return 1;
  // Older results have one factor for the whole run.
  return metricsOfRow(result, row).busiestDataCentreFactor?.[window] ?? busiest.factor;
}

/** A service's row is the mean of its data centres. With `routing: sameZone`, they do not help each other out. */
export const inBusiestDataCentre = (result: Result, row: UtilisationRow): Values =>
  row.busy.map((share, window) => {
    const factor = dataCentreFactor(result, row, window);
    return share && factor > 1 ? Math.min(1, share * factor) : share;
  });

/** The other series of a row's part, such as its rate of calls. */
export const metricsOfRow = ({ series }: Recorded, { kind, part }: UtilisationRow): Members[string] =>
  series.parts[kind.family]?.[part] ?? {};
