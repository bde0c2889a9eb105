import {
  type Choice,
  isDegraded,
  NEXT_COMMANDS,
  type Order,
  type OtherOption,
  type Redesign,
} from "../../../result/capacity/order.ts";
import { type Headroom, hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { awaitAll } from "../await-all.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import type { Allowance } from "./allowance.ts";
import { type Case, type CaseSimulator, FAILURE, labelOf, PLANNED } from "./cases.ts";
import { choiceOf, type Row, rowsOf, surveyCommand } from "./choices.ts";
import { unlessCloseCase } from "./confirm.ts";
import { fewestServers } from "./give-back.ts";
import { areEqual, type Layout, TODAY } from "./layout.ts";
import { type Outcome, partsBehind } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import { PlanProgress, type RunOptions } from "./progress.ts";
import { lacksOnlyCluster, type Purchase, type Purchases } from "./purchases.ts";
import { purchasesIn } from "./reasons.ts";
import { isFound, type Recommendation } from "./recommend.ts";
import { needsRedesign, redesignOf } from "./redesign.ts";
import { nextBottleneck } from "./utilisations.ts";

/** What the search for an option has tried, and the `Purchases` that remember its runs. */
interface OptionSearch {
  readonly purchases: Purchases;
  readonly tried: readonly Purchase[];
  readonly redesign?: Redesign | undefined;
}

/** The table of options: a row for today's system, and one for each different purchase. */
interface Comparison {
  readonly rows: readonly Row[];
  /** Why each item of the recommended option is needed. */
  readonly reasons: Choice["purchases"];
}

/**
 * Completes a capacity plan (an `Order`) after its recommendation: searches the other options, and then runs every option in every case.
 * `runs` is left to the caller.
 *
 * @param growth the planned load as a factor on today's
 * @param allowance the limit on the search for the other options, if runs are long
 */
export async function findOrder(
  recommendation: Recommendation,
  growth: number,
  progress = new PlanProgress(recommendation.purchases.simulator.trials.options),
  allowance?: Allowance,
): Promise<Order> {
  const survivalSearch = searchSurvivingOption(recommendation, progress, allowance);
  // Each search gets what the earlier ones have left of an allowance, so they must not overlap.
  if (allowance) await survivalSearch;
  const [surviving, undegraded] = await awaitAll([
    survivalSearch,
    searchUndegradedOption(recommendation, progress, allowance),
  ]);
  const tried = [...recommendation.tried, ...surviving.tried, ...undegraded.tried];
  const { purchases, minimum, chosen } = recommendation;
  const comparison = await progress.stage("comparison", (options) =>
    compareOptions(
      recommendation,
      purchases.after(options, [surviving.purchases, undegraded.purchases]),
      tried,
    ),
  );

  const { simulator, layouts } = purchases;
  const scenario = simulator.read([]);
  const rows = comparison.rows.map((row) => unlessCloseCase(row, recommendation));
  const recommendedRow = chosen && rows.find(({ layout }) => areEqual(layout, chosen.layout));
  const recommendedLayout = recommendedRow?.layout ?? TODAY;
  const recommendedSizes = layouts.grownIn(recommendedLayout);
  // Each option shows how busy the recommended sizes are. If nothing is to be bought, it shows the sizes of the largest option.
  const shownSizes =
    recommendedSizes.length > 0 ? recommendedSizes : layouts.grownIn(rows.at(-1)?.layout ?? TODAY);
  const demand = plannedDemand(simulator, growth);
  const bill = billOf(scenario);
  const todaysOutcome = rows[0]?.outcomes[0];
  const undecidableBudgets = [...new Set(simulator.lessons.undecidable.map(({ id }) => id))];
  const { redesign } = surviving;
  return withoutUndefined<Order>({
    load: scenario.traffic.load ?? 1,
    growth: roundFigure(growth, "factor"),
    demand,
    start: scenario.run.from,
    goals: requiredBudgets(minimum.outcome),
    bill: bill ? { unit: bill.unit, total: bill.total } : null,
    reserve: recommendation.reserve,
    assumption: recommendation.assumption,
    failures: failuresRecord(simulator, recommendation.required.includes(FAILURE), rows),
    choices: rows.map((row) => ({
      ...choiceOf(purchases, row, shownSizes, demand),
      purchases: row === recommendedRow ? comparison.reasons : undefined,
    })),
    recommended: recommendedRow ? rows.indexOf(recommendedRow) : null,
    gate: recommendation.gate,
    unmet: tried
      .filter((purchase) => !isFound(purchase))
      .map((purchase) => unmetRecord(purchases, purchase, recommendedLayout)),
    redesign: redesign && { ...redesign, survey: surveyCommand(purchases, redesign.sets) },
    notSearched: allowance?.notSearched,
    next: chosen && recommendedRow ? nextBottleneck(chosen.outcome, recommendedSizes) : null,
    withoutFaults: recommendation.withoutFaults,
    undecidable: undecidableBudgets.length > 0 ? undecidableBudgets : undefined,
    fewerServers: todaysOutcome?.isEnough ? [...fewestServers(purchases, todaysOutcome)] : undefined,
    runs: 0,
  });
}

/** The purchase that survives a failure which the file does not require; if no purchase survives a failure, a change of design. */
async function searchSurvivingOption(
  recommendation: Recommendation,
  progress: PlanProgress,
  allowance: Allowance | undefined,
): Promise<OptionSearch> {
  const { required: requiredCases, ceiling } = recommendation;
  const largestPurchase = recommendation.tried.findLast(isFound);
  const finishedSearch = await inStage("survives", progress, allowance, async (options) => {
    const purchases = recommendation.purchases.after(options);
    const hasOptionalFailures =
      purchases.simulator.failuresWith([]).length > 0 && !requiredCases.includes(FAILURE);
    if (!largestPurchase || !hasOptionalFailures) return { purchases, tried: [] };
    const purchase = await purchases.find("survives", FAILURE, largestPurchase.layout, ceiling, "check");
    tellOption(progress, purchases, purchase);
    return { purchases, tried: [purchase] };
  });
  const search = finishedSearch ?? cutShortSearch(recommendation);
  if (!needsRedesign(recommendation, [...recommendation.tried, ...search.tried])) return search;
  const redesign = await inStage("redesign", progress, allowance, (options) =>
    redesignOf({ ...recommendation, purchases: search.purchases.after(options) }),
  );
  return { ...search, redesign };
}

/** The purchase that ends degradation, and still meets the required cases that the recommended option meets. */
async function searchUndegradedOption(
  recommendation: Recommendation,
  progress: PlanProgress,
  allowance: Allowance | undefined,
): Promise<OptionSearch> {
  const { chosen, required: requiredCases, ceiling } = recommendation;
  const finishedSearch = await inStage("fullAnswers", progress, allowance, async (options) => {
    const purchases = recommendation.purchases.after(options);
    if (!chosen || !isDegraded(chosen.outcome.caseResult)) return { purchases, tried: [] };
    const metCases: Case[] = [];
    for (const requiredCase of requiredCases) {
      const { isEnough } = await purchases.outcome(chosen.layout, requiredCase, "check");
      if (isEnough) metCases.push(requiredCase);
    }
    const purchase = await purchases.findFullAnswers(chosen.layout, ceiling, metCases);
    tellOption(progress, purchases, purchase);
    return { purchases, tried: [purchase] };
  });
  return finishedSearch ?? cutShortSearch(recommendation);
}

/** Runs the search for an option as a stage of the plan; undefined if it used up the allowance. */
function inStage<Found>(
  option: OtherOption,
  progress: PlanProgress,
  allowance: Allowance | undefined,
  search: (options: RunOptions) => Promise<Found>,
): Promise<Found | undefined> {
  return progress.stage(option, (options) =>
    allowance ? allowance.spendOn(option, search, options) : search(options),
  );
}

/** Nothing is kept of a search that was cut short, because which of its runs have ended depends on the number of workers. */
const cutShortSearch = ({ purchases }: Recommendation): OptionSearch => ({ purchases, tried: [] });

/** Adds an option to the page that is shown while the search goes on. */
function tellOption(
  progress: PlanProgress,
  { layouts }: Purchases,
  { purpose, layout, outcome }: Purchase,
): void {
  if (outcome.caseResult.verdict !== "met" || !outcome.isEnough) return;
  progress.tell(({ others = [] }) => ({ others: [...others, { purpose, items: layouts.itemsOf(layout) }] }));
}

async function compareOptions(
  { minimum, chosen, more: moreWork, less: lessWork }: Recommendation,
  purchases: Purchases,
  tried: readonly Purchase[],
): Promise<Comparison> {
  const hasFailures = purchases.simulator.failuresWith([]).length > 0;
  const cases = hasFailures ? [PLANNED, moreWork, FAILURE] : [PLANNED, moreWork];
  // The case with less work asks whether a smaller purchase would do. That is pointless if nothing has to be bought.
  const needsPurchase = isFound(minimum) && !areEqual(minimum.layout, TODAY);
  const options = tried.filter(isFound);
  const rows = await rowsOf(purchases, options, cases, chosen?.layout, needsPurchase ? lessWork : undefined);
  if (chosen === undefined) return { rows, reasons: undefined };
  const optionsUpToChosen = options.slice(
    0,
    1 + options.findIndex(({ purpose }) => purpose === chosen.purpose),
  );
  return { rows, reasons: await purchasesIn(purchases, chosen.layout, optionsUpToChosen) };
}

function requiredBudgets({ result }: Outcome): Order["goals"] {
  const isRequired = (id: string) =>
    result.goals?.some((goal) => goal.id === id && goal.severity === "error");
  const budgets = Object.entries(goalsOf(result)).map(([id, text]) => ({ id, text }));
  return budgets.filter(({ id }) => isRequired(id));
}

/** Which failures the options were tested with, and which could not be simulated. */
function failuresRecord(
  simulator: CaseSimulator,
  isRequired: boolean,
  rows: readonly Row[],
): Order["failures"] {
  const { untested } = simulator;
  const tested = simulator.failuresWith([]);
  const isEachDataCentre = !isRequired && tested[0]?.campus !== undefined && untested.length === 0;
  const largestOutcomes = rows.at(-1)?.outcomes ?? [];
  return withoutUndefined<Order["failures"]>({
    count: tested.length,
    isRequired,
    tested: tested.map(labelOf),
    isEachCampus: isEachDataCentre ? true : undefined,
    untested: untested.map(({ label }) => label),
    whyUntested: [...new Set(untested.map(({ why }) => why))],
    unjudged: [...new Set(largestOutcomes.flatMap(({ unjudged }) => unjudged))],
  });
}

/** Describes a purpose that no purchase serves, by the largest purchase that was tried for it. */
function unmetRecord(
  { simulator, layouts }: Purchases,
  { purpose, outcome, column: unmetCase }: Purchase,
  recommendedLayout: Layout,
): Order["unmet"][number] {
  const saturatedComponents = partsBehind(outcome).filter(hasNoHeadroom);
  // A component that cannot be bought, such as an external service, best explains why no purchase helps.
  const canBeBought = ({ load }: Headroom) => layouts.sizes.some((size) => size.relieves(load));
  const obstacle = saturatedComponents.find((component) => !canBeBought(component)) ?? saturatedComponents[0];
  const [verb, ...words] = NEXT_COMMANDS[purpose];
  return withoutUndefined<Order["unmet"][number]>({
    purpose,
    cell: outcome.caseResult,
    clusterShortage: lacksOnlyCluster(outcome) ? clusterShortageIn(outcome.runs).clusterShortage : undefined,
    // After a failure, no component is named: it may be saturated only because it waits for the failed one.
    full: obstacle && purpose !== "survives" ? partName(outcome.result, obstacle) : null,
    command: simulator.command(verb, words, [
      ...layouts.overridesOf(recommendedLayout),
      ...unmetCase.overrides,
    ]),
  });
}
