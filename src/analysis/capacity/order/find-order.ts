import {
  isDegraded,
  NEXT_COMMANDS,
  type Order,
  type OtherOption,
  type Redesign,
} from "../../../result/capacity/order.ts";
import { type Headroom, hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { awaitAll } from "../await-all.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import type { Allowance } from "./allowance.ts";
import { type Case, FAILURE, labelOf, PLANNED } from "./cases.ts";
import { choiceOf, rowsOf, surveyCommand } from "./choices.ts";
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

/**
 * The purchases for a plan, each judged in all cases. `runs` is left to the caller.
 *
 * @param growth the planned load as a factor on today's
 * @param allowance the limit on the search for other options than the recommendation
 */
export async function findOrder(
  recommendation: Recommendation,
  growth: number,
  progress = new PlanProgress(recommendation.purchases.simulator.trials.options),
  allowance?: Allowance,
): Promise<Order> {
  const { purchases, minimum, chosen, gate, reserve, more, less, assumption, withoutFaults } = recommendation;
  const { simulator, layouts } = purchases;
  const scenario = simulator.read([]);
  const { traffic } = scenario;
  const failures = simulator.failuresWith([]);
  const isRequired = recommendation.required.includes(FAILURE);

  const [surviving, full] = await otherOptions(recommendation, progress, allowance);
  const notSearched = allowance?.notSearched;
  const { redesign } = surviving;
  const tried = [...recommendation.tried, ...surviving.tried, ...full.tried];

  const columns = failures.length > 0 ? [PLANNED, more, FAILURE] : [PLANNED, more];
  // Less work cannot make the minimum smaller than no purchase.
  const hasLess = minimum.outcome.isEnough && !areEqual(minimum.layout, TODAY);
  const [searchedRows, reasons] = await progress.stage("comparison", async (options) => {
    const comparing = purchases.after(options, [surviving.purchases, full.purchases]);
    const found = tried.filter(isFound);
    const compared = await rowsOf(comparing, found, columns, chosen?.layout, hasLess ? less : undefined);
    const steps = found.slice(0, 1 + found.findIndex(({ purpose }) => purpose === chosen?.purpose));
    return [compared, chosen && (await purchasesIn(comparing, chosen.layout, steps))] as const;
  });
  const rows = searchedRows.map((row) => unlessCloseCase(row, recommendation));
  const recommended = chosen && rows.find(({ layout }) => areEqual(layout, chosen.layout));
  const asPlanned = chosen?.outcome;
  const bought =
    [recommended, rows.at(-1)]
      .map((row) => layouts.grownIn(row?.layout ?? TODAY))
      .find((sizes) => sizes.length > 0) ?? [];
  const demand = plannedDemand(simulator, growth);
  const undecidable = [...new Set(simulator.lessons.undecidable.map(({ id }) => id))];
  const isEachCampus = !isRequired && failures[0]?.campus !== undefined && simulator.untested.length === 0;
  const bill = billOf(scenario);
  const today = rows[0]?.outcomes[0];
  return {
    load: traffic.load ?? 1,
    growth: roundFigure(growth, "factor"),
    demand,
    start: scenario.run.from,
    goals: requiredGoals(minimum.outcome),
    bill: bill ? { unit: bill.unit, total: bill.total } : null,
    reserve,
    assumption,
    failures: {
      count: failures.length,
      isRequired,
      tested: failures.map(labelOf),
      ...(isEachCampus && { isEachCampus }),
      untested: simulator.untested.map(({ label }) => label),
      whyUntested: [...new Set(simulator.untested.map(({ why }) => why))],
      unjudged: [...new Set((rows.at(-1)?.outcomes ?? []).flatMap(({ unjudged }) => unjudged))],
    },
    choices: rows.map((row) => ({
      ...choiceOf(purchases, row, bought, demand),
      purchases: row === recommended ? reasons : undefined,
    })),
    recommended: recommended ? rows.indexOf(recommended) : null,
    ...(gate && { gate }),
    unmet: tried
      .filter(({ outcome }) => !outcome.isEnough)
      .map((purchase) => unmetOf(purchases, purchase, recommended?.layout ?? TODAY)),
    redesign: redesign && { ...redesign, survey: surveyCommand(purchases, redesign.sets) },
    ...(notSearched && { notSearched }),
    next: recommended && asPlanned ? nextBottleneck(asPlanned, layouts.grownIn(recommended.layout)) : null,
    ...(withoutFaults && { withoutFaults }),
    ...(undecidable.length > 0 && { undecidable }),
    fewerServers: today?.isEnough ? [...fewestServers(purchases, today)] : undefined,
    runs: 0,
  };
}

/** What a stage has found, and the purchases that know its outcomes. */
interface SideOptions {
  readonly purchases: Purchases;
  readonly tried: readonly Purchase[];
  readonly redesign?: Redesign | undefined;
}

/** Runs the search for another option as a stage; undefined if it was cut short. */
type OptionSearch = <Found>(
  option: OtherOption,
  search: (options: RunOptions) => Promise<Found>,
) => Promise<Found | undefined>;

/** The option that survives a failure, and the option without degradation. */
async function otherOptions(
  recommendation: Recommendation,
  progress: PlanProgress,
  allowance: Allowance | undefined,
): Promise<[surviving: SideOptions, full: SideOptions]> {
  const inStage: OptionSearch = (option, search) =>
    progress.stage(option, (options) =>
      allowance ? allowance.spendOn(option, search, options) : search(options),
    );
  const surviving = survivingOptions(recommendation, progress, inStage);
  if (allowance) await surviving;
  return awaitAll([surviving, fullAnswersOption(recommendation, progress, inStage)]);
}

/** The purchase that survives a failure which the file does not require; if no purchase survives a failure, a change of design. */
async function survivingOptions(
  recommendation: Recommendation,
  progress: PlanProgress,
  inStage: OptionSearch,
): Promise<SideOptions> {
  const { required, ceiling } = recommendation;
  const last = recommendation.tried.findLast(isFound);
  const searched = await inStage("survives", async (options) => {
    const purchases = recommendation.purchases.after(options);
    if (!last || purchases.simulator.failuresWith([]).length === 0 || required.includes(FAILURE))
      return { purchases, tried: [] };
    const purchase = await purchases.find("survives", FAILURE, last.layout, ceiling, "check");
    tellOption(progress, purchases, purchase);
    return { purchases, tried: [purchase] };
  });
  const found = searched ?? nothingBeyond(recommendation);
  if (!needsRedesign(recommendation, [...recommendation.tried, ...found.tried])) return found;
  const redesign = await inStage("redesign", (options) =>
    redesignOf({ ...recommendation, purchases: found.purchases.after(options) }),
  );
  return { ...found, redesign };
}

/** The purchase that ends degradation, and still meets the required cases that the recommended layout meets. */
async function fullAnswersOption(
  recommendation: Recommendation,
  progress: PlanProgress,
  inStage: OptionSearch,
): Promise<SideOptions> {
  const { chosen, required, ceiling } = recommendation;
  const searched = await inStage("fullAnswers", async (options) => {
    const purchases = recommendation.purchases.after(options);
    if (!chosen || !isDegraded(chosen.outcome.caseResult)) return { purchases, tried: [] };
    const kept: Case[] = [];
    for (const column of required)
      if ((await purchases.outcome(chosen.layout, column, "check")).isEnough) kept.push(column);
    const purchase = await purchases.findFullAnswers(chosen.layout, ceiling, kept);
    tellOption(progress, purchases, purchase);
    return { purchases, tried: [purchase] };
  });
  return searched ?? nothingBeyond(recommendation);
}

/** A search that was cut short leaves no outcomes, because the order of its last runs depends on the workers. */
const nothingBeyond = ({ purchases }: Recommendation): SideOptions => ({ purchases, tried: [] });

function tellOption(
  progress: PlanProgress,
  { layouts }: Purchases,
  { purpose, layout, outcome }: Purchase,
): void {
  if (outcome.caseResult.verdict === "met" && outcome.isEnough)
    progress.tell(({ others = [] }) => ({
      others: [...others, { purpose, items: layouts.itemsOf(layout) }],
    }));
}

function requiredGoals({ result }: Outcome): Order["goals"] {
  const isRequired = (id: string) =>
    result.goals?.some((goal) => goal.id === id && goal.severity === "error");
  return Object.entries(goalsOf(result)).flatMap(([id, text]) => (isRequired(id) ? { id, text } : []));
}

function unmetOf(
  { simulator, layouts }: Purchases,
  { purpose, outcome, column }: Purchase,
  recommended: Layout,
): Order["unmet"][number] {
  const saturated = partsBehind(outcome).filter(hasNoHeadroom);
  const isForSale = ({ load }: Headroom) => layouts.sizes.some((size) => size.relieves(load));
  const full = saturated.find((room) => !isForSale(room)) ?? saturated[0];
  const [verb, ...words] = NEXT_COMMANDS[purpose];
  return {
    purpose,
    cell: outcome.caseResult,
    ...(lacksOnlyCluster(outcome) && clusterShortageIn(outcome.runs)),
    // After a failure, parts are also full because they wait for the failed one.
    full: full && purpose !== "survives" ? partName(outcome.result, full) : null,
    command: simulator.command(verb, words, [...layouts.overridesOf(recommended), ...column.overrides]),
  };
}
