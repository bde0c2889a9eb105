import { greatest, max } from "d3-array";
import type { FailureLimit } from "../../result/capacity/failure-limit.ts";
import type { System } from "../../result/capacity/system.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { estimateLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import { shardLoads } from "../../scenario/flow/shard-loads.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import { lostServers } from "../experiment/lost-servers.ts";
import { overloadIn } from "../experiment/survival.ts";
import { findBoundary } from "../search/limit/boundary.ts";
import { RunLimitError, Trials, unlessRunLimit } from "../search/trials.ts";
import { type AfterFailure, FailureJudge, isPromising } from "./after-failure.ts";
import { campusCase, type FailureCase, failureCases } from "./failure-cases.ts";
import { atLoad, faultlessOverrides, type SearchContext } from "./trying.ts";

/** The most runs for the limit after a failure, for each of its rows of the gate. */
const RUNS_EACH = 80;
/** The limit is known to this factor. Closer to it, chance decides. */
const BRACKET_RATIO_MAX = 1.12;

/**
 * The limit after each failure that must be survived. If the scenario names none, the limit after the usual failure that takes most.
 *
 * @param limit the largest load that is tried, apart from today's
 * @param runsLeft for all failures together
 */
export async function failureLimits(
  searching: SearchContext,
  limit: number,
  runsLeft: number,
): Promise<FailureLimit[]> {
  const scenario = searching.trials.scenarioAt(atLoad(limit)) as Scenario;
  const hardest = hardestCase(scenario);
  const found: FailureLimit[] = [];
  let left = runsLeft;
  for (const one of failureCases(scenario).filter(({ isRequired, id }) => isRequired || id === hardest?.id)) {
    const after = await (one.isRequired || one.campus === undefined
      ? limitAfter(searching, one, limit, Math.min(RUNS_EACH * one.rows.length, left))
      : limitAfterAnyCampus(searching, one, limit, left));
    left -= after.runs;
    found.push(after);
  }
  return found;
}

/** The lowest limit after the loss of a campus. The other campuses are tried at the limit of the first, and one that does not pass takes its place. */
async function limitAfterAnyCampus(
  searching: SearchContext,
  first: FailureCase,
  limit: number,
  runsMax: number,
  others = failureCases(searching.trials.scenarioAt([]) as Scenario).filter(({ id }) => id !== first.id),
): Promise<FailureLimit> {
  const found = await limitAfter(searching, first, limit, Math.min(RUNS_EACH, runsMax));
  if (found.met === null) return found;
  const { setup, options } = searching.trials;
  const trials = new Trials(setup, { ...options, runsMax: runsMax - found.runs }).on(atLoad(found.met.load));
  const worst = await worstNotPassed(new FailureJudge(trials, searching.command), others);
  const runs = found.runs + trials.runs;
  // Stored runs are free, but must not let a search that is continued go further.
  if (trials.end === "limited" || runs > runsMax)
    return { ...found, met: null, unknown: "too few runs", runs };
  if (worst === undefined) return { ...found, runs };
  const rest = others.filter((one) => one !== worst);
  const lower = await limitAfterAnyCampus(searching, worst, found.met.load, runsMax - runs, rest);
  return { ...lower, runs: runs + lower.runs };
}

/** The failure whose short run misses by most, or else the first that does not pass the gate with one seed. Only the gate judges lost writes. */
async function worstNotPassed(
  judge: FailureJudge,
  cases: readonly FailureCase[],
): Promise<FailureCase | undefined> {
  const screened = await judge.screenAll(cases, true);
  const worst = greatest(
    screened.filter((one) => !isPromising(one)),
    ({ survival }) => survival.loss,
  );
  if (worst !== undefined) return cases[screened.indexOf(worst)];
  for (const one of cases) if ((await judge.confirm(one, true)).state !== "met") return one;
  return undefined;
}

/** The failure that leaves the least headroom, among those that the system may survive. */
export const hardestCase = (scenario: Scenario): FailureCase | undefined =>
  greatest(
    failureCases(scenario).filter(({ failure, campus }) => failure.hasSpare || campus !== undefined),
    (one) => -shareLeft(scenario, one),
  );

/** A guess of the share of the limit that a failure leaves, from the servers that it takes and their utilisation. It may be above 1. */
function shareLeft(scenario: Scenario, { failure, campus = "" }: FailureCase): number {
  const flow = estimateLoad(scenario);
  const campuses = scenario.regions.find((region) => region.campuses.includes(campus))?.campuses ?? [];
  const parts = [
    { busy: utilisationOf(flow.access), servers: campuses.length, lost: 1 },
    ...lostServers(scenario, failure).flatMap(({ service, region, servers, lost, shard }) =>
      shardLoads(scenario, flow, service, region).map((part, index) => ({
        busy: utilisationOf(part),
        servers: shard?.servers ?? servers,
        lost: (shard?.index ?? index) === index ? lost : 0,
      })),
    ),
  ];
  const after = max(parts, ({ busy, servers, lost }) =>
    lost > 0 && lost < servers ? (busy * servers) / (servers - lost) : 0,
  );
  return after ? (max(parts, ({ busy }) => busy) ?? 0) / after : 1;
}

async function limitAfter(
  searching: SearchContext,
  one: FailureCase,
  limit: number,
  runsMax: number,
): Promise<FailureLimit> {
  const { id, label, isRequired } = one;
  const { trials, command } = searching;
  const scenario = trials.scenarioAt([]) as Scenario;
  const today = scenario.traffic.load ?? 1;
  const loads = new TriedLoads(new Trials(trials.setup, { ...trials.options, runsMax }), command, one);
  const { experiments, untested } = loads.judgeAt(limit).plan(one);
  const about = { id, label, isRequired, today, withinMs: experiments[0]?.timing.withinMs ?? 0 };
  const untried = {
    ...about,
    unjudged: [],
    met: null,
    missed: null,
    runs: 0,
    command: loads.commandAt(limit),
  };
  if (experiments.some(({ tooLarge }) => tooLarge)) return { ...untried, unknown: "too large to simulate" };
  if (untested !== undefined) return { ...untried, unknown: "not possible in this run", why: untested };

  const guess = limit * Math.min(1, shareLeft(trials.scenarioAt(atLoad(limit)) as Scenario, one));
  let load = await largestLoad(loads, guess, limit, today).catch(unlessRunLimit);
  if (load && limit < today && loads.missedAt === undefined) {
    // The failure replaces the file's own faults. Only if these have set the limit can a higher load be survived.
    const hasFaults = faultlessOverrides(scenario, trials.setup.window).length > 0;
    const holds = await loads.holds(today, hasFaults ? "confirm" : "screen").catch(unlessRunLimit);
    if (holds && hasFaults) load = today;
  }
  const { missedAt } = loads;
  const shown = loads.found.get(load ?? missedAt ?? Math.min(...loads.found.keys()));
  const tried = {
    ...about,
    unjudged: [...(shown?.unjudged ?? [])],
    missed: missedAt === undefined ? null : { load: missedAt },
    runs: loads.trials.runs,
    command: shown?.command() ?? loads.commandAt(missedAt ?? limit),
  };
  if (load === undefined) return { ...tried, met: null, unknown: "too few runs" };
  if (load === null || shown === undefined)
    return {
      ...tried,
      met: null,
      ...(missedAt === undefined && { unknown: "too few requests" }),
      ...(shown?.why !== undefined && { why: shown.why }),
    };
  const run = await loads.trials.storedRun(shown.survival.experiment.broken);
  const avoidedAfterMs = typeof run === "string" ? null : (run.result.incidents?.[0]?.avoidedAfterMs ?? null);
  return { ...tried, met: { load, seeds: shown.seeds, avoidedAfterMs } };
}

/** Bisects with short runs, then lowers the load until the gate confirms it; null if not even half of today's load is survived. */
async function largestLoad(
  loads: TriedLoads,
  guess: number,
  limit: number,
  today: number,
): Promise<number | null> {
  const loadAt = (factor: number) => Math.min(limit, Number((factor * guess).toPrecision(4)));
  const mayHold = (factor: number) => loads.holds(loadAt(factor), "screen");
  const least = Math.min(today, guess) / 2 / guess;
  const most = limit / guess;
  const { holds } = await findBoundary(await mayHold(1), mayHold, {
    up: [BRACKET_RATIO_MAX, BRACKET_RATIO_MAX ** 2, most].filter((factor) => factor > 1 && factor <= most),
    down: [0.92, 0.75, 0.4, least].filter((factor) => factor >= least),
    close: BRACKET_RATIO_MAX,
  });
  if (holds === null) return null;
  for (
    let factor = holds, step = Math.sqrt(BRACKET_RATIO_MAX);
    ;
    factor = Math.max(least, factor / step), step *= step
  ) {
    // Whether today's traffic survives matters more than the last few per cent.
    const isTodayOpen = loadAt(factor) < today && today < (loads.missedAt ?? limit);
    if (isTodayOpen && (await loads.holds(today, "confirm"))) return today;
    if (await loads.holds(loadAt(factor), "confirm")) return loadAt(factor);
    if (factor <= least) return null;
    // An outcome that misses no goal, such as lost data, is often the same at any load.
    const { state, goals = [] } = loads.found.get(loadAt(factor)) ?? {};
    if (state === "missed" && goals.length === 0 && !(await loads.holds(loadAt(least), "confirm")))
      return null;
  }
}

/** What a failure has shown at several loads. */
class TriedLoads {
  readonly trials: Trials<Window>;
  readonly found = new Map<number, AfterFailure>();
  /** The smallest load that has missed a goal, or overloads a part. */
  missedAt: number | undefined;
  private readonly search: string;
  private readonly one: FailureCase;

  constructor(trials: Trials<Window>, search: string, one: FailureCase) {
    this.trials = trials;
    this.search = search;
    this.one = one;
  }

  judgeAt(load: number): FailureJudge {
    return new FailureJudge(this.trials.on(atLoad(load)), this.search);
  }

  commandAt(load: number): string {
    return this.judgeAt(load).commandOfPlan(this.one);
  }

  /** @throws RunLimitError */
  async holds(load: number, step: "screen" | "confirm"): Promise<boolean> {
    const judge = this.judgeAt(load);
    if (!judge.plan(this.one).experiments.some(overloadIn)) {
      // Stored runs are free, but must not let a search that is continued go further.
      if (this.trials.runs >= (this.trials.options.runsMax ?? Number.POSITIVE_INFINITY))
        throw new RunLimitError();
      const found = await judge[step](this.one);
      if (this.trials.end === "limited") throw new RunLimitError();
      this.found.set(load, found);
      if (isPromising(found)) return step === "screen" || found.state === "met";
    }
    this.missedAt = Math.min(load, this.missedAt ?? load);
    return false;
  }
}

/** One run of the scenario's own load after the loss of its largest campus. */
export async function lostCampus(
  { trials, command }: SearchContext,
  scenario: Scenario,
): Promise<System["lost"]> {
  const one = campusCase(scenario);
  if (one?.campus === undefined) return null;
  const { state, survival } = await new FailureJudge(trials, command).screen(one);
  if (survival.isMissing) return null;
  const answered = roundFigure(survival.answered, "figure");
  return { campus: one.campus, load: scenario.traffic.load ?? 1, holds: state === "met", answered };
}
