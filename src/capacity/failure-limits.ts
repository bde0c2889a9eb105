import { greatest, max } from "d3-array";
import { SEEDS, windowOf } from "../ask/base-run.ts";
import { hasFigure } from "../ask/excess.ts";
import { findEdge } from "../ask/limit/edge.ts";
import { SearchRuns } from "../ask/limit/tested.ts";
import { mergeOverrides, overridesOf } from "../ask/overrides.ts";
import { RunLimitError, unlessRunLimit } from "../ask/trials.ts";
import { LOAD } from "../result/capacity/axis.ts";
import type { FailureLimit } from "../result/capacity/failure-limit.ts";
import type { System } from "../result/capacity/system.ts";
import { aboutFile, commandText } from "../result/command-text.ts";
import { limitsOf } from "../scenario/budgets/limits-of.ts";
import { estimateLoad, utilisationOf } from "../scenario/flow/flow.ts";
import { begunTogether } from "../scenario/flow/rates.ts";
import { SLOWDOWN_MAX } from "../scenario/scale-notes.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { plainDecimal } from "../scenario/units/decimal.ts";
import { duration, scale } from "../scenario/units/unit.ts";
import { campusCase, type FailureCase, failureCases } from "./failure-cases.ts";
import { lostServers, overloadAfter } from "./lost-servers.ts";
import { simulatedMs } from "./peak.ts";
import { measure, type SearchContext, trialsIn, tryOnce } from "./trying.ts";

/** The most runs for the limit after a failure. */
const RUNS_EACH = 30;
/** The limit is known to this factor. */
const CLOSE = 1.06;
/** A failure that needs a far finer scale is not simulated if a run would have more requests. */
const REQUESTS_MAX = 2e6;

const atLoad = (load: number): string[] => overridesOf([LOAD], [plainDecimal(load)]);

/**
 * The limit after each failure that must be survived. If the scenario names none, the limit after the usual failure that takes most.
 *
 * @param limit the largest load that is tried
 * @param runsLeft for all failures together
 */
export async function failureLimits(
  searching: SearchContext,
  limit: number,
  runsLeft: number,
): Promise<FailureLimit[]> {
  const { trials } = searching;
  const scenario = trials.scenarioAt(atLoad(limit)) as Scenario;
  const all = failureCases(scenario, trials.setup.window);
  const hardest = greatest(
    all.filter(({ failure, campus }) => failure.hasSpare || campus !== undefined),
    (one) => -shareLeft(scenario, one),
  );
  const found: FailureLimit[] = [];
  let left = runsLeft;
  for (const one of all.filter((one) => one.isRequired || one === hardest)) {
    const after = await limitAfter(searching, one, limit, Math.min(RUNS_EACH, left));
    left -= after.runs;
    if (one.isRequired || after.unknown === undefined) found.push(after);
  }
  return found;
}

/** A guess of the share of the limit that a failure leaves, from the servers that it takes and their utilisation. It may be above 1. */
function shareLeft(scenario: Scenario, { failure, campus = "" }: FailureCase): number {
  const { services, access } = estimateLoad(scenario);
  const campuses = scenario.regions.find((region) => region.campuses.includes(campus))?.campuses ?? [];
  const parts = [
    { part: access, servers: campuses.length, lost: 1 },
    ...lostServers(scenario, failure).map((loss) => ({ ...loss, part: services.get(loss.service) })),
  ].map(({ part, ...loss }) => ({ ...loss, busy: part === undefined ? 0 : utilisationOf(part) }));
  const after = max(parts, ({ busy, servers, lost }) =>
    lost > 0 && lost < servers ? (busy * servers) / (servers - lost) : 0,
  );
  return after ? (max(parts, ({ busy }) => busy) ?? 0) / after : 1;
}

/** The search with the scenario, the goals and the window of a failure. */
function searchIn(
  searching: SearchContext,
  { sets, window }: Pick<FailureCase, "sets" | "window">,
): SearchContext {
  const trials = trialsIn(searching.trials, window).on(sets);
  return { ...searching, trials, limits: limitsOf(trials.scenarioAt([])) };
}

async function limitAfter(
  searching: SearchContext,
  one: FailureCase,
  limit: number,
  runsMax: number,
): Promise<FailureLimit> {
  const { id, label, isRequired, atMs, judgedFromMs, k, window } = one;
  const { trials } = searching;
  const scenario = trials.scenarioAt(atLoad(limit)) as Scenario;
  const commandAt = (load: number) =>
    aboutFile(
      searching.command,
      "run",
      commandText([
        ...mergeOverrides(trials.setup.sets, [...one.sets, ...atLoad(load)]).flatMap((set) => ["--set", set]),
        ...[
          "--scale",
          scale.print(k),
          "--from",
          duration.print(window.fromMs),
          "--to",
          duration.print(window.toMs),
        ],
        ...["--seed", trials.setup.seeds[0] ?? ""],
      ]),
    );
  const today = (trials.scenarioAt([]) as Scenario).traffic.load ?? 1;
  const about = { id, label, isRequired, today, withinMs: judgedFromMs - atMs, unjudged: [...one.unjudged] };
  const untried = { ...about, met: null, missed: null, runs: 0, command: commandAt(limit) };
  if (!trials.isValid(one.sets)) return { ...untried, unknown: "not possible in this run" };
  const requests = (begunTogether(scenario) * simulatedMs(scenario, window)) / 1000 / k;
  if (requests > REQUESTS_MAX && SLOWDOWN_MAX * k < windowOf(scenario, trials.setup.window).k)
    return { ...untried, unknown: "too large to simulate" };

  const failing = searchIn(searching, one);
  const runs = new FailureRuns(failing, one, runsMax);
  const guess = limit * Math.min(1, shareLeft(scenario, one));
  const load = await largestLoad(runs, guess, limit, today).catch(unlessRunLimit);
  const { missedAt } = runs;
  const tried = {
    ...about,
    missed: missedAt === undefined ? null : { load: missedAt },
    runs: runs.count,
    command: commandAt(load ?? missedAt ?? limit),
  };
  if (load === undefined) return { ...tried, met: null, unknown: "too few runs" };
  if (load === null)
    return { ...tried, met: null, ...(missedAt === undefined && { unknown: "too few requests" }) };
  const { incidents = [] } = await failing.trials.result(atLoad(load));
  return { ...tried, met: { load, seeds: SEEDS, avoidedAfterMs: incidents[0]?.avoidedAfterMs ?? null } };
}

/** Bisects with one seed, then lowers the load until more seeds confirm it; null if not even half of today's load meets the goals. */
async function largestLoad(
  runs: FailureRuns,
  guess: number,
  limit: number,
  today: number,
): Promise<number | null> {
  const loadAt = (factor: number) => Math.min(limit, Number((factor * guess).toPrecision(4)));
  const isMet = (factor: number) => runs.isMet(loadAt(factor), 1);
  const [least, most] = [Math.min(today, guess) / 2 / guess, limit / guess];
  const { holds } = await findEdge(await isMet(1), isMet, {
    up: [1.05, 1.25, most].filter((factor) => factor <= most),
    down: [0.95, 0.75, 0.4, least].filter((factor) => factor >= least),
    close: CLOSE,
  });
  for (let [factor, step] = [holds ?? 0, Math.sqrt(CLOSE)]; factor >= least; factor /= step, step *= step) {
    // Whether today's traffic survives matters more than the last few per cent.
    if (loadAt(factor) < today && today < (runs.missedAt ?? limit) && (await runs.isMet(today, SEEDS)))
      return today;
    if (await runs.isMet(loadAt(factor), SEEDS)) return loadAt(factor);
  }
  return null;
}

/** The runs of a failure at several loads. */
class FailureRuns {
  /** The smallest load that has missed a goal. */
  missedAt: number | undefined;
  private readonly tested;
  private readonly isOverloaded: (load: number) => boolean;

  constructor(failing: SearchContext, { failure, judgedFromMs, window }: FailureCase, runsMax: number) {
    const texts = (load: number) => [plainDecimal(load)];
    this.tested = new SearchRuns({ texts }, failing.limits, runsMax, (wanted) =>
      measure(failing, [LOAD], wanted, true),
    );
    const judged = { fromMs: judgedFromMs, toMs: window.toMs };
    this.isOverloaded = (load) =>
      overloadAfter(failing.trials.scenarioAt(atLoad(load)) as Scenario, failure, judged) !== undefined;
  }

  get count(): number {
    return this.tested.runs;
  }

  /** Whether all goals have figures, and no seed misses one. @throws RunLimitError */
  async isMet(load: number, seeds: number): Promise<boolean> {
    if (this.isOverloaded(load) || (await this.isMissed(load, seeds))) {
      this.missedAt = Math.min(load, this.missedAt ?? load);
      return false;
    }
    // One seed may give too few samples.
    return this.tested.holds(load) || (seeds < SEEDS && this.isMet(load, SEEDS));
  }

  private async isMissed(load: number, seeds: number): Promise<boolean> {
    const { tested } = this;
    if (!tested.affords([load], seeds)) throw new RunLimitError();
    await tested.test([load], seeds);
    const each = tested
      .replications(load)
      .flatMap((_, seed) => tested.binding.map((goal) => tested.ofSeed(goal, load, seed)));
    return tested.breaks(load) || each.some((excess) => hasFigure(excess) && excess.plain > 0);
  }
}

/** One run of the scenario's own load after the loss of its largest campus, at the scale of the search. */
export async function lostCampus(searching: SearchContext, scenario: Scenario): Promise<System["lost"]> {
  const whole = windowOf(scenario, searching.trials.setup.window);
  const one = campusCase(scenario, whole);
  if (one?.campus === undefined || !searching.trials.isValid(one.sets)) return null;
  const window = { k: whole.k, fromMs: one.judgedFromMs, toMs: one.window.toMs };
  const run = await tryOnce(searchIn(searching, { ...one, window }), []);
  return { campus: one.campus, load: scenario.traffic.load ?? 1, ...run };
}
