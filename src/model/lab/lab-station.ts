import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { Distribution } from "../../kernel/distribution.ts";
import { enlarge } from "../../kernel/enlarge.ts";
import { QueueStation } from "../../kernel/queue-station.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import { SharingStation } from "../../kernel/sharing-station.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { LabStationPlan } from "../../scenario/lab/lab-scenario.ts";
import { createOverloadControl, overloadParams } from "../overload/create-overload-control.ts";
import { userPriority } from "../overload/priorities.ts";
import { LabBalancer } from "./choice.ts";
import type { LabClock } from "./lab-clock.ts";
import { type LostHow, RequestStats, replaceByGrowth } from "./passage.ts";
import type { RequestSlots } from "./request-slots.ts";

interface LabStationOptions {
  clock: LabClock;
  plan: LabStationPlan;
  /** Number of priority classes in the lab. */
  classes: number;
  seed: string;
  requests: RequestSlots;
  /** Whether any client of the lab withdraws requests. */
  mayWithdraw: boolean;
  /** Whether a ring of a path chooses this station. An equal ring among its copies would give one copy all of these users. */
  isOnRing: boolean;
  onDone: (request: number) => void;
  onAbandoned: (request: number) => void;
  /** Overload control dropped a request that had waited. */
  onShed: (request: number) => void;
}

type Server = QueueStation | SharingStation;

/** One of the copies, with its overload control. */
interface Copy {
  readonly server: Server;
  readonly admission: Admission | undefined;
}

/** A station, or several copies of it, with its distributions of service and patience and its measurements. */
export class LabStation {
  readonly id: string;
  /** Number of servers of all copies together. */
  readonly servers: number;
  /** Statistics of the requests that count. */
  readonly passage = new RequestStats();
  /** Number of customers at given moments; NaN until the run gets there. */
  readonly presentAt: { readonly atMs: number; present: number }[];

  /** Integrals of the numbers waiting and in service [ms], and departures, over the time that counts. */
  readonly counted = { waitingMs: 0, busyMs: 0, done: 0 };

  private readonly copies: readonly Copy[];
  /** Chooses among several copies. */
  private readonly choice: LabBalancer | undefined;
  /** The copy that reported last: `waitMs` and `sojournMs` return its values. */
  private reporting: Copy;
  private readonly clock: LabClock["ends"];
  private readonly requests: RequestSlots;
  /** Whether the copy and the ticket of each request are stored: only if clients may withdraw requests. */
  private readonly remembers: boolean;
  private places = new Int32Array(64);
  private tickets = new Int32Array(64);
  /** The factors that change the speed now, and the numbers of current masks and outages. */
  private readonly factors: number[] = [];
  private masks = 0;
  private outages = 0;
  private readonly service: Distribution;
  private readonly serviceStream: RandomStream;
  private readonly patience: Distribution | undefined;
  private readonly patienceStream: RandomStream;
  private readonly byPriority: boolean;
  private readonly isShared: boolean;

  constructor(options: LabStationOptions) {
    const { clock, plan, seed, requests } = options;
    this.id = plan.id;
    this.clock = clock.ends;
    this.requests = requests;
    this.remembers = options.mayWithdraw;
    this.servers = plan.servers * plan.copies;
    this.service = compileDistribution(plan.service);
    this.serviceStream = openStream(seed, `service/${plan.id}`);
    this.patience = plan.patience === undefined ? undefined : compileDistribution(plan.patience);
    this.patienceStream = openStream(seed, `patience/${plan.id}`);
    this.byPriority = plan.discipline === "priority";
    this.isShared = plan.discipline === "ps";
    this.copies = Array.from({ length: plan.copies }, (_, i) =>
      copyOf(options, createAdmission(plan, seed, i, options.classes), (copy) => {
        this.reporting = copy;
      }),
    );
    this.reporting = this.copies[0];
    this.presentAt = plan.presentAt.map((atMs) => ({ atMs, present: Number.NaN }));
    const countPresent = clock.last.register((moment) => this.countPresent(moment), `${plan.id} looked at`);
    plan.presentAt.forEach((atMs, moment) => void clock.last.at(atMs, countPresent, moment));
    this.choice = plan.copies > 1 ? choiceAmong(this.copies, options) : undefined;
    scheduleSpells(clock.spells, plan.outages, `${plan.id} outages`, (_, on) => this.turn(on));
    scheduleSpells(clock.speeds, plan.speed, `${plan.id} speed`, ({ factor }, on) => this.hurry(factor, on));
    scheduleSpells(clock.spells, plan.masked, `${plan.id} masked`, (_, on) => {
      this.masks += on ? 1 : -1;
    });
  }

  /** Whether new requests avoid the station now. */
  get isMasked(): boolean {
    return this.masks > 0;
  }

  /** Customers here now. */
  get present(): number {
    return this.copies.reduce((sum, copy) => sum + presentAt(copy), 0);
  }

  /** An outage begins or ends. */
  private turn(on: boolean): void {
    this.outages += on ? 1 : -1;
    for (const { server } of this.copies)
      if (server instanceof QueueStation) {
        if (this.outages === 0) server.resume();
        else server.pause();
      }
  }

  private hurry(factor: number, on: boolean): void {
    if (on) this.factors.push(factor);
    else this.factors.splice(this.factors.indexOf(factor), 1);
    const speed = this.factors.reduce((product, factor) => product * factor, 1);
    for (const { server } of this.copies) server.setSpeed(speed);
  }

  private countPresent(moment: number): void {
    const at = this.presentAt[moment];
    if (at !== undefined) at.present = this.present;
  }

  /** A request arrives. Returns why it is refused, or undefined if it is not. */
  arrive(request: number): LostHow | undefined {
    const serviceMs = this.service.sample(this.serviceStream);
    const { priority, user } = this.requests;
    const place = this.choice?.pick(user[request]) ?? 0;
    const { server, admission } = this.copies[place];
    const itsClass = priority[request];
    if (admission !== undefined && !admission.offer(this.clock.now, itsClass, user[request])) return "shed";
    if (server instanceof SharingStation) {
      if (server.arrive(request, serviceMs)) return undefined;
    } else {
      const patienceMs = this.patience?.sample(this.patienceStream);
      const { shed } = server;
      if (server.arrive(request, serviceMs, this.byPriority ? itsClass : 0, patienceMs)) {
        if (this.remembers) this.remember(request, place, server.ticket);
        return undefined;
      }
      if (server.shed > shed) return "shed";
    }
    admission?.gone(this.clock.now);
    return "refused";
  }

  /** Removes a waiting request; false if its service has begun, or if all requests share the servers. */
  withdraw(request: number): boolean {
    const copy = this.copies[this.places[request] ?? 0];
    const { server, admission } = copy;
    if (server instanceof SharingStation || !server.withdraw(this.tickets[request])) return false;
    this.reporting = copy;
    admission?.gone(this.clock.now);
    return true;
  }

  private remember(request: number, place: number, ticket: number): void {
    while (request >= this.tickets.length) {
      this.tickets = enlarge(this.tickets, this.tickets.length * 2);
      this.places = enlarge(this.places, this.tickets.length);
    }
    this.tickets[request] = ticket;
    this.places[request] = place;
  }

  /** Wait of the request reported last [ms]. */
  get waitMs(): number {
    const { waitMs } = this.reporting.server;
    // With shared servers this is a difference of two times, which rounding can leave just above 0.
    return this.isShared ? this.clock.whole(waitMs) : waitMs;
  }

  /** Time here of the request reported last [ms]. */
  get sojournMs(): number {
    return this.reporting.server.sojournMs;
  }

  beginCounting(): void {
    Object.assign(this.counted, this.levels());
  }

  endCounting(): void {
    replaceByGrowth(this.counted, this.levels());
  }

  /** Integrals of the numbers waiting and in service [ms], and departures, since the start. */
  levels(): { waitingMs: number; busyMs: number; done: number } {
    const levels = { waitingMs: 0, busyMs: 0, done: 0 };
    for (const { server } of this.copies) {
      levels.waitingMs += server.waitingMs();
      levels.busyMs += server.busyMs();
      levels.done += server.done;
    }
    return levels;
  }
}

function copyOf(
  { clock, plan, classes, onDone, onAbandoned, onShed }: LabStationOptions,
  admission: Admission | undefined,
  report: (copy: Copy) => void,
): Copy {
  const { ends: sim, givesUp } = clock;
  const reporting = (tell: (request: number) => void) => (request: number) => {
    report(copy);
    tell(request);
  };
  const done = (request: number) => {
    admission?.done(sim.now, server.sojournMs);
    onDone(request);
  };
  const mayStart = (): boolean => admission?.start(sim.now, server.waitMs) ?? true;
  const abandoned = (request: number) => {
    admission?.gone(sim.now);
    onAbandoned(request);
  };
  const { id: name, servers, queueMax: waitingMax } = plan;
  const options = { name, servers, waitingMax, onDone: reporting(done) };
  const server: Server =
    plan.discipline === "ps"
      ? new SharingStation(sim, options)
      : new QueueStation(sim, {
          ...options,
          mayStart: admission && mayStart,
          onAbandoned: reporting(abandoned),
          onShed: reporting(onShed),
          patience: givesUp,
          order: plan.discipline,
          classes,
        });
  const copy: Copy = { server, admission };
  return copy;
}

function choiceAmong(
  copies: readonly Copy[],
  { plan: { id, choose, points }, seed, isOnRing }: LabStationOptions,
): LabBalancer {
  const among = {
    length: copies.length,
    masked: 0,
    isMasked: () => false,
    presentAt: (place: number) => presentAt(copies[place]),
  };
  const stream = openStream(seed, `choice/${id}`);
  return new LabBalancer({ how: choose, among, stream, points, salt: isOnRing ? 1 : 0 });
}

function presentAt({ server }: Copy): number {
  return server.waiting + server.busy;
}

/**
 * The overload control of one copy of a station. It knows only what a real one would.
 *
 * A request's `priority` is the class of its source (0 the most important); `user` is an int32 that stays the same for
 * all calls and attempts of one request.
 */
interface Admission {
  /** A request arrives at nowMs; false refuses it. */
  offer(nowMs: number, priority: number, user: number): boolean;
  /** A server is free at nowMs for a request that waited for waitMs; false drops it. */
  start(nowMs: number, waitMs: number): boolean;
  /** A request was served, sojournMs after it arrived. */
  done(nowMs: number, sojournMs: number): void;
  /** A request that was let in left unserved: there was no place, or it ran out of patience. */
  gone(nowMs: number): void;
}

/**
 * The overload control of one copy, if the station's plan names one.
 *
 * @param classes business priorities in the lab
 */
function createAdmission(
  plan: LabStationPlan,
  seed: string,
  copy: number,
  classes: number,
): Admission | undefined {
  if (plan.overload === undefined) return undefined;
  const { overload } = plan;
  const control = createOverloadControl(overloadParams(overload, { businesses: classes, k: 1 }));
  const stream = openStream(seed, `overload/${plan.id}/${copy}`);
  const users = overload.kind === "dagor" ? overload.users : 1;
  return {
    offer: (nowMs, priority, user) =>
      control.admit(nowMs, stream, priority * users + userPriority(user, nowMs, users)),
    start: (nowMs, waitMs) => {
      if (control.drops(waitMs, nowMs)) {
        control.gone(nowMs);
        return false;
      }
      control.observe(waitMs, nowMs);
      return true;
    },
    done: (nowMs, sojournMs) => control.ended(sojournMs, nowMs),
    gone: (nowMs) => control.gone(nowMs),
  };
}

/**
 * Calls `tell` when each of several spells begins and ends. If one follows another without a gap, the second begins before
 * the first ends.
 */
function scheduleSpells<T extends { from: number; to: number }>(
  sim: Simulation,
  spells: readonly T[],
  name: string,
  tell: (spell: T, on: boolean) => void,
): void {
  const turn = (on: boolean) =>
    sim.register((i) => {
      const spell = spells[i];
      if (spell !== undefined) tell(spell, on);
    }, name);
  const begin = turn(true);
  const end = turn(false);
  spells.forEach(({ from }, i) => void sim.at(from, begin, i));
  spells.forEach(({ to }, i) => void sim.at(to, end, i));
}
