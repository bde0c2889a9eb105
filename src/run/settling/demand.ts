import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { power } from "../../kernel/power.ts";
import { Ring } from "../../model/base/ring.ts";
import { RING_POINTS } from "../../model/lab/choice.ts";
import type {
  LabLinkPlan,
  LabScenario,
  LabSourcePlan,
  LabStationPlan,
} from "../../scenario/lab/lab-scenario.ts";
import type { LabStep, PlainLabStep } from "../../scenario/lab/path.ts";
import { changes, endOfRun, rateAt, scatterOf } from "./arrival-rates.ts";

/** Arrival rate and capacity of a station or link with an unlimited queue at the end of the run [1/s]. */
export interface Demand {
  id: string;
  /** The minimum arrival rate, without retries, and after the losses in full queues on the way. */
  leastRps: number;
  capacityRps: number;
  /** Whether the queue is stable. It is unknown if only retries would overload it. */
  settles: "yes" | "no" | "unknown";
  /** The minimum arrival rate of each priority class, the most urgent first. */
  classesRps: readonly number[];
  /** Whether arrivals or servers change over time. */
  isTemporary: boolean;
}

/** Lower and upper bound of a rate of requests [1/s]. */
interface Flow {
  least: number;
  most: number;
}

const NONE: Flow = { least: 0, most: 0 };
/** Maximum number of iterations. Losses in full queues converge after a few, even if paths contain cycles. */
const ROUNDS = 50;
/** Tolerance: rates are sums and quotients of rounded numbers. */
const EPSILON = 1e-9;

/**
 * The load of a lab's stations and links from its arrival rates and paths, by Jackson's traffic equations. A full part passes on what it
 * can serve. Closed sources are left out, because clients that wait for an answer cannot make a queue grow without end.
 */
export function demandsOf(lab: LabScenario): Demand[] {
  const endMs = endOfRun(lab);
  const places = placesOf(lab, endMs);
  const coming = lab.sources.map((source) => ({
    source,
    rate: rateAt(source, lab.traffic?.load ?? 1, endMs),
    changes: changes(source, endMs),
  }));
  let flows = new Flows(coming, places);
  for (let round = 0; round < ROUNDS; round++) {
    const next = new Flows(coming, places, flows);
    const rests = next.isLike(flows);
    flows = next;
    if (rests) break;
  }
  // Without randomness, a part at exactly its capacity has no growing queue. With randomness, its queue grows.
  const fullLoad = 1 + (scatterOf(lab) < EPSILON ? EPSILON : -EPSILON);
  return [...places].flatMap(([id, place]) => (place.isUnlimited ? flows.demandAt(id, place, fullLoad) : []));
}

/** The requests of a source at the end of the run. */
interface SourceFlow {
  source: LabSourcePlan;
  rate: number;
  changes: boolean;
}

/** The requests that arrive at a station or link. */
interface ArrivalFlow extends Flow {
  classes: number[];
  changes: boolean;
}

/** One iteration over all paths, with the losses of the iteration before. */
class Flows {
  private readonly asked = new Map<string, ArrivalFlow>();
  /** The flow at the end of each source's path. */
  private readonly ends: readonly Flow[];
  private readonly places: ReadonlyMap<string, Place>;
  private readonly before: Flows | undefined;

  constructor(coming: readonly SourceFlow[], places: ReadonlyMap<string, Place>, before?: Flows) {
    this.places = places;
    this.before = before;
    this.ends = coming.map((arrivals, i) => {
      const { least, most } = attemptsOf(arrivals.source, arrivals.rate);
      const { again, path } = arrivals.source;
      const back = before?.ends[i] ?? { least: least / (1 - again), most: most / (1 - again) };
      const flow = { least: least + again * back.least, most: most + again * back.most };
      return this.along(path, flow, arrivals);
    });
  }

  isLike(other: Flows): boolean {
    const isSameRate = (a: Flow, b: Flow = NONE) =>
      Math.abs(a.least - b.least) + Math.abs(a.most - b.most) <= 1e-9 * a.most;
    return (
      [...this.asked].every(([id, flow]) => isSameRate(flow, other.asked.get(id))) &&
      this.ends.every((flow, i) => isSameRate(flow, other.ends[i]))
    );
  }

  demandAt(id: string, { capacityRps, gateRps, isTemporary }: Place, fullLoad: number): Demand[] {
    const flow = this.asked.get(id);
    if (flow === undefined) return [];
    const leastRps = Math.min(flow.least, gateRps);
    const mostRps = Math.min(flow.most, gateRps);
    const settles =
      leastRps >= fullLoad * capacityRps ? "no" : mostRps < fullLoad * capacityRps ? "yes" : "unknown";
    const classesRps = Array.from(flow.classes, (rate = 0) => rate);
    return [{ id, leastRps, capacityRps, settles, classesRps, isTemporary: isTemporary || flow.changes }];
  }

  private along(steps: readonly (LabStep | PlainLabStep)[], from: Flow, arrivals: SourceFlow): Flow {
    let flow = from;
    for (const step of steps)
      for (let time = 0; time < step.times; time++) flow = this.take(step, flow, arrivals);
    return flow;
  }

  private take(step: LabStep | PlainLabStep, flow: Flow, arrivals: SourceFlow): Flow {
    if (step.call !== undefined) return this.visit(step.call, flow, arrivals);
    if (step.choose !== undefined) return this.choose(step, flow, arrivals);
    const { oneOf, allOf = [] } = step as LabStep;
    if (oneOf !== undefined)
      return sumOf(
        oneOf.map(({ weight, path }) => this.along(path, shareOf(flow, weight, weight), arrivals)),
        flow,
      );
    const held = allOf.map((path) => flow.least - this.along(path, flow, arrivals).least);
    return { least: Math.max(0, flow.least - held.reduce((sum, x) => sum + x, 0)), most: flow.most };
  }

  private choose({ choose, points, of: ids = [] }: PlainLabStep, flow: Flow, arrivals: SourceFlow): Flow {
    const open = ids.filter((id) => this.places.get(id)?.masked === false);
    // Users of a masked station go to its neighbours on the ring, spread about evenly.
    const isRing = choose === "ring" && open.length === ids.length;
    const shares = isRing ? ringShares(open.length, points) : open.map(() => 1 / open.length);
    // Clients that compare queues avoid slow stations.
    const isFree =
      choose === "twoChoices" && new Set(open.map((id) => this.places.get(id)?.capacityRps)).size > 1;
    return sumOf(
      open.map((id, i) => {
        const share = shares[i] as number;
        return this.visit(id, isFree ? { least: 0, most: flow.most } : shareOf(flow, share, share), arrivals);
      }),
      flow,
    );
  }

  private visit(id: string, flow: Flow, { source, changes: passes }: SourceFlow): Flow {
    const place = this.places.get(id);
    if (place === undefined || flow.most === 0) return flow;
    const total = this.asked.getOrInsert(id, { ...NONE, classes: [], changes: false });
    total.least += flow.least;
    total.most += flow.most;
    total.classes[source.priority] = (total.classes[source.priority] ?? 0) + flow.least;
    total.changes ||= passes;
    const before = this.before?.asked.get(id);
    if (before === undefined) return flow;
    return {
      least: flow.least * place.passedShare(before.most / place.capacityRps),
      most: flow.most * Math.min(1, place.capacityRps / before.least),
    };
  }
}

/** Attempts that a source sends. Attempts that a client withdraws leave no work in a queue. */
function attemptsOf({ client }: LabSourcePlan, rate: number): Flow {
  if (client === undefined) return { least: rate, most: rate };
  const retries = Math.min(client.retries, client.retryBudget?.share ?? Number.POSITIVE_INFINITY);
  return { least: client.withdraw ? 0 : rate, most: rate * (1 + retries) };
}

function shareOf(flow: Flow, least: number, most: number): Flow {
  return { least: flow.least * least, most: flow.most * most };
}

/** The sum of several flows, limited to the flow that they were split from. */
function sumOf(flows: readonly Flow[], from: Flow): Flow {
  const sum = (key: keyof Flow) => flows.reduce((total, flow) => total + flow[key], 0);
  return { least: Math.min(sum("least"), from.least), most: Math.min(sum("most"), from.most) };
}

/** Capacity of a station or link at the end of the run. */
interface Place {
  /** Maximum rate that it can serve [1/s]. For copies on a ring, the rate at which the copy with the largest share is full. */
  capacityRps: number;
  /** Whether its queue is unlimited. */
  isUnlimited: boolean;
  /** Maximum rate that its overload control admits [1/s]. */
  gateRps: number;
  /** Whether new requests avoid it. */
  masked: boolean;
  /** Whether an outage or another speed applies at the end of the run. */
  isTemporary: boolean;
  /** The minimum share of arrivals that it passes on if they are `load` times its capacity. */
  passedShare: (load: number) => number;
}

/** Stations and links by their ids. The capacity of other parts does not follow from the file. */
function placesOf({ stations, links }: LabScenario, atMs: number): ReadonlyMap<string, Place> {
  return new Map([
    ...stations.map((station) => [station.id, stationAt(station, atMs)] as const),
    ...links.map((link) => [link.id, linkOf(link)] as const),
  ]);
}

/** The share of keys that a ring assigns to each station. */
function ringShares(stations: number, points = RING_POINTS): Float64Array {
  return new Ring({ nodes: stations, virtualNodes: points }).shares();
}

function stationAt(station: LabStationPlan, atMs: number): Place {
  const { servers, copies, choose, points, service, queueMax, patience, overload, outages, speed, masked } =
    station;
  const now = <Spell extends { from: number; to: number }>(spells: readonly Spell[]) =>
    spells.filter(({ from, to }) => from <= atMs && atMs < to);
  const factor =
    now(outages).length > 0 ? 0 : now(speed).reduce((product, period) => product * period.factor, 1);
  const largest =
    copies > 1 && choose === "ring"
      ? ringShares(copies, points).reduce((a, b) => Math.max(a, b))
      : 1 / copies;
  const capacityRps = (1000 * servers * factor) / largest / compileDistribution(service).mean;
  const gated = overload?.kind === "tokenBucket";
  const limitsQueue = overload !== undefined && !["none", "tokenBucket"].includes(overload.kind);
  const bounded = patience !== undefined || limitsQueue;
  const gateRps = gated ? overload.rate * copies : Number.POSITIVE_INFINITY;
  return {
    capacityRps: Number.isNaN(capacityRps) ? 0 : capacityRps,
    isUnlimited: queueMax === undefined && !bounded,
    gateRps,
    masked: now(masked).length > 0,
    isTemporary: now(outages).length + now(speed).length > 0,
    passedShare: bounded || gated ? () => 0 : acceptedShare(queueMax),
  };
}

function linkOf({ bandwidth, message, buffer, queueMax, loss, bursts, retransmit }: LabLinkPlan): Place {
  const capacityRps = bandwidth / 8 / compileDistribution(message).mean;
  const room = Math.min(
    queueMax ?? Number.POSITIVE_INFINITY,
    buffer === undefined ? Number.POSITIVE_INFINITY : Math.floor((buffer * capacityRps) / 1000),
  );
  const arrives = retransmit !== undefined ? 1 : bursts !== undefined ? 0 : 1 - loss;
  const on = acceptedShare(room);
  return {
    capacityRps,
    isUnlimited: room === Number.POSITIVE_INFINITY,
    gateRps: Number.POSITIVE_INFINITY,
    masked: false,
    isTemporary: false,
    passedShare: (load) => arrives * on(load),
  };
}

/** The share of requests that an M/M/1 queue with `room` places accepts. With more servers, it accepts more. */
function acceptedShare(room = Number.POSITIVE_INFINITY): (load: number) => number {
  return (load) => {
    if (room === Number.POSITIVE_INFINITY) return Math.min(1, 1 / load);
    const inside = room + 1;
    const refused =
      load === 1 ? 1 / (inside + 1) : ((1 - load) * power(load, inside)) / (1 - power(load, inside + 1));
    // Far above capacity, the powers are infinite.
    return 1 - (Number.isNaN(refused) ? 1 - 1 / load : refused);
  };
}
