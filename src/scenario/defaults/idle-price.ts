import type { Scenario } from "../scenario.ts";
import { isWritten, nodeAt, type SourceNode } from "../text/located.ts";

/** Whether a file prices access servers without counting them. Under `defaults: neutral`, their default number only means "enough". */
const pricesUncounted = ({ defaults }: Scenario, tree: SourceNode): boolean =>
  defaults === "neutral" &&
  nodeAt(tree, ["costs", "accessServer"]) !== undefined &&
  !isWritten(nodeAt(tree, ["access", "servers"]));

/** Removes the price of access servers that the file does not count, so that no bill has them. */
export function withoutIdlePrice(scenario: Scenario, tree: SourceNode): Scenario {
  if (!pricesUncounted(scenario, tree)) return scenario;
  const { accessServer: _, ...costs } = scenario.costs ?? {};
  return { ...scenario, costs };
}

export const notesOnIdlePrice = (scenario: Scenario, tree: SourceNode | undefined): string[] =>
  tree !== undefined && pricesUncounted(scenario, tree)
    ? ["costs.accessServer: no access servers are billed, because the file does not set access.servers"]
    : [];
