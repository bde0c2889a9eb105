import type { FailureVerdict } from "../../result/ask/failure-verdicts.ts";
import type { Scenario } from "../scenario.ts";
import { allFailures, type Failure, failuresNamed } from "./catalogue.ts";
import { TOTAL_MODES } from "./modes.ts";

type Gate = NonNullable<Scenario["failures"]>;
export type AcceptedRisk = Gate["accept"][number];

/** A failure that the key `failures` names. */
export interface RequiredFailure {
  readonly failure: Failure;
  readonly rule: "survive" | "contain";
  readonly accepted?: AcceptedRisk;
  /** The entry of the file that decides on it. */
  readonly path: readonly (string | number)[];
}

/** The modes of an entry that names none. A call is "cut" where a part is "down". */
export const GATE_MODES = [...TOTAL_MODES, "cut"];

const UNCONTAINED: readonly FailureVerdict[] = ["stays down", "loses data", "spreads"];

/** The entries of the key, each with its path: those of the stricter rule first, and accepted risks last. */
export function gateEntries({
  survive,
  contain,
  accept,
}: Gate): (Omit<RequiredFailure, "failure"> & { pattern: string })[] {
  const entries = (rule: RequiredFailure["rule"], patterns: readonly string[]) =>
    patterns.map((pattern, i) => ({ pattern, rule, path: ["failures", rule, i] }));
  return [
    ...entries("survive", survive),
    ...entries("contain", contain),
    ...accept.map((accepted, i) => ({
      pattern: accepted.failure,
      rule: UNCONTAINED.includes(accepted.as) ? ("contain" as const) : ("survive" as const),
      accepted,
      path: ["failures", "accept", i, "failure"],
    })),
  ];
}

/**
 * The failures that the gate judges, each once, with the stricter rule. A risk is judged even if no rule names its
 * failure, so that it cannot grow unnoticed.
 */
export function requiredFailures(scenario: Scenario): RequiredFailure[] {
  if (scenario.failures === undefined) return [];
  const all = allFailures(scenario);
  const required = new Map<string, RequiredFailure>();
  for (const { pattern, ...entry } of gateEntries(scenario.failures))
    for (const failure of failuresNamed(all, pattern, GATE_MODES)) {
      const earlier = required.get(failure.id);
      if (earlier === undefined || entry.accepted !== undefined)
        required.set(failure.id, { ...entry, failure, rule: earlier?.rule ?? entry.rule });
    }
  return [...required.values()];
}
