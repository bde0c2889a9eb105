import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { Distribution } from "../../kernel/distribution.ts";
import { enlarge } from "../../kernel/enlarge.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import type { LabReplicaGroupPlan } from "../../scenario/lab/lab-scenario.ts";
import { type Legs, ReplicaGroup } from "../replicas/replica-group.ts";
import { Sessions } from "../sets/sessions.ts";
import type { LabClock } from "./lab-clock.ts";
import { RequestStats, Times } from "./passage.ts";
import type { RequestSlots } from "./request-slots.ts";

interface LabReplicaGroupOptions {
  clock: LabClock;
  plan: LabReplicaGroupPlan;
  seed: string;
  requests: RequestSlots;
  /** A request's write was acknowledged. */
  onDone: (request: number) => void;
}

/** Writes remembered for a single key if most replicas never get them. Reads look only a few versions back. */
const ENTRIES_OF_ONE_KEY = 4096;
const VERSIONS_MAX = 16;

/** Counts of reads at a given time after the acknowledgement. */
interface Reads {
  afterMs: number;
  reads: number;
  /** Reads that missed the write. */
  stale: number;
}

/**
 * A replica group as a stop on a path. A request writes a key of its own and continues when the write is acknowledged.
 * Each write that counts is read at given times after that.
 */
export class LabReplicaGroup {
  readonly id: string;
  /** Times of the writes that count. No write waits or is refused. */
  readonly passage = new RequestStats();
  /** How long reads took [ms]. */
  readonly reads = new Times();
  readonly after: readonly Reads[];
  readonly waitMs = 0;
  /** Reads still to come. */
  pendingReads = 0;
  /** Writes acknowledged, counted or not, and over the time that counts. */
  done = 0;
  doneCounted = 0;

  /** Number of reads by how many versions they were behind; the last entry includes all larger numbers. */
  readonly behind = new Float64Array(VERSIONS_MAX + 1);

  /** Whether users saw their own writes, and never an older version than before. */
  readonly sessions = new Sessions();

  private readonly oneKey: boolean;
  private readonly sim: LabClock["ends"];
  private readonly requests: RequestSlots;
  private readonly group: ReplicaGroup;
  private readonly acknowledgedHandler: number;
  private readonly readHandlers: readonly number[];
  private readonly onDone: (request: number) => void;
  private latencyMs = new Float64Array(64);
  /** By user with reads still to come: the write, when it was acknowledged [ms], and the reads left. Numbers are reused. */
  private readonly versionOf: number[] = [];
  private readonly ackMsOf: number[] = [];
  private readonly readsLeft: number[] = [];
  private readonly freeUsers: number[] = [];
  private users = 0;
  private reportedMs = 0;
  private doneBefore = 0;

  constructor({ clock: { ends: sim }, plan, seed, requests, onDone }: LabReplicaGroupOptions) {
    this.id = plan.id;
    this.sim = sim;
    this.requests = requests;
    this.oneKey = plan.oneKey;
    this.onDone = onDone;
    this.group = new ReplicaGroup({
      name: plan.id,
      replicas: plan.replicas,
      write: plan.write,
      read: plan.read,
      discipline: "independent",
      legsMs: legsOf(plan, openStream(seed, `nearest/${plan.id}`)),
      ...(plan.sentTo === "quorum" && plan.oneKey ? { versionsMax: ENTRIES_OF_ONE_KEY } : {}),
      recovery: 0,
      stream: openStream(seed, `replicas/${plan.id}`),
    });
    this.after = plan.readAfter.map((afterMs) => ({ afterMs, reads: 0, stale: 0 }));
    this.acknowledgedHandler = sim.register((request) => this.acknowledged(request), `${plan.id} writes`);
    this.readHandlers = this.after.map((at) =>
      sim.register((user) => this.read(user, at), `${plan.id} reads`),
    );
  }

  get sojournMs(): number {
    return this.reportedMs;
  }

  /** A request writes now. Never refused. */
  arrive(request: number): undefined {
    const { sim, group } = this;
    const ackMs = group.write(sim.now, this.oneKey ? group.version : -1);
    while (request >= this.latencyMs.length)
      this.latencyMs = enlarge(this.latencyMs, this.latencyMs.length * 2);
    this.latencyMs[request] = sim.whole(ackMs - sim.now);
    sim.at(ackMs, this.acknowledgedHandler, request);
    if (this.requests.counts[request] === 1) this.scheduleReads(ackMs);
  }

  beginCounting(): void {
    this.doneBefore = this.done;
  }

  endCounting(): void {
    this.doneCounted = this.done - this.doneBefore;
  }

  private acknowledged(request: number): void {
    this.done++;
    this.reportedMs = this.latencyMs[request];
    this.onDone(request);
  }

  private scheduleReads(ackMs: number): void {
    if (this.after.length === 0) return;
    const { version } = this.group;
    const user = this.freeUsers.pop() ?? this.users++;
    this.versionOf[user] = version;
    this.ackMsOf[user] = ackMs;
    this.readsLeft[user] = this.after.length;
    this.sessions.begin(user);
    this.sessions.wrote(user, version);
    this.after.forEach(({ afterMs }, i) => {
      this.pendingReads++;
      this.sim.at(ackMs + afterMs, this.readHandlers[i], user);
    });
  }

  private read(user: number, at: Reads): void {
    const { group, sim } = this;
    const version = this.versionOf[user];
    // Rounded to a tick, a read could come just before the acknowledgement and would miss the write.
    const nowMs = Math.max(sim.now, this.ackMsOf[user] + at.afterMs);
    this.pendingReads--;
    this.reads.add(sim.whole(group.read(nowMs, this.oneKey ? group.version : version) - nowMs));
    this.sessions.read(user, group.staleness.seen);
    const left = this.readsLeft[user] - 1;
    this.readsLeft[user] = left;
    if (left === 0) this.freeUsers.push(user);
    const place = Math.min(group.staleness.versionsBehind, VERSIONS_MAX);
    this.behind[place] = this.behind[place] + 1;
    at.reads++;
    if (group.staleness.versionsBehind > 0) at.stale++;
  }
}

/**
 * The legs of a plan. A replica group draws them in a fixed order, for one replica after another at each operation. The order
 * therefore determines the replica of each draw, so that some replicas can be further away or get no message.
 */
function legsOf({ replicas, write, legs, away, sentTo }: LabReplicaGroupPlan, stream: RandomStream): Legs {
  const distribution = (leg: keyof typeof legs) => compileDistribution(legs[leg]);
  if (away === 0 && sentTo === "all")
    return {
      write: distribution("write"),
      ack: distribution("ack"),
      read: distribution("read"),
      reply: distribution("reply"),
    };
  const writes = new Round(replicas, stream);
  const reads = new Round(replicas, stream);
  const sent = sentTo === "quorum" ? write : replicas;
  const awayMs = (rank: number) => (rank === 0 ? 0 : away);
  return {
    write: leg(distribution("write"), () => {
      const rank = writes.next();
      return rank < sent ? awayMs(rank) : Number.POSITIVE_INFINITY;
    }),
    ack: leg(distribution("ack"), () => awayMs(writes.rank)),
    read: leg(distribution("read"), () => awayMs(reads.next())),
    reply: leg(distribution("reply"), () => awayMs(reads.rank)),
  };
}

/** A distribution with an extra time added to each draw. */
function leg(distribution: Distribution, extraMs: () => number): Distribution {
  return {
    mean: distribution.mean,
    sample: (stream) => extraMs() + distribution.sample(stream),
    quantile: (p) => distribution.quantile(p),
    cdf: (x) => distribution.cdf(x),
  };
}

/** Ranks the replicas anew for each operation, by their distance from where it starts. */
class Round {
  /** Rank of the present replica: 0 is next to where the operation starts. */
  rank = 0;

  private readonly ranks: Int32Array;
  private readonly stream: RandomStream;
  private turn = 0;

  constructor(replicas: number, stream: RandomStream) {
    this.ranks = Int32Array.from({ length: replicas }, (_, i) => i);
    this.stream = stream;
  }

  /** Moves on to the next replica and returns its rank. */
  next(): number {
    if (this.turn === 0) this.shuffle();
    this.rank = this.ranks[this.turn];
    this.turn = (this.turn + 1) % this.ranks.length;
    return this.rank;
  }

  private shuffle(): void {
    const { ranks } = this;
    for (let i = ranks.length - 1; i > 0; i--) {
      const j = this.stream.integer(i + 1);
      const rank = ranks[i];
      ranks[i] = ranks[j];
      ranks[j] = rank;
    }
  }
}
