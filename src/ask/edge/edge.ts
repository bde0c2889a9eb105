import type { AskResult } from "../../result/ask/asked.ts";
import { aboutFile, commandText } from "../../result/command-text.ts";
import { type AnswerFinding, blockedIn } from "../../result/findings/answer-text.ts";
import { listText } from "../../result/listed.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { billOf } from "../../scenario/bill.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type AnswerDetails, type Experiment, testedAt } from "../answer-details.ts";
import { lastingFindings } from "../limit/lasting.ts";
import { mergeOverrides, type Overrides } from "../overrides.ts";
import { segmentOf } from "../suspects.ts";
import { type EdgeFound, edgeOfScenario } from "./find-edge.ts";
import { staysDownMs } from "./stays-down.ts";
import { type Disturbance, peakRateOf } from "./trouble.ts";
import { namedFault, type TroubleWords, troubleWords } from "./words.ts";

/** Traffic counts as changing if it grows by this factor after the start of a fault. */
const HIGHER = 1.1;
/** Two durations differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.6;
/** Recovery times below this are not reported [ms]. */
const AT_ONCE_MS = 15_000;

/** Finds from which duration on a fault or rush makes the run miss a goal, and from which the system recovers. */
export async function answer({ trials, scenario, commandOf }: Experiment): Promise<AnswerDetails> {
  const found = await edgeOfScenario(trials, scenario);
  if (found === undefined) {
    const what = "faults, no rush, and no part that others call";
    return { tone: "plain", findings: [{ kind: "lacking", what }], tries: [] };
  }
  const words = troubleWords(found.disturbance);
  const forMs =
    isOwnBack(found) === false && found.sets.length === 0 ? undefined : await staysDownMs(trials, scenario);
  if (forMs !== undefined) {
    // The search has missed this outage, so its limits would mislead.
    const { points: _, trouble, ...edge } = dataOf(found, words, null);
    return {
      ...{ tone: "bad", findings: [{ kind: "staysDown", forMs }], tries: [] },
      more: {
        edge: {
          ...edge,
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
  const sets = proposed !== undefined && trials.isValid(proposed) ? proposed : undefined;
  const all = mergeOverrides(trials.setup.sets, sets ?? []).flatMap((set) => ["--set", set]);
  const check = sets === undefined ? null : aboutFile(commandOf([]), "check", commandText(all));
  const findings = findingsOf(found, words, scenario);
  return {
    tone: toneOf(found, findings),
    findings,
    tries: [],
    more: { edge: dataOf(found, words, check) },
  };
}

/** Whether the system recovers from the scenario's own trouble; null if that is not sure. */
function isOwnBack({ limit, disturbance: { lastsMs } }: EdgeFound): boolean | null {
  if (limit === undefined) return false;
  const { below, above, isBelowSure, isAboveSure } = limit;
  if (below !== null && lastsMs <= below) return isBelowSure ? true : null;
  return above !== null && lastsMs >= above && isAboveSure ? false : null;
}

function toneOf(found: EdgeFound, findings: readonly AnswerFinding[]): AnswerDetails["tone"] {
  const { limit, goal } = found;
  if (isOwnBack(found) === false) return "bad";
  const isSafe =
    limit?.above === null && limit.isBelowSure && !findings.some(({ kind }) => kind === "blocked");
  return isSafe && goal?.kept !== undefined && !goal.missed && !goal.shorter && goal.close.length === 0
    ? "good"
    : "warn";
}

function findingsOf(found: EdgeFound, { one: trouble }: TroubleWords, scenario: Scenario): AnswerFinding[] {
  const { limit, goal, well, otherLoad, lengths, harmless, remedies, changes = [] } = found;
  const isAssumed = found.sets.length > 0;
  const without = isAssumed ? "any fault" : trouble;
  if (limit === undefined || goal === undefined)
    return [{ kind: "overload", trouble: without, rps: found.ownRps, wellAt: well.holds }];
  const { below, above, isBelowSure, isAboveSure, backAfterMs } = limit;
  const recovery = (lastsMs: number, change?: string, of = trouble): AnswerFinding => ({
    ...{ kind: "recovery", trouble: of, ...(change && { change }) },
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
  // Of a rush, only the height is changed.
  const atLoad = (load: number) =>
    kind === "rush"
      ? recovery(
          lengths.longest,
          `${load < 1 ? `${percentText(load, 2)} of` : `${load} times`} the extra traffic`,
        )
      : recovery(
          lengths.longest,
          `${load < 1 ? `${percentText(load, 2)} of` : `${load} times`} the current load`,
        );
  const between = [peakRateOf(scenario, atMs, atMs), peakRateOf(scenario, atMs, scenario.run.to)] as const;
  const unit = billOf(scenario)?.unit ?? "";
  const isWide = below !== null && above !== null && isBelowSure && isAboveSure && above > WIDE * below;
  const ofRecovery = [
    { kind: "recovery", trouble, tried, isWide, ...ifSlow(backAfterMs) } as const,
    ...(found.recovered === undefined ? [] : blockedIn(found.recovered, below ?? 0, trouble)),
  ];
  // A run may end before its goals show that the system stays down.
  const isHidden = above !== null && (goal.kept?.ms ?? 0) > (isBelowSure ? (below ?? 0) : 0);
  return [
    ...(isHidden ? ofRecovery : []),
    ...(goal.kept === undefined && goal.without.goalsThatAre("missed").length > 0
      ? [{ kind: "limit", fails: testedAt(`even without ${without}`, goal.without) } as const]
      : lastingFindings(
          trouble,
          goal,
          isHidden ? `within the run of ${durationText(goal.runMs)}` : undefined,
        )),
    ...stretched(found.disturbance, (goal.kept ?? goal.missed)?.ms ?? found.disturbance.lastsMs),
    ...(isAssumed
      ? [{ kind: "assumedFault", trouble, isInstead: activeFaults(scenario).length > 0 } as const]
      : []),
    ...(isHidden ? [] : ofRecovery),
    ...(kind === "faults" && between[1] > HIGHER * between[0]
      ? [{ kind: "heldTraffic", rps: found.ownRps, between } as const]
      : []),
    ...(otherLoad === undefined ? [] : [{ ...atLoad(otherLoad.load), ...ifSlow(otherLoad.afterMs) }]),
    ...remedies.map(({ what, cost, recoversMs, afterMs, sets }) => ({
      ...recovery(recoversMs, !cost ? what : `${what}, for ${countText(cost)} ${unit} more`),
      set: sets,
      ...ifSlow(afterMs),
    })),
    ...(remedies.length > 0 || changes.length === 0
      ? []
      : [{ kind: "helpless", tried: "change" } as const, { kind: "tried", all: changes } as const]),
    ...(harmless.length === 0
      ? []
      : [recovery(lengths.longest, undefined, `no answer from ${listText(harmless, 4, "or")}`)]),
  ];
}

/** What a duration means for each of several faults. */
function stretched({ faults, starts, atMs, lastsMs: ownMs }: Disturbance, lastsMs: number): AnswerFinding[] {
  const each = faults.map((fault) => ({
    one: namedFault(fault).one,
    ms: ((fault.for ?? atMs + ownMs - fault.at) * lastsMs) / ownMs,
  }));
  return starts > 1 && each.length > 0 ? [{ kind: "stretched", lastsMs, each }] : [];
}

/** Overrides with a budget that fails in CI if the limit comes closer; undefined if the run is too short. */
function checkOf({ disturbance, sets, limit }: EdgeFound, scenario: Scenario): Overrides | undefined {
  const { kind, faults } = disturbance;
  const [first] = faults;
  const called = first?.name ?? first?.kind;
  if (kind === "rush" || called === undefined || limit === undefined) return undefined;
  const { below, backAfterMs } = limit;
  if (below === null || backAfterMs === null || sets.length > 0) return undefined;
  if (faults.some(({ name, kind: of }) => (name ?? of) !== called)) return undefined;
  const wholeS = Math.max(1, Math.floor(below / 1000));
  const mostS = 30 * Math.ceil((below + backAfterMs + AT_ONCE_MS) / 30_000);
  if (first === undefined || first.at + 1000 * mostS > scenario.run.to) return undefined;
  const places = faults.map((fault) => scenario.faults.indexOf(fault));
  return [
    ...places.map((place) => `faults.${segmentOf(scenario, place)}.for=${wholeS}s`),
    `budgets=[{id: comes-back, figure: recovery, fault: ${JSON.stringify(called)}, good: 99%, max: ${mostS}s}]`,
  ];
}

function dataOf(found: EdgeFound, words: TroubleWords, check: string | null): NonNullable<AskResult["edge"]> {
  const { disturbance, ownRps, lengths, k, well, safe, limit, goal, remedies } = found;
  return {
    trouble: {
      ...words,
      kind: disturbance.kind,
      lastsMs: disturbance.lastsMs,
      isBack: isOwnBack(found),
    },
    ...{ ownRps, k, shortestMs: lengths.shortest, longestMs: lengths.longest, well, safe },
    backAfterMs: limit?.backAfterMs ?? null,
    points:
      limit === undefined
        ? []
        : [
            {
              ...{ load: 1, holds: limit.holds, fails: limit.fails },
              always: limit.isBelowSure ? limit.below : null,
              never: limit.isAboveSure ? limit.above : null,
            },
          ],
    ...(goal && {
      goal: {
        ...{ keptMs: goal.kept?.ms ?? null, missedMs: goal.missed?.ms ?? null, runMs: goal.runMs },
        isSure: goal.missed?.outcome.goalsThatAre("missed").length !== 0,
        missed: goal.missed?.outcome.goalsThatAre("missed") ?? [],
      },
    }),
    remedies: remedies.map(({ what, sets, isFree, cost, recoversMs }) => ({
      ...{ what, set: [...sets], isFree, cost: cost ?? null },
      well: { holds: 1, fails: null },
      safe: { holds: recoversMs === lengths.longest ? 1 : null, fails: null },
      points: [{ load: 1, holds: recoversMs, fails: null }],
    })),
    check,
  };
}
