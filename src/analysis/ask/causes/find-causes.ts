import { isBeyond } from "../../../findings/run/slow-answers.ts";
import { REPORTED_MIN, windowsWithLosses } from "../../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { mergeOverrides } from "../../../result/override-path.ts";
import { hasLittleHeadroom, headroomByPart, isGrowing } from "../../../result/parts/headroom.ts";
import { BUSY } from "../../../result/parts/part-loads.ts";
import type { Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { stepsOf } from "../../../result/steps.ts";
import type { LossLimit } from "../../../run/run-options.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type IsKept, keptOrSpared, lossOf, MOST_ANSWERED_GOAL } from "../fixes/halved-impact.ts";
import { faultsAtOnset, fullWithoutFault } from "../fixes/observed-parts.ts";
import { SEEDS } from "../trials/base-run.ts";
import { coarseScale, provingScale } from "../trials/coarse-scale.ts";
import { lossesOfOne, ownOutcome } from "../trials/losses.ts";
import { reducedHarms, type TrialOutcome } from "../trials/outcome.ts";
import { keyOf } from "../trials/overrides.ts";
import type { Trials } from "../trials/trials.ts";
import { actionsUnderSuspicion } from "./action-suspects.ts";
import { type Causes, causesOf, groupsOf, oneByOne, sameGroup } from "./causes.ts";
import {
  balancersUnderSuspicion,
  coldCachesUnderSuspicion,
  retriesUnderSuspicion,
  safeguardsUnderSuspicion,
} from "./safeguard-suspects.ts";
import {
  connectionsUnderSuspicion,
  cpuLimitsUnderSuspicion,
  faultsUnderSuspicion,
  hedgesUnderSuspicion,
  hotShardsUnderSuspicion,
  idleRulesUnderSuspicion,
  messagesUnderSuspicion,
  partsUnderSuspicion,
  queueLossesUnderSuspicion,
  rulesUnderSuspicion,
  type Suspect,
  shortQueuesUnderSuspicion,
  shortTimesUnderSuspicion,
  timeoutsUnderSuspicion,
} from "./suspects.ts";
import { explainHarm, hidesSecondFault, smallestGroup, type Together } from "./together.ts";
import { longRequestsUnderSuspicion, trafficUnderSuspicion } from "./traffic-suspects.ts";
import { longWorkUnderSuspicion, slowCallsUnderSuspicion } from "./work-suspects.ts";

/** If a finding is not confirmed, the search is repeated at a scale this many times as fine. */
const FINER = 4;
/** If there are too many suspects to try, a scale this many times as coarse selects some. */
const COARSER = 8;

/** Number of the stages of suspects up to that of saturated parts. */
const USUAL_STAGES = 3;

/** Harm that is left without all suspects points to another trouble from this share on. */
const OTHER_TROUBLE = { unanswered: 1 / 3, late: 1 / 2 };

/** Less traffic loses fewer requests to any fault. So a burst is a cause beside a fault only if at most this share of the harm is left without it. */
const LEFT_WITHOUT_BURST = 0.05;

/** Findings about a run with missed goals. */
export interface Why {
  /** The unchanged run at the scale of the others, and its result. */
  readonly own: TrialOutcome;
  readonly result: Result;
  /** Possible causes; `causes` refers to them by index. */
  readonly suspects: readonly Suspect[];
  /** For each goal that is clearly missed. */
  readonly causes: readonly Causes[];
  /** Runs without each group of suspects that a goal depends on, and with each member put back; after a quick search, also without each suspect. */
  readonly without: readonly Without[];
  /** The run without all faults that no goal depends on, if there are any. */
  readonly innocent: Without | undefined;
}

export interface Without {
  readonly suspects: readonly number[];
  readonly outcome: TrialOutcome;
}

/**
 * Finds what each missed goal depends on. It searches at a coarse scale, where runs are cheap, and confirms at the scenario's own scale with
 * several seeds. Findings that are not confirmed are searched again at a finer scale.
 *
 * @param isQuick whether to leave out single suspects only, stop once the harm is explained, and skip the confirmation
 */
export async function why(trials: Trials, scenario: Scenario, isQuick = false): Promise<Why> {
  const { k: asked } = trials.setup.window;
  const result = await trials.result();
  const own = await ownOutcome(trials, scenario);
  const missed = own.goalsThatAre("missed");
  const goals = isQuick ? [...missed, MOST_ANSWERED_GOAL] : missed;
  const stages = stagesOf(scenario, result, trials.setup.window);
  const [faults = []] = stages;
  let suspects: readonly Suspect[] = [];

  let causes: readonly Causes[] = goals.map((goal) => ({ goal, ways: [] }));
  let without: Without[] = [];
  let innocent: Without | undefined;
  let k = isQuick ? await provingScale(trials, own, scenario) : await coarseScale(trials, own, missed);
  for (let open: readonly string[] = goals; open.length > 0; k = Math.max(asked, Math.ceil(k / FINER))) {
    const found = await explained(open);
    causes = causes.map((cause) => found.get(cause.goal) ?? cause);
    if (isQuick) {
      const each = suspects.map((_, i) => [i]);
      const [as, ...outcomes] = (await runsWithout([[], ...each], k, 1)) as [TrialOutcome, ...TrialOutcome[]];
      without = outcomes.map((outcome, i) => ({ suspects: [i], outcome }));
      const together = await withoutAlike([isFault, isAction, isBurst, isSize]);
      without.push(...together);
      const helping = together.flatMap(({ suspects: group, helps }) => (helps ? [group] : []));
      without.push(...(await withEachBack(helping, k)), ...(await withoutAmplifiers(k)));
      return { own: as, result, suspects, causes, without, innocent };
    }
    const sparing = await mostHarmfulSuspect();
    const groups = groupsOf([
      ...causes,
      {
        goal: MOST_ANSWERED_GOAL,
        ways: [...(sparing === undefined ? [] : [sparing]), ...(await burstsAlike())],
      },
    ]);
    const others = faults.map((_, i) => i).filter((i) => !groups.some((group) => group.includes(i)));
    const outcomes = await runsWithout([...groups, ...(others.length > 0 ? [others] : [])], asked, SEEDS);
    without = groups.map((group, i) => ({ suspects: group, outcome: outcomes[i] as TrialOutcome }));
    const last = outcomes[groups.length];
    innocent = last && { suspects: others, outcome: last };
    if (k === asked) break;
    const isBorneOut = ({ goal, ways }: Causes) =>
      innocent?.outcome.stateOf(goal) !== "kept" &&
      without.every(
        (without) =>
          !ways.some((way) => sameGroup(way, without.suspects)) || without.outcome.stateOf(goal) === "kept",
      );
    open = causes.filter((cause) => !isBorneOut(cause)).map(({ goal }) => goal);
  }
  // Suspects that no goal depends on may still do harm.
  const harmful = innocent !== undefined && reducedHarms(own, innocent.outcome).length > 0 ? [innocent] : [];
  const ofChanges = [...without, ...harmful]
    .map((run) => run.suspects)
    .filter((group) => !group.some((i) => suspects[i]?.isMore));
  without.push(...(await withEachBack(ofChanges, asked)), ...(await withoutAmplifiers(asked)));
  for (const { suspects: group } of [...without]) {
    // The sizes of a group may do nearly all by themselves.
    const sizes = group.filter((i) => suspects[i]?.isMore);
    const isNew = sizes.length > 0 && !without.some((run) => sameGroup(run.suspects, sizes));
    const outcome = isNew ? await affordableWithout(sizes, asked) : undefined;
    if (outcome !== undefined) without.push({ suspects: sizes, outcome });
  }
  return { own, result, suspects, causes, without, innocent };

  /**
   * The suspect without which most of the unanswered requests are answered, if no goal depends on a fault or rule. Traffic, timeouts and sizes
   * count only if some goal is missed in any case. Confirmed at the scenario's own scale.
   */
  async function mostHarmfulSuspect(): Promise<readonly number[] | undefined> {
    const isOpen = causes.some(({ ways }) => ways.length === 0);
    const blamed = groupsOf(causes).flat();
    if (blamed.some((i) => i < faults.length)) return undefined;
    const some = suspects.flatMap((_, i) =>
      (isOpen || i < faults.length) && !blamed.includes(i) ? [[i]] : [],
    );
    if (some.length === 0) return undefined;
    const [as, ...outcomes] = (await runsWithout([[], ...some], k, 1)) as [TrialOutcome, ...TrialOutcome[]];
    const isSparing = keptOrSpared(() => as);
    const [best] = outcomes
      .flatMap((outcome, i) =>
        isSparing(outcome, MOST_ANSWERED_GOAL) ? [{ outcome, group: some[i] ?? [] }] : [],
      )
      .sort((a, b) => a.outcome.people("unanswered") - b.outcome.people("unanswered"));
    if (best === undefined) return undefined;
    const [outcome] = (await runsWithout([best.group], asked, SEEDS)) as [TrialOutcome];
    return keptOrSpared(() => own)(outcome, MOST_ANSWERED_GOAL) ? best.group : undefined;
  }

  /** Causes as this scale shows them. The next kind of suspects is tried only for goals without a cause. */
  async function explained(open: readonly string[]): Promise<ReadonlyMap<string, Causes>> {
    const found = new Map(open.map((goal) => [goal, { goal, ways: [] } as Causes]));
    const isKept = await judgeAt(k);
    let isExplainedTogether = false;
    for (const stage of isQuick ? observedFirst() : stages) {
      const left = open.filter((goal) => found.get(goal)?.ways.length === 0);
      const isExplained = left.length < open.length || isExplainedTogether;
      if (isQuick && isExplained ? !(await isHarmLeft(left)) : left.length === 0) break;
      const fresh = stage.filter(isNew);
      const more =
        fresh.length <= trials.runsLeftAt(k) ? fresh : stage === faults ? await likeliestSuspects(fresh) : [];
      if (more.length < fresh.length) trials.noteLimit();
      if (more.length === 0 && stage !== faults) continue;
      // Causes refer to suspects by index, so new ones are appended.
      suspects = [...suspects, ...more];
      const until = isQuick ? [] : lossesOfOne(left, scenario, own);
      const probe = async (groups: readonly (readonly number[])[]) =>
        (await runsWithout(groups, k, 1, until)).map(
          (outcome) => new Set(left.filter((goal) => isKept(outcome, goal))),
        );
      const all = isQuick
        ? await oneByOne(left, suspects.length, probe)
        : await causesOf(left, suspects.length, probe, (i) => suspects[i]?.isMore === true);
      for (const causes of all) found.set(causes.goal, causes);
      if (isQuick && stage === faults)
        isExplainedTogether = (await withoutAlike([isFault])).some(({ helps }) => helps);
    }
    return found;
  }

  /** A search that cannot afford all suspects begins with those that the run shows where it misses its goals: the full part, and the faults at work when another miss began. */
  function observedFirst(): readonly Suspect[][] {
    const runs = trials.runsLeftAt(k);
    if (stages.slice(0, USUAL_STAGES).flat().length <= runs) return stages;
    const atOnset = faultsAtOnset(result);
    // The size of a service that scales is up to its rule, which is a suspect of its own.
    const fixed = fullWithoutFault(result).filter(({ load }) => !scenario.services?.[load.name]?.scaling);
    const parts = partsUnderSuspicion(scenario, result, fixed);
    const struck = faults.filter(({ incidents }) => incidents.some((place) => atOnset.includes(place)));
    return parts.length === 0 ? stages : [[...parts, ...struck].slice(0, runs), ...stages];
  }

  /** Whether another trouble is at work: without all suspects so far, some of these goals are still missed, or most late messages are still late. */
  async function isHarmLeft(left: readonly string[]): Promise<boolean> {
    const [as] = (await runsWithout([[]], k, 1)) as [TrialOutcome];
    const missed = left.filter((goal) => goal !== MOST_ANSWERED_GOAL);
    const late = as.people("late");
    const isLate = late > Math.max(REPORTED_MIN * k, as.people("unanswered"));
    if (missed.length === 0 && !isLate) return false;
    const rest = await affordableWithout([...suspects.keys()], k);
    if (rest === undefined) return false;
    const isMuchLeft = (harm: "unanswered" | "late", name?: string) =>
      rest.people(harm, name) >= Math.max(REPORTED_MIN * k, OTHER_TROUBLE[harm] * as.people(harm, name));
    // A rest of the same losses is no other trouble. But without a fault, a safeguard or a scaling rule may only have reacted to a burst.
    const isTrigger = (one: Suspect) => isFault(one) || isAction(one) || isBurst(one);
    const lacksTrigger = !suspects.some(isTrigger) && stages.flat().some(isTrigger);
    const isLost = lacksTrigger || stepsOf(result).some((step) => isMuchLeft("unanswered", step));
    const isMissed = (goal: string) =>
      rest.stateOf(goal) === "missed" && (isLost || !rest.isOf("availability", goal));
    return missed.some(isMissed) || (isLate && isMuchLeft("late"));
  }

  /** Runs without a burst that leave hardly any losses, or without an operator's change or an amplifier that leave under half, although the faults stay. A fault alone would then be half of the cause. */
  async function withoutAmplifiers(scale: number): Promise<Without[]> {
    const harm = lossOf(own);
    if (!own.isShort || !harm || own.people(harm) < REPORTED_MIN * scale) return [];
    const besideFault = harm === "late" ? [isAmplifier] : [isBurst, isAction, isAmplifier];
    const untried = (suspects.some(isFault) ? besideFault : [isBurst]).flatMap((isOfKind) =>
      stages.flat().filter((one) => isOfKind(one) && (isAmplifier(one) || !suspects.some(isOfKind))),
    );
    const found: Without[] = [];
    for (const suspect of untried) {
      if (!isNew(suspect)) continue;
      const outcome = await trials.runIfAffordable({ sets: suspect.sets, k: scale, seeds: 1 });
      if (outcome === undefined) continue;
      const left = isBurst(suspect) ? LEFT_WITHOUT_BURST : LOSS_SHARES.most;
      const savesMessages = harm === "late" && outcome.totalOf("missing") < left * own.totalOf("missing");
      if (outcome.people(harm) > left * own.people(harm) && !savesMessages) continue;
      found.push({ suspects: [suspects.length], outcome });
      suspects = [...suspects, suspect];
    }
    return found;
  }

  /** Several bursts that are each enough for most of the harm, if no single change explains it. */
  async function burstsAlike(): Promise<readonly (readonly number[])[]> {
    if (suspects.filter(isBurst).length < 2) return [];
    const found = await withoutAlike([isBurst]);
    return found.flatMap(({ suspects: group, helps }) => (helps ? [group] : []));
  }

  /** Runs without several suspects of a kind, of which each may be enough for the harm: then leaving out a single one changes nothing. */
  async function withoutAlike(kinds: readonly ((suspect: Suspect) => boolean)[]): Promise<Together[]> {
    const each = suspects.map((_, i) => [i]);
    const [as, ...alone] = (await runsWithout([[], ...each], k, 1)) as [TrialOutcome, ...TrialOutcome[]];
    const found: Together[] = [];
    for (const isAlike of kinds) {
      // A larger size may spare all requests, whatever caused the load.
      const rivals = alone.filter((_, i) => isAlike === isSize || suspects[i]?.isMore !== true);
      const group = suspects.flatMap((suspect, i) => (isAlike(suspect) ? [i] : []));
      const members = group.flatMap((i) => alone[i] ?? []);
      const isExplained =
        explainHarm(as, rivals) && !(isAlike === isFault && hidesSecondFault(as, members, rivals));
      if (group.length < 2 || isExplained || found.some(({ helps }) => helps)) continue;
      const together = await smallestGroup(as, group, (some) => affordableWithout(some, k));
      if (together !== undefined) found.push(together);
    }
    return found;
  }

  /** Runs with one member of a group put back, which show what each of them does without the others. */
  async function withEachBack(groups: readonly (readonly number[])[], scale: number): Promise<Without[]> {
    const fewer = groups.flatMap((group) =>
      group.length < 2 ? [] : group.map((i) => group.filter((other) => other !== i)),
    );
    const found: Without[] = [];
    for (const group of fewer) {
      const isKnown = [...without, ...found].some((run) => sameGroup(run.suspects, group));
      const outcome = isKnown ? undefined : await affordableWithout(group, scale);
      if (outcome !== undefined) found.push({ suspects: group, outcome });
    }
    return found;
  }

  function isNew({ sets }: Suspect): boolean {
    return suspects.every((known) => keyOf(known.sets) !== keyOf(sets)) && trials.isValid(sets);
  }

  function affordableWithout(group: readonly number[], scale: number): Promise<TrialOutcome | undefined> {
    return trials.runIfAffordable({ sets: setsOf(suspects, group), k: scale, seeds: 1 });
  }

  /**
   * The suspects that the remaining runs allow, first those that began with the losses. If there is time for a coarser scale, it excludes rules
   * without effect there, so that saturated parts can be tried.
   */
  async function likeliestSuspects(some: readonly Suspect[]): Promise<readonly Suspect[]> {
    const coarse = COARSER * k;
    const isTried = some.length + 1 <= trials.runsLeftAt(coarse) - COARSER;
    const isKept = isTried ? await judgeAt(coarse) : undefined;
    const trial = ({ sets }: Suspect) => ({ sets, k: coarse, seeds: 1 });
    const outcomes = isTried ? await trials.run(some.map(trial)) : [];
    const farFrom = distanceToLosses(result);
    return some
      .map((suspect, i) => {
        const outcome = outcomes[i];
        const far = farFrom(suspect);
        const isPointedTo = outcome === undefined || goals.some((goal) => isKept?.(outcome, goal) === true);
        const isLikely = isPointedTo || (far === 0 && suspect.faults.length > 0);
        return { suspect, far, isLikely, lost: outcome?.people("unanswered") ?? 0 };
      })
      .filter(({ isLikely }) => isLikely)
      .sort((a, b) => a.far - b.far || a.lost - b.lost)
      .slice(0, trials.runsLeftAt(k))
      .map(({ suspect }) => suspect);
  }

  async function judgeAt(scale: number): Promise<IsKept> {
    const [as = own] = isQuick ? await trials.run([{ sets: [], k: scale, seeds: 1 }]) : [];
    return keptOrSpared(() => as);
  }

  function runsWithout(
    groups: readonly (readonly number[])[],
    scale: number,
    seeds: number,
    until: readonly LossLimit[] = [],
  ): Promise<TrialOutcome[]> {
    return trials.run(groups.map((group) => ({ sets: setsOf(suspects, group), k: scale, seeds, until })));
  }
}

const setsOf = (suspects: readonly Suspect[], group: readonly number[]): string[] =>
  mergeOverrides(
    [],
    group.flatMap((i) => suspects[i]?.sets ?? []),
  );

const isSize = ({ isMore }: Suspect): boolean => isMore === true;
const isFault = ({ faults }: Suspect): boolean => faults.length > 0;
const isAction = (suspect: Suspect): boolean => suspect.isAction === true;
const isAmplifier = (suspect: Suspect): boolean => suspect.isAmplifier === true;
const isBurst = (suspect: Suspect): boolean => suspect.isBurst === true;

/** Losses begin at most this long after their cause, and rules act at most this long after losses begin. */
const SOON_MS = 30_000;

/** Time between the start of a suspect and the nearest start of losses, in units of `SOON_MS`. */
function distanceToLosses(result: Result): (suspect: Suspect) => number {
  const troubled = windowsWithLosses(result);
  const begins = troubled.filter(({ atMs }, i) => troubled[i - 1]?.toMs !== atMs);
  return ({ sinceMs = Number.POSITIVE_INFINITY }) =>
    Math.min(...begins.map(({ atMs }) => Math.floor(Math.abs(sinceMs - atMs) / SOON_MS)));
}

/** Suspects by kind, the most likely kind first. */
function stagesOf(scenario: Scenario, result: Result, { fromMs, toMs }: Span): Suspect[][] {
  // Rules that first stopped servers after the last loss come last.
  const lostUntilMs = windowsWithLosses(result).at(-1)?.toMs ?? Number.POSITIVE_INFINITY;
  const early = { ...result, timeline: result.timeline.filter(({ atMs }) => atMs < lostUntilMs) };
  const rules = rulesUnderSuspicion(scenario, early);
  const traffic = trafficUnderSuspicion(scenario, result);
  return [
    [
      ...faultsUnderSuspicion(scenario, fromMs, toMs, result.clock.endedMs),
      ...rules,
      // Servers that a rule adds may use up the connections of a database.
      ...(rules.length > 0 ? connectionsUnderSuspicion(scenario, result) : []),
      ...safeguardsUnderSuspicion(scenario, early),
    ],
    [
      ...actionsUnderSuspicion(scenario, result),
      ...connectionsUnderSuspicion(scenario, result),
      ...cpuLimitsUnderSuspicion(scenario, result),
      ...hedgesUnderSuspicion(scenario, result),
      ...messagesUnderSuspicion(scenario, result),
      ...queueLossesUnderSuspicion(scenario, result),
      ...shortTimesUnderSuspicion(scenario, result),
    ],
    [
      ...traffic,
      ...idleRulesUnderSuspicion(scenario, result),
      ...timeoutsUnderSuspicion(scenario, result),
      // A short burst overloads a service that seems idle on average.
      ...(traffic.some(isBurst) ? [] : shortQueuesUnderSuspicion(scenario, result)),
      ...retriesUnderSuspicion(scenario, result),
      ...coldCachesUnderSuspicion(scenario, result),
      ...balancersUnderSuspicion(scenario),
      ...hotShardsUnderSuspicion(scenario, result),
      ...partsUnderSuspicion(scenario, result),
    ],
    [
      ...rulesUnderSuspicion(scenario, result),
      ...longRequestsUnderSuspicion(scenario, result),
      ...slowCallsUnderSuspicion(scenario, result),
      ...longWorkUnderSuspicion(scenario, result),
      // Saturated parts that waited for others, and those that were nearly saturated.
      ...partsUnderSuspicion(
        scenario,
        result,
        headroomByPart(result).filter((room) => hasLittleHeadroom(room) || isGrowing(result, room)),
      ),
    ],
    // Requests wait for a busy part long before it is saturated.
    result.goals?.some((goal) => /^(meanL|l)atency$/.test(goal.figure ?? "") && isBeyond(goal))
      ? partsUnderSuspicion(
          scenario,
          result,
          headroomByPart(result).filter(({ full }) => full.value >= BUSY),
        )
      : [],
  ];
}
