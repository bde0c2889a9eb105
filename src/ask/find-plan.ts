import { greatest } from "d3-array";
import { endOfFault } from "../result/findings/harm-at-time.ts";
import { requestFindings } from "../result/findings/harms.ts";
import { REPORTED_MIN } from "../result/loss-windows.ts";
import type { Result } from "../result/result.ts";
import type { Span } from "../result/span.ts";
import { activeActions } from "../scenario/names.ts";
import { curvesOf } from "../scenario/parts/traffic.ts";
import type { Scenario, Switch } from "../scenario/scenario.ts";
import { SEEDS } from "./base-run.ts";
import { coarseScale } from "./coarse-scale.ts";
import { withManySeeds } from "./doubts.ts";
import { disturbancesOf } from "./edge/trouble.ts";
import { ownOutcome } from "./losses.ts";
import { brokenGoals, reducedHarms, type TrialOutcome } from "./outcome.ts";
import type { Overrides } from "./overrides.ts";
import { faultsUnderSuspicion, type Suspect } from "./suspects.ts";
import { beginOf, beginOfFault, switchesOf, switchOverrides, type Thrown, troubleOf } from "./switches.ts";
import { trafficPartsOf } from "./traffic-suspects.ts";
import type { Trials } from "./trials.ts";

/** A switch is worth using if it reduces a harm by at least this share. */
export const WORTH = 0.2;
/** Precision of times [ms]. */
const CLOSE_MS = 4000;

/** The effect of a switch that is set at the first fault. */
export interface SwitchEffect extends Thrown {
  readonly does: "helps" | "harms" | "nothing";
  /** Missed goals that it meets, and met goals that it breaks. */
  readonly saved: readonly string[];
  readonly spoiled: readonly string[];
  readonly outcome: TrialOutcome;
  /** Whether it did not help when it was set earlier. */
  readonly isOnlyLater: boolean;
  /** The last times at which it still meets these goals, and still has half of its effect [ms]. */
  readonly keepsUntilMs: number | undefined;
  readonly helpsUntilMs: number | undefined;
  /** Faults against which it helps, each alone; undefined with fewer than two faults. */
  readonly against: readonly Suspect[] | undefined;
}

interface Plan {
  /** The outcome without action. */
  readonly own: TrialOutcome;
  /** The start of the first trouble [ms]. Switches are set then, unless they help only later. */
  readonly beginsMs: number;
  readonly endsMs: number;
  /** Most helpful first. */
  readonly switches: readonly SwitchEffect[];
  /** All helpful switches together; undefined with fewer than two. */
  readonly together: TrialOutcome | undefined;
  /** The switches of `together`. */
  readonly combined: readonly Thrown[];
  /** Faults that need no action, each alone. */
  readonly harmless: readonly Suspect[];
}

/** Rehearses operators' actions: sets each switch at the first fault, and if it does not help then, once requests are lost. Finds how long it helps, and against which fault. */
export async function findPlan(trials: Trials, scenario: Scenario): Promise<Plan> {
  const { k: asked, fromMs, toMs } = trials.setup.window;
  const own = await ownOutcome(trials, scenario);
  const missed = own.goalsThatAre("missed");
  const k = await coarseScale(trials, own, missed);
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs);
  const faultMs = beginOf(scenario, faults, fromMs);
  const result = await trials.result();
  const troubleMs = troubleOf(result) ?? faultMs;
  // An action or the load may lose requests before any fault.
  const actions = activeActions(scenario).flatMap(({ at }) => (at < troubleMs ? at : []));
  const beginsMs = troubleMs < faultMs ? 1000 * Math.ceil(Math.max(fromMs, ...actions) / 1000) : faultMs;
  const backs = new Map<Switch, number | undefined>();
  const setsAt = (one: Switch, atMs: number) =>
    switchOverrides(scenario, { switch: one, atMs, backMs: backs.get(one) });
  const available = switchesOf(scenario).filter((candidate) => trials.isValid(setsAt(candidate, beginsMs)));

  const coarsely = (all: readonly Overrides[], seeds = 1) =>
    trials.run(all.map((sets) => ({ sets, k, seeds })));
  const [as, ...first] = (await coarsely(
    [[], ...available.map((candidate) => setsAt(candidate, beginsMs))],
    SEEDS,
  )) as [TrialOutcome, ...TrialOutcome[]];
  const moments = available.map(() => beginsMs);
  const idle = available.filter((_, i) => effectOf(as, first[i] as TrialOutcome).does !== "helps");
  const later =
    troubleMs <= beginsMs
      ? []
      : await coarsely(
          idle.map((candidate) => setsAt(candidate, troubleMs)),
          SEEDS,
        );
  const onlyLater = new Set<Switch>();
  for (const [i, outcome] of later.entries()) {
    if (effectOf(as, outcome).does !== "helps") continue;
    const one = idle[i] as Switch;
    const place = available.indexOf(one);
    // Two runs on either side of a threshold may be alike.
    if (effectOf(first[place] as TrialOutcome, outcome).does === "helps") onlyLater.add(one);
    [first[place], moments[place]] = [outcome, troubleMs];
  }
  for (const [i, one] of available.entries()) await tryThrownBack(one, i, endOf(faults));
  const troubles = disturbancesOf(scenario, fromMs, toMs);
  if ((faults.length !== 1 || beginsMs < faultMs) && own.isShort && trials.hasRunsToSpare)
    for (const one of idle) await tryDuringEachTrouble(one, available.indexOf(one));
  const alone = await oneByOne(faults, coarsely);
  const isTroubled = (outcome: TrialOutcome) => missed.some((goal) => outcome.stateOf(goal) === "missed");
  for (const [i, one] of available.entries()) if (!idle.includes(one)) await waitForItsFault(one, i);
  const rush = lastRush(scenario, result);
  for (const [i, one] of available.entries()) {
    if (rush === undefined || effectOf(as, first[i] as TrialOutcome).does === "nothing") continue;
    if (idle.includes(one) && backs.has(one)) continue;
    await waitForRush(one, i, rush.fromMs);
    if (!backs.has(one)) await tryThrownBack(one, i, rush.toMs);
  }
  // The coarse scale identifies switches without effect; the others are tried at the scenario's own scale.
  const seen = available.map((_, i) => effectOf(as, first[i] as TrialOutcome).does);
  const active = available.filter((_, i) => seen[i] !== "nothing");
  const close = await trials.run(
    active.map((candidate) => {
      const seeds = seen[available.indexOf(candidate)] === "helps" ? SEEDS : 1;
      return { sets: setsAt(candidate, moments[available.indexOf(candidate)] as number), k: asked, seeds };
    }),
  );

  const found: SwitchEffect[] = [];
  for (const [i, one] of available.entries()) {
    const few = close[active.indexOf(one)] ?? (first[i] as TrialOutcome);
    const likely = active.includes(one) ? effectOf(own, few) : NOTHING;
    const outcome = likely.saved.length > 0 ? await withManySeeds(trials, own, few) : few;
    const effect = { ...likely, saved: likely.saved.filter((goal) => outcome.stateOf(goal) === "kept") };
    const helps = effect.does === "helps";
    const early = first[i] as TrialOutcome;
    const thrownMs = moments[i] as number;
    const lastUsefulMoment = async (isGood: (outcome: TrialOutcome) => boolean, most = SEEDS) =>
      lastMoment(thrownMs, backs.get(one) ?? toMs, async (atMs) => {
        const isGoodWith = async (seeds: number) =>
          (await coarsely([setsAt(one, atMs)], seeds)).every(isGood);
        return (await isGoodWith(1)) && isGoodWith(most);
      });
    const keepsSavedGoals = (late: TrialOutcome) =>
      effect.saved.every((goal) => late.stateOf(goal) === "kept");
    const keepsMargin = (late: TrialOutcome) =>
      keepsSavedGoals(late) && effect.saved.every((goal) => early.isClose(goal) || !late.isClose(goal));
    // "No time to react" needs a run that misses a goal.
    const deadline = async () => {
      const ms = await lastUsefulMoment(keepsMargin, own.seedsAtLimit);
      return ms > thrownMs ? ms : lastUsefulMoment(keepsSavedGoals, own.seedsAtLimit);
    };
    const [harm] = reducedHarms(as, early, WORTH);
    found.push({
      ...{
        switch: one,
        outcome,
        atMs: thrownMs,
        backMs: backs.get(one),
        isOnlyLater: onlyLater.has(one),
        ...effect,
      },
      keepsUntilMs: helps && effect.saved.length > 0 && keepsSavedGoals(early) ? await deadline() : undefined,
      helpsUntilMs:
        helps && harm !== undefined
          ? await lastUsefulMoment((late) => 2 * late.people(harm) <= as.people(harm) + early.people(harm))
          : undefined,
      against: helps && alone.length > 1 ? await suspectsAgainst(one) : undefined,
    });
  }
  const helpers = found.filter(({ does }) => does === "helps").sort(compareHelp);
  const others = found.filter(({ does }) => does !== "helps");
  // A setting can have only one value at a time.
  const some = helpers.filter(
    (candidate, i) => helpers.findIndex((other) => other.switch.set === candidate.switch.set) === i,
  );
  const all = switchOverrides(scenario, ...some);
  const [together] = some.length < 2 ? [] : await trials.run([{ sets: all, k: asked, seeds: SEEDS }]);
  const calm = alone.filter(({ outcome }) => outcome.goalsThatAre("missed").length === 0);
  const confirmed = await trials.run(calm.map(({ sets }) => ({ sets, k: asked, seeds: SEEDS })));
  const isAllMet = (outcome?: TrialOutcome) =>
    outcome?.goalsThatAre("missed").length === 0 &&
    outcome.marginalGoals.length === 0 &&
    outcome.caveat === undefined;
  const harmless = calm.filter((_, i) => isAllMet(confirmed[i])).map(({ fault }) => fault);
  return {
    own,
    beginsMs,
    endsMs: toMs,
    switches: [...helpers, ...others],
    together: together && (await withManySeeds(trials, own, together)),
    combined: some,
    harmless,
  };

  /** A switch that does harm while it stays on may help, or help more, if it is thrown back when the trouble ends. */
  async function tryThrownBack(one: Switch, place: number, backMs: number): Promise<void> {
    const sets = switchOverrides(scenario, { switch: one, atMs: moments[place] ?? beginsMs, backMs });
    const leftOn = first[place] as TrialOutcome;
    const isInTime = backMs < toMs && backMs > (moments[place] ?? beginsMs);
    if (leftOn.isSameAs(as) || one.for !== undefined || !isInTime || !trials.isValid(sets)) return;
    const [outcome] = (await coarsely([sets], SEEDS)) as [TrialOutcome];
    const isMilder =
      isAsGood(leftOn, outcome) && outcome.totalOf("degraded") < (1 - WORTH) * leftOn.totalOf("degraded");
    const rivals = effectOf(as, leftOn).does === "helps" && !isMilder ? [as, leftOn] : [as];
    if (rivals.some((rival) => effectOf(rival, outcome).does !== "helps")) return;
    first[place] = outcome;
    backs.set(one, backMs);
  }

  /** The end of the last of some faults, in whole seconds; 0 without any [ms]. */
  function endOf(some: readonly Suspect[]): number {
    const ends = some.flatMap(({ incidents }) => incidents.map((i) => endOfFault(result, i)?.value ?? toMs));
    return 1000 * Math.ceil(Math.max(0, ...ends) / 1000);
  }

  /** A switch may be right for a single fault or for the rush, and do harm at all other times. */
  async function tryDuringEachTrouble(one: Switch, place: number): Promise<void> {
    if (one.for !== undefined || first[place]?.isSameAs(as)) return;
    for (const trouble of troubles) {
      const atMs = 1000 * Math.ceil(Math.max(fromMs, trouble.atMs) / 1000);
      const endMs = 1000 * Math.ceil((trouble.atMs + trouble.lastsMs) / 1000);
      const backMs = endMs < toMs ? endMs : undefined;
      const sets = switchOverrides(scenario, { switch: one, atMs, backMs });
      if (endMs <= atMs || !trials.isValid(sets)) continue;
      const [best, [outcome]] = [
        first[place] as TrialOutcome,
        (await coarsely([sets], SEEDS)) as [TrialOutcome],
      ];
      const isBeaten = [as, outcome].every((rival) => effectOf(rival, best).does === "helps");
      // A warning against a switch is about its best time.
      const isLessHarmful =
        effectOf(as, best).does === "harms" &&
        effectOf(best, outcome).does === "helps" &&
        effectOf(as, outcome).saved.length > 0;
      if (isBeaten || (effectOf(as, outcome).does !== "helps" && !isLessHarmful)) continue;
      [first[place], moments[place]] = [outcome, atMs];
      backs.set(one, backMs);
      onlyLater.delete(one);
    }
  }

  /** Moves a switch to the first fault that it is against, unless it helps less then. */
  async function waitForItsFault(one: Switch, place: number): Promise<void> {
    const atMs = beginOf(scenario, await suspectsAgainst(one), fromMs);
    if (atMs <= beginsMs) return;
    const [outcome] = (await coarsely([setsAt(one, atMs)], SEEDS)) as [TrialOutcome];
    const { does, spoiled } = effectOf(first[place] as TrialOutcome, outcome);
    if (does !== "harms" && spoiled.length === 0) [first[place], moments[place]] = [outcome, atMs];
  }

  /** Moves a switch to the last rush before the losses, unless it helps less then: a switch that sheds load does so from the start. */
  async function waitForRush(one: Switch, place: number, atMs: number): Promise<void> {
    if (atMs <= (moments[place] ?? atMs)) return;
    const [early, [late]] = [
      first[place] as TrialOutcome,
      (await coarsely([setsAt(one, atMs)], SEEDS)) as [TrialOutcome],
    ];
    if (isAsGood(early, late)) [first[place], moments[place]] = [late, atMs];
  }

  async function suspectsAgainst(candidate: Switch): Promise<Suspect[]> {
    const troubled = alone.filter(({ outcome }) => isTroubled(outcome));
    const outcomes = await coarsely(
      troubled.map(({ fault, sets }) => [
        ...sets,
        ...setsAt(candidate, beginOfFault(scenario, fault, fromMs)),
      ]),
    );
    return troubled.flatMap(({ fault, outcome }, i) =>
      effectOf(outcome, outcomes[i] as TrialOutcome).does === "helps" ? [fault] : [],
    );
  }
}

const isAsGood = (before: TrialOutcome, after: TrialOutcome): boolean =>
  before.goalsThatAre("kept").every((goal) => after.stateOf(goal) === "kept") &&
  reducedHarms(after, before).length === 0;

const NOTHING = { does: "nothing", saved: [], spoiled: [] } as const;

/** The effect of a change on goals and users. Meeting goals by rejecting core requests or losing messages is harm. */
function effectOf(
  before: TrialOutcome,
  after: TrialOutcome,
): Pick<SwitchEffect, "does" | "saved" | "spoiled"> {
  const unmet = new Set([...before.goalsThatAre("missed"), ...before.missedInRun]);
  const saved = [...unmet].filter((goal) => after.stateOf(goal) === "kept");
  const spoiled = brokenGoals(before, after);
  const [less, more] = [reducedHarms(before, after, WORTH), reducedHarms(after, before)];
  // A required goal is worth any number of warnings.
  const isRequired = (goal: string) => !before.isOnlyWarning(goal);
  const { length: cost } = saved.some(isRequired) ? spoiled.filter(isRequired) : spoiled;
  const isShedding = saved.length > 0 && cost === 0 && after.lostCore <= before.lostCore;
  const harms =
    (more.includes("unanswered") && !isShedding) || cost > saved.length || after.losesMoreMessages(before);
  const helps = saved.length > cost || less.length > 0 || savesOneKind(before, after);
  const does = harms ? "harms" : helps ? "helps" : more.length > 0 ? "harms" : "nothing";
  return { does, saved, spoiled };
}

/** The fault that a switch is for may hit a rare kind of requests, whose losses hardly show among all. */
const savesOneKind = (before: TrialOutcome, after: TrialOutcome): boolean =>
  Object.entries(before.peopleBySeed[0]?.unanswered ?? {}).some(
    ([step, lost]) =>
      lost - after.people("unanswered", step) >= Math.max(REPORTED_MIN * before.trial.k, lost / 2),
  );

const compareHelp = (a: SwitchEffect, b: SwitchEffect): number =>
  b.saved.length - a.saved.length || a.outcome.people("unanswered") - b.outcome.people("unanswered");

/** Bisects for the last time at which something still helps. */
async function lastMoment(
  firstMs: number,
  endMs: number,
  isGood: (atMs: number) => Promise<boolean>,
): Promise<number> {
  let [good, late] = [firstMs, endMs];
  while (late - good > CLOSE_MS) {
    const middle = 1000 * Math.round((good + late) / 2000);
    if (await isGood(middle)) good = middle;
    else late = middle;
  }
  return good;
}

/** Runs the scenario with each fault alone; empty with fewer than two faults. */
async function oneByOne(
  faults: readonly Suspect[],
  run: (all: readonly Overrides[]) => Promise<TrialOutcome[]>,
): Promise<{ fault: Suspect; sets: Overrides; outcome: TrialOutcome }[]> {
  if (faults.length < 2) return [];
  const all = faults.map((fault) => faults.flatMap((other) => (other === fault ? [] : other.sets)));
  const outcomes = await run(all);
  return faults.map((fault, i) => ({
    fault,
    sets: all[i] as Overrides,
    outcome: outcomes[i] as TrialOutcome,
  }));
}

/** The last rush that begins before the first losses, in whole seconds. */
function lastRush(scenario: Scenario, result: Result): Span | undefined {
  const lost = requestFindings(result).find((finding) => finding.kind === "unanswered");
  const rushes = curvesOf(scenario.traffic)
    .flatMap(([, curve]) => trafficPartsOf(curve))
    .filter(
      ({ fromMs }) =>
        fromMs > result.clock.fromMs && fromMs <= (lost?.spells[0]?.fromMs.value ?? result.clock.toMs),
    );
  const last = greatest(rushes, ({ fromMs }) => fromMs);
  return last && { fromMs: 1000 * Math.floor(last.fromMs / 1000), toMs: 1000 * Math.ceil(last.toMs / 1000) };
}
