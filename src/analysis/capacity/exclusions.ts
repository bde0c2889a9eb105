/** What a value must satisfy besides its budgets. */

import type { Exclusion } from "../../result/capacity/exclusion.ts";
import type { Overrides } from "../../result/override-path.ts";
import { growingQueues } from "../../run/settling/growing-queues.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { SearchRuns, SearchSpace } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { hasGate } from "../whole-check/terms.ts";
import { openInGate, printedCheck } from "./printed-check.ts";
import type { SearchContext } from "./trying.ts";

/** Lets a search exclude the values at which a queue keeps growing, and, if it requires the gate, those that do not pass it. */
export function excludeValues(
  tested: SearchRuns<SearchSpace>,
  context: SearchContext,
  axes: readonly string[],
): void {
  tested.findExclusion = async (x) => {
    const overrides = overridesOf(axes, tested.span.texts(x));
    const byQueue = await queueExclusion(context, overrides);
    return byQueue ?? (context.requiresGate ? gateExclusion(context, overrides) : undefined);
  };
}

/** Reads the run with the first seed, whose result the search has stored. */
async function queueExclusion(
  { trials }: SearchContext,
  overrides: Overrides,
): Promise<Exclusion | undefined> {
  const scenario = architectureOf(trials.scenarioAt(overrides));
  if (scenario === undefined) return undefined;
  const names = growingQueues(scenario, await trials.result(overrides));
  return names.length > 0 ? { cause: "queue", names } : undefined;
}

/**
 * Searches for values that also pass the file's failure gate. A gate takes many runs, so the first search does without it, and only
 * its answer goes through the gate. If that does not pass, a second search requires the gate of each value that meets the budgets.
 *
 * @param answersOf the values that a search calls enough
 */
export async function searchWithGate<Found>(
  context: SearchContext,
  search: (context: SearchContext) => Promise<Found>,
  answersOf: (found: Found) => readonly Overrides[],
): Promise<Found> {
  const found = await search(context);
  for (const overrides of answersOf(found))
    if (await gateExclusion(context, overrides)) return search({ ...context, requiresGate: true });
  return found;
}

async function gateExclusion(context: SearchContext, overrides: Overrides): Promise<Exclusion | undefined> {
  const trials = context.trialsAsWritten ?? context.trials;
  const scenario = trials.scenarioAt(overrides);
  if (!hasGate({ scenario })) return undefined;
  const open = openInGate(await printedCheck(trials, overrides, "budgets and gate"), scenario);
  if (open.length === 0) return undefined;
  const failed = open.filter(({ verdict }) => verdict === "fail");
  return failed.length > 0
    ? { cause: "gate", names: failed.map(({ id }) => id) }
    : { cause: "gate", names: open.map(({ id }) => id), isUndecided: true };
}
