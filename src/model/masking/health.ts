import { InvariantError } from "../../kernel/invariant.ts";
import type { TimelineKind, TimelineSink } from "../measure/timeline.ts";
import { type CallRule, CallWindow, ruleForEvenFailures } from "../overload/call-window.ts";

export interface HealthParams extends CallRule {
  /**
   * Number of real calls that a simulated call stands for, k; default 1. A window is stretched up to k times, until it
   * holds minCalls simulated calls. Fewer failures could be chance, and k real windows had as many calls each.
   */
  scaleK?: number;
  /**
   * A second, longer window for parts that fail now and then. Slow calls count as failures there. A part is masked
   * only if its share of failures is `peers` times that of its peers, so that a common cause masks no part.
   */
  gray: CallRule & { peers: number };
  /** How long a mask lasts before the first probe [ms]. The time doubles after each relapse, up to openMax. */
  open: number;
  openMax: number;
  /** Probes while half open [1/s], and how many must succeed in a row to unmask the part. */
  probes: number;
  successes: number;
  /** How long a part takes to return to full load after an unmask [ms], and the initial share of its users, 0..1. */
  ramp: number;
  rampFrom: number;
}

/** What the health of a part needs to know about its peers. */
interface Peers {
  /**
   * Whether one more part may be masked. A part with a gray failure may not be masked while many parts are: the load
   * of those could explain its slowness.
   */
  mayMask(isGray: boolean): boolean;
  /** Share of failures of the part's peers in the long window for such calls, 0..1. */
  failureShare(nowMs: number, proves: boolean): number;
}

/** Limits on failures in the short and in the long window. */
interface Rules {
  short: CallRule;
  long: CallRule;
}

/** Recent calls of one kind. */
interface Windows {
  short: CallWindow;
  long: CallWindow;
}

/**
 * The health of a part as one caller sees it, based on the results of the caller's own calls.
 *
 * A part is masked for `open` once the share of failures in one of two windows is too high. Then it is half open:
 * single probes are sent until `successes` in a row unmask it. After that, a growing share of its users returns on a
 * ramp. A cell is also masked, without probes, while all servers of one of its services fail their health checks.
 */
export class Health {
  /** Name of the part in the timeline. */
  readonly part: string;
  /** How often the part was masked. */
  masks = 0;
  /** Number of the cell's services whose servers all fail their health checks. Call `followChecks` after a change. */
  servicesOut = 0;

  private readonly params: HealthParams;
  private readonly peers: Peers;
  private readonly sink: TimelineSink | undefined;
  private readonly provingCalls: Windows;
  /** Calls that may succeed without what has failed: an answer from a cache does not prove that the database works. */
  private readonly independentCalls: Windows;
  private readonly normalRules: Rules;
  private readonly evenRules: Rules;
  private readonly failsEvenly: (nowMs: number) => boolean;
  private rules: Rules;
  private masked = false;
  private isMaskedByChecks = false;
  /** Whether independent calls failed, too, when the part was masked. Then their success counts as a success of the part. */
  private isSilent = false;
  private probing = false;
  /** Whether the last probe succeeded without proving anything, so that the next call which does counts instead. */
  private needsProof = false;
  private succeeded = 0;
  private openMs: number;
  private nextProbeMs = Number.POSITIVE_INFINITY;
  private unmaskedMs = Number.NEGATIVE_INFINITY;
  private rampsFromMs = Number.NEGATIVE_INFINITY;
  private heldBackMs = Number.NEGATIVE_INFINITY;

  /**
   * @param failsEvenly whether the current fault fails simulated calls evenly, so that a few of them are evidence
   * enough
   */
  constructor(
    part: string,
    params: HealthParams,
    peers: Peers,
    sink?: TimelineSink,
    failsEvenly: (nowMs: number) => boolean = () => false,
  ) {
    if (!(params.minCalls >= 1 && params.probes > 0 && params.successes >= 1)) {
      throw new RangeError(`${part}: a call, a rate of probes and a success are needed to judge health`);
    }
    this.part = part;
    this.params = params;
    this.peers = peers;
    this.sink = sink;
    const { scaleK = 1 } = params;
    this.normalRules = { short: params, long: params.gray };
    this.evenRules = {
      short: ruleForEvenFailures(params, scaleK),
      long: ruleForEvenFailures(params.gray, scaleK),
    };
    this.rules = this.normalRules;
    this.failsEvenly = failsEvenly;
    const windows = () => ({ short: windowOf(params, scaleK), long: windowOf(params.gray, scaleK) });
    this.provingCalls = windows();
    this.independentCalls = windows();
    this.openMs = params.open;
  }

  /** Whether new work is kept away from the part, except for probes. */
  get isMasked(): boolean {
    return this.masked;
  }

  /** Adds the part at nowMs. Its caches are cold, so it starts on a ramp. */
  join(nowMs: number): void {
    this.rampsFromMs = nowMs;
    this.sink?.({ atMs: nowMs, kind: "join", part: this.part, text: "starts to take new orders" });
  }

  /** Share of its users that may use the part at nowMs, without probes: 0 while masked, below 1 on the ramp. */
  openShare(nowMs: number): number {
    if (this.masked) return 0;
    const { ramp, rampFrom } = this.params;
    const sinceMs = nowMs - this.rampsFromMs;
    return sinceMs < ramp ? Math.max(rampFrom, sinceMs / ramp) : 1;
  }

  /** Whether a probe may be sent now. If so, the caller must send it. */
  takesProbe(nowMs: number): boolean {
    if (!this.masked || this.servicesOut > 0 || nowMs < this.nextProbeMs) return false;
    this.probing = true;
    this.nextProbeMs = nowMs + 1000 / this.params.probes;
    this.sink?.({ atMs: nowMs, kind: "probe", part: this.part, text: "probed with one call" });
    return true;
  }

  windowsOf(proves: boolean): Windows {
    return proves ? this.provingCalls : this.independentCalls;
  }

  /**
   * Takes the outcome of a call, when the caller learns it.
   *
   * @param slow whether the call took too long
   * @param proves whether a success proves that the part works, because the call needed its database
   * @param isNew whether the call was for a new order. Such calls reach a masked part only as probes
   */
  report(ok: boolean, slow: boolean, nowMs: number, proves = true, isNew = true): void {
    if (this.masked) {
      if (isNew || (proves && this.needsProof)) this.judgeProbe(ok && !slow, proves, nowMs);
      return;
    }
    const { short, long } = this.windowsOf(proves);
    const rules = this.failsEvenly(nowMs) ? this.evenRules : this.normalRules;
    this.rules = rules;
    short.atLeast = rules.short.minCalls;
    long.atLeast = rules.long.minCalls;
    short.add(!ok, nowMs);
    if (proves || isNew) long.add(!ok || slow, nowMs);
    if (ok && !slow) return;
    this.isSilent = !proves;
    if (exceeds(short, rules.short))
      this.mask(nowMs, false, `${short.failures} of its last ${short.calls} calls failed`);
    else if ((proves || isNew) && exceeds(long, rules.long)) this.judgeGray(nowMs, proves);
  }

  /** Masks or unmasks a cell by `servicesOut`. A mask that calls have caused ends only with probes. */
  followChecks(nowMs: number): void {
    const why = "all its servers fail their health checks";
    if (this.servicesOut === 0) {
      if (this.isMaskedByChecks) this.unmask(nowMs, "a server passes its health checks again");
    } else if (this.masked) this.probing = false;
    else if (this.peers.mayMask(false)) {
      this.isMaskedByChecks = true;
      this.beginMask(nowMs, why);
    } else this.holdBack(nowMs, why);
  }

  /** Masks a part that fails now and then, or is slow, if it is worse than its peers. */
  private judgeGray(nowMs: number, proves: boolean): void {
    const { long } = this.windowsOf(proves);
    if (long.failureShare < this.params.gray.peers * this.peers.failureShare(nowMs, proves)) return;
    this.mask(
      nowMs,
      true,
      `${long.failures} of its last ${long.calls} calls failed or were slow, more than in other sets`,
    );
  }

  private judgeProbe(ok: boolean, proves: boolean, nowMs: number): void {
    // Before the first probe, a success may belong to a call made before the failure.
    if (!this.probing) return;
    this.needsProof = ok && !proves && !this.isSilent;
    if (this.needsProof) return;
    this.succeeded = ok ? this.succeeded + 1 : 0;
    if (this.succeeded < this.params.successes) return;
    this.unmask(
      nowMs,
      `${this.succeeded === 1 ? "a call" : `${this.succeeded} calls in a row`} succeeded again`,
    );
  }

  private mask(nowMs: number, isGray: boolean, why: string): void {
    if (!this.peers.mayMask(isGray)) {
      this.holdBack(nowMs, why);
      return;
    }
    const { open, openMax } = this.params;
    // Callers must not know of a fault in advance: a part is masked only after this caller has seen failures.
    const length = isGray ? "long" : "short";
    if (!exceeds(this.windowsOf(!this.isSilent)[length], this.rules[length]))
      throw new InvariantError(this.part, "masked without the failures that its rule asks for", {
        timeMs: nowMs,
      });
    const isRelapse = nowMs - this.unmaskedMs < openMax;
    this.openMs = isRelapse ? Math.max(open, Math.min(2 * this.openMs, openMax)) : open;
    this.nextProbeMs = nowMs + this.openMs;
    this.beginMask(nowMs, why);
  }

  private beginMask(nowMs: number, why: string): void {
    this.masked = true;
    this.masks++;
    this.probing = false;
    this.needsProof = false;
    this.succeeded = 0;
    this.record(nowMs, "mask", "masked", why);
  }

  /**
   * Records that the part stays in use because too many others are masked. The entry is repeated after `open` at the
   * earliest.
   */
  private holdBack(nowMs: number, why: string): void {
    if (nowMs - this.heldBackMs < this.params.open) return;
    this.heldBackMs = nowMs;
    this.record(nowMs, "detect", "not masked, because too many other sets are masked", why);
  }

  private unmask(nowMs: number, why: string): void {
    this.masked = false;
    this.isMaskedByChecks = false;
    this.unmaskedMs = nowMs;
    this.rampsFromMs = nowMs;
    for (const { short, long } of [this.provingCalls, this.independentCalls]) {
      short.clear();
      long.clear();
    }
    this.record(nowMs, "unmask", "unmasked", why);
  }

  private record(atMs: number, kind: TimelineKind, what: string, why: string): void {
    this.sink?.({ atMs, kind, part: this.part, text: `${what}: ${why}`, what });
  }
}

function exceeds({ calls, failures }: CallWindow, rule: CallRule): boolean {
  return calls >= rule.minCalls && failures >= rule.failures * calls;
}

function windowOf({ window, minCalls }: CallRule, scaleK: number): CallWindow {
  return new CallWindow({ windowMs: window, atLeast: minCalls, stretchMax: scaleK });
}
