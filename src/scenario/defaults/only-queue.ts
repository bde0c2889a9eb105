import { figuresWithKey } from "../parts/budgets.ts";
import { wordAt } from "../schema/merge.ts";
import { childOf, keysOf, locatedAt, type SourceNode } from "../text/located.ts";

/** The names under `queues` that are queues, and not settings of all queues. */
export const queueNames = (tree: SourceNode): string[] =>
  keysOf(childOf(tree, "queues")).filter((name) => !["allowedLag", "reconciliation"].includes(name));

/** Lets budgets that omit their `queue` watch the file's only queue. The schema's default is the gala's wallet, which such a file does not use. */
export function withOnlyQueue(tree: SourceNode): SourceNode {
  const [queue, ...others] = queueNames(tree);
  const budgets = tree.kind === "map" ? tree.members.get("budgets") : undefined;
  if (tree.kind !== "map" || budgets?.value.kind !== "list") return tree;
  if (queue === undefined || others.length > 0 || hasPackets(tree)) return tree;
  const items = budgets.value.items.map((budget) => {
    const takesQueue = figuresWithKey("queue").includes(wordAt(budget, "figure") ?? "");
    if (budget.kind !== "map" || !takesQueue || budget.members.has("queue")) return budget;
    const member = { keyAt: budget.at, value: locatedAt(queue, budget.at) };
    return { ...budget, members: new Map(budget.members).set("queue", member) };
  });
  const member = { ...budgets, value: { ...budgets.value, items } };
  return { ...tree, members: new Map(tree.members).set("budgets", member) };
}

/** Whether users shake or send packets, whose money goes through the wallet's queue. */
function hasPackets(tree: SourceNode): boolean {
  const requests = keysOf(childOf(tree, "requests"));
  return keysOf(childOf(tree, "traffic")).some(
    (step) => ["shake", "send"].includes(step) && !requests.includes(step),
  );
}
