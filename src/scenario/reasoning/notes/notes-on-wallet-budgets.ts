import type { Scenario } from "../../scenario.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import type { LoadEstimate } from "../flow/flow.ts";

/** A budget without a `queue` watches the gala's wallet, which another system does not use. */
export function notesOnWalletBudgets(scenario: Scenario, { queues }: LoadEstimate): string[] {
  const used = [...queues].flatMap(([name, { loads }]) =>
    loads.some(({ rateRps }) => rateRps > 0) ? name : [],
  );
  if (!hasOnlyCustomRequests(scenario) || used.length === 0 || used.includes("wallet")) return [];
  return scenario.budgets.flatMap((budget) =>
    "queue" in budget && budget.queue === "wallet"
      ? `budget “${budget.id}” measures the default queue, wallet, which gets no messages. Set budgets.${budget.id}.queue=${used[0]}`
      : [],
  );
}
