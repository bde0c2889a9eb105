/** Evidence is the logarithm of a likelihood ratio. Chance reaches `refutes` about once in 10,000 calls. */
const SMALL = { ratio: 1.1, refutes: 5 };
const MEDIUM = { ratio: 1.4, refutes: 6.5 };
const LARGE = [
  { ratio: 2.5, refutes: 8 },
  { ratio: 8, refutes: 9 },
];
/** A refuted expectation keeps at most `kept` evidence against it, and holds again below `restores`. A mere suspicion has `suspected`. */
const EVIDENCE = { kept: 2, suspected: 1.4, restores: 0.7 };

/** Two cumulative sums (Page 1954): the evidence that calls come `ratio` times as often as expected, and that many times more rarely. */
class RateTest {
  isRefuted = false;
  private higher = -0;
  private lower = -0;
  private readonly ratio: number;
  private readonly logRatio: number;
  private readonly refutes: number;

  constructor({ ratio, refutes }: typeof SMALL) {
    this.ratio = ratio;
    this.logRatio = Math.log(ratio);
    this.refutes = refutes;
  }

  add(calls: number, expected: number): void {
    this.higher = Math.max(0, this.higher + calls * this.logRatio - expected * (this.ratio - 1));
    this.lower = Math.max(0, this.lower - calls * this.logRatio + expected * (1 - 1 / this.ratio));
    this.isRefuted ||= Math.max(this.higher, this.lower) >= this.refutes;
    if (!this.isRefuted) return;
    this.higher = Math.min(EVIDENCE.kept, this.higher);
    this.lower = Math.min(EVIDENCE.kept, this.lower);
    // Both sums count, because a rate that was too low may now be too high.
    this.isRefuted = this.higher + this.lower >= EVIDENCE.restores;
  }

  /** Adds evidence from elsewhere, in both directions. */
  refute(evidence: number): void {
    this.isRefuted = true;
    this.higher = Math.max(this.higher, evidence / 2);
    this.lower = Math.max(this.lower, evidence / 2);
  }

  forget(): void {
    this.isRefuted = false;
    this.higher = 0;
    this.lower = 0;
  }
}

/**
 * Whether the simulated calls of a flow agree with the rate that the traffic predicts. A large difference shows after a few calls, and a small
 * one after hundreds.
 */
export class Expectation {
  /** The time of the last test [ms], and the calls since then. */
  testedMs: number;
  calls = 0;
  private readonly small = new RateTest(SMALL);
  private readonly medium = new RateTest(MEDIUM);
  private readonly large = LARGE.map((terms) => new RateTest(terms));

  constructor(nowMs: number) {
    this.testedMs = nowMs;
  }

  get holds(): boolean {
    return !this.small.isRefuted && !this.medium.isRefuted;
  }

  count(): void {
    this.calls++;
  }

  /** Compares the calls since the last test with the expected ones. @param together the calls that come together, and count as one */
  test(nowMs: number, expectedCalls: number, together: number): void {
    const { small, medium, large } = this;
    const calls = this.calls / together;
    const expected = expectedCalls / together;
    this.testedMs = nowMs;
    this.calls = 0;
    // A short, large difference would take hundreds of calls to leave these sums.
    if (!medium.isRefuted) small.add(calls, expected);
    medium.add(calls, expected);
    for (let i = 0; i < large.length; i++) {
      large[i].add(calls, expected);
      if (!large[i].isRefuted) continue;
      large[i].forget();
      medium.refute(EVIDENCE.kept);
    }
  }

  /** A burst may come now. The count decides for a few calls, and longer if it shows one. */
  suspect(): void {
    this.medium.refute(EVIDENCE.suspected);
  }

  /** Further calls may come now, however few. The count decides until it has ruled them out. */
  doubt(): void {
    this.small.refute(EVIDENCE.kept);
  }
}
