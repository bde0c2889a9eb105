/** Writes a twin as a scenario, and runs it. */
import { runObserved } from "../../../src/run/run.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { load } from "../../scenario/small.ts";
import { isFault, RUN_END, type TimedEvent } from "./events.ts";
import { instrumentsOf, type Metrics, metricsOf } from "./metrics.ts";
import type { System } from "./systems.ts";

/** One of two scenarios that must agree. */
export interface Twin {
  readonly system: System;
  readonly events: readonly TimedEvent[];
  /** Seconds by which the events, the measured periods and the end are later. The traffic begins as usual. */
  readonly delay?: number;
  /** Overrides, as for `--set`. */
  readonly set?: readonly string[];
}

export function fileOf({ system, events, delay = 0 }: Twin): string {
  const list = (items: readonly object[]) => `[${items.map((item) => `\n  ${JSON.stringify(item)}`)}]`;
  const written = events.map(({ event, at, duration }) => ({
    ...event,
    at: `${at + delay}s`,
    for: duration === undefined ? undefined : `${duration}s`,
  }));
  return `version: 1
name: twin
run: {to: ${RUN_END + delay}s, drain: 30s, scale: 1/1}
${system.yaml.trim()}
faults: ${list(written.filter(isFault))}
actions: ${list(written.filter((event) => !isFault(event)))}
budgets: ${list(instrumentsOf(system, delay).map(({ budget }) => budget))}
`;
}

/** @throws if the twin is not a valid scenario */
export const scenarioOf = (twin: Twin): Scenario => load(fileOf(twin), twin.set);

/** Equal for twins with the same file and overrides. */
export const identityOf = (twin: Twin): string => [fileOf(twin), ...(twin.set ?? [])].join("\n");

/** Many pairs share a twin, such as the system without events. */
const measured = new Map<string, Metrics>();

/** @throws if the twin is invalid, or its run is incomplete or violates an invariant */
export async function measure(twin: Twin, seed: number): Promise<Metrics> {
  const key = `${seed}\n${identityOf(twin)}`;
  const metrics = measured.get(key) ?? (await simulate(twin, seed));
  measured.set(key, metrics);
  return metrics;
}

async function simulate(twin: Twin, seed: number): Promise<Metrics> {
  const options = { seed: String(seed), withAssumptions: false, withMisses: false };
  const { result } = await runObserved(scenarioOf(twin), options);
  if (!result.complete) throw new Error(`the run is incomplete: ${result.incompleteBecause}`);
  if (result.money.violations.length > 0) throw new Error(result.money.violations.join("\n"));
  return metricsOf(twin.system, result, twin.delay);
}
