import { power } from "../../kernel/power.ts";
import type { RandomStream } from "../../kernel/random.ts";

export interface ClientPolicy {
  /** How long a client waits for the answer to an attempt, by access type [ms]. */
  timeoutMs: readonly number[];
  /** Maximum number of attempts after the first. */
  retries: number;
  /** Pause before the first retry [ms]. */
  retryPause: number;
  /** Pause before the first retry after a busy page [ms]; default: retryPause. */
  busyPause?: number | undefined;
  /** Factor from one pause to the next; default 2. */
  backOff?: number | undefined;
  /** Maximum pause, before jitter [ms]; default: none. */
  retryPauseMax?: number | undefined;
  /**
   * The pause is multiplied by a random factor in (1 - jitter, 1 + jitter), so that clients do not return in step.
   */
  jitter: number;
  /** Whether a busy page is retried like silence. */
  retryWhenBusy: boolean;
  /**
   * How long before its deadline a request tells servers that work for it is useless [ms]; default: it tells them
   * nothing.
   */
  reserve?: number;
}

/** Share of the users who try again after an attempt without an answer. */
interface Persistence {
  share: number;
  stream: RandomStream;
}

/**
 * What a client does when its attempt gets no answer: it waits until the deadline, pauses, retries, and finally gives
 * up. Defaults follow the first-packet timeouts of Mars, WeChat's open-source client network library (2016).
 */
export class Client {
  private readonly policy: ClientPolicy;
  private readonly budget: RetryBudget | undefined;
  private readonly users: Persistence | undefined;

  /**
   * @param budget limits the retries of all these clients together
   * @param users share of the users who try again; default: all
   */
  constructor(policy: ClientPolicy, budget?: RetryBudget, users?: Persistence) {
    this.policy = policy;
    this.budget = budget;
    this.users = users;
  }

  /** Adds a first attempt to the retry budget. */
  countFirstAttempt(): void {
    this.budget?.earn();
  }

  /** When the client stops waiting for an attempt that was sent at attemptMs [ms]. */
  deadlineMs(attemptMs: number, access: number): number {
    return attemptMs + this.policy.timeoutMs[access];
  }

  /** Latest time at which servers may begin work for an attempt with this deadline [ms]. */
  workUntilMs(deadlineMs: number): number {
    const { reserve } = this.policy;
    return reserve === undefined ? Number.POSITIVE_INFINITY : deadlineMs - reserve;
  }

  /** Whether requests tell servers when work for them becomes useless. */
  get tellsDeadlines(): boolean {
    return this.policy.reserve !== undefined;
  }

  /** Whether to retry a request after `attempts` attempts without an answer. If so, the retry must be made. */
  triesAgain(attempts: number): boolean {
    if (attempts > this.policy.retries) return false;
    if (this.users !== undefined && !this.users.stream.chance(this.users.share)) return false;
    return this.budget?.spend() ?? true;
  }

  /**
   * Whether to retry a request after `attempts` attempts, the last of which got a busy page. If so, the retry must be
   * made.
   */
  triesAgainWhenBusy(attempts: number): boolean {
    return this.policy.retryWhenBusy && this.triesAgain(attempts);
  }

  /**
   * Pause before the next attempt of a request after `attempts` attempts [ms]. `isBusy` means that the last got a busy
   * page, not silence.
   */
  pauseMs(attempts: number, stream: RandomStream, isBusy = false): number {
    const { retryPause, busyPause = retryPause, backOff = 2, retryPauseMax, jitter } = this.policy;
    const grownMs = (isBusy ? busyPause : retryPause) * power(backOff, attempts - 1);
    const pauseMs = Math.min(grownMs, retryPauseMax ?? grownMs);
    return pauseMs * (1 + jitter * (2 * stream.uniform() - 1));
  }
}

interface RetryBudgetParams {
  /** Retries earned by each first attempt. With 0.1, retries add at most a tenth to the load in the long run. */
  share: number;
  /** Maximum number of saved retries. The budget starts full. */
  burst: number;
}

/**
 * A token bucket for retries, shared by the clients of a caller. Each first attempt adds a share of a token, and each
 * retry takes one. Without a token the request fails. This limits the total load of retries; a limit per request only
 * bounds it at that multiple.
 *
 * Source: Finagle's RetryBudget (2016), gRPC's retry throttling (A6).
 */
export class RetryBudget {
  private readonly share: number;
  private readonly burst: number;
  private tokens: number;

  constructor({ share, burst }: RetryBudgetParams) {
    if (!(share >= 0 && burst >= 0))
      throw new RangeError(`retry budget: share is ${share} and burst ${burst}, but both must be at least 0`);
    this.share = share;
    this.burst = burst;
    this.tokens = burst;
  }

  /** Adds the share of a token that a first attempt earns. */
  earn(): void {
    this.tokens = Math.min(this.burst, this.tokens + this.share);
  }

  /** Takes a token for a retry. Returns false if there is none. */
  spend(): boolean {
    // Ten times 0.1 is slightly less than 1.
    if (this.tokens < 1 - 1e-9) return false;
    this.tokens -= 1;
    return true;
  }
}
