import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import {
  type Choice,
  isDegraded,
  NEXT_COMMANDS,
  type Order,
  type Redesign,
} from "../../../result/capacity/order.ts";
import { type Headroom, hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { awaitAll } from "../../../run/await-all.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import { type CaseSimulator, FAILURE, labelOf, PLANNED } from "./cases.ts";
import { choiceOf, type Row, rowsOf, surveyCommand } from "./choices.ts";
import { roundedUp } from "./enlarged.ts";
import { fewestServers } from "./give-back.ts";
import { areEqual, countIn, type Layout, TODAY, withCounts } from "./layout.ts";
import { hasRun, type Outcome, partsBehind } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import { PlanProgress } from "./progress.ts";
import { CHECKS_MAX, isFound, lacksOnlyCluster, type Purchase, type Purchases } from "./purchases.ts";
import { purchasesIn } from "./reasons.ts";
import type { Recommendation } from "./recommend.ts";
import { needsRedesign, redesignOf } from "./redesign.ts";
import { nextBottleneck } from "./utilisations.ts";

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
 */
export async function findOrder(
  recommendation: Recommendation,
  growth: number,
  progress = new PlanProgress(recommendation.purchases.simulator.trials.options),
): Promise<Order> {
  const { purchases, planned, chosen } = recommendation;
  const [minimum, { surviving, redesign }, undegraded] = await awaitAll([
    progress.stage("minimum", () => searchMinimum(recommendation)),
    searchSurvivingOption(recommendation, progress),
    progress.stage("fullAnswers", () => searchUndegradedOption(recommendation, progress)),
  ]);
  const required = recommendation.tried.filter(({ purpose }) => purpose !== "minimum");
  const tried = [minimum, ...required, ...surviving, ...undegraded];
  const comparison = await progress.stage("comparison", () => compareOptions(recommendation, tried));

  const { simulator, layouts } = purchases;
  const scenario = simulator.read([]);
  const { rows } = comparison;
  const recommendedRow = chosen && rows.find(({ layout }) => areEqual(layout, chosen.layout));
  const recommendedLayout = recommendedRow?.layout ?? TODAY;
  const recommendedSizes = layouts.grownIn(recommendedLayout);
  // Each option shows how busy the recommended sizes are. If nothing is to be bought, it shows the sizes of the largest option.
  const shownSizes =
    recommendedSizes.length > 0 ? recommendedSizes : layouts.grownIn(rows.at(-1)?.layout ?? TODAY);
  const demand = plannedDemand(simulator, growth);
  const bill = billOf(scenario);
  const todaysOutcome = rows[0]?.outcomes[0];
  const undecidableBudgets = [
    ...new Set([...purchases.undecidable.values()].flat().map((id) => budgetIdOf({ id }))),
  ];
  return withoutUndefined<Order>({
    load: scenario.traffic.load ?? 1,
    growth: roundFigure(growth, "factor"),
    demand,
    start: scenario.run.from,
    goals: requiredBudgets(planned.outcome),
    bill: bill ? { unit: bill.unit, total: bill.total } : null,
    reserve: recommendation.reserve,
    assumption: recommendation.assumption,
    failures: failuresRecord(simulator, recommendation.required.includes(FAILURE), rows),
    choices: rows.map((row) => ({
      ...choiceOf(purchases, row, shownSizes, demand),
      purchases: row === recommendedRow ? comparison.reasons : undefined,
    })),
    recommended: recommendedRow ? rows.indexOf(recommendedRow) : null,
    gate: chosen?.outcome.gate,
    unmet: tried
      .filter((purchase) => !isFound(purchase))
      .map((purchase) => unmetRecord(purchases, purchase, recommendedLayout)),
    redesign: redesign && { ...redesign, survey: surveyCommand(purchases, redesign.sets) },
    next: chosen && recommendedRow ? nextBottleneck(chosen.outcome, recommendedSizes) : null,
    withoutFaults: recommendation.withoutFaults,
    undecidable: undecidableBudgets.length > 0 ? undecidableBudgets : undefined,
    fewerServers:
      todaysOutcome?.isEnough && hasRun(todaysOutcome)
        ? [...fewestServers(purchases, todaysOutcome)]
        : undefined,
    runs: 0,
  });
}

/** "Just enough". Today's system is enough only after a whole check. A purchase gets one only if that is cheap. */
async function searchMinimum({ purchases, planned, tried }: Recommendation): Promise<Purchase> {
  const { simulator, layouts } = purchases;
  const [first] = tried.filter(isFound);
  if (first === undefined) return tried[0] as Purchase;
  const found =
    first.purpose === "minimum" ? first : await purchases.find("minimum", planned, { cap: first.layout });
  const isCheap = purchases.isCheap && !simulator.isCoarserThanCheck(layouts.overridesOf(found.layout));
  if (!isCheap && !areEqual(found.layout, TODAY)) return found;
  const larger = [...found.larger.slice(0, isCheap ? CHECKS_MAX - 2 : 0), first.layout];
  return purchases.checked({ ...found, larger }, PLANNED);
}

/** The purchase that survives a failure which the file does not require; if no purchase survives a failure, a change of design. */
async function searchSurvivingOption(
  recommendation: Recommendation,
  progress: PlanProgress,
): Promise<{ surviving: Purchase[]; redesign?: Redesign | undefined }> {
  const { purchases, required, chosen, tried } = recommendation;
  const surviving = await progress.stage("survives", async () => {
    const hasOptionalFailures =
      purchases.simulator.failuresWith([]).length > 0 && !required.includes(FAILURE);
    if (!chosen || !hasOptionalFailures) return [];
    const purchase = await purchases.findSurviving("survives", chosen.layout);
    tellOption(progress, purchases, purchase);
    return [purchase];
  });
  if (!needsRedesign(recommendation, [...tried, ...surviving])) return { surviving };
  return { surviving, redesign: await progress.stage("redesign", () => redesignOf(recommendation)) };
}

/** The purchase that ends degradation, and still meets the required cases that the recommended option meets. */
async function searchUndegradedOption(
  { purchases, chosen, tried }: Recommendation,
  progress: PlanProgress,
): Promise<Purchase[]> {
  if (!chosen || !isDegraded(chosen.outcome.caseResult)) return [];
  const metCases = tried.filter(isFound).flatMap(({ column }) => (column === PLANNED ? [] : column));
  const purchase = await purchases.findFullAnswers(chosen, metCases);
  tellOption(progress, purchases, purchase);
  return [purchase];
}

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
  { purchases, chosen, more: moreWork, less: lessWork }: Recommendation,
  tried: readonly Purchase[],
): Promise<Comparison> {
  const hasFailures = purchases.simulator.failuresWith([]).length > 0;
  const cases = hasFailures ? [PLANNED, moreWork, FAILURE] : [PLANNED, moreWork];
  // The case with less work asks whether a smaller purchase would do. That is pointless if nothing has to be bought.
  const [minimum] = tried as [Purchase];
  const needsPurchase = isFound(minimum) && !areEqual(minimum.layout, TODAY);
  const options = tried.filter(isFound);
  const rows = await rowsOf(purchases, options, cases, needsPurchase ? lessWork : undefined);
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
  const canBeBought = ({ load }: Headroom) => layouts.sizes.some((size) => size.relieves(load));
  const obstacle = saturatedComponents.find((component) => !canBeBought(component)) ?? saturatedComponents[0];
  // A size that the file may not have is no missed budget.
  const [refused] = layouts.sizes
    .filter((size) => obstacle && size.relieves(obstacle.load))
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
