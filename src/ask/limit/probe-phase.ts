import type { Scenario } from "../../scenario/scenario.ts";
import { TrialOutcome } from "../outcome.ts";
import type { Overrides } from "../overrides.ts";
import type { Trials } from "../trials.ts";

/** Multiples of this share of a period are spread evenly, however many of them there are. */
const GOLDEN = 0.618;

/** The longest period of health checks that take healthy servers away, because they restart them or need another part [ms]; 0 without any. */
const probePeriodMs = ({ services = {} }: Scenario): number =>
  Math.max(
    0,
    ...Object.values(services).map(({ health }) =>
      health.restart || health.needs !== undefined ? health.every : 0,
    ),
  );

/**
 * Runs a scenario with several seeds. Whether a short fault fails enough health checks in a row depends on the moment at which it begins, so all
 * seeds but the first move the faults by a part of the checks' period.
 *
 * @param sets the overrides that give this scenario, for the command that reproduces the first run
 */
export async function runAtAnyPhase(
  trials: Trials,
  scenario: Scenario,
  sets: Overrides,
  seeds: number,
): Promise<TrialOutcome> {
  const { window, seeds: all } = trials.setup;
  const periodMs = probePeriodMs(scenario);
  const tasks = all.slice(0, seeds).map((seed, i) => {
    const laterMs = Math.round(((i * GOLDEN) % 1) * periodMs);
    const faults = scenario.faults.map((fault) => ({ ...fault, at: fault.at + laterMs }));
    return { scenario: { ...scenario, faults } as Scenario, seed, ...window };
  });
  return new TrialOutcome({ sets, k: window.k, seeds }, scenario, await trials.runAll(tasks));
}
