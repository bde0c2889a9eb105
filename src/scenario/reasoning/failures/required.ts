import { groups } from "d3-array";
import type { FailureVerdict } from "../../../result/ask/failure-verdicts.ts";
import { segmentsOf } from "../../../result/component-id.ts";
import type { Scenario } from "../../scenario.ts";
import { allFailures, everyFailureNamed, type Failure, failuresNamed, kindOf } from "./catalogue.ts";
import { TOTAL_MODES } from "./modes.ts";
import { stopsWrites } from "./primaries.ts";

type Gate = NonNullable<Scenario["failures"]>;
export type AcceptedRisk = Gate["accept"][number];

/** A failure that the key `failures` names. */
export interface RequiredFailure {
  readonly failure: Failure;
  readonly rule: "survive" | "contain";
  readonly accepted?: AcceptedRisk;
  /** Whether no data may be lost, even if a goal allows it. That holds unless `survive` alone names the failure. */
  readonly mustKeepData?: boolean;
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
  // A part whose risk is accepted cannot stand for like parts whose risk is not.
  const risks = scenario.failures.accept.map(
    ({ failure }) => new Set(everyFailureNamed(all, failure, GATE_MODES)),
  );
  const isNamed = namedByBudgets(scenario);
  // Only packets are known to treat like parts alike.
  const hasOwnRequests = Object.keys(scenario.requests ?? {}).length > 0;
  const interchangeable = groups(all, (failure) =>
    hasOwnRequests
      ? failure.id
      : [risks.findIndex((named) => named.has(failure)), ...isNamed(failure)].join(),
  );
  const required = new Map<string, RequiredFailure>();
  for (const { pattern, ...entry } of gateEntries(scenario.failures)) {
    const named = new Set(interchangeable.flatMap(([, some]) => failuresNamed(some, pattern, GATE_MODES)));
    const mustKeepData = entry.rule === "contain" || entry.accepted !== undefined;
    for (const failure of all.filter((one) => named.has(one))) {
      const earlier = required.get(failure.id);
      const decides = earlier === undefined || entry.accepted !== undefined ? entry : earlier;
      required.set(failure.id, { ...decides, failure, rule: earlier?.rule ?? entry.rule, mustKeepData });
    }
  }
  return [...required.values()];
}

/** Returns whether the gate judges a failure, or a failure that a survey's row for it stands for. */
export function isRequiredIn(scenario: Scenario): (failure: Failure) => boolean {
  const required = requiredFailures(scenario).map(({ failure }) => failure);
  const keysOf = (failure: Failure) => [kindOf(failure), JSON.stringify(failure.faults)];
  const keys = new Set(required.flatMap(keysOf));
  return (failure) => keysOf(failure).some((key) => keys.has(key));
}

/** Returns, for a failure, those of its region, set and part that budgets single out, and the budgets on the databases that it stops. */
function namedByBudgets(scenario: Scenario): (failure: Failure) => string[] {
  const { budgets } = scenario;
  const names = new Set(
    budgets.flatMap((budget) => [
      ...("regions" in budget ? (budget.regions ?? []) : []),
      ...("sets" in budget ? (budget.sets ?? []) : []),
      ...("parts" in budget ? (budget.parts ?? []).flatMap(segmentsOf) : []),
    ]),
  );
  return (failure) => {
    const { region = "", set = "", part } = failure;
    return [
      ...[region, set, ...part.split(".")].filter((name) => names.has(name)),
      ...budgets.flatMap((budget) => (stopsWrites(failure, budget, scenario) ? budget.id : [])),
    ];
  };
}
