import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { sizeParametersOf } from "../../../scenario/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { combined, sizesOf } from "../../changes/change.ts";
import { onlyIf } from "../../changes/condition.ts";
import type { SettingChange } from "../../changes/settings/change.ts";
import { whollyHit } from "../../changes/settings/disturbed-parts.ts";
import { mayHoldData } from "../../changes/settings/essential-work.ts";
import { withGenerousTimeouts } from "../../changes/settings/generous-timeouts.ts";
import { switchesThrown } from "../../changes/switches.ts";
import { haveSameKeys, keyOf, shareKey } from "../../search/overrides.ts";
import type { Trials } from "../../search/trials.ts";
import { safeSettings, withPrice } from "../find-settings.ts";
import { lengthensQueue } from "../find-sizes.ts";
import { safeFactor } from "../safe-size.ts";
import { sizeCandidates } from "../size-candidates.ts";
import { isUnpaid, type Lever, MORE, sizeChange } from "../sizing.ts";

/** A change with the value that is most likely to help. */
export interface Candidate extends SettingChange {
  /** Whether it adds hardware, also if the scenario has no prices. */
  readonly isPurchase?: boolean;
  /** Returns other values that may be enough, the mildest first. */
  readonly milder?: () => Candidate[];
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
  const written = trials.scenarioAt([]) as Scenario;
  const current = settingsFor(trials.on(overrides), result, (set) => !shareKey(overrides, set));
  // Only the unchanged run has other values of a changed key. It may also show that a change needs no condition.
  const isStillWanted = (set: Overrides) =>
    made.some((one) => haveSameKeys(one.overrides, set)) ||
    current.some((one) => keyOf(one.overrides) === keyOf(set));
  const earlier = settingsFor(trials, await trials.result(), isStillWanted);
  // A component that was saturated at first may still be so for moments.
  const levers = [result, await trials.result()].flatMap((run) => {
    const { saturated, nearlySaturated, lastResorts } = sizeCandidates(written, run);
    return [...saturated, ...(run === result ? [...nearlySaturated, ...lastResorts] : [])];
  });
  const sizes = levers.map((lever) => enlarged(written, [lever], MORE));
  return [...current, ...earlier, ...secondServers(written, result), ...sizes];
}

function settingsFor(trials: Trials, result: Result, isWanted: (change: Overrides) => boolean): Candidate[] {
  const scenario = trials.scenarioAt([]) as Scenario;
  const switches = scenario.switches ? switchesThrown(scenario, result, trials.setup.window) : [];
  // A switch is an emergency measure, and comes after settings and sizes.
  return [...safeSettings(scenario, result), ...switches.map((one) => ({ ...one, isFeltByUsers: true }))]
    .filter(({ overrides }) => isWanted(overrides) && trials.isValid(overrides))
    .map((change) => settingCandidate(trials, change));
}

/** Shares of the way from a setting's old number to its new one. */
const SHARES = [1 / 4, 1 / 2, 3 / 4];

function settingCandidate(trials: Trials, change: SettingChange): Candidate {
  const { less, overrides } = change;
  const milder = () =>
    [
      ...(less ? SHARES.map((share) => less.at(Math.ceil(less.from + share * (less.to - less.from)))) : []),
      ...withGenerousTimeouts(trials.scenarioAt([]) as Scenario, change, trials.scenarioAt(overrides)),
    ].flatMap((variant) => (trials.isValid(variant.overrides) ? withPrice(trials, variant) : []));
  return { ...withPrice(trials, change), milder };
}

const FACTORS = [1.25, 1.5, 2, 3, MORE, 8];

/** Sizes that are enlarged by a factor. Their milder values leave the headroom that the load needs by calculation. */
export function enlarged(scenario: Scenario, levers: readonly Lever[], factor: number): Candidate {
  const milder = () => {
    const least = safeFactor(scenario, levers, 1);
    const factors = new Set(FACTORS.map((one) => Math.max(one, least)).filter((one) => one < factor));
    return [...factors].map((less) => enlarged(scenario, levers, less));
  };
  return {
    ...sizeChange(scenario, { levers, factor }),
    isPurchase: !isUnpaid({ levers }),
    isFeltByUsers: lengthensQueue({ levers }),
    milder,
  };
}

/** A second server for each service whose only one a fault hits. A fault without a number of servers would hit the second one, too. */
export function secondServers(scenario: Scenario, result: Result): Candidate[] {
  return [...whollyHit(scenario, result)].flatMap(([name, faults]) => {
    const lever = sizeParametersOf(scenario).find(({ key }) => key === `services.${name}.servers`);
    if (lever?.count !== 1 || !faults.every((fault) => "servers" in fault && fault.servers === 1)) return [];
    const second = { ...sizeChange(scenario, { levers: [lever], factor: 2 }), isPurchase: true };
    return mayHoldData(scenario.services?.[name])
      ? { ...second, condition: onlyIf("isStateless", name) }
      : second;
  });
}

export const isSize = (change: Candidate): boolean => sizesOf(change).length > 0;
