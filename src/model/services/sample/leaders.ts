import type { RandomStream } from "../../../kernel/random.ts";
import type { Simulation } from "../../../kernel/simulation.ts";
import type { Pace } from "./pace.ts";
import type { SampleServer, SampleServers } from "./sample-servers.ts";
import type { SampleWork } from "./sample-work.ts";
import type { Wait, WaitLog } from "./waits.ts";

/**
 * How many waits a leader is older than the latest, unless that is over `LEADER_AGE_MAX_MS` ago. The latest step of logic is more often
 * followed by a long gap, in which it has the cores to itself. No later call affects a wait in a queue.
 */
const BACK = { logic: 8, queue: 2, answer: 8 };
const LEADER_AGE_MAX_MS = 500;
/**
 * The oldest wait within that age more often follows a long gap, and finds a free place. So the latest wait in a queue leads, unless the
 * age usually holds this many times the waits that are needed.
 */
const AGE_SPARE = 3;
/** The waits before such a time without sample calls say nothing about those after it [ms]. */
const LULL_MS = 1000;

interface LeadersOptions {
  sim: Simulation;
  samples: SampleServers;
  pace: Pace;
  work: SampleWork;
  random: RandomStream;
}

/** Chooses the sample call whose wait another call copies. All times are those of the sample's clock. */
export class Leaders {
  private readonly options: LeadersOptions;
  /** The latest sample call, and the first after the latest lull [ms]. */
  private calledMs = -0;
  private resumedMs = -0;

  constructor(options: LeadersOptions) {
    this.options = options;
  }

  inherit(parent: Leaders): void {
    this.calledMs = parent.calledMs;
  }

  /** A sample call arrives now. */
  noteCall(): void {
    const { now } = this.options.sim;
    if (this.isInLull) this.resumedMs = now;
    this.calledMs = now;
  }

  private get isInLull(): boolean {
    return this.options.sim.now > this.calledMs + LULL_MS;
  }

  /**
   * A leader for a simulated call that begins to wait now. Probes may outnumber the sample calls, so they share leaders: older and older ones
   * would bring back the waits of an overload that is over.
   */
  in(log: WaitLog | undefined, kind: "logic" | "queue", isProbe = false): Wait | undefined {
    if (log === undefined) return undefined;
    const { sim, pace } = this.options;
    const { now } = sim;
    const usualBack = pace.isCalm ? BACK.logic : BACK[kind];
    const ageMaxMs = pace.speed * LEADER_AGE_MAX_MS;
    const isSparse = kind === "queue" && AGE_SPARE * (usualBack + 1) * log.meanGapMs > ageMaxMs;
    const back = isSparse ? 0 : usualBack;
    const leader =
      kind === "logic" && !isProbe ? log.anotherBefore(now, back, ageMaxMs) : log.before(now, back, ageMaxMs);
    const afterLullMs = this.isInLull ? now : this.resumedMs;
    // Consumers that copy an old, long wait make too few calls to replace it.
    const validFromMs = isProbe ? Math.max(afterLullMs, now - LULL_MS) : afterLullMs;
    return leader?.isOpen || (leader?.begunMs ?? 0) >= validFromMs ? leader : undefined;
  }

  /** In a calm sample: the time by which other calls delay a step of logic that needs this core time [ms]. */
  delayMs(place: number, needMs: number): number {
    const { sim, samples, work, random } = this.options;
    return this.isInLull ? 0 : work.delays.delayMs(place, samples.bundle * needMs, sim.now, random);
  }

  /**
   * A leader for the wait for a thread; undefined if there is no such wait.
   *
   * @param isNested whether a service makes the call. If that is saturated, too, it calls just when this server has ended other calls. The
   * smooth flow does not, so the latest leader would be refused far less often than the calls that the simulated one stands for.
   */
  ofAdmission(server: SampleServer, isRetry: boolean, isNested: boolean): Wait | undefined {
    const { sim, samples, pace, random } = this.options;
    if (!pace.isCrowded) return undefined;
    const [first, retries] = server.admissions;
    const waveMs = isNested && !isRetry ? server.waveMs(sim.now) : 0;
    const leader =
      waveMs > 0
        ? first.anySince(sim.now - waveMs, random.uniform())
        : this.in(isRetry && !samples.hasOneServer && retries.count > 0 ? retries : first, "queue");
    return leader?.isOpen || (leader?.begunMs ?? 0) >= samples.validFromMs(server) ? leader : undefined;
  }

  /** The wait for the answer to a sample call that began shortly before a time. */
  ofAnswer(kind: number, isRetry: boolean, atMs: number): Wait | undefined {
    const { samples, work, random } = this.options;
    const log = (isRetry && work.answersToRetries[kind]) || work.answers[kind];
    let leader: Wait | undefined;
    // Sample servers stand for different numbers of real servers.
    for (let i = 0; i < BACK.answer; i++) {
      leader = log?.before(atMs, 1 + random.integer(BACK.answer), LEADER_AGE_MAX_MS);
      if (leader === undefined || leader.weight >= samples.weightMax * random.uniform()) break;
    }
    return leader;
  }
}
