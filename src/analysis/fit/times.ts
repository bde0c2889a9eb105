import type { DistributionSpec } from "../../kernel/distribution.ts";
import { memberId } from "../../result/component-id.ts";
import { withDatabaseMachines } from "../../scenario/databases/machines.ts";
import { pathOfWork } from "../../scenario/databases/queries.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { WorkStep } from "../../scenario/services/operations.ts";
import { kindsCalledBy, kindsOfWork } from "../../scenario/services/work.ts";

type Path = readonly (string | number)[];

/** A time that requests spend, and its key in the scenario. */
export interface RequestTime {
  readonly path: Path;
  /** Work that needs a core, a wait that needs none, or the time of a partner. */
  readonly kind: "logic" | "wait" | "partner";
  /** The service or partner that takes it. */
  readonly owner: string;
  /** Set if the file lacks it: it would be appended to the list at `path`. */
  readonly isAdded?: true;
}

/** The kind of work to which a time of a service belongs: "front", or "cards/visa" if the service has several kinds. */
export const kindOf = ({ path: [, service, , kind] }: RequestTime): string =>
  typeof kind === "string" ? memberId(`${service}`, kind) : `${service}`;

/** A lognormal distribution; the median is in ms. */
export interface Lognormal {
  readonly median: number;
  readonly sigma: number;
}

/** The assumed or fitted distribution of each unknown time. */
export type Distributions = ReadonlyMap<RequestTime, Lognormal>;

/** All times that a request spends, including those in the services and partners that it calls. */
export function timesOfRequest(scenario: Scenario, request: string): RequestTime[] {
  const { services = {}, partners = {}, requests = {} } = scenario;
  const own = requests[request]?.does ?? [];
  const kinds = kindsOfWork(services);
  const called = kindsCalledBy(own, services).flatMap((name): RequestTime[] => {
    const { service, work } = kinds.get(name) ?? {};
    if (service !== undefined && work !== undefined)
      return timesIn(work, pathOfWork(scenario, name), service);
    return partners[name] === undefined
      ? []
      : [{ path: ["partners", name, "serviceTime"], kind: "partner", owner: name }];
  });
  return [...timesIn(own, ["requests", request, "does"], request), ...called];
}

function timesIn(work: readonly WorkStep[], path: Path, owner: string): RequestTime[] {
  return work.flatMap((step, i) => {
    const at = [...path, i];
    const own = (["logic", "wait"] as const).filter((kind) => step[kind] !== undefined);
    const parts = step.does === undefined ? [] : timesIn(step.does, [...at, "does"], owner);
    return [...own.map((kind) => ({ path: [...at, kind], kind, owner })), ...parts];
  });
}

/** The distribution of a time in the scenario; undefined if it is neither constant nor lognormal. */
export function lognormalAt(scenario: Scenario, { path, isAdded }: RequestTime): Lognormal | undefined {
  if (isAdded) return { median: LEAST_MS, sigma: USUAL_SPREAD };
  const distribution = nodeAt(scenario, path) as DistributionSpec;
  if (distribution.kind === "lognormal") return distribution;
  return distribution.kind === "constant"
    ? { median: Math.max(distribution.value, LEAST_MS), sigma: USUAL_SPREAD }
    : undefined;
}

/** Minimum for a time, too small to have a visible effect [ms]. */
export const LEAST_MS = 0.01;
/** Spread of a time that is written as a single number: its p99 is twice its median. */
const USUAL_SPREAD = 0.3;

/** Returns the scenario with these times. */
export function withDistributions(scenario: Scenario, distributions: Distributions): Scenario {
  const changed = structuredClone(scenario);
  for (const [{ path, isAdded }, { median, sigma }] of distributions) {
    const distribution: DistributionSpec = { kind: "lognormal", median, sigma };
    if (isAdded) (nodeAt(changed, path) as object[]).push({ wait: distribution });
    else Reflect.set(nodeAt(changed, path.slice(0, -1)), path.at(-1) ?? "", distribution);
  }
  // A run takes the queries of a database from the service that stands for its machines.
  return withDatabaseMachines(changed);
}

const nodeAt = (scenario: object, path: Path): object =>
  path.reduce((node, key) => Reflect.get(node, key) as object, scenario);
