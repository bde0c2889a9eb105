import type { Replication } from "../../result/figures/figure.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { connectionsAssumed } from "./connections-assumed.ts";

/**
 * What an answer assumes about its numbers of servers: that databases accept their connections, and that their pods fit.
 *
 * @param scenario with the recommended sizes
 * @param runs the runs that confirm the answer
 */
export function answerAssumptions(
  scenario: Scenario | undefined,
  runs: readonly Replication[],
): string | undefined {
  const { assumes = [] } = mergedAssumptions(runs.flatMap(({ budgets }) => budgets));
  const ofPods = assumes.filter(({ key }) => key.endsWith(".measuredServers")).map(({ text }) => text);
  return (
    [scenario && connectionsAssumed(scenario), ...ofPods].filter(Boolean).join(", and that ") || undefined
  );
}
