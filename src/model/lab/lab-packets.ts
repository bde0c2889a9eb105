import { enlarge } from "../../kernel/enlarge.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import type { LabPacketsPlan } from "../../scenario/lab/lab-scenario.ts";
import { GRAB_OUTCOME, type GrabOutcome } from "../red-packets/storage/grab-engine.ts";
import type { LabClock } from "./lab-clock.ts";
import type { LabSet } from "./lab-set.ts";
import { type LostHow, RequestStats, replaceByGrowth } from "./passage.ts";
import type { RequestSlots } from "./request-slots.ts";

interface LabPacketsOptions {
  clock: LabClock;
  plan: LabPacketsPlan;
  set: LabSet;
  seed: string;
  requests: RequestSlots;
  onDone: (request: number) => void;
  onLost: (request: number) => void;
  onRefused: (request: number) => void;
}

/** Fen in a packet, a share. */
const SHARE_FEN = 100;

/** A member of a packet's group. */
interface Member {
  ref: number;
  member: number;
  /** Whether an attempt has opened the share; a retry gets the same amount. */
  hasOpened: boolean;
}

/**
 * Packets of a set as a stop on a path. Each request is a member of the group who grabs a share and opens it at once. It is
 * done when the member knows the amount, or that the packet is empty. Retries belong to the same member and packet.
 */
export class LabPackets {
  readonly id: string;
  /** Times of the requests that count. Waits in the database are not measured separately. */
  readonly passage = new RequestStats();
  readonly waitMs = 0;
  sojournMs = 0;
  /** Answers, amounts, packets found empty and members let down, over the time that counts. */
  readonly counted = { done: 0, opened: 0, empty: 0, letDown: 0 };

  private readonly sim: LabClock["ends"];
  private readonly plan: LabPacketsPlan;
  private readonly set: LabSet;
  private readonly stream: RandomStream;
  private readonly onDone: (request: number) => void;
  private readonly onLost: (request: number) => void;
  private readonly onRefused: (request: number) => void;
  private readonly openHandler: number;
  private readonly doneHandler: number;
  private readonly lostHandler: number;
  private readonly refusedHandler: number;
  private readonly total = { done: 0, opened: 0, empty: 0, letDown: 0 };
  /** By packet that is open now: its number, and how many members have tried to grab it. */
  private readonly refs: number[] = [];
  private readonly reached: number[] = [];
  private members = 0;
  /** By client request: its members, one for each time that an attempt comes here, so that retries find them. */
  private readonly known = new WeakMap<object, Member[]>();
  private readonly requests: RequestSlots;
  /** By request: the member who grabs, and when the request came [ms]. */
  private readonly who: Member[] = [];
  private cameMs = new Float64Array(64);

  constructor({
    clock: { ends: sim },
    plan,
    set,
    seed,
    requests,
    onDone,
    onLost,
    onRefused,
  }: LabPacketsOptions) {
    this.id = plan.id;
    this.sim = sim;
    this.plan = plan;
    this.set = set;
    this.stream = openStream(seed, `packets/${plan.id}`);
    this.requests = requests;
    this.onDone = onDone;
    this.onLost = onLost;
    this.onRefused = onRefused;
    this.openHandler = sim.register((request) => this.open(request), `${plan.id} open`);
    this.doneHandler = sim.register((request) => this.done(request), `${plan.id} answers`);
    this.lostHandler = sim.register((request) => this.onLost(request), `${plan.id} fails`);
    this.refusedHandler = sim.register((request) => this.onRefused(request), `${plan.id} refuses`);
  }

  /** A member grabs now. Refusals are reported later, by `onRefused`. */
  arrive(request: number): LostHow | undefined {
    const { sim } = this;
    if (request >= this.cameMs.length)
      this.cameMs = enlarge(this.cameMs, Math.max(2 * this.cameMs.length, request + 1));
    const who = this.memberOf(request);
    const { ref, member } = who;
    this.who[request] = who;
    this.cameMs[request] = sim.now;
    this.set.call(
      (engine) => engine.grab(sim.now, ref, member),
      (outcome, doneAtMs) => this.grabbed(request, outcome, doneAtMs),
    );
    return undefined;
  }

  beginCounting(): void {
    Object.assign(this.counted, this.total);
  }

  endCounting(): void {
    replaceByGrowth(this.counted, this.total);
  }

  /** The member who grabs: a retry finds the member of the first attempt. */
  private memberOf(request: number): Member {
    const { requests, known } = this;
    const attempt = requests.attempt[request];
    if (attempt === undefined) return this.newcomer();
    const members = known.get(attempt.of) ?? [];
    known.set(attempt.of, members);
    const nth = attempt.grabs++;
    const member = members[nth] ?? this.newcomer();
    members[nth] = member;
    return member;
  }

  private newcomer(): Member {
    return { ref: this.current(), member: this.members++ | 0, hasOpened: false };
  }

  /** The packet that a member grabs from. A new one is made when the last is empty or its whole group has come. */
  private current(): number {
    const { plan, set, refs, reached, sim } = this;
    const place = plan.sideBySide === 1 ? 0 : this.stream.integer(plan.sideBySide);
    const slot = set.store.find(refs[place] ?? -1);
    const full = slot < 0 || set.store.granted(slot) >= plan.shares;
    const over = plan.crowd === undefined ? full : slot < 0 || reached[place] >= plan.crowd;
    if (over) {
      refs[place] = set.engine.place(sim.now, SHARE_FEN * plan.shares, plan.shares);
      reached[place] = 0;
    }
    reached[place] = reached[place] + 1;
    return refs[place];
  }

  private grabbed(request: number, outcome: GrabOutcome, doneAtMs: number): void {
    if (outcome === GRAB_OUTCOME.granted) this.sim.at(doneAtMs, this.openHandler, request);
    else this.ended(request, outcome, doneAtMs);
  }

  private open(request: number): void {
    const who = this.who[request];
    this.set.call(
      (engine) => engine.open(this.sim.now, who.ref, who.member),
      (outcome, doneAtMs) => {
        if (outcome === GRAB_OUTCOME.opened && !who.hasOpened) {
          who.hasOpened = true;
          this.total.opened++;
        }
        if (outcome === GRAB_OUTCOME.empty) this.total.letDown++;
        this.ended(request, outcome, doneAtMs);
      },
    );
  }

  private ended(request: number, outcome: GrabOutcome, atMs: number): void {
    const { sim } = this;
    if (outcome === GRAB_OUTCOME.refused) sim.at(atMs, this.refusedHandler, request);
    else if (outcome === GRAB_OUTCOME.unavailable) sim.at(atMs, this.lostHandler, request);
    else {
      if (outcome !== GRAB_OUTCOME.opened) this.total.empty++;
      sim.at(atMs, this.doneHandler, request);
    }
  }

  private done(request: number): void {
    this.total.done++;
    this.sojournMs = this.sim.whole(this.sim.now - this.cameMs[request]);
    this.onDone(request);
  }
}
