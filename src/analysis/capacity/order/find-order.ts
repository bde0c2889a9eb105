import { sort } from "d3-array";
import { PURPOSE_NAMES } from "../../../findings/capacity/order-table.ts";
import {
  isDegraded,
  NEXT_COMMANDS,
  type Order,
  PURCHASE_FACTOR_MAX,
} from "../../../result/capacity/order.ts";
import { hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { begunTogether } from "../../../scenario/flow/rates.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { DEFAULT_RESERVE } from "../../../scenario/parts/plan.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Trials } from "../../ask/trials/trials.ts";
import type { Window } from "../../execute/task.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { demandOf } from "../demand.ts";
import { goalsOf } from "../findings.ts";
import { partName } from "../parts-full.ts";
import { faultlessOverrides } from "../trying.ts";
import { CaseSimulator, FAILURE, labelOf, type Outcome, PLANNED } from "./cases.ts";
import { addLessWork, addRow, calmParts, choiceOf, nextBottleneck, type Row, rowsOf } from "./choices.ts";
import { areEqual, countIn, type Layout, Layouts, TODAY } from "./layout.ts";
import { marginsOf } from "./more-work.ts";
import { lacksOnlyCluster, type Purchase, Purchases } from "./purchases.ts";
import { type Size, sizesOf } from "./sizes.ts";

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
  const { purchases, minimum, withoutFaults } = await findMinimum(trials, growth, command);
  const { simulator, layouts } = purchases;
  const scenario = simulator.read([]);
  const { reserve = DEFAULT_RESERVE, traffic } = scenario;
  const { more, less, assumption } = marginsOf(
    simulator.read,
    minimum.outcome,
    bottlenecksOf(layouts, minimum),
    reserve,
  );
  const failures = simulator.failuresWith([]);
  const isRequired = failures.some((failure) => failure.isRequired);
  const harder = failures.length > 0 ? [more, FAILURE] : [more];

  const tried = [minimum];
  const found = () => tried.filter(({ outcome }) => outcome.isEnough);
  const ceiling = purchases.times(minimum.layout, PURCHASE_FACTOR_MAX);
  for (const column of harder) {
    const last = found().at(-1);
    if (last === undefined) break;
    trials.options.onFinding?.(
      `the option “${PURPOSE_NAMES[last.purpose]}” needs ${layouts.overridesOf(last.layout).join(", ") || "no added capacity"}`,
    );
    tried.push(await purchases.find(column === more ? "reserve" : "survives", column, last.layout, ceiling));
  }

  const rows = await rowsOf(purchases, found(), [PLANNED, ...harder]);
  const recommended = await recommendedOf(
    purchases,
    rows.filter(({ purposes }) => isRequired || purposes[0] !== "survives"),
  );
  const [asPlanned] = recommended?.outcomes ?? [];
  if (recommended && isDegraded(asPlanned?.caseResult)) {
    const kept = harder.filter(
      (column, i) => recommended.outcomes[i + 1]?.isEnough && (isRequired || column !== FAILURE),
    );
    const purchase = await purchases.findFullAnswers(recommended.layout, ceiling, kept);
    tried.push(purchase);
    if (purchase.outcome.isEnough) await addRow(purchases, rows, purchase, harder);
  }
  // Less work cannot make the minimum smaller than no purchase.
  if (less && minimum.outcome.isEnough && !areEqual(minimum.layout, TODAY))
    await addLessWork(purchases, rows, less);
  const gate = recommended && (await simulator.gate(layouts.overridesOf(recommended.layout)));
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
    next:
      recommended && asPlanned
        ? nextBottleneck(scenario, asPlanned, grownIn(layouts, recommended.layout))
        : null,
    ...(withoutFaults && { withoutFaults }),
    runs: trials.runs - runsBefore,
  };
}

/** The largest of these choices that is enough for the plan in a whole check. */
async function recommendedOf(purchases: Purchases, rows: readonly Row[]): Promise<Row | undefined> {
  for (const row of rows.toReversed()) {
    if (!row.outcomes[0]?.isEnough) continue;
    row.outcomes[0] = await purchases.outcome(row.layout, PLANNED, "check");
    if (row.outcomes[0].isEnough) return row;
  }
  return undefined;
}

/** The minimum with the file's own faults; if no purchase helps against them, without. */
async function findMinimum(trials: Trials<Window>, growth: number, command: string) {
  const search = async (simulator: CaseSimulator) => {
    const { result } = await simulator.outcome([], PLANNED, "guess");
    const purchases = new Purchases(
      simulator,
      new Layouts(sizesOf(simulator.read([]), result), simulator.read),
    );
    // Today's system may be too small for today's traffic, too.
    const ceiling = purchases.times(TODAY, PURCHASE_FACTOR_MAX * Math.ceil(growth));
    return {
      purchases,
      minimum: await purchases.find("minimum", PLANNED, TODAY, ceiling),
      withoutFaults: undefined,
    };
  };
  const simulator = new CaseSimulator(trials, command);
  const written = await search(simulator);
  const faultless = faultlessOverrides(simulator.read([]), trials.setup.window);
  if (written.minimum.outcome.isEnough || faultless.length === 0) return written;
  const calm = await search(new CaseSimulator(trials.on(faultless), command));
  return calm.minimum.outcome.isEnough
    ? { ...calm, withoutFaults: written.minimum.outcome.caseResult.goals }
    : written;
}

const grownIn = ({ sizes }: Layouts, layout: Layout): Size[] =>
  sizes.filter((size) => countIn(layout, size) > size.today);

/** The parts that the minimum enlarges, the most enlarged first; without any, the busiest part. */
function bottlenecksOf(layouts: Layouts, { layout, outcome }: Purchase) {
  const parts = calmParts(outcome).map(({ load }) => load);
  const grown = sort(
    outcome.isEnough ? grownIn(layouts, layout) : [],
    (size) => size.today / countIn(layout, size),
  );
  return grown.length === 0 ? parts.slice(0, 1) : grown.flatMap((size) => parts.find(size.relieves) ?? []);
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
