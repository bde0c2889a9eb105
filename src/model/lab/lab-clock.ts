import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import { power } from "../../kernel/power.ts";
import { Simulation } from "../../kernel/simulation.ts";
import { TickingSimulation } from "../../kernel/ticking-simulation.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";

/**
 * A lab's clock. It also decides the order of events at the same instant, so that the order of lines in the file never does:
 * they fire in the order of the members below, and those of one member in the order of scheduling.
 */
export class LabClock {
  /** Reads counts at the boundaries of windows. What happens at a boundary belongs to the next window. */
  readonly boundaries: TickingSimulation;
  /** Begins and ends outages and masks. They include their first instant, not their last. */
  readonly spells: TickingSimulation;
  /** Services and transmissions end, answers arrive. */
  readonly ends: TickingSimulation;
  /** Databases. They announce exact end times in advance, so their times are not rounded to ticks. */
  readonly databases: Simulation;
  /** Servers change speed, after those served at this instant have left. */
  readonly speeds: TickingSimulation;
  /** Patience and deadlines end. What happened at the same instant was in time. */
  readonly givesUp: TickingSimulation;
  /** Reads levels, which include arrivals at the same instant. */
  readonly last: TickingSimulation;
  /** Requests arrive, by source. */
  private readonly arrivals: ReadonlyMap<string, TickingSimulation>;

  constructor(scenario: LabScenario) {
    const ticks = ticksPerMs(scenario);
    this.boundaries = new TickingSimulation({ name: "lab", ticksPerMs: ticks });
    let id = 0;
    const next = () =>
      new TickingSimulation({ name: "lab", ticksPerMs: ticks, beside: this.boundaries, id: ++id });
    this.spells = next();
    this.ends = next();
    this.databases = new Simulation({ name: "lab", beside: this.boundaries, id: ++id });
    this.speeds = next();
    this.givesUp = next();
    this.arrivals = new Map(
      // By priority, then by name, which does not depend on the order of lines.
      [...scenario.sources]
        .sort((a, b) => a.priority - b.priority || (a.id < b.id ? -1 : 1))
        .map((source) => [source.id, next()]),
    );
    this.last = next();
  }

  /** Requests of a source arrive, at their first stop or a later one. */
  arrivalsOf(source: string): TickingSimulation {
    return this.arrivals.get(source) ?? this.last;
  }
}

/** Ticks a millisecond, times a power of ten: thirds, sevenths and ninths of a millisecond are then whole numbers of ticks. */
const DENOMINATOR = 63;
/** A float64 counts 2^50 ticks with room for rounding, and a run may last four times as long as expected. */
const TICKS_MAX = 2 ** 50 / 4;
/** Least number of ticks in the shortest time of the lab. */
const TICKS_MIN = 1000;

/**
 * Number of ticks in a millisecond. It is as large as the length of the run allows, but always large enough for the shortest time in the
 * lab. Infinity if all times are random, because then no two are equal, and no rounding is needed.
 */
function ticksPerMs(scenario: LabScenario): number {
  if (isAllRandom(scenario)) return Number.POSITIVE_INFINITY;
  const fine = TICKS_MIN / Math.min(...timesOf(scenario).filter((ms) => ms > 0));
  const coarse = TICKS_MAX / lengthOf(scenario);
  const decimals = Math.max(Math.ceil(decimalsOf(fine)), Math.floor(decimalsOf(coarse)), 0);
  return DENOMINATOR * power(10, decimals);
}

function isAllRandom({ sources, stations, links, replicaGroups, sets }: LabScenario): boolean {
  const specs = [
    ...sources.flatMap(({ arrivals }) => [arrivals.renewal, arrivals.closed?.think]),
    ...stations.flatMap(({ service, patience }) => [service, patience]),
  ];
  return (
    links.length + replicaGroups.length + sets.length === 0 &&
    sources.every(({ client, slowerThan }) => client === undefined && slowerThan.length === 0) &&
    specs.every((spec) => spec === undefined || isSmooth(spec))
  );
}

/** Whether a distribution practically never gives the same value twice. */
function isSmooth(spec: DistributionSpec): boolean {
  switch (spec.kind) {
    case "constant":
    case "empirical":
    case "quantiles":
      return false;
    case "mixture":
      return spec.parts.every(({ of }) => isSmooth(of));
    case "shifted":
      return isSmooth(spec.of);
    default:
      return true;
  }
}

function decimalsOf(ticks: number): number {
  return Math.log10(ticks / DENOMINATOR);
}

/** How long the run may take [ms]. */
function lengthOf(scenario: LabScenario): number {
  const { run, sources } = scenario;
  const requestsPerMs = sources.reduce((sum, source) => sum + rateOf(source, scenario), 0);
  const lasting = Math.max(0, ...timesOf(scenario), ...momentsOf(scenario));
  return (run.warmup + run.requests) / requestsPerMs + lasting;
}

/** Mean times between arrivals, and at the stops of a path [ms]. */
function timesOf({ sources, stations, links, replicaGroups }: LabScenario): number[] {
  return [
    ...sources.map(gapOf),
    ...stations.map(({ service }) => meanOf(service)),
    ...links.flatMap(({ message, bandwidth, delay }) => [(meanOf(message) * 8000) / bandwidth, delay]),
    ...replicaGroups.flatMap(({ legs }) => Object.values(legs).map(meanOf)),
  ].filter(Number.isFinite);
}

/** Moments that the file names [ms]. */
function momentsOf({ sources, stations }: LabScenario): number[] {
  return [
    ...sources.flatMap(({ arrivals, sentAt }) => [...sentAt, ...(arrivals.curve ?? []).map(({ to }) => to)]),
    ...stations.flatMap(({ presentAt, outages, speed, masked }) => [
      ...presentAt,
      ...[...outages, ...speed, ...masked].map(({ to }) => to),
    ]),
  ];
}

/** Mean time between two arrivals, or a client's mean think time [ms]. */
function gapOf({ arrivals }: LabScenario["sources"][number]): number {
  const { poisson, renewal, sinusoid, curve, closed } = arrivals;
  if (closed !== undefined) return meanOf(closed.think);
  if (renewal !== undefined) return meanOf(renewal);
  const rates = curve?.map(({ rate }) => rate) ?? [poisson ?? sinusoid?.mean ?? 0];
  return 1000 / Math.max(...rates);
}

/** Roughly how many requests a source sends in a millisecond. */
function rateOf(source: LabScenario["sources"][number], { stations, traffic }: LabScenario): number {
  const { closed, batch = 1 } = source.arrivals;
  const load = traffic?.load ?? 1;
  if (closed === undefined) return (load * batch) / gapOf(source);
  const cycleMs = stations.reduce((sum, { service }) => sum + meanOf(service), gapOf(source));
  const capacities = stations.map(({ servers, copies, service }) => (servers * copies) / meanOf(service));
  return Math.min((load * closed.clients) / cycleMs, ...capacities);
}

function meanOf(spec: DistributionSpec): number {
  return compileDistribution(spec).mean;
}
