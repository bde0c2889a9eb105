import { isDegraded, NEXT_COMMANDS, type Order } from "../../../result/capacity/order.ts";
import { hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { begunTogether } from "../../../scenario/flow/rates.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Trials } from "../../ask/trials/trials.ts";
import type { Window } from "../../execute/task.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { demandOf } from "../demand.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import { type Case, FAILURE, labelOf, type Outcome, PLANNED } from "./cases.ts";
import { addLessWork, choiceOf, rowsOf } from "./choices.ts";
import { areEqual, type Layout, TODAY } from "./layout.ts";
import { tellRecommendation, tellStage } from "./progress.ts";
import { lacksOnlyCluster, type Purchase, type Purchases } from "./purchases.ts";
import { grownIn, isFound, type Recommendation, recommend } from "./recommend.ts";
import { redesignOf } from "./redesign.ts";
import { nextBottleneck } from "./utilisations.ts";

/**
 * The purchases for a plan, each judged in all cases.
 *
 * @param trials of an architecture at the planned load
 * @param growth that load as a factor on today's
 * @param command the command of the search
 * @throws TooCoarse
 */
export async function findOrder(trials: Trials<Window>, growth: number, command: string): Promise<Order> {
  const runsBefore = trials.runs;
  tellStage(trials, "the recommendation");
  const recommendation = await recommend(trials, growth, command);
  tellRecommendation(trials, recommendation);
  const { purchases, minimum, chosen, gate, reserve, more, less, assumption, withoutFaults } = recommendation;
  const { simulator, layouts } = purchases;
  const scenario = simulator.read([]);
  const { traffic } = scenario;
  const failures = simulator.failuresWith([]);
  const isRequired = recommendation.required.includes(FAILURE);

  tellStage(trials, "other options");
  const tried = [...recommendation.tried];
  const last = tried.findLast(isFound);
  if (last && failures.length > 0 && !isRequired)
    tried.push(await purchases.find("survives", FAILURE, last.layout, recommendation.ceiling, "check"));
  if (chosen && isDegraded(chosen.outcome.caseResult))
    tried.push(await withoutDegradation(recommendation, chosen.layout));
  const redesign = await redesignOf(recommendation, tried);

  tellStage(trials, "comparing the options");
  const columns = failures.length > 0 ? [PLANNED, more, FAILURE] : [PLANNED, more];
  const rows = await rowsOf(purchases, tried.filter(isFound), columns, chosen?.layout);
  const recommended = chosen && rows.find(({ layout }) => areEqual(layout, chosen.layout));
  const asPlanned = chosen?.outcome;
  // Less work cannot make the minimum smaller than no purchase.
  if (less && minimum.outcome.isEnough && !areEqual(minimum.layout, TODAY))
    await addLessWork(purchases, rows, less);
  const bought =
    [recommended, rows.at(-1)]
      .map((row) => grownIn(layouts, row?.layout ?? TODAY))
      .find((sizes) => sizes.length > 0) ?? [];
  const isClosed = curvesOf(traffic).some(([, { closed }]) => closed !== undefined);
  // Like all rates of a search, the peak is a multiple of today's.
  const today = { ...scenario, traffic: { ...traffic, load: (traffic.load ?? 1) / growth } } as Scenario;
  const demand = isClosed ? null : demandOf(scenario, trials.setup.window, growth * begunTogether(today));
  const bill = billOf(scenario);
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
      untested: simulator.untested.map(({ label }) => label),
      unjudged: [...new Set((rows.at(-1)?.outcomes ?? []).flatMap(({ unjudged }) => unjudged))],
    },
    choices: rows.map((row) => choiceOf(purchases, row, bought, demand)),
    recommended: recommended ? rows.indexOf(recommended) : null,
    ...(gate && { gate }),
    unmet: tried
      .filter(({ outcome }) => !outcome.isEnough)
      .map((purchase) => unmetOf(purchases, purchase, recommended?.layout ?? TODAY)),
    ...(redesign && { redesign }),
    next: recommended && asPlanned ? nextBottleneck(asPlanned, grownIn(layouts, recommended.layout)) : null,
    ...(withoutFaults && { withoutFaults }),
    runs: trials.runs - runsBefore,
  };
}

/** The purchase that ends degradation, and still meets the required cases that the recommended layout meets. */
async function withoutDegradation(
  { purchases, required, ceiling }: Recommendation,
  recommended: Layout,
): Promise<Purchase> {
  const kept: Case[] = [];
  for (const column of required)
    if ((await purchases.outcome(recommended, column, "check")).isEnough) kept.push(column);
  return purchases.findFullAnswers(recommended, ceiling, kept);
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
  const [full] = outcome.bottlenecks(1);
  const [verb, ...words] = NEXT_COMMANDS[purpose];
  return {
    purpose,
    cell: outcome.caseResult,
    ...(lacksOnlyCluster(outcome) && clusterShortageIn(outcome.runs)),
    // After a failure, parts are also full because they wait for the failed one.
    full: full && purpose !== "survives" && hasNoHeadroom(full) ? partName(outcome.result, full) : null,
    command: simulator.command(verb, words, [...layouts.overridesOf(recommended), ...column.overrides]),
  };
}
