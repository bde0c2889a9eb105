import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { Arrivals } from "../../model/traffic/arrivals.ts";
import { Curve } from "../../model/traffic/curve.ts";
import type { LabSourcePlan } from "../../scenario/lab/lab-scenario.ts";
import type { Itinerary } from "./itinerary.ts";
import { LabClient, type LabClientOptions } from "./lab-client.ts";
import type { LabClock } from "./lab-clock.ts";
import { RequestStats, ResponseBlocks } from "./passage.ts";

interface LabSourceOptions {
  clock: LabClock;
  plan: LabSourcePlan;
  /** Factor on the plan's arrival rate. */
  load: number;
  /** The plan's path. */
  itinerary: Itinerary;
  seed: string;
  /** Requests of the lab's warm-up and those that count, together. */
  requests: number;
  /** Whether any part of the lab needs to know users. */
  usersAreTold: boolean;
  /** A request of a user begins now. */
  onRequest: (user: number) => void;
  /** The following functions are only called for clients with a deadline. */
  onAttempt: LabClientOptions["onAttempt"];
  onLost: LabClientOptions["onLost"];
  onWithdrawn: LabClientOptions["onWithdrawn"];
  isArriving: LabClientOptions["isArriving"];
}

/** A source of requests: open arrivals, or closed clients who wait for each answer. */
export class LabSource {
  readonly id: string;
  /** The clock of its arrivals at any stop (see `LabClock`). */
  readonly arrivals: Simulation;
  readonly itinerary: Itinerary;
  readonly priority: number;
  private readonly userStream: RandomStream | undefined;
  private readonly againShare: number;
  private readonly againStream: RandomStream;
  /** Statistics of the requests that count, over their whole path. */
  readonly passage: RequestStats;
  /** Response times in the order in which requests began, the warm-up included. */
  readonly blocks: ResponseBlocks;
  /** Requests done, counted or not, and over the time that counts. */
  done = 0;
  doneCounted = 0;
  /** Only if clients have a deadline. */
  readonly client: LabClient | undefined;
  /** Requests begun, counted or not. */
  begun = 0;
  /** Answers and attempts in the second before given moments; NaN until the run gets there. */
  readonly sentAt: { readonly atMs: number; done: number; attempts: number }[];
  private doneBefore = 0;
  private readonly endOfRequest: (user: number) => void;

  constructor(options: LabSourceOptions) {
    const { clock, plan, itinerary, seed, onRequest } = options;
    this.id = plan.id;
    const sim = clock.arrivalsOf(plan.id);
    this.arrivals = sim;
    this.itinerary = itinerary;
    this.passage = new RequestStats(plan.slowerThan);
    this.blocks = new ResponseBlocks(options.requests);
    this.priority = plan.priority;
    this.userStream = options.usersAreTold ? openStream(seed, `users/${plan.id}`) : undefined;
    this.againShare = plan.again;
    this.againStream = openStream(seed, `again/${plan.id}`);
    this.client =
      plan.client === undefined
        ? undefined
        : new LabClient({ ...options, source: this, id: plan.id, plan: plan.client });
    this.sentAt = plan.sentAt.map((atMs) => ({ atMs, done: Number.NaN, attempts: Number.NaN }));
    this.countSeconds(clock.boundaries);
    const { closed } = plan.arrivals;
    if (closed === undefined) {
      // One of 2^31 users; 0 if no part of the lab distinguishes users.
      startOpen(sim, options, () => this.userStream?.integer(2 ** 31) ?? 0);
      this.endOfRequest = () => {};
      return;
    }
    const think = compileDistribution(closed.think);
    const stream = openStream(seed, `think/${plan.id}`);
    const ask = sim.register(onRequest, `${plan.id} asks`);
    const clients = clientsAt(closed.clients, options.load);
    for (let client = 0; client < clients; client++) sim.after(think.sample(stream), ask, client);
    this.endOfRequest = (client) => void sim.after(think.sample(stream), ask, client);
  }

  /** Attempts sent so far; without a deadline each request is one. */
  get attempts(): number {
    return this.client?.attempts ?? this.begun;
  }

  private countSeconds(sim: Simulation): void {
    const since = this.sentAt.map(() => ({ done: 0, attempts: 0 }));
    const begin = sim.register((i) => {
      since[i] = { done: this.done, attempts: this.attempts };
    });
    const end = sim.register((i) => {
      const at = this.sentAt[i];
      const from = since[i];
      if (at === undefined || from === undefined) return;
      at.done = this.done - from.done;
      at.attempts = this.attempts - from.attempts;
    });
    this.sentAt.forEach(({ atMs }, i) => {
      sim.at(atMs - 1000, begin, i);
      sim.at(atMs, end, i);
    });
  }

  /** Whether a request at the end of the path goes through it once more. */
  goesAgain(): boolean {
    return this.againShare > 0 && this.againStream.chance(this.againShare);
  }

  /** A request of this source has ended, one way or another. */
  ended(user: number): void {
    this.endOfRequest(user);
  }

  beginCounting(): void {
    this.doneBefore = this.done;
  }

  endCounting(): void {
    this.doneCounted = this.done - this.doneBefore;
  }
}

/** A closed source has no rate of its own, so more load means more clients. */
function clientsAt(clients: number, load: number): number {
  return Math.max(1, Math.round(clients * load));
}

function startOpen(
  sim: Simulation,
  { plan, load, seed, onRequest }: LabSourceOptions,
  drawUser: () => number,
): void {
  const { batch = 1 } = plan.arrivals;
  const next = nextArrival(plan.arrivals, load, openStream(seed, `arrivals/${plan.id}`));
  const schedule = (): void => {
    const atMs = next(sim.now);
    if (atMs < Number.POSITIVE_INFINITY) sim.at(atMs, arrive, 0);
  };
  const arrive = sim.register((before) => {
    if (before === 0) schedule();
    for (let i = before; i < batch; i++) {
      // A request that is served in no time leaves before the next one arrives.
      if (i > before && sim.nextTime() === sim.now) {
        sim.at(sim.now, arrive, i);
        return;
      }
      onRequest(drawUser());
    }
  }, `${plan.id} arrivals`);
  schedule();
}

/** Returns the time of the next arrival [ms]; Infinity if there is none. */
function nextArrival(
  arrivals: LabSourcePlan["arrivals"],
  load: number,
  stream: RandomStream,
): (nowMs: number) => number {
  const { poisson, renewal, sinusoid, curve } = arrivals;
  if (curve !== undefined) {
    const backgrounds = curve.map(({ from, to, rate }) => ({ fromMs: from, toMs: to, rateRps: load * rate }));
    const times = new Arrivals(new Curve({ backgrounds, rounds: [] }));
    return (nowMs) => times.next(nowMs, stream);
  }
  if (sinusoid !== undefined) return sinusoidArrivals(sinusoid, load, stream);
  if (renewal?.kind === "constant") {
    // A sum would add up rounding errors.
    let n = 0;
    return () => (++n * renewal.value) / load;
  }
  const gaps = compileDistribution(renewal ?? { kind: "exponential", mean: 1000 / (poisson as number) });
  return (nowMs) => nowMs + gaps.sample(stream) / load;
}

/** Thinning (Lewis and Shedler 1979): arrivals at the highest rate, of which the present rate's share is kept. */
function sinusoidArrivals(
  { mean, amplitude, period }: NonNullable<LabSourcePlan["arrivals"]["sinusoid"]>,
  load: number,
  stream: RandomStream,
): (nowMs: number) => number {
  const highest = mean + amplitude;
  return (nowMs) => {
    let atMs = nowMs;
    do atMs += stream.exponential(1000 / (load * highest));
    while (!stream.chance((mean + amplitude * Math.sin((2 * Math.PI * atMs) / period)) / highest));
    return atMs;
  };
}
