import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Refuser, RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { OPEN, SHAKE } from "../base/step.ts";
import type { Journey } from "../requests/journey.ts";
import { NOT_REFUSED } from "../requests/step-workflow.ts";

interface ComeBackOptions {
  journey: Journey;
  /** Time from the failed attempt to the next one [ms]. */
  pause: Distribution;
  /** No user returns after this time [ms]. */
  untilMs: number;
  stream: RandomStream;
}

/** Users who return after a while if a request was unsuccessful. */
export class ComeBack {
  private readonly options: ComeBackOptions;

  constructor(options: ComeBackOptions) {
    this.options = options;
  }

  /**
   * When a user returns after an unsuccessful request that ended at `atMs` [ms]; Infinity for never.
   *
   * @param share share of the users who return
   */
  againMs(atMs: number, share: number): number {
    const { pause, stream, untilMs } = this.options;
    if (!stream.chance(share)) return Number.POSITIVE_INFINITY;
    const againMs = atMs + pause.sample(stream);
    return againMs < untilMs ? againMs : Number.POSITIVE_INFINITY;
  }

  /** Starts the request of a user who returns at `againMs`. */
  begin(slot: RequestSlot, atMs: number, againMs: number): void {
    const { journey } = this.options;
    const { requests, countFromMs, tallies } = journey.parts;
    journey.sendFirstAttempt(slot, againMs, againMs - atMs);
    if (againMs >= countFromMs) tallies.counts[requests.entry(slot)]?.again(requests.step(slot));
  }
}

interface OpenLaterOptions {
  requests: RequestTable;
  comeBack: ComeBack;
  /** Requests that began before are not counted [ms]. */
  countFromMs: number;
  /** Share of the users who return each time, 0..1. */
  share: number;
}

/**
 * Users who could not open their share because the set cannot write now, and who retry after a while. All tries together are one
 * request, which ends with an answer or when the user does not return.
 */
export class OpenLater {
  private readonly options: OpenLaterOptions;

  constructor(options: OpenLaterOptions) {
    this.options = options;
  }

  /** Handles an opening that was postponed at `atMs`. Returns whether its user returns. */
  postpone(slot: RequestSlot, atMs: number): boolean {
    const { requests, comeBack, share, countFromMs } = this.options;
    const againMs = comeBack.againMs(atMs, share);
    if (!(againMs < Number.POSITIVE_INFINITY)) return false;
    // A request from the warm-up continues as a new request, so that it counts.
    const isCounted = requests.firstMs(slot) >= countFromMs;
    comeBack.begin(isCounted ? requests.comeBack(slot) : requests.takeNext(OPEN, slot), atMs, againMs);
    return true;
  }
}

interface ShakeAgainOptions {
  requests: RequestTable;
  comeBack: ComeBack;
  /** Share of users who shake again after no answer or an error page, and after a busy page, 0..1. */
  afterFailure: number;
  afterBusy: number;
}

/**
 * Users who shake again, with a new request, after a shake that failed or met a busy page. These shakes are in addition to the
 * traffic curve, which covers users who get answers.
 */
export class ShakeAgain {
  private readonly options: ShakeAgainOptions;

  constructor(options: ShakeAgainOptions) {
    this.options = options;
  }

  /** Handles a shake that ended at `atMs` without an answer. */
  ended(slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    const { requests, comeBack, afterFailure, afterBusy } = this.options;
    const againMs = comeBack.againMs(atMs, refusedBy === NOT_REFUSED ? afterFailure : afterBusy);
    if (!(againMs < Number.POSITIVE_INFINITY)) return;
    const again = requests.take(SHAKE, requests.entry(slot), requests.airPath(slot));
    requests.setMember(again, requests.member(slot));
    comeBack.begin(again, atMs, againMs);
  }
}
