/** The limits on a scenario's scale in their order, each with an edit that removes it. Edits are found by trying them on the rules. */
import { rollups, sort } from "d3-array";
import { isJsonRecord } from "../../result/resolved.ts";
import { activeFaults } from "../names.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { Scenario } from "../scenario.ts";
import { firstServers, type ServiceSpec } from "../services/work.ts";
import { coarsestWithin, OVERSIZED_POOLS, requestsIn, scaleLimits } from "./scale-notes.ts";

export type LimitEdit =
  | { readonly kind: "turnOffFaults" | "moveRequests" | "removeKeys"; readonly names: readonly string[] }
  | { readonly kind: "changeKey" | "shrinkPools" | "none" };

export interface ScaleLimit {
  readonly cause: string;
  readonly k: number;
  readonly edit: LimitEdit;
}

/** An edit removes a limit if the same cause then allows a scale this many times as coarse. */
const GAIN_MIN = 2;

/** Whether a limit is removed in an edited scenario. */
type IsRemoved = (edited: Scenario) => boolean;

/** The limits that are finer than 1/wantedK, finest first. */
export function limitChain(scenario: Scenario, wantedK: number): ScaleLimit[] {
  const limits = rollups(scaleLimits(scenario), coarsestWithin, ([cause]) => cause);
  return sort(limits, ([, k]) => k)
    .filter(([, k]) => k < wantedK)
    .map(([cause, k]) => ({ cause, k, edit: editFor(scenario, cause, k) }));
}

function editFor(scenario: Scenario, cause: string, k: number): LimitEdit {
  if (cause === OVERSIZED_POOLS) return { kind: "shrinkPools" };
  const isRemoved: IsRemoved = (edited) =>
    coarsestWithin(scaleLimits(edited).filter(([other]) => other === cause)) >= GAIN_MIN * k;
  const faults = faultsToTurnOff(scenario, isRemoved);
  if (faults.length > 0) return { kind: "turnOffFaults", names: faults };
  const requests = requestsToMove(scenario, isRemoved);
  if (requests.length > 0) return { kind: "moveRequests", names: requests };
  const keys = serviceKeysToRemove(scenario, cause, isRemoved);
  if (keys.length > 0) return { kind: "removeKeys", names: keys };
  return { kind: isSingleValue(scenario, cause) ? "changeKey" : "none" };
}

/** The items that have to go, if as many as possible stay, the first ones first. Empty if the limit stays even without any item. */
function obstaclesAmong<Item>(items: readonly Item[], isRemovedWith: (kept: Item[]) => boolean): Item[] {
  if (items.length === 0 || !isRemovedWith([])) return [];
  const kept: Item[] = [];
  for (const item of items) if (isRemovedWith([...kept, item])) kept.push(item);
  return items.filter((item) => !kept.includes(item));
}

function faultsToTurnOff(scenario: Scenario, isRemoved: IsRemoved): string[] {
  const obstacles = obstaclesAmong(activeFaults(scenario), (faults) => isRemoved({ ...scenario, faults }));
  return [...new Set(obstacles.map(({ name, kind }) => name ?? kind))];
}

/** A second file helps only if it gets less than half of the requests. */
function requestsToMove(scenario: Scenario, isRemoved: IsRemoved): string[] {
  const requestsOf = (names: readonly string[]) => requestsIn(withTrafficOf(scenario, names), {});
  const names = curvesOf(scenario.traffic).map(([name]) => name);
  const largestFirst = sort(names, (name) => -requestsOf([name]));
  const obstacles = obstaclesAmong(largestFirst, (kept) => isRemoved(withTrafficOf(scenario, kept)));
  return 2 * requestsOf(obstacles) < requestsOf(names) ? obstacles : [];
}

function withTrafficOf(scenario: Scenario, names: readonly string[]): Scenario {
  const silenced = curvesOf(scenario.traffic)
    .filter(([name]) => !names.includes(name))
    .map(([name]) => [name, { background: [], rounds: [] }]);
  return { ...scenario, traffic: { ...scenario.traffic, ...Object.fromEntries(silenced) } };
}

/** The keys of a service that need whole servers. */
const SERVER_KEYS = ["scaling", "overload", "pool"] as const;
type ServerKey = (typeof SERVER_KEYS)[number];

function serviceKeysToRemove(scenario: Scenario, cause: string, isRemoved: IsRemoved): string[] {
  const { services = {} } = scenario;
  const [name, service] = Object.entries(services).find(([name]) => cause === `services.${name}`) ?? [];
  if (name === undefined || service === undefined) return [];
  return obstaclesAmong(SERVER_KEYS, (kept) =>
    isRemoved({ ...scenario, services: { ...services, [name]: withServerKeys(service, kept) } }),
  );
}

function withServerKeys(service: ServiceSpec, kept: readonly ServerKey[]): ServiceSpec {
  const edited = { ...structuredClone(service), servers: firstServers(service) };
  if (!kept.includes("scaling")) edited.scaling = undefined;
  if (!kept.includes("overload")) edited.overload = undefined;
  if (!kept.includes("pool")) for (const terms of Object.values(edited.calls)) delete terms?.pool;
  return edited;
}

/** Whether a cause is the key of a single value, and not that of a whole component. */
function isSingleValue(scenario: Scenario, cause: string): boolean {
  let value: unknown = scenario;
  for (const key of cause.split(".")) value = isJsonRecord(value) ? value[key] : undefined;
  return value !== undefined && typeof value !== "object";
}
