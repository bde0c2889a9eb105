import type { LabSource } from "../../model/lab/lab-source.ts";
import { LabWorld, type Quantity } from "../../model/lab/lab-world.ts";
import type { PassageEnd } from "../../model/lab/passage.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { unitOfFigure } from "../../result/lab/lab-figures.ts";
import type { LabRequest } from "../../result/lab/lab-requests.ts";
import {
  LAB_RESULT_FORMAT,
  LAB_RESULT_VERSION,
  type LabEstimate,
  type LabExact,
  type LabPart,
  type LabResult,
  type LabSeries,
} from "../../result/lab/lab-result.ts";
import { durationText } from "../../result/number-text.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import {
  isOutOfMemory,
  isStandstill,
  type NoDelay,
  ScenarioFault,
  standstillFault,
} from "../../run/scenario-fault.ts";
import { LabSettling } from "../../run/settling/settling.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import { recordOf } from "../../scenario/write/canonical.ts";
import { tQuantile } from "../../stats/student.ts";
import { letSignalsIn } from "../advance.ts";
import { LabAdviceTally, noWarmup } from "./lab-advice.ts";
import { labBudgets, labStandardFigures } from "./lab-observe.ts";
import { LabTallies, type LabTally, momentOf } from "./lab-tally.ts";

export interface LabRunOptions {
  /** Seed of all random streams; default the scenario's own. */
  seed?: string;
  /** Called with the progress now and then. */
  onProgress?: (progress: { share: number; replication: number; events: number }) => void;
  /** Called now and then; true ends the run and marks the result incomplete. */
  shouldStop?: () => boolean;
  /** Called for every request of every replication, including the warm-up, in the order in which they end. */
  onRequest?: ((request: LabRequest) => void) | undefined;
}

/** Runs a lab's replications one after another, each with random streams of its own. */
export async function runLab(scenario: LabScenario, options: LabRunOptions = {}): Promise<LabResult> {
  return (await runLabObserved(scenario, options)).result;
}

/** Runs a lab and returns its figures and those of its budgets, in a form that can be merged over several runs. */
export async function runLabObserved(
  scenario: LabScenario,
  options: LabRunOptions = {},
): Promise<{ result: LabResult; budgets: Figure[]; figures: Figure[] }> {
  const seed = options.seed ?? scenario.run.seed;
  const tallies = new LabTallies(scenario);
  const series = new LabSeriesTally();
  const advice = new LabAdviceTally();
  const settling = new LabSettling(scenario);
  const incomplete: string[] = [];
  const pace = new Pace(scenario, options);
  for (let replication = 0; replication < scenario.run.replications; replication++) {
    const { world, ended } = await replicate(
      scenario,
      seed,
      replication,
      series.windowMs,
      options,
      pace,
    ).catch((error: unknown) => {
      throw asScenarioFault(scenario, error);
    });
    const why = whyIncomplete(ended, world, scenario, replication + 1);
    if (why !== undefined) incomplete.push(why);
    if (ended === "interrupted") break;
    series.add(world);
    settling.add(world);
    for (const source of world.sources) advice.add(source);
    tallies.add(world);
  }
  const { sources, stations, groups, links, packets, byId } = tallies;
  const overloads = settling.overloads.map(({ why }) => why);
  const result: LabResult = {
    format: LAB_RESULT_FORMAT,
    version: LAB_RESULT_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    kind: "lab",
    scenario: recordOf(scenario),
    seed,
    // The caller knows the command.
    command: "",
    replications: scenario.run.replications,
    requests: scenario.run.requests,
    warmup: scenario.run.warmup,
    complete: incomplete.length === 0,
    incompleteBecause: incomplete,
    ...(overloads.length > 0 ? { unsettled: overloads } : {}),
    events: pace.eventsBefore,
    sources: sources.map((tally) => roundedPart(tally.part())),
    stations: stations.map((tally) => roundedPart(tally.part())),
    replicaGroups: groups.map((tally) => roundedPart(tally.part())),
    links: links.map((tally) => roundedPart(tally.part())),
    ...(packets.length > 0 ? { packets: packets.map((tally) => roundedPart(tally.part())) } : {}),
    advice: sources.map((tally) => {
      const mean = tally.estimate("response.mean");
      return settling.hasWarmup
        ? advice.advice(tally.id, scenario.run.warmup, mean)
        : noWarmup(tally.id, mean);
    }),
    series: series.series(),
    exact: scenario.exact.map((known) =>
      judgeKnownValue(known, byId.get(known.of), 1 / scenario.run.requests),
    ),
  };
  return {
    result,
    budgets: labBudgets(scenario, byId, settling),
    figures: labStandardFigures(tallies),
  };
}

/** Turns an error that the lab caused into a `ScenarioFault`. Returns any other error unchanged. */
function asScenarioFault(scenario: LabScenario, error: unknown): unknown {
  if (isOutOfMemory(error))
    return new ScenarioFault("the run does not fit into memory; use fewer clients, or less traffic", []);
  return isStandstill(error) ? standstillFault(error, durationText(error.timeMs), noDelays(scenario)) : error;
}

/** Runs one replication, counted from 0. */
async function replicate(
  scenario: LabScenario,
  seed: string,
  replication: number,
  windowMs: number,
  { onRequest }: LabRunOptions,
  pace: Pace,
): Promise<{ world: LabWorld; ended: EndReason }> {
  const requests = onRequest && new LabRequests(replication, scenario.run, onRequest);
  const world = new LabWorld(scenario, `${seed}/replication ${replication}`, {
    windowMs,
    onBeginning: requests && ((...args) => requests.begin(...args)),
    onEnding: requests && ((...args) => requests.end(...args)),
  });
  const sliceEvents = Math.min(SLICE_EVENTS, scenario.run.requests);
  const ended = await advance(world, sliceEvents, replication, pace);
  pace.eventsBefore += world.eventsFired;
  requests?.close();
  return { world, ended };
}

/** How a replication ended. stuck: too overloaded to finish; dry: the sources ended before the run was complete. */
type EndReason = "finished" | "stuck" | "dry" | "interrupted";

/** @param number of the replication, from 1 */
function whyIncomplete(
  ended: EndReason,
  { progress, inFlight }: LabWorld,
  { run }: LabScenario,
  number: number,
): string | undefined {
  if (ended === "interrupted") return `interrupted in replication ${number} of ${run.replications}`;
  if (ended === "dry" && progress < run.warmup + run.requests)
    return `replication ${number}: the sources ended after ${progress} requests`;
  return ended === "stuck" ? `replication ${number}: ${inFlight} requests were still in flight` : undefined;
}

/** Clients that retry at once are the only cause in a lab. */
function noDelays({ sources }: LabScenario): NoDelay[] {
  return sources.flatMap(({ id, client }, i) =>
    client?.pause === 0
      ? [{ path: ["sources", i, "client", "pause"], text: `sources.${id}.client.pause` }]
      : [],
  );
}

/** Events between two pauses in which the process can handle signals. Results do not depend on it. */
const SLICE_EVENTS = 100_000;
/** A slice ends early after this many times `SLICE_EVENTS`. */
const OVERLONG = 10;

async function advance(
  world: LabWorld,
  sliceEvents: number,
  replication: number,
  pace: Pace,
): Promise<EndReason> {
  let sliceMs = 1;
  while (!world.finished) {
    if (world.stuck) return "stuck";
    if (world.dry) {
      world.endDry();
      return "dry";
    }
    const before = world.eventsFired;
    const endMs = world.nowMs + sliceMs;
    // A slice with far more events than the last one ends early, because the run may already be complete.
    while (!world.runUntil(endMs, () => true) && world.eventsFired - before < OVERLONG * SLICE_EVENTS)
      if (await pace.interrupted(world, replication)) return "interrupted";
    const fired = world.eventsFired - before;
    // Slices are short compared with the run, so that little is simulated after its end.
    if (fired < sliceEvents / 8) sliceMs *= 2;
    else if (fired > SLICE_EVENTS) sliceMs /= 2;
    if (await pace.interrupted(world, replication)) return "interrupted";
  }
  return "finished";
}

/** Lets the process handle signals now and then, over all replications. */
class Pace {
  /** Events of the replications before the present one. */
  eventsBefore = 0;
  private servedAt = 0;
  private readonly options: LabRunOptions;
  private readonly run: LabScenario["run"];

  constructor({ run }: LabScenario, options: LabRunOptions) {
    this.run = run;
    this.options = options;
  }

  /** Reports progress, and returns whether to stop. */
  async interrupted(world: LabWorld, replication: number): Promise<boolean> {
    const events = this.eventsBefore + world.eventsFired;
    if (events - this.servedAt < SLICE_EVENTS) return false;
    this.servedAt = events;
    const { warmup, requests, replications } = this.run;
    const share = (replication + world.progress / (warmup + requests)) / replications;
    this.options.onProgress?.({ share, replication, events });
    await letSignalsIn();
    return this.options.shouldStop?.() === true;
  }
}

function judgeKnownValue(
  { of, figure, at, is: { value: exact }, tolerance }: LabScenario["exact"][number],
  tally: LabTally | undefined,
  requests: number,
): LabExact {
  const name = at === undefined ? figure : momentOf(figure, at);
  const estimate = tally?.estimate(name) ?? null;
  const shareOf = unitOfFigure(name) === "share" ? requests : undefined;
  const { verdict, bounds } = judgeExact(estimate, { exact, tolerance, shareOf });
  const figureOf = (x: number) => roundFigure(x, "figure");
  return {
    of,
    figure: name,
    exact,
    tolerance,
    estimate: estimate && rounded(estimate),
    bounds: bounds && { low: figureOf(bounds.low), high: figureOf(bounds.high) },
    verdict,
  };
}

function roundedPart({ id, counts, figures }: LabPart): LabPart {
  const all = Object.entries(figures).map(([name, of]) => [name, of && rounded(of)] as const);
  return { id, counts, figures: Object.fromEntries(all) };
}

function rounded({ estimate, standardError, low, high, n }: LabEstimate): LabEstimate {
  const figure = (x: number | null) => (x === null ? null : roundFigure(x, "figure"));
  return {
    estimate: roundFigure(estimate, "figure"),
    standardError: figure(standardError),
    low: figure(low),
    high: figure(high),
    n,
  };
}

/** First width of the windows [ms]; it grows with the run. */
const FINEST_MS = 1;

/** Time series, added up over replications for each window. */
class LabSeriesTally {
  /** Width of the windows so far [ms]: the next replication should begin with it. */
  windowMs = FINEST_MS;

  private replications = 0;
  private quantities: readonly Quantity[] = [];
  /** By quantity, in the world's order: the sum of its values at the end of each window. */
  private sums: number[][] = [];

  add({ samples, quantities }: LabWorld): void {
    this.quantities = quantities;
    const coarser = Math.max(this.windowMs, samples.windowMs);
    const own = samples.atBoundaries.map((atBoundaries) => every(atBoundaries, coarser / samples.windowMs));
    const before = this.sums.map((atBoundaries) => every(atBoundaries, coarser / this.windowMs));
    this.windowMs = coarser;
    // Replications differ in length, so only windows that all of them have count.
    this.sums =
      this.replications === 0 ? own : own.map((atBoundaries, i) => added(atBoundaries, before[i] ?? []));
    this.replications++;
  }

  /** Mean rate at which each quantity grew in each window, over all replications. */
  series(): LabSeries | null {
    const windows = Math.max(0, (this.sums[0]?.length ?? 0) - 1);
    if (this.replications === 0 || windows === 0) return null;
    const parts = this.quantities.map(({ of, name, perMs }, i) => {
      const atBoundaries = this.sums[i] ?? [];
      const values = atBoundaries
        .slice(1)
        .map((sum, k) =>
          roundFigure(((sum - (atBoundaries[k] ?? 0)) * perMs) / this.replications / this.windowMs, "figure"),
        );
      return { of, quantity: name, values };
    });
    return { windowMs: this.windowMs, windows, parts };
  }
}

function every(atBoundaries: readonly number[], nth: number): number[] {
  return nth === 1 ? [...atBoundaries] : atBoundaries.filter((_, i) => i % nth === 0);
}

function added(a: readonly number[], b: readonly number[]): number[] {
  return a.slice(0, b.length).map((x, i) => x + (b[i] as number));
}

/**
 * Reports every request of a replication when the request ends, including the warm-up. Requests that are still in
 * flight are reported at the end of the replication.
 */
class LabRequests {
  private readonly replication: number;
  private readonly warmup: number;
  /** Requests of the warm-up and those that count. Later ones are not reported. */
  private readonly last: number;
  private readonly tell: (request: LabRequest) => void;
  private readonly underWay = new Map<number, { source: string; startMs: number }>();

  /** @param replication counted from 0 */
  constructor(
    replication: number,
    { warmup, requests }: { warmup: number; requests: number },
    tell: (request: LabRequest) => void,
  ) {
    this.replication = replication + 1;
    this.warmup = warmup;
    this.last = warmup + requests;
    this.tell = tell;
  }

  begin({ id }: LabSource, number: number, nowMs: number): void {
    if (number < this.last) this.underWay.set(number, { source: id, startMs: nowMs });
  }

  end({ source, number, beganMs, waitedMs, attempts, outcome, at }: PassageEnd, nowMs: number): void {
    if (!this.underWay.delete(number)) return;
    this.tell({
      ...this.labelsOf(number, source.id),
      startMs: beganMs,
      endMs: nowMs,
      waitedMs: Number.isNaN(waitedMs) ? null : waitedMs,
      attempts,
      outcome,
      at,
    });
  }

  /** The replication is over, or was stopped. */
  close(): void {
    for (const [number, { source, startMs }] of this.underWay)
      this.tell({
        ...this.labelsOf(number, source),
        startMs,
        endMs: null,
        waitedMs: null,
        attempts: null,
        outcome: "inFlight",
        at: "",
      });
    this.underWay.clear();
  }

  private labelsOf(number: number, source: string) {
    return { replication: this.replication, number: number + 1, source, counts: number >= this.warmup };
  }
}

/** Probability that a normal value lies more than 4 standard deviations above its mean. */
const BEYOND_FOUR = 3.167_124_183_311_998e-5;

/** Whether an estimate agrees with an exact value, and the bounds that decide; null without a standard error. */
type LabJudgement = Pick<LabExact, "verdict" | "bounds">;

/**
 * Compares an estimate with an exact value:
 *
 * - It fails if the exact value lies outside the bounds. They are as certain as 4 standard errors of a normal value, by
 *   Student's t for the number of replications.
 * - It holds if the estimate and its 95 % interval are within the tolerance, a share of the exact value.
 * - Otherwise the run is too noisy, and the verdict is undecided.
 *
 * @param shareOf the number of requests of a replication, if the figure is a share of them
 */
export function judgeExact(
  estimate: LabEstimate | null,
  { exact, tolerance, shareOf }: { exact: number; tolerance: number; shareOf?: number | undefined },
): LabJudgement {
  if (estimate === null || estimate.standardError === null) return { verdict: "undecided", bounds: null };
  const { estimate: value, n } = estimate;
  // Figures that do not vary at all are still sums of rounded numbers.
  const rounding = 1e-9 * exact;
  const isExact = Math.abs(value - exact) <= rounding;
  // A few replications may have equal counts by chance. The error is then that of one more count in one replication.
  const oneMore = shareOf === undefined ? 0 : 1 / shareOf;
  const error = estimate.standardError === 0 && !isExact ? oneMore / n : estimate.standardError;
  const reach = tQuantile(1 - BEYOND_FOUR, n - 1) * error;
  const most = shareOf === undefined ? Number.POSITIVE_INFINITY : 1;
  const bounds = { low: Math.max(0, value - reach), high: Math.min(most, value + reach) };
  if (exact < bounds.low - rounding || exact > bounds.high + rounding) return { verdict: "fails", bounds };
  const isPrecise = Math.max(Math.abs(value - exact), tQuantile(0.975, n - 1) * error) <= tolerance * exact;
  return { verdict: isPrecise ? "holds" : "undecided", bounds };
}

/**
 * Shortens a lab by the factor k. It gets fewer requests. A lab without a warm-up gets fewer replications instead,
 * because each of them has to stay whole, such as the first hundred customers of a day. Tolerances grow with the standard errors, by the square root of k.
 */
export function labTwin(scenario: LabScenario, k: number): LabScenario {
  const { run, exact } = scenario;
  const least = Math.min(run.requests, 100);
  const shorter =
    run.warmup > 0
      ? { requests: Math.max(least, Math.round(run.requests / k)) }
      : { replications: Math.max(Math.min(run.replications, 50), Math.round(run.replications / k)) };
  return {
    ...scenario,
    run: { ...run, ...shorter },
    exact: exact.map((known) => ({ ...known, tolerance: known.tolerance * Math.sqrt(k) })),
  };
}
