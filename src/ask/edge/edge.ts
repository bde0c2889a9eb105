import type { AskResult } from "../../result/ask/asked.ts";
import { aboutFile, commandText } from "../../result/command-text.ts";
import type { AnswerFinding } from "../../result/findings/answer-text.ts";
import { listText } from "../../result/listed.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { billOf } from "../../scenario/bill.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type AnswerDetails, type Experiment, testedAt } from "../answer-details.ts";
import { SEEDS } from "../base-run.ts";
import { type Edge, findEdge } from "../limit/edge.ts";
import { type LastingLimit, lastingFindings, lastingLimit } from "../limit/lasting.ts";
import { brokenGoals, type TrialOutcome } from "../outcome.ts";
import { mergeOverrides, type Overrides } from "../overrides.ts";
import { segmentOf } from "../suspects.ts";
import type { Trials } from "../trials.ts";
import {
  type CheckedLimit,
  checkLimit,
  lengthsOf,
  ownLengthOf,
  recoveryLimit,
  SHORTEST_MS,
} from "./recovery-limit.ts";
import { type Remedy, remediesFor } from "./remedies.ts";
import { type Disturbance, disturbanceOf, ownRateOf } from "./trouble.ts";
import { TroubleRuns } from "./trouble-runs.ts";
import { weakestPart } from "./weakest-part.ts";
import { type TroubleWords, troubleWords } from "./words.ts";

/** Maximum number of long runs of the search. Runs that check its results come on top. */
const RUNS = 18;
/** Factors on the current load. The search for a load ends between two of them. */
const LOADS = { up: [1.5, 2.25], down: [1 / 1.5, 1 / 2.25, 1 / 4], close: Number.POSITIVE_INFINITY };
/** Number of remedies in the answer: free ones, and others. */
const FREE = 2;
const PAID = 1;
/** Remedies that are tried even if the search has used up its runs. */
const TRIED_MIN = 3;
/** Recovery times below this are not reported [ms]. */
const AT_ONCE_MS = 15_000;

/** Findings about the limit of recovery. */
interface EdgeFound {
  readonly disturbance: Disturbance;
  /** Overrides that add the fault, if the scenario has none. */
  readonly sets: Overrides;
  /** First attempts a second at the current load. */
  readonly ownRps: number;
  readonly lengths: { readonly shortest: number; readonly longest: number };
  readonly k: number;
  /** The largest load at which the system is well without trouble, and the smallest at which it is not. */
  readonly well: Edge;
  /** The durations at today's load that the search found; undefined if the system is not well without trouble. */
  readonly limit?: Edge & CheckedLimit;
  /** The largest load at which it recovers from the longest trouble, and the smallest at which it does not. */
  readonly safe: Edge;
  /** How long the trouble may last in the scenario's own run, and that run without it. */
  readonly goal?: LastingLimit & { readonly without: TrialOutcome; readonly runMs: number };
  /** Changes with which the system recovers from a trouble that it does not recover from today [ms]. */
  readonly remedies: readonly (Remedy & { readonly recoversMs: number })[];
  /** All changes that were tried, in words. */
  readonly changes?: readonly string[];
  /** Other parts from whose failure the system recovers after the longest duration tried; empty if the scenario has a fault. */
  readonly harmless: readonly string[];
}

/** Finds from which duration on a fault or rush makes the run miss a goal, and from which the system recovers. */
export async function answer({ trials, scenario, commandOf }: Experiment): Promise<AnswerDetails> {
  const found = await edgeOfScenario(trials, scenario);
  if (found === undefined) {
    const what = "faults, no rush, and no part that others call";
    return { tone: "plain", findings: [{ kind: "lacking", what }], tries: [] };
  }
  const words = troubleWords(found.disturbance);
  const sets = checkOf(found, scenario);
  const all = mergeOverrides(trials.setup.sets, sets ?? []).flatMap((set) => ["--set", set]);
  const check = sets === undefined ? null : aboutFile(commandOf([]), "check", commandText(all));
  return {
    tone: toneOf(found),
    findings: findingsOf(found, words, scenario),
    tries: [],
    more: { edge: dataOf(found, words, check) },
  };
}

/** Undefined if nothing could fail. */
async function edgeOfScenario(trials: Trials, scenario: Scenario): Promise<EdgeFound | undefined> {
  const { fromMs, toMs } = trials.setup.window;
  const left = { left: RUNS };
  const disturbance = disturbanceOf(scenario, fromMs, toMs);
  if (disturbance !== undefined) return edgeOf(new TroubleRuns(trials, disturbance, [], left), []);
  const found = await weakestPart(trials, scenario, left);
  return found && edgeOf(found.weakest, found.harmless);
}

async function edgeOf(runs: TroubleRuns, harmless: readonly string[]): Promise<EdgeFound> {
  const { disturbance, sets } = runs;
  const lengths = lengthsOf(disturbance);
  const isWell = await runs.isWell();
  const common = { disturbance, sets, lengths, harmless, ownRps: ownRateOf(runs.changed(), disturbance) };
  if (!isWell) {
    const well = await findEdge(false, (load) => runs.isWell(load), LOADS);
    return { ...common, k: runs.k, well, safe: { holds: null, fails: null }, remedies: [] };
  }
  const limit = await recoveryLimit(runs);
  const goal = await goalLimit(runs);
  const isSafe = async (load: number) =>
    (await runs.recovers(load, lengths.longest)) && runs.recovers(load, ownLengthOf(disturbance));
  const checked = await checkLimit(runs, limit);
  const load = await findEdge(limit.fails === null && checked.isBelowSure, isSafe, LOADS);
  const isRefuted =
    load.holds !== null &&
    load.holds !== 1 &&
    (await runs.checked(load.holds, lengths.longest)).how !== "back";
  const safe = isRefuted ? { holds: null, fails: load.holds } : load;
  const { remedies = [], changes = [] } =
    limit.fails === null ? {} : await helpfulRemedies(runs, limit.fails);
  return {
    ...{ ...common, k: runs.k, goal, safe, remedies, changes },
    well: { holds: 1, fails: null },
    limit: { ...limit, ...checked },
  };
}

/** Varies the duration of the trouble within the scenario's own run. */
async function goalLimit(runs: TroubleRuns): Promise<NonNullable<EdgeFound["goal"]>> {
  const { disturbance, trials } = runs;
  const { fromMs, toMs } = trials.setup.window;
  const without = await runs.ownRun(0, SEEDS);
  const limit = await lastingLimit({
    ...{ ownMs: disturbance.lastsMs, shortestMs: SHORTEST_MS, longestMs: toMs - disturbance.atMs },
    close: without.goalsThatAre("edge"),
    run: (lastsMs, seeds) => runs.ownRun(lastsMs, seeds),
  });
  return { ...limit, without, runMs: toMs - fromMs };
}

/** Remedies with which the system recovers from the longest trouble, or at least from twice the trouble that is too much today. */
async function helpfulRemedies(
  runs: TroubleRuns,
  tooMuchMs: number,
): Promise<Pick<EdgeFound, "remedies" | "changes">> {
  const { trials, sets, disturbance } = runs;
  const { longest } = lengthsOf(disturbance);
  const recoversMs = Math.min(longest, Number((2 * tooMuchMs).toPrecision(2)));
  const down = await runs.resultAfter(recoversMs);
  const all = remediesFor(runs.changed(), down)
    .filter((remedy) => trials.isValid([...sets, ...remedy.sets]))
    .slice(0, Math.max(TRIED_MIN, runs.runs.left));
  const isHelpful = await Promise.all(all.map((remedy) => runs.recovers(1, recoversMs, remedy.sets)));
  const remedies: EdgeFound["remedies"][number][] = [];
  for (const remedy of all.filter((_, i) => isHelpful[i])) {
    const alike = remedies.filter(({ isFree }) => isFree === remedy.isFree);
    if (alike.length >= (remedy.isFree ? FREE : PAID) || (await breaksGoal(trials, remedy))) continue;
    const lastsMs = (await runs.recovers(1, longest, remedy.sets)) ? longest : recoversMs;
    if ((await runs.checked(1, lastsMs, remedy.sets)).how === "back")
      remedies.push({ ...remedy, recoversMs: lastsMs });
  }
  return { remedies, changes: all.map(({ what }) => what) };
}

/** Whether a remedy misses a goal that the scenario meets. */
async function breaksGoal(trials: Trials, { sets }: Remedy): Promise<boolean> {
  const { k } = trials.setup.window;
  const [before, after] = await trials.run([[], sets].map((sets) => ({ sets, k, seeds: 1 })));
  return before !== undefined && after !== undefined && brokenGoals(before, after).length > 0;
}

/** Whether the system recovers from the scenario's own trouble; null if that is not sure. */
function isOwnBack({ limit, disturbance: { lastsMs } }: EdgeFound): boolean | null {
  if (limit === undefined) return false;
  const { below, above, isBelowSure, isAboveSure } = limit;
  if (below !== null && lastsMs <= below) return isBelowSure ? true : null;
  return above !== null && lastsMs >= above && isAboveSure ? false : null;
}

function toneOf(found: EdgeFound): AnswerDetails["tone"] {
  const { limit, goal } = found;
  if (isOwnBack(found) === false) return "bad";
  const isSafe = limit?.above === null && limit.isBelowSure;
  return isSafe && goal?.kept !== undefined && !goal.missed && !goal.shorter && goal.close.length === 0
    ? "good"
    : "warn";
}

function findingsOf(found: EdgeFound, { one: trouble }: TroubleWords, scenario: Scenario): AnswerFinding[] {
  const { limit, goal, well, safe, lengths, harmless, remedies, changes = [] } = found;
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
  const isSlow = backAfterMs !== null && backAfterMs >= AT_ONCE_MS;
  const unit = billOf(scenario)?.unit ?? "";
  const ofRecovery = { kind: "recovery", trouble, tried, ...(isSlow && { afterMs: backAfterMs }) } as const;
  // A run may end before its goals show that the system stays down.
  const isHidden = above !== null && (goal.kept?.ms ?? 0) > (isBelowSure ? (below ?? 0) : 0);
  return [
    ...(isHidden ? [ofRecovery] : []),
    ...(goal.kept === undefined && goal.without.goalsThatAre("missed").length > 0
      ? [{ kind: "limit", fails: testedAt(`even without ${without}`, goal.without) } as const]
      : lastingFindings(
          trouble,
          goal,
          isHidden ? `within the run of ${durationText(goal.runMs)}` : undefined,
        )),
    ...(found.disturbance.starts > 1
      ? [{ kind: "stretched", trouble, lastsMs: found.disturbance.lastsMs } as const]
      : []),
    ...(isAssumed ? [{ kind: "assumedFault", trouble } as const] : []),
    ...(isHidden ? [] : [ofRecovery]),
    ...(safe.holds === null || safe.holds === 1
      ? []
      : [
          // Of a rush, only the height is changed.
          found.disturbance.kind === "rush"
            ? recovery(
                lengths.longest,
                undefined,
                `${trouble} at ${percentText(safe.holds, 2)} of its height`,
              )
            : recovery(
                lengths.longest,
                `${safe.holds < 1 ? `${percentText(safe.holds, 2)} of` : `${safe.holds} times`} the current load`,
              ),
        ]),
    ...remedies.map(({ what, cost, recoversMs, sets }) => ({
      ...recovery(recoversMs, !cost ? what : `${what}, for ${countText(cost)} ${unit} more`),
      set: sets,
    })),
    ...(remedies.length > 0 || changes.length === 0
      ? []
      : [{ kind: "helpless", tried: "change" } as const, { kind: "tried", all: changes } as const]),
    ...(harmless.length === 0
      ? []
      : [recovery(lengths.longest, undefined, `no answer from ${listText(harmless, 4, "or")}`)]),
  ];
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
