import { traitsOf } from "../figures/budget-figures.ts";
import { orderChanges } from "../key-order.ts";
import { isJsonRecord } from "../resolved.ts";
import { withWrittenServices } from "../service-key.ts";
import { writtenLimitText } from "../text/figure-text.ts";

/** A value of the scenario that differs between two sides, as text. */
export interface ScenarioChange {
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

export const ABSENT = "not set";
const EMPTY_LIST = "none";
const EMPTY_MAP = "{}";
/** Members that describe the file: the keys that it leaves out, and the order of its maps. */
const NO_SETTING = /^(?:silent$|keyOrder\.)/;

/**
 * Members of lists are matched by id or name, so that an added set does not shift all later sets.
 */
function keyOf(value: unknown, index: number): string {
  if (value !== null && typeof value === "object" && !Array.isArray(value)) {
    const named = value as { id?: unknown; name?: unknown };
    if (typeof named.id === "string") return named.id;
    if (typeof named.name === "string") return named.name;
  }
  return String(index);
}

/** Members by their names. A repeated name (two faults of one kind) gets a number. */
function membersByName(list: readonly unknown[]): [string, unknown][] {
  const times = new Map<string, number>();
  return list.map((item, i) => {
    const key = keyOf(item, i);
    const time = (times.get(key) ?? 0) + 1;
    times.set(key, time);
    return [time === 1 ? key : `${key} (${time})`, item];
  });
}

/** @param isWhole whether a distribution or a list counts as one value */
function leaves(
  value: unknown,
  isWhole: (path: string) => boolean,
  path = "",
  into = new Map<string, string>(),
): Map<string, string> {
  if (value === null || typeof value !== "object") return into.set(path, JSON.stringify(value) ?? "");
  if ((Array.isArray(value) || "kind" in value) && isWhole(path))
    return into.set(path, JSON.stringify(value));
  const members = Array.isArray(value) ? membersByName(value) : Object.entries(value);
  if (members.length === 0) return into.set(path, Array.isArray(value) ? EMPTY_LIST : EMPTY_MAP);
  const simple = Array.isArray(value) && value.every((item) => item === null || typeof item !== "object");
  if (simple) return into.set(path, JSON.stringify(value));
  for (const [name, of] of members) leaves(of, isWhole, path === "" ? name : `${path}.${name}`, into);
  return into;
}

/** A scenario with all its defaults, and its values as written in scenario files, if known. */
export interface ResolvedScenario {
  readonly resolved: unknown;
  readonly assumptions: readonly {
    readonly path: string;
    readonly value: string;
    readonly isDefault?: boolean;
  }[];
}

/** All values of the resolved scenarios that differ, in the order of the later scenario. */
export function scenarioChanges(before: ResolvedScenario, after: ResolvedScenario): ScenarioChange[] {
  const saidA = valuesByPath(before);
  const saidB = valuesByPath(after);
  // Equal texts may hide a small difference, which the members show.
  const isWhole = (path: string) => saidA.get(path) !== saidB.get(path);
  const a = leaves(withWrittenServices(before.resolved), isWhole);
  const b = leaves(withWrittenServices(after.resolved), isWhole);
  const paths = [...new Set(b.keys()).union(a)];
  // An empty list is not a difference of its own, because the members of the other side are listed.
  const isNothing = (path: string) => {
    const only = a.has(path) && b.has(path) ? undefined : (a.get(path) ?? b.get(path));
    return only === EMPTY_LIST || only === EMPTY_MAP;
  };
  // The first setting of a call brings defaults with it, which the call had anyway.
  const isCallDefault = (path: string) =>
    /^services\.[^.]+\.calls\.[^.]+\.[^.]+$/.test(path) &&
    a.has(path) !== b.has(path) &&
    (a.has(path) ? before : after).assumptions.some((one) => one.path === path && one.isDefault);
  return paths
    .filter((path) => a.get(path) !== b.get(path) && !isNothing(path) && !NO_SETTING.test(path))
    .filter((path) => !isCallDefault(path))
    .map((path) => ({
      path,
      before: a.has(path) ? (saidA.get(path) ?? a.get(path) ?? ABSENT) : ABSENT,
      after: b.has(path) ? (saidB.get(path) ?? b.get(path) ?? ABSENT) : ABSENT,
    }))
    .concat(orderChanges(before.resolved, after.resolved));
}

function valuesByPath({ resolved, assumptions }: ResolvedScenario): Map<string, string> {
  return new Map([...limitsIn(resolved), ...assumptions.map(({ path, value }) => [path, value] as const)]);
}

/** The limits and quantiles of budgets with their units. The assumptions of a result leave budgets out. */
function limitsIn(resolved: unknown): [path: string, text: string][] {
  const budgets = isJsonRecord(resolved) && Array.isArray(resolved.budgets) ? resolved.budgets : [];
  return budgets.filter(isJsonRecord).flatMap((budget) => {
    const unit = traitsOf(budget)?.unit;
    return Object.entries({ min: unit, max: unit, quantile: "share" as const }).flatMap(([key, ofKey]) => {
      const value = budget[key];
      return typeof value === "number" && ofKey !== undefined
        ? [[`budgets.${budget.id}.${key}`, writtenLimitText(value, ofKey)] as [string, string]]
        : [];
    });
  });
}
