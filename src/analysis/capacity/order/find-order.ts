import { greatest } from "d3-array";
import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import { NEXT_COMMANDS, type Order } from "../../../result/capacity/order.ts";
import { type Headroom, hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { billOf } from "../../../scenario/reasoning/parameters/bill.ts";
import { sheetOf } from "../../../scenario/reasoning/sheet/sheet.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { requiredCases } from "../failure-cases.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import { partsBehind } from "./behind-miss.ts";
import { type Case, FAILURE, labelOf, PLANNED } from "./cases.ts";
import { choiceOf, type Row, rowsOf, surveyCommand } from "./choices.ts";
import { roundedUp } from "./enlarged.ts";
import { fewestServers } from "./give-back.ts";
import { areEqual, countIn, type Layout, TODAY, withCounts } from "./layout.ts";
import { searchOtherOptions } from "./other-options.ts";
import type { Outcome } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import { PlanProgress } from "./progress.ts";
import { isFound, lacksOnlyCluster, type Purchase, type Purchases } from "./purchases.ts";
import { briefFaultsOf, explainedItems, raisedLimits, shortfallIn } from "./reasons.ts";
import type { Recommendation } from "./recommend.ts";
import { nextBottleneck } from "./utilisations.ts";

/** How much of a plan is wanted besides its recommendation. */
export interface Extent {
  readonly hasAllOptions: boolean;
  readonly hasRedesign: boolean;
}

/**
 * Completes a capacity plan (an `Order`) after its recommendation: searches the other options, if they are wanted, and then fills the table
 * of options. `runs` is left to the caller.
 *
 * @param growth the planned load as a factor on today's
 */
export async function findOrder(
  recommendation: Recommendation,
  growth: number,
  extent: Extent,
  progress = new PlanProgress(recommendation.purchases.simulator.trials.options),
): Promise<Order> {
  const { purchases, chosen, closest, proposal } = recommendation;
  const { simulator, arithmetic, layouts } = purchases;
  const { tried, redesign } = extent.hasAllOptions
    ? await searchOtherOptions(recommendation, extent.hasRedesign, progress)
    : { tried: [...recommendation.unmet, ...(chosen ? [chosen] : [])], redesign: undefined };
  const rows = await progress.stage("comparison", () => compareOptions(recommendation, tried, extent));

  const scenario = simulator.read([]);
  const best = (chosen ?? closest) as Purchase;
  const bestRow = rows.find(({ layout }) => areEqual(layout, best.layout)) as Row;
  const recommendedLayout = chosen?.layout ?? TODAY;
  const boughtIn = (layout: Layout) => layouts.grownIn(layouts.withRealLimits(layout));
  // Each option shows how busy the recommended sizes are. If nothing is to be bought, it shows the sizes of the largest option.
  const recommendedSizes = boughtIn(recommendedLayout);
  const shownSizes = recommendedSizes.length > 0 ? recommendedSizes : boughtIn(rows.at(-1)?.layout ?? TODAY);
  const demand = plannedDemand(simulator, growth);
  const bill = billOf(scenario);
  const { today } = recommendation;
  const undecidableBudgets = [
    ...new Set([...purchases.undecidable.values()].flat().map((id) => budgetIdOf({ id }))),
  ];
  const isConditional = !areEqual(best.layout, layouts.withRealLimits(best.layout));
  return withoutUndefined<Order>({
    load: scenario.traffic.load ?? 1,
    growth: roundFigure(growth, "factor"),
    demand,
    start: scenario.run.from,
    goals: requiredBudgets(best.outcome),
    bill: bill ? { unit: bill.unit, total: bill.total } : null,
    reserve: recommendation.reserve,
    assumption: recommendation.assumption(best.layout),
    failures: failuresRecord(recommendation, extent, rows),
    choices: rows.map((row) => ({
      ...choiceOf(purchases, row, shownSizes, demand),
      ...(row === bestRow && explainedItems(arithmetic, best)),
    })),
    recommended: chosen ? rows.indexOf(bestRow) : null,
    hasAllOptions: extent.hasAllOptions || undefined,
    limits: raisedLimits(layouts, isConditional ? best : proposal),
    isConditional: isConditional || undefined,
    withRealLimits: recommendation.withRealLimits && shortfallIn(recommendation.withRealLimits.caseResult),
    briefFaults: briefFaultsOf(layouts, best.layout, best.estimate),
    afterLoss: afterLossOf(best.outcome, growth),
    gate: chosen?.outcome.gate,
    unmet: tried
      .filter((purchase) => !isFound(purchase))
      .map((purchase) => unmetRecord(purchases, purchase, best.layout)),
    redesign: redesign && { ...redesign, survey: surveyCommand(purchases, redesign.sets) },
    next: chosen ? nextBottleneck(chosen.outcome, recommendedSizes) : null,
    withoutFaults: recommendation.withoutFaults,
    undecidable: undecidableBudgets.length > 0 ? undecidableBudgets : undefined,
    fewerServers: today.isEnough ? [...fewestServers(purchases, today)] : undefined,
    runs: 0,
  });
}

/** The rows of the table of options: one for today's system, and one for each different purchase. */
function compareOptions(
  { purchases, chosen, closest, today, mustSurvive, more, less }: Recommendation,
  tried: readonly Purchase[],
  { hasAllOptions }: Extent,
): Promise<Row[]> {
  const hasFailures = hasAllOptions ? purchases.simulator.failuresWith([]).length > 0 : mustSurvive;
  const cases = hasFailures ? [PLANNED, more, FAILURE] : [PLANNED, more];
  const isTodayMinimum = today.isEnough && tried.every(({ purpose }) => purpose !== "minimum");
  const options = [
    ...(isTodayMinimum ? [{ purpose: "minimum", layout: TODAY } as const] : []),
    ...tried.filter(isFound),
    ...(closest ? [{ purpose: "closest", layout: closest.layout } as const] : []),
  ];
  // The case with less work asks whether a smaller purchase would do. That is pointless if nothing has to be bought.
  const asksForLess = hasAllOptions && chosen !== undefined && !today.isEnough;
  // A system that is not enough as planned would only repeat that in the other cases.
  const isTested = ({ layout }: Row, column: Case) =>
    hasAllOptions || column === PLANNED || (areEqual(layout, TODAY) ? today.isEnough : chosen !== undefined);
  return rowsOf(purchases, options, cases, asksForLess ? less : undefined, isTested);
}

/** The busiest resource without a data centre, on the sheet of a purchase. */
function afterLossOf({ scenario, result }: Outcome, growth: number): Order["afterLoss"] {
  const { rows, losesSets } = sheetOf(scenario, result.clock, growth);
  const worst = greatest(
    rows.filter(({ afterLoss }) => afterLoss !== undefined),
    ({ afterLoss }) => afterLoss ?? Number.POSITIVE_INFINITY,
  );
  return (
    worst && withoutUndefined({ component: worst.component, utilisation: worst.afterLoss ?? null, losesSets })
  );
}

function requiredBudgets({ result }: Outcome): Order["goals"] {
  const isRequired = (id: string) =>
    result.goals?.some((goal) => goal.id === id && goal.severity === "error");
  const budgets = Object.entries(goalsOf(result)).map(([id, text]) => ({ id, text }));
  return budgets.filter(({ id }) => isRequired(id));
}

/** Which failures the options were tested with, and which could not be simulated. */
function failuresRecord(
  { purchases: { simulator }, mustSurvive: isRequired }: Recommendation,
  { hasAllOptions }: Extent,
  rows: readonly Row[],
): Order["failures"] {
  const tested = hasAllOptions || isRequired ? simulator.failuresWith([]) : [];
  const untested = hasAllOptions || requiredCases(simulator.read([])).length > 0 ? simulator.untested : [];
  const isEachDataCentre = !isRequired && tested[0]?.campus !== undefined && untested.length === 0;
  const campuses = simulator.read([]).regions.flatMap((region) => region.campuses);
  const testedIds = tested.flatMap(({ rows }) => rows.map(({ failure }) => failure.id));
  const largestOutcomes = rows.at(-1)?.outcomes ?? [];
  return withoutUndefined<Order["failures"]>({
    count: tested.length,
    isRequired,
    tested: tested.map(labelOf),
    isEachCampus: isEachDataCentre ? true : undefined,
    hasEachCampus: campuses.every((campus) => testedIds.includes(`campus/${campus}/down`)) || undefined,
    untested: untested.map(({ label }) => label),
    whyUntested: [...new Set(untested.map(({ why }) => why))],
    unjudged: [...new Set(largestOutcomes.flatMap(({ unjudged }) => unjudged))],
  });
}

/** A size is at its maximum if it may not grow by this factor. */
const GROWTH_MIN = 1.1;

/** Describes a purpose that no purchase serves, by the largest purchase that was tried for it. */
function unmetRecord(
  { simulator, layouts }: Purchases,
  { purpose, layout, outcome, column: unmetCase, isRefuted }: Purchase,
  recommendedLayout: Layout,
): Order["unmet"][number] {
  const saturatedComponents = partsBehind(outcome).filter(hasNoHeadroom);
  // A component that cannot be bought, such as an external service, best explains why no purchase helps.
  const canBeBought = ({ load }: Headroom) =>
    layouts.sizes.some((size) => !size.isLimit && size.relieves(load));
  const obstacle = saturatedComponents.find((component) => !canBeBought(component)) ?? saturatedComponents[0];
  // A size that the file may not have is no missed budget.
  const [refused] = layouts.sizes
    .filter((size) => obstacle && !size.isLimit && size.relieves(obstacle.load))
    .flatMap(
      (size) =>
        layouts.problemOf(
          withCounts(layout, [size], () => roundedUp(size, GROWTH_MIN * countIn(layout, size))),
        ) ?? [],
    );
  const why = `the file does not accept a larger size: ${refused?.split("\n")[0]}`;
  const [verb, ...words] = NEXT_COMMANDS[purpose];
  return withoutUndefined<Order["unmet"][number]>({
    purpose,
    cell:
      refused === undefined
        ? outcome.caseResult
        : { ...outcome.caseResult, verdict: "undecided", goals: [], why },
    isOpen: isRefuted || (obstacle && canBeBought(obstacle) && purpose !== "survives") || undefined,
    clusterShortage: lacksOnlyCluster(outcome) ? clusterShortageIn(outcome.runs).clusterShortage : undefined,
    // After a failure, no component is named: it may be saturated only because it waits for the failed one.
    full: obstacle && purpose !== "survives" ? partName(outcome.result, obstacle) : null,
    command: simulator.command(verb, words, [
      ...layouts.overridesOf(recommendedLayout),
      ...unmetCase.overrides,
    ]),
  });
}
