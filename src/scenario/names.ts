import { callId, memberId } from "../result/component-id.ts";
import type { BusyFamily } from "../result/figures/part-levels.ts";
import type { Span } from "../result/span.ts";
import { changesNothing, faultText } from "./parts/faults.ts";
import { queuesByName } from "./parts/queues.ts";
import { clustersOfCampus } from "./places/campus-weights.ts";
import type { Action, Fault, Scenario } from "./scenario.ts";

/** Number of sets in all regions, including sets that join later. */
export function setCount({ sets }: Pick<Scenario, "sets">): number {
  return sets.joins.reduce((sum, join) => sum + join.count, sets.count);
}

/**
 * Names of all sets in the order in which they join: set-00, set-01, ... All names have the same number of digits, at least 2.
 */
export function setNames(scenario: Pick<Scenario, "sets">): string[] {
  const count = setCount(scenario);
  return Array.from({ length: count }, (_, i) => setName(i, count));
}

export const setName = (index: number, count: number): string =>
  `set-${String(index).padStart(Math.max(2, String(count - 1).length), "0")}`;

/** The campus of each set, as an index into all campuses. Sets are assigned in turn to the campuses of `sets.in`, or else to all. */
export function homesOfSets(scenario: Pick<Scenario, "regions" | "sets">): number[] {
  const campuses = idcIds(scenario);
  const turns = scenario.sets.in?.map((campus) => campuses.indexOf(campus)) ?? defaultTurns(scenario);
  return Array.from({ length: setCount(scenario) }, (_, i) => turns[i % turns.length] ?? 0);
}

/** Whether `sets.in` puts any set into another campus than it would have without the key. */
export function hasPlacedSets(scenario: Pick<Scenario, "regions" | "sets">): boolean {
  if (scenario.sets.in === undefined) return false;
  const turns = defaultTurns(scenario);
  return homesOfSets(scenario).some((home, i) => home !== turns[i % turns.length]);
}

/** The campuses that can have sets. If the last region would get no set, the regions take turns. */
export function defaultTurns({ regions, sets }: Pick<Scenario, "regions" | "sets">): number[] {
  const homes = regions
    .flatMap(({ campuses, orders }, region) => campuses.map((_, place) => ({ region, place, orders })))
    .flatMap(({ orders, ...home }, campus) => (orders === undefined ? [{ ...home, campus }] : []));
  if (sets.count <= homes.filter(({ region }) => region !== homes.at(-1)?.region).length)
    homes.sort((a, b) => a.place - b.place);
  return homes.map(({ campus }) => campus);
}

/** Identifiers of all IDCs, region by region. */
export function idcIds(scenario: Pick<Scenario, "regions">): string[] {
  return scenario.regions.flatMap((region) => region.campuses);
}

/** Names of the parts of a family in results and budgets. */
export function namesOfParts(family: BusyFamily, scenario: Scenario): string[] {
  const carriers = scenario.carriers.entries.map(({ id }) => id);
  switch (family) {
    case "carriers":
      return scenario.regions.flatMap((region) => carriers.map((carrier) => memberId(region.id, carrier)));
    case "clusters":
      return scenario.regions.flatMap(({ campuses }) =>
        campuses.flatMap((campus) => clustersOfCampus(scenario).map((cluster) => memberId(campus, cluster))),
      );
    case "lines":
      return scenario.lines.map(({ id }) => id);
    case "sets":
      return setNames(scenario);
    case "queues":
      return [...queuesByName(scenario.queues).keys()];
    case "calls":
      return Object.entries(scenario.services ?? {}).flatMap(([name, { calls }]) =>
        Object.entries(calls).flatMap(([to, terms]) => (terms?.pool === undefined ? [] : callId(name, to))),
      );
    case "bank":
      return ["bank"];
    default:
      return Object.keys(scenario[family] ?? {});
  }
}

/** Whether a fault has an effect: it is neither disabled nor of strength 0. */
export const isActiveFault = (fault: Fault): boolean => fault.off !== true && !changesNothing(fault);

/** Whether an event overlaps a period. @param untilMs undefined if the event does not end */
export const isWithin = (atMs: number, untilMs: number | undefined, { fromMs, toMs }: Span): boolean =>
  atMs < toMs && (untilMs ?? Number.POSITIVE_INFINITY) > fromMs;

export const activeFaults = ({ faults }: Pick<Scenario, "faults">): Fault[] => faults.filter(isActiveFault);

export const activeActions = ({ actions }: Pick<Scenario, "actions">): Action[] =>
  actions.filter(({ off }) => off !== true);

/** Whether all faults with this name are disabled, so that there is nothing to recover from. */
export function isLeftOut(scenario: Scenario, fault: string): boolean {
  return !activeFaults(scenario).some(({ name, kind }) => (name ?? kind) === fault);
}

/** The names by which budgets refer to faults: a fault's name, or its kind if it has no name. Several faults can share a name. */
export function faultNames({ faults }: Scenario): string[] {
  return [...new Set(faults.map(({ name, kind }) => name ?? kind))];
}

/** A fault's name for messages, in quotes: "database down" for a fault that the scenario gives no name. */
export function faultInWords({ faults }: Scenario, fault: string): string {
  const unnamed = faults.find(({ name, kind }) => name === undefined && kind === fault);
  return `“${unnamed === undefined ? fault : faultText(unnamed)}”`;
}

/** Whether a fault with this name has no end, and so lasts until the end of the drain. */
export function hasNoEnd({ faults }: Scenario, name: string): boolean {
  return faults.some((fault) => (fault.name ?? fault.kind) === name && fault.for === undefined);
}

/** The period from the first start to the last end of the faults with this name; undefined if there is none. */
export function faultSpan({ faults, run }: Scenario, fault: string): Span | undefined {
  const named = faults.filter(({ name, kind }) => (name ?? kind) === fault);
  if (named.length === 0) return undefined;
  return {
    fromMs: Math.min(...named.map(({ at }) => at)),
    toMs: Math.max(
      ...named.map(({ at, for: lengthMs }) => (lengthMs === undefined ? run.to : at + lengthMs)),
    ),
  };
}

/** The period of a fault. Without a duration it has no end. */
export const periodOfFault = ({
  at,
  for: lasts = Number.POSITIVE_INFINITY,
}: Pick<Fault, "at" | "for">): Span => ({
  fromMs: at,
  toMs: at + lasts,
});

/** The value of a setting at a time, if an action has changed it. */
export function valueByHandAt(scenario: Scenario, setting: string, atMs: number): number | undefined {
  const inForce = activeActions(scenario).filter(
    ({ set, at, for: lastsMs = Number.POSITIVE_INFINITY }) =>
      set === setting && at <= atMs && atMs < at + lastsMs,
  );
  const last = inForce.toSorted((a, b) => a.at - b.at).at(-1);
  return last && Number(last.to);
}

/** The values to which actions change a setting. */
export const valuesByHand = (scenario: Scenario, setting: string): number[] =>
  activeActions(scenario).flatMap(({ set, to }) => (set === setting ? Number(to) : []));

/** Whether a service or a queue has an autoscaler. */
export const hasAutoscaling = ({ services = {}, queues }: Pick<Scenario, "services" | "queues">): boolean =>
  [...Object.values(services), ...queuesByName(queues).values()].some(({ scaling }) => scaling !== undefined);
