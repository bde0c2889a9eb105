import type { RandomStream } from "../../kernel/random.ts";

/** How a call has ended, in the terms of its detector. All outcomes but this one are *bad*. */
export const GOOD = 0;

/** Simulated calls from which the share of bad outcomes is estimated, at most. */
const CALLS_MAX = 1024;
/** A share is trusted from this many calls, or from fewer if all were bad. */
const CALLS_MIN = { mixed: 8, allBad: 4 };
/** The latest calls differ from the earlier ones if the G-test exceeds this, which chance does about once in 5,000 tests. */
const G_OF_CHANGE = 14;
const TESTED_CALLS = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256];
/** Good calls are tested this often between two bad ones, on average. Only a long row of them shows a change. */
const TESTS_BETWEEN_BAD = 4;
/**
 * The G-test from which calls are better or worse than a share. Chance reaches these once in 700 and in 250,000 tests. Forty sets make many
 * tests, and a set that looks worse by chance would be masked.
 */
const G_OF_DIFFERENCE = { better: 9, worse: 20 };
/** A share that may exceed a threshold only by chance is lowered to this part of the threshold. */
const BELOW_THRESHOLD = 0.9;

/** The log-likelihood of a number of bad calls, if each call is bad with the chance `share`. */
function likelihoodOf(bad: number, calls: number, share = bad / calls): number {
  const good = calls - bad;
  return (bad === 0 ? 0 : bad * Math.log(share)) + (good === 0 ? 0 : good * Math.log1p(-share));
}

/** The outcomes of simulated calls since a test last found a change in them. */
export class Outcomes {
  /** Whether the bad outcomes may belong to an overload that a detector has ended since. The next bad outcome ends the doubt. */
  isInDoubt = false;
  /** The numbers of the first call since the change, and of the next call. */
  private first = 0;
  private count = 0;
  /** Two rings. By the number of a call: the bad calls before it. By the number of a bad call: its outcome. */
  private readonly badBefore = new Int32Array(CALLS_MAX + 1);
  private readonly badOutcomes = new Uint8Array(CALLS_MAX);

  private get calls(): number {
    return this.count - this.first;
  }

  private get allBad(): number {
    return this.badBefore[this.count % (CALLS_MAX + 1)];
  }

  private badFrom(call: number): number {
    return this.allBad - this.badBefore[call % (CALLS_MAX + 1)];
  }

  get badShare(): number {
    return this.count === 0 ? 0 : this.badFrom(this.first) / this.calls;
  }

  get isTrusted(): boolean {
    const { badShare } = this;
    if (badShare === 0) return true;
    return !this.isInDoubt && this.calls >= (badShare === 1 ? CALLS_MIN.allBad : CALLS_MIN.mixed);
  }

  /**
   * The share of bad calls, but below each threshold that it exceeds by less than a standard error. A detector that trips by chance stays
   * open for long, while a late one trips as soon as more calls are known.
   *
   * @param thresholds undefined for a detector that counts failures, because any share can trip it
   */
  provenShare(thresholds: readonly number[] | undefined): number {
    const { badShare } = this;
    const leastShare = Math.max(0, badShare - Math.sqrt((badShare * (1 - badShare)) / this.calls));
    if (thresholds === undefined) return leastShare;
    let share = badShare;
    for (let i = 0; i < thresholds.length; i++)
      if (leastShare < thresholds[i]) share = Math.min(share, BELOW_THRESHOLD * thresholds[i]);
    return share;
  }

  /** Whether chance cannot explain these outcomes, if each call is bad with the chance `share`. */
  differsFrom(share: number): boolean {
    const { calls, badShare } = this;
    if (badShare === share) return false;
    const bad = this.badFrom(this.first);
    const g = 2 * (likelihoodOf(bad, calls) - likelihoodOf(bad, calls, share));
    return g > (badShare < share ? G_OF_DIFFERENCE.better : G_OF_DIFFERENCE.worse);
  }

  drawBad(random: RandomStream): number {
    return this.badOutcomes[(this.allBad - 1 - random.integer(this.badFrom(this.first))) % CALLS_MAX];
  }

  add(outcome: number): void {
    let { allBad } = this;
    if (outcome !== GOOD) {
      this.badOutcomes[allBad++ % CALLS_MAX] = outcome;
      this.isInDoubt = false;
    }
    this.badBefore[++this.count % (CALLS_MAX + 1)] = allBad;
    this.first = Math.max(this.first, this.count - CALLS_MAX);
    const { badShare } = this;
    if (badShare === 0 || badShare === 1) return;
    if (outcome !== GOOD || this.count % Math.ceil(1 / badShare / TESTS_BETWEEN_BAD) === 0)
      this.forgetBeforeChange();
  }

  private forgetBeforeChange(): void {
    const { calls } = this;
    const bad = this.badFrom(this.first);
    const ofAll = likelihoodOf(bad, calls);
    let greatest = G_OF_CHANGE;
    for (let i = 0; i < TESTED_CALLS.length && TESTED_CALLS[i] < calls; i++) {
      const latest = TESTED_CALLS[i];
      const badLatest = this.badFrom(this.count - latest);
      // A rare failure is no change.
      if (badLatest === 1 && latest < calls / bad) continue;
      const g = 2 * (likelihoodOf(badLatest, latest) + likelihoodOf(bad - badLatest, calls - latest) - ofAll);
      if (g <= greatest) continue;
      greatest = g;
      this.first = this.count - latest;
    }
  }
}
