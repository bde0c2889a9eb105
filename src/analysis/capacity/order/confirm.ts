/** A search at a scale that hongbao chose only proposes a purchase. Its printed `check` chooses scales of its own, and those decide. */
import { isNearLimit } from "../../check/close-verdict.ts";
import { REPLICATIONS_MIN } from "../../check/limit.ts";
import { forecast } from "../../experiment/judge.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";
import { PLANNED } from "./cases.ts";
import type { Row } from "./choices.ts";
import { areEqual, countIn, covers, type Layout, TODAY, withCounts } from "./layout.ts";
import type { PlanProgress } from "./progress.ts";
import type { Purchase, Purchases } from "./purchases.ts";
import {
  isFound,
  largestChecked,
  needsConfirmation,
  type Recommendation,
  tellRecommendation,
  withGate,
} from "./recommend.ts";
import { isScaleChosen } from "./verdict.ts";

/** The recommendation after its confirmation. If that refutes it, the purchases are enlarged, or else nothing is recommended. */
export async function confirm(proposal: Recommendation, progress: PlanProgress): Promise<Recommendation> {
  if (!needsConfirmation(proposal)) return proposal;
  return progress.stage("confirmation", async (options) => {
    tellRecommendation(proposal, progress, "unconfirmed");
    const purchases = proposal.purchases.after(options);
    const isConfirmed = await confirmsAdvice(purchases, proposal);
    if (!isConfirmed) purchases.simulator.learn({ isSearchTooOptimistic: true });
    const tried = isConfirmed ? proposal.tried : await enlargeAll(purchases, proposal);
    const chosen = await largestChecked(purchases, tried);
    const [minimum = proposal.minimum] = tried;
    return withGate({ ...proposal, purchases, tried, minimum, chosen }, progress);
  });
}

/** Whether the layouts that the plan may advise are enough as planned. If today's system is enough, the advice is to buy nothing. */
async function confirmsAdvice(purchases: Purchases, { minimum, chosen }: Recommendation): Promise<boolean> {
  const layouts = areEqual(minimum.layout, TODAY) ? [TODAY] : [];
  if (chosen) layouts.push(chosen.layout);
  for (const layout of layouts) {
    const { isEnough } = await purchases.outcome(layout, PLANNED, "confirmed");
    if (!isEnough) return false;
  }
  return true;
}

/** Enlarges each purchase until it is enough in its own case. As in the search, each includes the purchase before it. */
async function enlargeAll(purchases: Purchases, { tried, ceiling }: Recommendation): Promise<Purchase[]> {
  const all: Purchase[] = [];
  for (const purchase of tried) {
    const before = all.findLast(isFound);
    if (before === undefined && all.length > 0) break;
    const layout = including(purchase.layout, before?.layout ?? TODAY);
    all.push(isFound(purchase) ? await purchases.enlarge({ ...purchase, layout }, ceiling) : purchase);
  }
  return all;
}

/** A purchase that is smaller than the confirmed one is undecided as planned, if only the chosen scale has decided a close budget. */
export function unlessCloseCase(row: Row, { purchases, chosen }: Recommendation): Row {
  const { simulator, layouts } = purchases;
  const [planned, ...others] = row.outcomes;
  if (!isScaleChosen(simulator.trials) || chosen === undefined || covers(row.layout, chosen.layout))
    return row;
  if (planned?.caseResult.verdict !== "met" || planned.caseResult.k !== undefined) return row;
  const limits = searchLimitsOf(simulator.read(layouts.overridesOf(row.layout)));
  const goals = forecast(limits, planned.runs, REPLICATIONS_MIN)
    .filter((verdict) => verdict.estimate !== null && isNearLimit(verdict.estimate, verdict))
    .map(({ id }) => id);
  if (goals.length === 0) return row;
  const why = "a budget is met too narrowly for the scale of the search, so only its check can decide";
  const caseResult = { ...planned.caseResult, verdict: "undecided" as const, goals, why };
  return { ...row, outcomes: [{ ...planned, caseResult }, ...others] };
}

const including = (layout: Layout, other: Layout): Layout =>
  withCounts(layout, [...other.keys()], (size) => Math.max(countIn(layout, size), countIn(other, size)));
