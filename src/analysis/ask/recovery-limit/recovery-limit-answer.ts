import { groups } from "d3-array";
import { type AnswerFinding, blockedIn } from "../../../findings/run/answer-text.ts";
import type { AskResult } from "../../../result/ask/asked.ts";
import { countText, durationText, percentText } from "../../../result/number-text.ts";
import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import { aboutFile, commandText } from "../../../result/text/command-text.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { conditionText } from "../../changes/condition.ts";
import { missingTimeouts } from "../../changes/settings/blocking-calls.ts";
import { segmentOf } from "../../changes/suspects/suspects.ts";
import { peakRateOf } from "../../experiment/traffic.ts";
import { SEEDS } from "../../search/base-run.ts";
import type { Disturbance } from "../../search/disturbance.ts";
import { slowdownText } from "../../search/disturbance-words.ts";
import { lastingFindings } from "../../search/limit/lasting.ts";
import { testedAt } from "../../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import { findRecoveryLimit, goalLimit, type RecoveryFindings } from "./find-recovery-limit.ts";
import { mayStayDown } from "./recovery-limit.ts";
import { staysDownMs } from "./stays-down.ts";

/** Traffic counts as changing if it grows by this factor after the start of a fault. */
const HIGHER = 1.1;
/** Two durations differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.6;
/** Recovery times below this are not reported [ms]. */
const AT_ONCE_MS = 15_000;

/** Finds from which duration on a fault or spike makes the run miss a goal, and from which the system recovers. */
export async function answer({ trials, scenario, commandOf }: Experiment): Promise<AnswerDetails> {
  const found = await findRecoveryLimit(trials, scenario);
  if (found === undefined) {
    const what = "fault, no spike, and no component that others call, so there is nothing to recover from";
    return { tone: "plain", findings: [{ kind: "lacking", what }], tries: [] };
  }
  const forMs =
    isOwnBack(found) === false && !found.isAssumed ? undefined : await staysDownMs(trials, scenario);
  if (forMs !== undefined) {
    // The search has missed this outage, so its limits would mislead.
    const { points: _, trouble, ...recoveryLimit } = dataOf(found, null);
    return {
      tone: "bad",
      findings: [
        { kind: "staysDown", forMs, hasDisturbance: !found.isAssumed || activeFaults(scenario).length > 0 },
        { kind: "endless", all: missingTimeouts(scenario).map(({ waiting }) => waiting) },
      ],
      tries: [],
      more: {
        edge: {
          ...recoveryLimit,
          trouble: { ...trouble, isBack: false },
          points: [],
          safe: { holds: null, fails: null },
          backAfterMs: null,
          remedies: [],
        },
      },
    };
  }
  const proposed = checkOf(found, scenario);
  const overrides = proposed !== undefined && trials.isValid(proposed) ? proposed : undefined;
  const all = mergeOverrides(trials.setup.overrides, overrides ?? []).flatMap((set) => ["--set", set]);
  const check = overrides === undefined ? null : aboutFile(commandOf([]), "check", commandText(all));
  const findings = findingsOf(found, scenario, [
    ...(await missedByOthers(found)),
    ...(await otherFaults(found)),
  ]);
  const hasSteps = curvesOf(scenario.traffic).some(([, { background }]) => background.length > 1);
  if (found.isAssumed && hasSteps) findings.push({ kind: "fixedBurst" });
  return {
    tone: toneOf(found),
    findings,
    tries: [],
    more: { edge: dataOf(found, check) },
  };
}

/** Whether the system recovers from the scenario's own disturbance; null if that is not sure. */
function isOwnBack({ limit, blocked, disturbance: { lastsMs } }: RecoveryFindings): boolean | null {
  if (limit === undefined) return false;
  const { below, above, isBelowSure, isAboveSure } = limit;
  if (below !== null && lastsMs <= below) return isBelowSure && !blocked ? true : null;
  return above !== null && lastsMs >= above && isAboveSure ? false : null;
}

function toneOf(found: RecoveryFindings): AnswerDetails["tone"] {
  const { limit, goal, blocked } = found;
  if (isOwnBack(found) === false) return "bad";
  const isSafe =
    limit?.above === null && limit.isBelowSure && !blocked && !found.lostMessages && !isAlone(found);
  return isSafe &&
    goal?.kept !== undefined &&
    !goal.kept.outcome.hasCaveat &&
    !goal.missed &&
    !goal.shorter &&
    goal.close.length === 0
    ? "good"
    : "warn";
}

/** Whether other faults of the scenario were left out. */
const isAlone = ({ isAssumed, overrides }: RecoveryFindings): boolean => !isAssumed && overrides.length > 0;

function findingsOf(
  found: RecoveryFindings,
  scenario: Scenario,
  byOthers: readonly AnswerFinding[],
): AnswerFinding[] {
  const { limit, goal, well, otherLoad, lengths, blocked, isAssumed, remedies, changes = [] } = found;
  const { one: disturbanceText, lasts } = found.words;
  const without = isAssumed || isAlone(found) ? "any fault" : disturbanceText;
  if (limit === undefined || goal === undefined)
    return [
      {
        kind: "overload",
        disturbance: found.disturbance.kind === "faults" ? "any fault" : without,
        rps: found.ownRps,
        wellAt: well.holds,
        part: found.overloaded,
        usualShare: found.usualShare,
      },
    ];
  const { below, above, isBelowSure, isAboveSure, backAfterMs } = limit;
  const recovery = (lastsMs: number, change: string): AnswerFinding => ({
    kind: "recovery",
    lasts,
    change,
    tried: [
      { lastsMs, isBack: true },
      ...(lastsMs < lengths.longest ? [{ lastsMs: lengths.longest, isBack: false }] : []),
    ],
  });
  const tried = [
    ...(below === null ? [] : [{ lastsMs: below, isBack: isBelowSure ? true : null }]),
    ...(above === null ? [] : [{ lastsMs: above, isBack: isAboveSure ? false : null }]),
  ];
  const ifSlow = (afterMs: number | null) => afterMs !== null && afterMs >= AT_ONCE_MS && { afterMs };
  const { atMs, kind } = found.disturbance;
  const atLoad = (load: number) => recovery(lengths.longest, loadText(load, kind));
  // A fault that the search has made up may come after the scenario's own burst.
  const peakRps = peakRateOf(scenario, isAssumed ? 0 : atMs, scenario.run.to);
  const between = [peakRateOf(scenario, atMs, atMs), peakRps] as const;
  // The other load has a single run. With more load, only luck lets it recover much sooner.
  const isLucky = (otherLoad?.load ?? 1) > 1 && (otherLoad?.afterMs ?? 0) + AT_ONCE_MS < (backAfterMs ?? 0);
  const unit = billOf(scenario)?.unit ?? "";
  const isWide = below !== null && above !== null && isBelowSure && isAboveSure && above > WIDE * below;
  const ofRecovery = blocked
    ? blockedIn(blocked, below ?? 0, lasts, isAboveSure ? above : null)
    : [
        {
          kind: "recovery",
          lasts,
          tried,
          isWide,
          lostMessages: found.lostMessages,
          ...ifSlow(backAfterMs),
        } as const,
      ];
  // A run may end before its goals show that the system stays down.
  const isHidden = above !== null && (goal.kept?.ms ?? 0) > (isBelowSure ? (below ?? 0) : 0);
  const given = [
    ...(isAlone(found) || (isAssumed && activeFaults(scenario).length > 0)
      ? ["without the other faults"]
      : []),
    ...(isHidden ? [`within the run of ${durationText(goal.runMs)}`] : []),
  ];
  return [
    ...ofRecovery,
    { kind: "endless", all: above === null || blocked ? [] : (found.endless ?? []) },
    isAssumed
      ? { kind: "assumedFault", isInstead: activeFaults(scenario).length > 0 }
      : {
          kind: "ownLength",
          lasts,
          size: slowdownText(found.disturbance.faults),
          lastsMs: found.disturbance.lastsMs,
        },
    ...(goal.kept === undefined && goal.without.goalsThatAre("missed").length > 0
      ? [{ kind: "limit", fails: testedAt(`even without ${without}`, goal.without) } as const]
      : lastingFindings(found.words, goal, given.join(" and ")).filter(
          ({ kind }) => kind !== "caveat" || !blocked,
        )),
    ...(kind === "faults" && between[1] > HIGHER * between[0]
      ? [{ kind: "heldTraffic", rps: found.ownRps, between } as const]
      : []),
    ...(otherLoad === undefined || found.lostMessages || isLucky
      ? []
      : [{ ...atLoad(otherLoad.load), ...ifSlow(otherLoad.afterMs) }]),
    ...remedies.map(({ what, condition, cost, recoversMs, afterMs, overrides }) => ({
      ...recovery(recoversMs, `${what}${cost ? `, for ${countText(cost)} ${unit} more` : ""}`),
      set: overrides,
      condition: condition && conditionText(condition),
      ...ifSlow(afterMs),
    })),
    ...(remedies.length > 0 || changes.length === 0
      ? []
      : [
          {
            kind: "helpless",
            tried: "change",
            aim: `lets the system recover${found.hasWorsening ? " without making something else worse" : ""}`,
          } as const,
          { kind: "tried", all: changes } as const,
        ]),
    ...byOthers,
    ...(isAlone(found) ? [{ kind: "oneAtATime" } as const] : []),
  ];
}

/** Another load, as text that fits after "with". Of a spike, only the height is changed. */
function loadText(load: number, kind: Disturbance["kind"]): string {
  const times = load < 1 ? percentText(load, 2) : load === 2 ? "twice" : `${load} times`;
  return kind === "rush"
    ? `a spike that adds ${load < 1 ? "only " : ""}${times} as much traffic`
    : `${times}${load < 1 ? " of" : ""} the current load`;
}

/** Goals that the scenario's other faults miss, each alone, now or if they last longer. A fault that the system recovers from may still have an impact. */
async function missedByOthers({ others, goal, isAssumed }: RecoveryFindings): Promise<AnswerFinding[]> {
  const found: AnswerFinding[] = [];
  for (const other of isAssumed || goal === undefined ? [] : others) {
    const { lastsMs } = other.disturbance;
    const missedWith = async (seeds: number) =>
      (await other.ownRun(lastsMs, seeds))
        .goalsThatAre("missed")
        .filter((id) => goal?.without.stateOf(id) === "kept");
    const missed =
      (await missedWith(1)).length > 0 ? await missedWith(other.trials.hasRunsToSpare ? SEEDS : 1) : [];
    const fails = { at: `if ${other.words.lasts} ${durationText(lastsMs)}, as in the scenario`, missed };
    const limit = goal?.without.isQuick && other.trials.hasRunsToSpare ? await goalLimit(other) : undefined;
    if (limit?.kept && limit.missed)
      found.push(
        ...lastingFindings(other.words, limit, "without the other faults").filter(
          ({ kind }, i) => i === 0 || ["caveat", "tipping"].includes(kind),
        ),
      );
    if (missed.length > 0) found.push({ kind: "limit", given: "without the other faults", fails });
  }
  return found;
}

/** The other faults: first the shortest duration of each that was too long, then the faults that the system always recovered from. */
async function otherFaults({ others }: RecoveryFindings): Promise<AnswerFinding[]> {
  const [weak, recovering] = [true, false].map((isWeak) =>
    others.filter(({ tried }) => tried.down.length > 0 === isWeak),
  ) as [DisturbanceRuns[], DisturbanceRuns[]];
  const found = (
    some: readonly DisturbanceRuns[],
    lastsMs: number,
    isBack: boolean | null,
  ): AnswerFinding => ({
    kind: "recovery",
    ...(some.length === 1 && some[0]
      ? { lasts: some[0].words.lasts }
      : { lasts: "one of these faults lasts", faults: some.map(({ words }) => words.one) }),
    tried: [{ lastsMs, isBack }],
  });
  const longest = ({ tried }: DisturbanceRuns) => Math.max(...tried.back);
  const unsure: DisturbanceRuns[] = [];
  for (const one of recovering) if (await mayStayDown(one, longest(one))) unsure.push(one);
  const sure = recovering.filter((one) => !unsure.includes(one));
  return [
    ...groups(weak, ({ tried }) => Math.min(...tried.down)).map(([ms, some]) => found(some, ms, false)),
    ...unsure.map((one) => found([one], longest(one), null)),
    ...groups(sure, longest).map(([ms, some]) => found(some, ms, true)),
  ];
}

/** Overrides with a budget that fails in CI if the limit comes closer; undefined if the run is too short. */
function checkOf(
  { disturbance, overrides, isAssumed, limit, blocked }: RecoveryFindings,
  scenario: Scenario,
): Overrides | undefined {
  const { kind, faults } = disturbance;
  const [first] = faults;
  const called = first?.name ?? first?.kind;
  if (kind === "rush" || called === undefined || limit === undefined) return undefined;
  const { below, backAfterMs } = limit;
  if (below === null || backAfterMs === null || isAssumed || blocked) return undefined;
  if (faults.some(({ name, kind: of }) => (name ?? of) !== called)) return undefined;
  const wholeS = Math.max(1, Math.floor(below / 1000));
  const mostS = 30 * Math.ceil((below + backAfterMs + AT_ONCE_MS) / 30_000);
  if (first === undefined || first.at + 1000 * mostS > scenario.run.to) return undefined;
  const places = faults.map((fault) => scenario.faults.indexOf(fault));
  return [
    ...overrides,
    ...places.map((place) => `faults.${segmentOf(scenario, place)}.for=${wholeS}s`),
    `budgets=[{id: comes-back, figure: recovery, fault: ${JSON.stringify(called)}, good: 99%, max: ${mostS}s}]`,
  ];
}

function dataOf(found: RecoveryFindings, check: string | null): NonNullable<AskResult["edge"]> {
  const { disturbance, words, ownRps, lengths, k, well, safe, limit, blocked, goal, remedies } = found;
  return {
    trouble: {
      one: words.one,
      happens: words.happens,
      kind: disturbance.kind,
      lastsMs: disturbance.lastsMs,
      isBack: isOwnBack(found),
      ...(found.isAssumed && { isAssumed: true as const }),
    },
    ownRps,
    k,
    shortestMs: lengths.shortest,
    longestMs: lengths.longest,
    well,
    safe,
    backAfterMs: limit?.backAfterMs ?? null,
    points:
      limit === undefined
        ? []
        : [
            {
              load: 1,
              holds: limit.holds,
              fails: limit.fails,
              always: limit.isBelowSure && !blocked ? limit.below : null,
              never: limit.isAboveSure ? limit.above : null,
            },
          ],
    ...(goal && {
      goal: {
        keptMs: goal.kept?.ms ?? null,
        missedMs: goal.missed?.ms ?? null,
        runMs: goal.runMs,
        isSure: goal.missed?.outcome.goalsThatAre("missed").length !== 0,
        missed: goal.missed?.outcome.goalsThatAre("missed") ?? [],
      },
    }),
    remedies: remedies.map(({ what, condition, overrides, isFree, cost, recoversMs }) => ({
      what,
      ...(condition && { condition: conditionText(condition) }),
      set: [...overrides],
      isFree,
      cost: cost ?? null,
      well: { holds: 1, fails: null },
      safe: { holds: recoversMs === lengths.longest ? 1 : null, fails: null },
      points: [{ load: 1, holds: recoversMs, fails: null }],
    })),
    check,
  };
}
