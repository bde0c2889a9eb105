import { findLimit } from "../../analysis/capacity/find-limit.ts";
import { findLoad } from "../../analysis/capacity/find-load.ts";
import { inputDoubt } from "../../analysis/capacity/input-doubt.ts";
import { withMeasured } from "../../analysis/capacity/measured-sheet.ts";
import { findMix, type PricedMixes } from "../../analysis/capacity/mix/find-mix.ts";
import { atMostWork, inWholeWorkRange } from "../../analysis/capacity/most-work.ts";
import { withOrder } from "../../analysis/capacity/order/with-order.ts";
import { runAtLimit } from "../../analysis/capacity/run-at-limit.ts";
import type { SearchContext } from "../../analysis/capacity/trying.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import { Trials } from "../../analysis/search/trials.ts";
import { isSameLoad } from "../../findings/capacity/loads.ts";
import { ambiguityOf } from "../../result/capacity/ambiguity.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { isGateUndecided } from "../../result/capacity/exclusion.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import { caseResultOf, isConfirmed, missesGate, type Order } from "../../result/capacity/order.ts";
import type { Sheet } from "../../result/capacity/sheet.ts";
import type { Overrides } from "../../result/override-path.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { notesOnScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Context } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import type { FolderStore } from "../files/run-store.ts";
import { ScenarioWriter } from "../files/scenario-writer.ts";
import { printAbout, printCost } from "../print-notes.ts";
import type { SearchRunsContext } from "../with-runs.ts";
import type { Delivery } from "./deliver-search.ts";
import { printEstimate } from "./early-results.ts";
import { overridesAt, type Ranges } from "./ranges.ts";
import type { CapacitySearch } from "./read-search.ts";
import { SoFarFile } from "./so-far-file.ts";

/** Searches for the limit of one range, or for the cheapest mix of several, and delivers the result. */
export async function findCapacity(
  search: CapacitySearch,
  store: FolderStore,
  context: Context,
  { executor, signal, endProgress, onFinding, beginStages }: SearchRunsContext,
): Promise<ExitCode> {
  const { subject, folder, setup, mixes, asJson } = search;
  const { terminal } = context;
  const soFar = new SoFarFile(folder, terminal, context.isQuiet ? undefined : endProgress);
  await soFar.remove();
  const newWriter = () =>
    new ScenarioWriter({ kind: "capacity", file: subject.file, overrides: setup.overrides, folder }, context);
  const trials = new Trials(setup, {
    version: buildVersion(),
    store,
    executor,
    signal,
    onFinding,
    onStages: (names) => beginStages(names.map((name) => ({ name }))),
    onSoFar: soFar.update,
    async onEstimate(plan, plannedRuns) {
      endProgress();
      await printEstimate(plan, terminal, asJson);
      // If this plan is stopped, the purchase of an earlier one must not pass for its result.
      await Promise.all([soFar.written, newWriter().removeEarlier()]);
      if (!context.isQuiet) await printCost(subject.file, plannedRuns(), context);
    },
    async onFurtherCost(text) {
      endProgress();
      if (!context.isQuiet) await printAbout(subject.file, [text], context);
    },
    async onChecked(sizes, isRecommended) {
      if (sizes.length > 0)
        await newWriter().write(isRecommended ? "recommended" : "not-passed", sizes, "the checked option");
    },
  });
  const searching: SearchContext = { ...search.terms, trials };
  const running =
    mixes === undefined ? limitOfRange(search, searching) : cheapestMix(search.ranges, mixes, searching);
  const outcome = await running.catch(async (error) => {
    endProgress();
    await soFar.interrupted();
    throw error;
  });
  endProgress();
  await outcome.deliver({ folder, asJson, terminal, scenarios: newWriter() });
  await soFar.remove();
  return outcome.exitCode;
}

interface SearchOutcome {
  readonly exitCode: ExitCode;
  deliver(delivery: Delivery): Promise<void>;
}

// If a scenario gives a range of CPU times (`workRange`), both searches run at the most work. Then they test their result in the whole range.

async function cheapestMix(
  ranges: Ranges,
  mixes: PricedMixes,
  searching: SearchContext,
): Promise<SearchOutcome> {
  const { trials } = searching;
  const searched = { ...(await findMix(mixes, atMostWork(searching))), ...inputDoubt(trials.scenarioAt([])) };
  const bestMix = searched.mixes.at(searched.proven?.mix ?? searched.cheapest ?? -1);
  const result =
    bestMix === undefined
      ? searched
      : await inWholeWorkRange(searched, searching, [overridesAt(ranges, bestMix.values)]);
  const lowestValues = ranges.map(({ ends: [low] }) => low);
  const notes = [...result.notes, ...scaleNotesAt(ranges, lowestValues, searching)];
  const sheet = await measuredSheet(searching, bestMix && overridesAt(ranges, bestMix.values));
  const delivered = withoutUndefined<MixResult>({ ...result, notes, sheet });
  return {
    exitCode: exitOf(result),
    deliver: async (delivery) => (await delivering()).deliverMix(delivered, delivery),
  };
}

async function limitOfRange(
  { ranges, isOpenEnded }: CapacitySearch,
  searching: SearchContext,
): Promise<SearchOutcome> {
  const [{ path, range, ends }] = ranges;
  const { trials } = searching;
  const doubt = inputDoubt(trials.scenarioAt([]));
  // A range between whole numbers includes fractions if the scenario accepts them: 1..3 times the load does, 1..3 servers do not.
  const hasFractions =
    range.step === undefined && trials.isValid(overridesAt(ranges, [String(range.low + 0.5)]));
  const searchedRange = hasFractions ? { ...range, whole: false } : range;
  const searchLimit = async (limitSearch: SearchContext) => {
    const searched =
      path === LOAD
        ? await findLoad(isOpenEnded ? undefined : searchedRange, atMostWork(limitSearch))
        : await findLimit(path, searchedRange, atMostWork(limitSearch));
    const bestValues = searched.proven === null ? [searched.to, searched.from] : [searched.proven.at];
    const bestOverrides = bestValues.map(({ text }) => overridesAt(ranges, [text]));
    return inWholeWorkRange({ ...searched, ...doubt }, limitSearch, bestOverrides);
  };
  // This adds the capacity plan (`order`), if a load is planned.
  const result = await withOrder(searchLimit, searching);
  const scaleNotes =
    result.status === "not searched"
      ? []
      : scaleNotesAt(ranges, [result.limit?.at.text ?? ends[0]], searching);
  const notes = [
    ...result.notes,
    ...scaleNotes.map((note) => (result.order ? `at today's limit, ${note}` : note)),
  ];
  const run = await runAtLimit(result, atMostWork(searching));
  // The sheet has today's load, or the planned one at any size.
  const ofSheet = path === LOAD ? testedAtTodaysLoad(result) : run?.at.text;
  const sheet = result.sheet ?? (await measuredSheet(searching, ofSheet && overridesAt(ranges, [ofSheet])));
  const delivered = withoutUndefined<CapacityResult>({ ...result, notes, sheet });
  const exitCode = result.order ? exitOfPlan(result.order) : exitOf(result);
  return {
    exitCode,
    deliver: async (delivery) => (await delivering()).deliverCapacity(delivered, run, delivery),
  };
}

/** The charts take long to load, and the sheet must not wait for them. */
const delivering = () => import("./deliver-search.ts");

function testedAtTodaysLoad({ system, values, tested }: CapacityResult): string | undefined {
  if (system === undefined || system.plan || system.withoutFaults) return undefined;
  return tested.plan.points[values.findIndex((load) => isSameLoad(load, system.own.load))]?.values[0];
}

/** The sheet with what a run of the search has measured, if there is a run at its load. */
async function measuredSheet(
  searching: SearchContext,
  overrides: Overrides | "" | undefined,
): Promise<Sheet | undefined> {
  const { sheet, trials } = atMostWork(searching);
  if (sheet === undefined || !overrides) return sheet;
  return withMeasured(sheet, trials.scenarioAt(overrides) as Scenario, await trials.result(overrides));
}

const scaleNotesAt = (ranges: Ranges, values: readonly string[], { trials }: SearchContext) =>
  notesOnScale(trials.scenarioAt(overridesAt(ranges, values)), trials.setup.window.k);

/** A plan succeeds if an option has passed its check, with the file's faults, its limits and its gate. Today's limit does not count. */
function exitOfPlan(order: Order): ExitCode {
  const { choices, recommended, unmet, gate, withoutFaults, isConditional } = order;
  const planned = recommended === null ? unmet[0]?.cell : caseResultOf(choices[recommended], "planned");
  const isMissed = planned?.verdict === "missed" || planned?.verdict === "overloaded";
  if (isMissed || withoutFaults || isConditional || (missesGate(order) && !gate?.isUndecided))
    return EXIT.budgetFailed;
  return recommended !== null && isConfirmed(planned, gate) ? EXIT.ok : EXIT.undecided;
}

/** The search is undecided if its input is ambiguous, if the range contains no limit, or if no run near the limit gave a proof. */
function exitOf(
  result: CapacityResult | (MixResult & { system?: undefined; isLeast?: undefined }),
): ExitCode {
  const { status, proven, system, isLeast, workRangeDoubt } = result;
  if (ambiguityOf(result) !== undefined || isGateUndecided(result)) return EXIT.undecided;
  if ((status === "none holds" && workRangeDoubt === undefined) || system?.withoutFaults !== undefined)
    return EXIT.budgetFailed;
  return (status === "found" || isLeast === true) && proven !== null ? EXIT.ok : EXIT.undecided;
}
