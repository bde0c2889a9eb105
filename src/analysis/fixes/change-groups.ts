/** The order in which a search tries changes one at a time. A group is tried only for the aims that the fixes so far leave to it. */
import { sort } from "d3-array";
import { pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { KindOfChange } from "../../result/schema/trials.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { isUnconditional, sizesOf } from "../changes/change.ts";
import { fullWithoutFault } from "../changes/observed-parts.ts";
import { finestFor } from "../search/coarse-scale.ts";
import { type FixSearch, movesImpact } from "./fix-list.ts";
import { type Candidate, enlarged, secondServers, settingsFor, switchesFor } from "./loop/candidates.ts";
import { sizeCandidates } from "./size-candidates.ts";
import { type Lever, MORE, MOST } from "./sizing.ts";

/** Settings are tried at a scale that allows this many runs. */
const SETTING_RUNS = 6;

export interface ChangeGroup {
  readonly kind: KindOfChange;
  /** The scale 1/k at which its changes are tried. */
  readonly k: number;
  /** Returns single changes, and sizes that may help only together. */
  readonly options: () => Candidate[][];
  /** Returns the aims for which a change is needed; without a change, those of any change of the group. */
  readonly aimsOf: (change?: Candidate) => string[];
}

/** Settings come first, in the order of an experienced engineer; then larger sizes, then last resorts, then prepared switches. */
export function changeGroups(search: FixSearch): ChangeGroup[] {
  const { trials, scenario, list, coarse, isThorough } = search;
  const { own, result } = list;
  const unmet = () => list.aimsWithout(() => true);
  const open = () => list.open;
  // A last resort, such as a higher rate limit, is also worth knowing if fixes move the impact, or if users feel them all, as they feel a waiting room.
  const withoutGoodFix = () =>
    list.found.some(movesImpact) || list.found.every(({ change }) => change.isFeltByUsers) ? open() : unmet();
  // Only a thorough search spends runs on the smallest number of a setting.
  const settingChanges = settingsFor(trials, result).map(({ less, ...change }) =>
    less && isThorough ? { ...change, less } : change,
  );

  const larger = (sizes: readonly Lever[], factor: number) =>
    cheapestFirst(enlarged(scenario, sizes, factor)).filter(({ overrides }) => trials.isValid(overrides));
  const sizeGroup = (aimsOf: () => string[], options: () => Candidate[][], k = coarse): ChangeGroup => ({
    kind: "sizes",
    k,
    options,
    aimsOf,
  });
  const { saturated, pools, nearlySaturated, used, lastResorts, ofBadServers, cores } = sizeCandidates(
    scenario,
    result,
  );
  const spares = secondServers(scenario, result).map((second) => withPassiveChecks(second, settingChanges));
  const unusual = isThorough ? [...lastResorts, ...ofBadServers] : lastResorts;
  const sizes = [
    sizeGroup(open, () => [...sizeOptions(larger([...saturated, ...pools], MORE)), ...spares]),
    sizeGroup(open, () => sizeOptions(larger(saturated, MOST), larger(nearlySaturated, MOST))),
    // This group also finds the sizes whose effect a coarse scale hides.
    sizeGroup(open, () => sizeOptions([], larger(isThorough ? used : [], MOST)), own.trial.k),
    sizeGroup(withoutGoodFix, () => sizeOptions(larger(unusual, MORE))),
    sizeGroup(unmet, () => alone(larger(isThorough ? cores : [], MORE))),
  ];

  // A scale too coarse for a verdict would change queues and pools.
  const k = Math.min(coarse, Math.max(finestFor(trials, SETTING_RUNS), coarsestScale(scenario)));
  const settings: ChangeGroup = {
    kind: "settings",
    k,
    options: () => alone(worstFaultFirst(settingChanges, result, trials.runsLeftAt(k))),
    // A change without a condition also replaces fixes that have one.
    aimsOf: (change) => (change === undefined || isUnconditional(change) ? open() : unmet()),
  };
  const switches: ChangeGroup = {
    kind: "switches",
    k,
    options: () => alone(switchesFor(trials, result)),
    aimsOf: unmet,
  };
  // A long run affords few changes, so sizes come first if a part was saturated without a fault.
  const isTooSmall = !isThorough && !own.isShort && fullWithoutFault(result).length > 0;
  return isTooSmall ? [...sizes, settings, switches] : [settings, ...sizes, switches];
}

/** A second server is of use only if callers avoid the failed one. The loop drops the checks if they are needless. */
function withPassiveChecks(second: Candidate, settings: readonly Candidate[]): Candidate[] {
  const keys = sizesOf(second).map(({ key }) => key.replace(/servers$/, "health.passive"));
  const checks = settings.find(({ overrides }) => overrides.every((set) => keys.includes(pathOf(set))));
  return checks ? [second, checks] : [second];
}

const alone = (changes: readonly Candidate[]): Candidate[][] => changes.map((change) => [change]);

/** All sizes together, which is an ample system, and then each likely one alone. */
function sizeOptions(likely: readonly Candidate[], unlikely: readonly Candidate[] = []): Candidate[][] {
  const all = [...likely, ...unlikely];
  // Consumers bring their partitions along.
  const isBroughtAlong = (size: Candidate) =>
    all.some((other) => other !== size && sizesOf(other).some(({ key }) => key === size.sizes?.[0]?.key));
  const together = all.filter((size) => !isBroughtAlong(size));
  return together.length > 1 ? [together, ...alone(likely)] : alone(all);
}

/** Free sizes come first, and longer queues after others. The price decides the rest, or else the factor by which a size grows. */
export const cheapestFirst = (sizes: readonly Candidate[]): Candidate[] =>
  sort(
    sizes,
    ({ isPurchase }) => Number(isPurchase),
    ({ isFeltByUsers }) => Number(isFeltByUsers),
    ({ cost }) => cost ?? Number.POSITIVE_INFINITY,
    ({ less }) => (less ? less.to / less.from : 1),
  );

/** If runs are scarce, moves changes to the end that concern the component of a minor fault, but not that of the fault with the most impact. */
function worstFaultFirst(changes: Candidate[], { incidents = [] }: Result, runsLeft: number): Candidate[] {
  if (runsLeft >= 2 * changes.length) return changes;
  const byImpact = incidents.toSorted((a, b) => (b.harm?.count ?? 0) - (a.harm?.count ?? 0));
  const [worstComponent = "", ...otherComponents] = new Set(byImpact.map(({ part }) => part));
  const concerns = ({ overrides }: Candidate, component: string) =>
    overrides.some((override) => pathOf(override).split(".").includes(component));
  const isMinor = (change: Candidate) =>
    !concerns(change, worstComponent) && otherComponents.some((component) => concerns(change, component));
  return sort(changes, (change) => Number(isMinor(change)));
}
