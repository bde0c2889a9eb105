import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { Budget } from "../../scenario/scenario.ts";
import type { BudgetMeasurements } from "../observe/observed.ts";

const FIGURES = {
  rto: { member: "rtoMs", text: "longest time without a write to" },
  rpo: { member: "rpoMs", text: "period of lost writes of" },
  lostWrites: { member: "lostWrites", text: "acknowledged writes lost by" },
} as const;

type DatabaseBudget = Extract<Budget, { figure: keyof typeof FIGURES }>;

const isOfDatabase = (budget: Budget): budget is DatabaseBudget => budget.figure in FIGURES;

export function observeDatabase(
  { figure, of }: DatabaseBudget,
  { databases }: Result,
  span: Span,
): BudgetMeasurements {
  const { member, text } = FIGURES[figure];
  const value = databases?.[of]?.[member] ?? null;
  return {
    text: `${text} ${of}`,
    span,
    parts: [{ part: "", slices: [{ kind: "level", value, samples: 1 }] }],
  };
}

/** Why a database's figure is only a lower bound, so that it can miss its budget, but not meet it. */
export function whyOnlyAtLeast(budget: Budget, span: Span, { databases, clock }: Result): string | undefined {
  if (budget.figure === "lag" && (budget.when === undefined || span.toMs >= clock.toMs))
    return whyLagMayGrow(budget, databases);
  if (!isOfDatabase(budget)) return undefined;
  const { of, figure, max = Number.POSITIVE_INFINITY } = budget;
  const { isLost, isDown, rtoMs, unappliedMs = 0 } = databases?.[of] ?? {};
  if (isLost) return `every instance of ${of} is lost for good, and backups are not simulated`;
  if (figure !== "rto") return undefined;
  if (isDown) return `${of} has acknowledged no write again when the run ends`;
  return (rtoMs ?? 0) + unappliedMs > max
    ? `the promoted replica of ${of} would first need ${durationText(unappliedMs, 2)} to apply its log: add that to \`databases.${of}.failover\``
    : undefined;
}

function whyLagMayGrow(
  { of, sets, max }: Extract<Budget, { figure: "lag" }>,
  databases: Result["databases"] = {},
): string | undefined {
  if (sets !== undefined || max === undefined) return undefined;
  const behind = Object.entries(databases).find(
    ([name, { pendingLagMs }]) => (of ?? name) === name && (pendingLagMs === null || pendingLagMs > max),
  );
  return (
    behind &&
    `a replica of ${behind[0]} is still behind when the run ends, so a later \`run.to\` may show a longer lag`
  );
}
