import type { SetIndex } from "../base/numbers.ts";
import { GOOD } from "../overload/outcomes.ts";
import { type Hearing, UnseenCalls, type UnseenTerms } from "../overload/unseen-calls.ts";
import type { Health, HealthParams } from "./health.ts";

export interface UnseenSetTerms extends UnseenTerms {
  /** The real calls that a reported call stands for. */
  readonly k: number;
  /** By set: when a fault first hits it [ms]. */
  readonly hitMs: readonly number[];
}

/** Outcomes of calls, beside `GOOD`. */
const SLOW = 1;
const FAILED = 2;

export const outcomeOfCall = (ok: boolean, slow: boolean): number => (ok ? (slow ? SLOW : GOOD) : FAILED);

/**
 * The unseen calls of one kind to a region's sets: see `Health.report`. Sets pool their evidence until a fault hits them, because a few
 * simulated calls of one set could fail by chance.
 */
export class UnseenSetCalls implements Hearing<Health> {
  readonly thresholds: readonly number[];
  private readonly terms: UnseenSetTerms;
  private readonly proves: boolean;
  private readonly isNew: boolean;
  private readonly family: UnseenCalls;
  private readonly sets: { readonly unseen: UnseenCalls; readonly detectors: readonly Health[] }[] = [];
  private nowMs = -0;

  constructor(terms: UnseenSetTerms, { failures, gray }: HealthParams, proves: boolean, isNew: boolean) {
    this.terms = terms;
    this.thresholds = [failures, gray.failures];
    this.proves = proves;
    this.isNew = isNew;
    this.family = new UnseenCalls(terms);
  }

  /** A simulated call to a set has ended, and its `health` knows that. */
  ended(set: SetIndex, health: Health, outcome: number, calledMs: number, nowMs: number): void {
    const { terms } = this;
    this.sets[set] ??= { unseen: new UnseenCalls(terms), detectors: [health] };
    const { unseen, detectors } = this.sets[set];
    // A masked set counts only probes, and these stand for themselves.
    const isMasked = health.isMasked || health.wasMaskedAt(calledMs);
    const isHit = nowMs >= terms.hitMs[set];
    const family = isMasked || isHit ? undefined : this.family;
    const isDue = unseen.learn(outcome, calledMs, nowMs, isMasked ? 0 : terms.k - 1, family);
    this.nowMs = nowMs;
    // A set that hangs has an empty window, so its first timeouts mask it. Otherwise the window's other calls outweigh a failure by chance.
    if (isDue || (isHit && outcome === FAILED && unseen.areAllBad)) unseen.tell(detectors, this);
  }

  hear(health: Health, outcome: number, calls: number): boolean {
    if (!health.isMasked)
      health.report(outcome !== FAILED, outcome === SLOW, this.nowMs, this.proves, this.isNew, calls);
    return !health.isMasked;
  }

  /** Whether nothing shows that a set's calls differ from those of the other sets. */
  isPooled(set: SetIndex): boolean {
    return this.sets[set]?.unseen.isPooled ?? true;
  }

  /** A set was masked or unmasked. */
  changed(set: SetIndex): void {
    this.sets[set]?.unseen.doubt();
  }
}
