/** The changes that the symptoms of a run suggest, and what each demands of its user. */
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { workRangeOf } from "../../../scenario/reasoning/flow/work-range.ts";
import { addedCost } from "../../../scenario/reasoning/parameters/bill.ts";
import { sizeParametersOf } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type Change, combined, sizesOf } from "../../changes/change.ts";
import { onlyIf } from "../../changes/condition.ts";
import type { SettingChange } from "../../changes/settings/change.ts";
import { settingChanges } from "../../changes/settings/changes.ts";
import { whollyHit } from "../../changes/settings/disturbed-parts.ts";
import { mayHoldData } from "../../changes/settings/essential-work.ts";
import { switchesThrown } from "../../changes/switches.ts";
import { haveSameKeys, keyOf, shareKey } from "../../search/overrides.ts";
import type { Trials } from "../../search/trials.ts";
import { sizeCandidates } from "../size-candidates.ts";
import { advisedAmount, hasPrice, type Lever, MORE, sizeChange } from "../sizing.ts";

/** A change with the value that is most likely to help. */
export interface Candidate extends SettingChange {
  /** Whether it adds hardware, also if the scenario has no prices. */
  readonly isPurchase?: boolean;
  /** The sizes that it enlarges, if it changes no other setting. */
  readonly sizes?: readonly Lever[];
  readonly less?: {
    readonly from: number;
    readonly to: number;
    /** @param tooFew the largest number that was not enough */
    readonly at: (count: number, tooFew?: number) => Candidate;
  };
}

/** What a change can demand, the least first. */
export const BURDEN = { none: 0, purchase: 1, condition: 2, feltByUsers: 3 };

export function burdenOf({ isPurchase, cost, condition, isFeltByUsers }: Candidate): number {
  if (isFeltByUsers) return BURDEN.feltByUsers;
  if (condition) return BURDEN.condition;
  return isPurchase || cost ? BURDEN.purchase : BURDEN.none;
}

/** Another value of a change that is made demands nothing new, unless it buys more. */
export function addedBurden(made: readonly Candidate[], change: Candidate): number {
  const burden = burdenOf(change);
  const isAccepted = made.some(
    (one) => haveSameKeys(one.overrides, change.overrides) && burdenOf(one) >= burden,
  );
  return isAccepted && !change.isPurchase ? BURDEN.none : burden;
}

/** The changes for the symptoms that remain after the changes that are made. */
export async function candidatesFor(trials: Trials, made: readonly Candidate[]): Promise<Candidate[]> {
  const { overrides } = combined(made);
  const result = await trials.result(overrides);
  const firstResult = await trials.result();
  const written = trials.scenarioAt([]) as Scenario;
  const changesIn = (some: Trials, run: Result) => [...settingsFor(some, run), ...switchesFor(some, run)];
  const current = changesIn(trials.on(overrides), result).filter(
    (one) => !shareKey(overrides, one.overrides),
  );
  // Only the unchanged run has other values of a changed key. It may also show that a change needs no condition.
  const isStillWanted = ({ overrides: set }: Candidate) =>
    made.some((one) => haveSameKeys(one.overrides, set)) ||
    current.some((one) => keyOf(one.overrides) === keyOf(set));
  const earlier = changesIn(trials, firstResult).filter(isStillWanted);
  // A component that was saturated at first may still be so for moments.
  const levers = [result, firstResult].flatMap((run) => {
    const { saturated, nearlySaturated, lastResorts } = sizeCandidates(written, run);
    return [...saturated, ...(run === result ? [...nearlySaturated, ...lastResorts] : [])];
  });
  return [...current, ...earlier, ...secondServers(written, result), ...enlarged(written, levers, MORE)];
}

/** The changes of settings that may help. They are made for the most work that measurements allow, so they are safe for less. */
export function settingsFor(trials: Trials, result: Result): Candidate[] {
  const scenario = trials.scenarioAt([]) as Scenario;
  const changes = settingChanges(workRangeOf(scenario)?.ends[1] ?? scenario, result);
  return changes.filter(({ overrides }) => trials.isValid(overrides)).map((one) => settingOf(trials, one));
}

function settingOf(trials: Trials, change: SettingChange): Candidate {
  const { less } = change;
  if (less === undefined) return withPrice(trials, change);
  const at = (count: number): Candidate => {
    const variant = { ...less.at(count), less: { ...less, to: count, at } };
    return trials.isValid(variant.overrides) ? withPrice(trials, variant) : variant;
  };
  return { ...withPrice(trials, change), less: { ...less, at }, isUntuned: less.to > less.from + 1 };
}

/** A switch is an emergency measure, and comes after settings and sizes. */
export function switchesFor(trials: Trials, result: Result): Candidate[] {
  const scenario = trials.scenarioAt([]) as Scenario;
  const switches = scenario.switches ? switchesThrown(scenario, result, trials.setup.window) : [];
  return switches
    .filter(({ overrides }) => trials.isValid(overrides))
    .map((one) => ({ ...withPrice(trials, one), isFeltByUsers: true }));
}

/** A change with the amount that it adds to the scenario's bill. */
export function withPrice<Priced extends Change>(trials: Trials, change: Priced): Priced {
  const scenarioWith = (overrides: Overrides) => trials.scenarioAt(overrides) as Scenario;
  const cost = addedCost(scenarioWith([]), scenarioWith(change.overrides)) ?? 0;
  return cost > 0 ? { ...change, cost } : change;
}

/** A change for each size that the scenario uses: an ample amount, which the loop reduces if it helps. */
export const enlarged = (scenario: Scenario, sizes: readonly Lever[], factor: number): Candidate[] =>
  sizes
    .map((size) => sizeAt(scenario, size, advisedAmount(size, factor)))
    .filter((change) => sizesOf(change).length > 0);

function sizeAt(scenario: Scenario, size: Lever, to: number, tooFew?: number): Candidate {
  const change = sizeChange(scenario, size, to, tooFew);
  return {
    ...change,
    sizes: [size],
    isPurchase: hasPrice(size) || change.cost !== undefined,
    // In a longer queue, messages only wait longer.
    isFeltByUsers: size.key.endsWith(".depthMax"),
    less: { from: size.count, to, at: (count, lower) => sizeAt(scenario, size, count, lower) },
  };
}

/** A second server for each service whose only one a fault hits. A fault without a number of servers would hit the second one, too. */
export function secondServers(scenario: Scenario, result: Result): Candidate[] {
  return [...whollyHit(scenario, result)].flatMap(([name, faults]) => {
    const lever = sizeParametersOf(scenario).find(({ key }) => key === `services.${name}.servers`);
    if (lever?.count !== 1 || !faults.every((fault) => "servers" in fault && fault.servers === 1)) return [];
    const second = { ...sizeChange(scenario, lever, 2), isPurchase: true };
    return mayHoldData(scenario.services?.[name])
      ? { ...second, condition: onlyIf("isStateless", name) }
      : second;
  });
}
