import type { FailureRow } from "../ask/failures.ts";
import { listText } from "./listed.ts";

export const roundedSecondsText = (ms: number): string =>
  `${ms < 10_000 ? Number((ms / 1000).toPrecision(2)) : Math.round(ms / 1000)} s`;

/** "60 s", or "60 s to 90 s". */
export const secondsRangeText = (allMs: readonly number[]): string =>
  [...new Set([Math.min(...allMs), Math.max(...allMs)].map(roundedSecondsText))].join(" to ");

export const MISSED_ANYWAY = "Budgets that are missed even without a failure";

const IDS_MAX = 12;

/** "budget “up” is", "budgets “up” and “fast” are" */
export function budgetsAreText(ids: readonly string[]): string {
  const quoted = [...new Set(ids)].map((id) => `“${id}”`);
  return quoted.length === 1 ? `budget ${quoted[0]} is` : `budgets ${listText(quoted, IDS_MAX)} are`;
}

export const undecidedBudgetsText = (ids: readonly string[]): string =>
  `${budgetsAreText(ids)} undecided (too close to the limit, or too few samples)`;

type Reaction = FailureRow["reactions"][number];

const REACTION_CLAUSES: Readonly<Record<Reaction["kind"], string>> = {
  masked: "health checks removed a server or set",
  rerouted: "traffic moved to another route",
  failover: "a database elected its primary",
  degraded: "a degradation rule turned a feature off",
  breaker: "a circuit breaker opened",
  scaled: "autoscaling began",
};

const MASKING_CLAUSES = { server: "health checks removed a server", set: "a set was masked" };

/** How the system reacted to a failure: "health checks removed a server after 29 s". Empty if it did not react. */
export function reactionsText(reactions: readonly Reaction[]): string {
  const clauses = reactions.map(
    ({ kind, of, afterMs }) =>
      `${of ? MASKING_CLAUSES[of] : REACTION_CLAUSES[kind]} after ${roundedSecondsText(afterMs)}`,
  );
  return listText(clauses, clauses.length);
}

/** What applies without a key, by the end of the key's path, and what setting the key assumes. */
const WITHOUT_KEY: readonly (readonly [ending: string, effect: string, needs?: string])[] = [
  [".timeout", "Calls have no timeout"],
  [".health", "Health checks have their default settings"],
  [".failover", "No replica is promoted"],
  [".ackTimeout", "Commits wait forever for a synchronous replica"],
  [".replaceAfter", "Servers that are down are not replaced"],
  [".sessionTimeout", "A hanging consumer stays connected"],
  [".reconciliation", "Nothing repairs lost messages"],
  ["access.elsewhere", "Users do not move to another region", "a copy of any data in that region"],
  ["sets.elsewhere", "Sets do not move to another data centre", "replicas there"],
];

/** A sentence for each kind of key that governs a failure, and that the scenario does not set. */
export const omittedKeyTexts = (keys: readonly string[]): string[] =>
  WITHOUT_KEY.flatMap(([ending, effect, needs]) => {
    const some = keys.filter((key) => key.endsWith(ending));
    return some.length === 0
      ? []
      : `${effect}: the file does not set ${listText(some, some.length, "or")} (untested as a fix${needs ? `; needs ${needs}` : ""}).`;
  });
