/** The budgets of a random system: one for each metric that its components and faults can affect. */
import { diceOf } from "./dice.ts";
import type { Fault } from "./faults.ts";
import type { Outline, Section } from "./outline.ts";

export type Figure =
  "availability" | "latency" | "queueAge" | "lag" | "lostWrites" | "recovery" | "timeToMask" | "utilisation";

export type Budget = Section & { readonly id: string; readonly figure: Figure };

export function budgetsOf({ number, has }: Outline, faults: readonly Fault[]): Budget[] {
  const { pick } = diceOf(number, "budgets");
  const latency = { figure: "latency", errors: "ignore", max: pick("500ms", "1s", "1s", "2s") } as const;
  const budgets: Budget[] = [
    { id: "looks", figure: "availability", steps: ["look"], min: "99%" },
    { id: "buys", figure: "availability", steps: ["buy"], min: "99%" },
    { id: "look-p99", ...latency, step: "look", quantile: "99%" },
    { id: "buy-p95", ...latency, step: "buy", clock: "service", quantile: "95%" },
    { id: "busy", figure: "utilisation", of: "services", max: "90%" },
  ];
  const hasReplicas = has.db || has.sets;
  if (has.queue) budgets.push({ id: "age", figure: "queueAge", queue: "jobs", max: "10s" });
  if (hasReplicas) budgets.push({ id: "lag", figure: "lag", max: "5s" });
  if (has.rule || has.index)
    budgets.push({ id: "full", figure: "availability", steps: ["look"], answers: "full", min: "90%" });
  const [first] = faults;
  if (first === undefined) return budgets;
  budgets.push({
    id: "recovery",
    figure: "recovery",
    fault: first.name,
    good: pick("95%", "99%"),
    max: "20s",
  });
  if (hasReplicas) budgets.push({ id: "lost", figure: "lostWrites", of: has.db ? "db" : "sets", max: 0 });
  const masked = faults.find(({ kind }) => kind === "setDatabaseDown" || kind === "graySet");
  if (masked !== undefined && !has.item)
    budgets.push({ id: "mask", figure: "timeToMask", fault: masked.name, max: "5s" });
  return budgets;
}
