import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { makeGrabEngine } from "../../model/assembly/grab-engines.ts";
import type { LabSetPlan } from "../../scenario/lab/lab-scenario.ts";
import { RateLimit } from "../base/rate-limit.ts";
import { GRAB_OUTCOME, type GrabOutcome } from "../red-packets/storage/grab-engine.ts";
import { Ledger } from "../red-packets/storage/ledger.ts";
import type { PacketEngine } from "../red-packets/storage/packet-engine.ts";
import { PacketStore } from "../red-packets/storage/packet-store.ts";
import { ReplicaGroup } from "../replicas/replica-group.ts";
import { Database, LogFlush } from "../sets/database.ts";

/** Receives the outcome of a call, and when the answer is ready [ms]. */
type OutcomeCallback = (outcome: GrabOutcome, doneAtMs: number) => void;

/** How long an empty packet is remembered for members who were promised a share [ms]. */
const GRACE_MS = 60_000;

/** A set of a lab: a grab engine with a database of its own, at full scale. */
export class LabSet {
  readonly store: PacketStore;
  readonly engine: PacketEngine;
  private readonly waiting = new Map<number, OutcomeCallback>();

  constructor({ sim, plan, seed }: { sim: Simulation; plan: LabSetPlan; seed: string }) {
    const { id, grab, database } = plan;
    const stream = (cause: string) => openStream(seed, `${cause}/${id}`);
    const write = compileDistribution(database.legs.write);
    const ack = compileDistribution(database.legs.ack);
    this.store = new PacketStore({ name: id, expiry: Number.POSITIVE_INFINITY, graceMs: GRACE_MS });
    this.engine = makeGrabEngine({
      sim,
      name: id,
      k: 1,
      grab,
      storage: database,
      store: this.store,
      ledger: new Ledger(id),
      database: new Database({
        commits: new RateLimit({ ratePerS: database.commits, k: 1 }),
        flush: database.flush === undefined ? undefined : new LogFlush({ flushMs: database.flush, k: 1 }),
        group: new ReplicaGroup({
          name: id,
          replicas: database.replicas,
          write: database.write,
          read: 1,
          discipline: "log",
          legsMs: { write, ack, read: ack, reply: ack },
          recovery: 0,
          stream: stream("replicas"),
        }),
      }),
      stream,
    });
    this.engine.onSettled = (ticket, outcome) => {
      const onOutcome = this.waiting.get(ticket) as OutcomeCallback;
      this.waiting.delete(ticket);
      onOutcome(outcome, this.engine.doneAtMs);
    };
  }

  /** Calls the engine. `onOutcome` gets the answer at once, or when the database is done. */
  call(make: (engine: PacketEngine) => GrabOutcome, onOutcome: OutcomeCallback): void {
    const outcome = make(this.engine);
    if (outcome === GRAB_OUTCOME.pending) this.waiting.set(this.engine.ticket, onOutcome);
    else onOutcome(outcome, this.engine.doneAtMs);
  }
}
