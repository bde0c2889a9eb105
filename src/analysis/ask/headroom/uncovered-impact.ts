/** An impact is *uncovered* if users feel it but no budget limits it: for example, all budgets are met while most responses are degraded. */

import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { countsErrors } from "../../../result/figures/figure-groups.ts";
import { limitedQueue } from "../../../result/figures/target.ts";
import { percentText } from "../../../result/number-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { countsRequests } from "../../../scenario/budgets/counts-requests.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { runAt, type Variant } from "./load-runs.ts";

/** Factor between the loads at which an uncovered impact is looked for. */
const LOAD_STEP = 1.25;

export interface UncoveredImpact {
  readonly kind: "errors" | "late" | "degraded";
  /** The request types with errors, or the queues with late messages. */
  readonly names: readonly string[];
  /** For errors: whether most requests of each of these types fail. */
  readonly areMost?: boolean;
}

export interface ImpactsAtLoad {
  readonly load: number;
  readonly impacts: readonly UncoveredImpact[];
}

export function uncoveredImpacts(scenario: Scenario, outcome: TrialOutcome): UncoveredImpact[] {
  const impacts: UncoveredImpact[] = [];
  const requestTypes = failingRequestTypes(scenario, outcome);
  if (requestTypes.length > 0) {
    const mostlyFails = (type: string) =>
      outcome.affectedCount("unanswered", type) > LOSS_SHARES.most * outcome.affectedCount("asked", type);
    impacts.push({ kind: "errors", names: requestTypes, areMost: requestTypes.every(mostlyFails) });
  }
  const queues = lateQueues(scenario, outcome);
  if (queues.length > 0) impacts.push({ kind: "late", names: queues });
  const areMostDegraded = outcome.totalOf("degraded") > LOSS_SHARES.most * outcome.affectedCount("asked");
  if (areMostDegraded) impacts.push({ kind: "degraded", names: [] });
  return impacts;
}

/** Core request types with many errors and no budget of their own. A budget on all requests hides the errors of a rare type. */
function failingRequestTypes({ budgets, requests = {} }: Scenario, outcome: TrialOutcome): string[] {
  const types = Object.keys(requests);
  const isAvailabilityMissed = outcome
    .goalsThatAre("missed")
    .some((budget) => countsErrors(outcome.budgetOf(budget)));
  if (types.length < 2 || isAvailabilityMissed) return [];
  return types.filter((type) => {
    const isCore = requests[type]?.core !== false;
    const hasBudget = budgets.some((budget) => countsRequests(budget) && String(budget.steps) === type);
    const errorsMin = Math.max(
      REPORTED_MIN * outcome.trial.k,
      LOSS_SHARES.many * outcome.affectedCount("asked", type),
    );
    return isCore && !hasBudget && outcome.affectedCount("unanswered", type) >= errorsMin;
  });
}

/** Queues with many late messages and no budget. */
function lateQueues({ budgets }: Scenario, outcome: TrialOutcome): string[] {
  const { late = {}, messages = 0 } = outcome.peopleBySeed[0] ?? {};
  const lateMax = Math.max(REPORTED_MIN * outcome.trial.k, LOSS_SHARES.some * messages);
  const hasBudget = (queue: string) => budgets.some((budget) => limitedQueue(budget) === queue);
  return Object.keys(late).filter((queue) => (late[queue] ?? 0) > lateMax && !hasBudget(queue));
}

/** Finds the uncovered impacts at a load, apart from `known` ones. Then lowers the load in steps for as long as it has as many of them. */
export async function lowestLoadWithImpacts(
  variant: Variant,
  load: number,
  known: readonly UncoveredImpact[],
): Promise<ImpactsAtLoad> {
  const isKnown = ({ kind, names }: UncoveredImpact) =>
    known.some((other) => other.kind === kind && other.names.join() === names.join());
  const outcome = await runAt(variant, load, 1);
  const impacts = uncoveredImpacts(variant.scenario, outcome).filter((impact) => !isKnown(impact));
  if (impacts.length === 0 || load <= 1) return { load, impacts };
  const lower = await lowestLoadWithImpacts(variant, Math.max(1, twoDigits(load / LOAD_STEP)), known);
  return lower.impacts.length >= impacts.length ? lower : { load, impacts };
}

export function uncoveredText({ kind, names, areMost }: UncoveredImpact): string {
  switch (kind) {
    case "errors":
      return `${areMost ? "most" : `over ${percentText(LOSS_SHARES.many)} of`} ${listText(names)} requests are errors`;
    case "late":
      return `messages in the queue${names.length > 1 ? "s" : ""} ${listText(names)} are late or lost`;
    case "degraded":
      return "most responses are degraded";
  }
}
