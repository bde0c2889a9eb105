import { deviation, mean, pairs, sum } from "d3-array";
import type { Waiting } from "../../model/assembly/watch/waiting.ts";
import type { World } from "../../model/world.ts";
import type { Recovery } from "../../result/figures/figure.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { countIn, stepNumbers } from "../observe/request-outcomes.ts";
import type { DisturbanceTimes } from "../run-options.ts";
import { isBad, longestPeriodMs, restorationMs, STRETCH_S, searchSteadyMs, steadyMs } from "./recovered.ts";

const SECOND_MS = 1000;
const STRETCH_MS = STRETCH_S * SECOND_MS;
/** The normal state is the mean of this number of stretches before the disturbance. It is compared with the same number before these. */
const BEFORE = 4;
/** A system that answers a smaller share is not healthy before the disturbance. */
const WELL = 0.95;
/** After recovery, the answered share may be lower than normal by `FEWER`, and `MORE` times as many requests may be in flight. */
const FEWER = 0.01;
const MORE = 2;
/** Number of failures that a rare kind of request may have had before by chance, without showing one. */
const RARE = 3;
/** A backlog, or slightly fewer answers, count only if they last for this number of stretches, because busy parts vary. */
const LASTING = 6;
/** The trend compares two periods of this length [ms], or of the scenario's longest period if that is longer. */
const HALF_MS = 60 * SECOND_MS;
/** Without a clear growth, it compares periods of this length [ms]. */
const LONG_MS = 300 * SECOND_MS;
/** Standard deviations that none of some hundred stretches exceeds by chance. */
const SIGMAS = 4.5;
/** A backlog counts as smaller only if it has shrunk by this share. */
const LESS = 0.01;
/** A backlog counts as larger only if it has grown by this share. */
const MORE_BY = 0.1;
/** A backlog grows clearly if it is this many times as large at the end of both periods. */
const CLEARLY = 1.25;
/** A kind of request is dead only if this many of them failed in a period. */
const DEAD_MIN = 100;

/** Measurements of a stretch: requests that arrived and ended, and at its end the requests in flight and other waiting work. */
interface StretchCounts {
  readonly requests: { offered: number; answered: number; ended: number; underWay: number };
  /** Each kind of request by itself, because the loss of a rare kind does not show in the sum; then its full answers among all answers. */
  readonly kinds: readonly Outcomes[];
  /** Messages that were published. */
  readonly messages: Outcomes;
  readonly waiting: Waiting;
}

/** Requests that ended, and those among them with an answer. A message counts as answered unless it was dropped or given up. */
interface Outcomes {
  answered: number;
  ended: number;
}

/**
 * Watches whether a system recovers from a disturbance by itself, while its traffic stays the same. `recovered.ts` has the definition. The system
 * stays down if neither the answered share rises nor any backlog shrinks, or if it fails again and again. A backlog that shrinks is watched
 * until it is gone.
 */
export class RecoveryWatch {
  /** The outcome, once it is known. */
  found: Recovery | undefined;
  private readonly disturbance: DisturbanceTimes;
  private readonly seen: StretchCounts[] = [];
  /** The normal state: the mean of the stretches before the disturbance. */
  private usual: StretchCounts | undefined;
  /** Messages until the end of the last stretch. */
  private messages: Outcomes = { answered: 0, ended: 0 };
  private lastMs = Number.NEGATIVE_INFINITY;
  /** Ends of the last stretches that were worse than normal, and that were not. */
  private badMs: number;
  private goodMs: number;
  /** End of the last bad stretch that belongs to the disturbance. */
  private recoveredMs: number;
  /** For each stretch since the disturbance, whether it was worse than normal. */
  private readonly isBadAt: boolean[] = [];
  /** Number of stretches in a row that were slightly worse than normal. */
  private worse = LASTING;

  constructor(disturbance: DisturbanceTimes) {
    this.disturbance = disturbance;
    this.badMs = disturbance.overMs;
    this.goodMs = disturbance.overMs;
    this.recoveredMs = disturbance.overMs;
  }

  /** Measures the end of each stretch. Returns a reason to end the run once the outcome is known. */
  look(world: World): string | undefined {
    const { disturbance, seen } = this;
    const endMs = world.nowMs;
    if (endMs < this.lastMs + STRETCH_MS) return undefined;
    this.lastMs = endMs;
    const now = { ...countStretch(world, disturbance), messages: this.messagesSinceLastCheck(world) };
    if (endMs <= disturbance.atMs) {
      seen.push(now);
      return undefined;
    }
    if (this.usual === undefined) {
      this.usual = meanStretch(seen.slice(-BEFORE));
      const earlier = meanStretch(seen.slice(-2 * BEFORE, -BEFORE));
      if (!isWell(this.usual, earlier) || grows(seen.slice(-2 * BEFORE), "messages"))
        return this.end("unwell");
      seen.length = 0;
    }
    if (endMs - STRETCH_MS < disturbance.overMs) return undefined;
    seen.push(now);
    const isWaiting = hasBacklog(now, this.usual) || hasStuckClients(now, this.usual);
    this.worse = isWaiting || !isAnswered(now, this.usual, 1) ? this.worse + 1 : 0;
    const isWorse = this.worse >= LASTING || !isAnswered(now, this.usual, MORE);
    this.isBadAt.push(isWorse);
    // Near its capacity, a system has a single bad stretch now and then. After a long calm, that is not due to the disturbance.
    const isStray = endMs - this.badMs > searchSteadyMs(world.params.scenario);
    if (isWorse && !isStray) this.recoveredMs = endMs;
    if (isWorse) this.badMs = endMs;
    else this.goodMs = endMs;
    if (endMs - this.badMs >= disturbance.steadyMs)
      return this.end("back", this.recoveredMs - disturbance.overMs);
    return this.isDown(world.params.scenario, this.usual) ? this.end("down") : undefined;
  }

  private messagesSinceLastCheck(world: World): Outcomes {
    const before = this.messages;
    this.messages = messagesIn(world);
    return { answered: this.messages.answered - before.answered, ended: this.messages.ended - before.ended };
  }

  private isDown(scenario: Scenario, usual: StretchCounts): boolean {
    const { seen, lastMs, goodMs, disturbance } = this;
    if (lastMs <= disturbance.overMs + restorationMs(scenario) + HALF_MS) return false;
    const longestMs = longestPeriodMs(scenario);
    const trendOver = (periodMs: number) => {
      const stretches = Math.ceil(periodMs / STRETCH_MS);
      const before = meanStretch(seen.slice(-2 * stretches, -stretches));
      return trendOf(before, meanStretch(seen.slice(-stretches)), usual, stretches);
    };
    const brokenMs = lastMs - goodMs;
    const halfMs = Math.max(HALF_MS, longestMs);
    if (brokenMs > 2 * halfMs && trendOver(halfMs) === "none") {
      if (isGrowing(seen.slice(-Math.ceil((2 * halfMs) / STRETCH_MS)), usual)) return true;
    }
    if (this.isHopeless(scenario, usual, halfMs)) return true;
    // Near its capacity a system recovers so slowly that only long periods show it. They are compared once each.
    const longMs = STRETCH_MS * Math.ceil(Math.max(LONG_MS, longestMs) / STRETCH_MS);
    if (brokenMs >= 2 * longMs && brokenMs % longMs < STRETCH_MS && trendOver(longMs) !== "better")
      return true;
    // A system that fails in each of two periods has not recovered in between.
    const periodMs = steadyMs(scenario) / 3;
    const stretches = Math.ceil(periodMs / STRETCH_MS);
    const before = this.isBadAt.slice(-2 * stretches, -stretches);
    const now = this.isBadAt.slice(-stretches);
    const isFailingAgain = before.includes(true) && now.includes(true);
    return lastMs - disturbance.overMs >= 3 * periodMs && isFailingAgain && trendOver(periodMs) !== "better";
  }

  /** Whether a kind of request has had no answer for two periods, no timeout is pending, and no backlog drains in time. */
  private isHopeless(scenario: Scenario, usual: StretchCounts, periodMs: number): boolean {
    const { hopelessMs } = this.disturbance;
    if (hopelessMs === undefined) return false;
    const timeoutsMs = callTimeoutsOf(scenario).filter((ms) => ms < hopelessMs);
    if (this.lastMs - this.goodMs <= 2 * Math.max(periodMs, ...timeoutsMs)) return false;
    const stretches = Math.ceil(periodMs / STRETCH_MS);
    const before = meanStretch(this.seen.slice(-2 * stretches, -stretches));
    const now = meanStretch(this.seen.slice(-stretches));
    // Every second entry of `kinds` counts full answers, not requests.
    const isDead = ({ answered, ended }: Outcomes, i: number) =>
      i % 2 === 0 && ended * stretches >= DEAD_MIN && answered <= FEWER * ended;
    const drains = (kind: keyof Waiting) =>
      ((before.waiting[kind] - now.waiting[kind]) * hopelessMs) / periodMs > now.waiting[kind];
    return now.kinds.some(isDead) && !backlogs(before, usual).some(drains);
  }

  private end(how: Recovery["how"], afterMs: number | null = null): string {
    this.found = { how, afterMs };
    return "it ended early, because the outcome of the recovery was known";
  }
}

/** The timeouts after which blocked calls free their threads [ms]. */
const callTimeoutsOf = ({ partners = {}, services = {} }: Scenario): number[] =>
  [
    ...Object.values(partners).map(({ timeout }) => timeout),
    ...Object.values(services).flatMap(({ calls }) =>
      Object.values(calls).flatMap((terms) => [terms?.timeout, terms?.connectTimeout, terms?.poolTimeout]),
    ),
  ].filter((ms) => ms !== undefined);

/** Measurements at the end of a stretch. */
function countStretch(world: World, disturbance: DisturbanceTimes): Omit<StretchCounts, "messages"> {
  // Counts that are updated lazily are brought up to date.
  for (const edge of world.edges) edge.catchUp();
  const counts = world.edges.flatMap(({ tallies }) => tallies.countsOf());
  const steps = stepNumbers(disturbance.steps ?? "core", world);
  const since = (fromMs: number) => countIn(counts, steps, { fromMs, toMs: world.nowMs });
  const all = since(0);
  const requests = { ...since(Math.max(0, world.nowMs - STRETCH_MS)), underWay: all.offered - all.ended };
  const stretch = { fromMs: Math.max(0, world.nowMs - STRETCH_MS), toMs: world.nowMs };
  const kinds = stepNumbers("whole", world).flatMap((step) => {
    const { answered, degraded, ended } = countIn(counts, [step], stretch);
    return [
      { answered, ended },
      { answered: answered - degraded, ended: answered },
    ];
  });
  return { requests, kinds, waiting: world.waiting };
}

/** A full queue that drops messages has no growing backlog, so they count like unanswered requests. */
function messagesIn({ idcs }: World): Outcomes {
  const queues = idcs.flatMap(({ cells }) =>
    cells.flatMap(({ parts }) => parts.office.books.map(({ queue }) => queue)),
  );
  const ended = sum(queues, ({ published }) => published);
  return { answered: ended - sum(queues, ({ lost, dead }) => lost + dead), ended };
}

/** Whether a system was healthy before the disturbance: it answered nearly all requests, and no queue grew. */
function isWell({ requests, messages }: StretchCounts, earlier: StretchCounts): boolean {
  const { underWay, offered } = requests;
  const isFailing = ({ answered, ended }: Outcomes) =>
    isBad(answered + chanceOf((1 - WELL) * ended * BEFORE) / BEFORE, ended, WELL);
  if (isFailing(requests) || isFailing(messages)) return false;
  return underWay <= MORE * earlier.requests.underWay + slackOf(underWay, offered);
}

/**
 * Whether as many requests are answered as before the disturbance.
 *
 * @param times factor by which more requests may fail than before
 */
function isAnswered({ kinds, messages }: StretchCounts, usual: StretchCounts, times: number): boolean {
  return [...kinds, messages].every(({ answered, ended }, i) => {
    const before = [...usual.kinds, usual.messages][i] ?? { answered: 0, ended: 0 };
    const failing = (before.ended - before.answered + RARE / BEFORE) / before.ended;
    const allowed = times * failing + FEWER;
    return !isBad(answered + chanceOf(allowed * ended), ended, 1 - allowed);
  });
}

/** Whether many more requests or messages wait than before the disturbance. */
function hasBacklog(
  { requests: { underWay, offered }, waiting }: StretchCounts,
  usual: StretchCounts,
): boolean {
  const isMore = (now: number, before: number) => now > MORE * before + slackOf(before, offered);
  return isMore(underWay, usual.requests.underWay) || isMore(waiting.messages, usual.waiting.messages);
}

/** Closed clients that wait for a lost answer send nothing, so nothing fails, and a few of them make no backlog. */
const hasStuckClients = ({ requests }: StretchCounts, { requests: usual }: StretchCounts): boolean =>
  CLEARLY * requests.offered < usual.offered && requests.underWay > MORE * usual.underWay;

/** An upper limit for the random variation of a count. */
const chanceOf = (count: number): number => SIGMAS * Math.sqrt(Math.max(0, count));

/** How many more requests may wait: the random variation, and those that arrive in 50 ms. */
const slackOf = (waiting: number, offered: number): number =>
  chanceOf(waiting) + (0.05 * offered) / STRETCH_S + 3;

/** Kinds of work of which more waits than normal. */
const backlogs = (now: StretchCounts, usual: StretchCounts): (keyof Waiting)[] =>
  (Object.keys(now.waiting) as (keyof Waiting)[]).filter(
    (kind) => now.waiting[kind] > MORE * usual.waiting[kind] + chanceOf(usual.waiting[kind]) + 3,
  );

/**
 * The trend of a recovery. It is "better" if the answered share rises, or if some backlog above its normal size shrinks and none grows. It
 * is "unclear" if some shrink and others grow, otherwise "none".
 *
 * @param stretches number of stretches of which `before` and `now` are the means
 */
function trendOf(
  before: StretchCounts,
  now: StretchCounts,
  usual: StretchCounts,
  stretches: number,
): "better" | "unclear" | "none" {
  const shareOf = ({ requests: { answered, ended } }: StretchCounts) => answered / Math.max(1, ended);
  const kinds = backlogs(before, usual);
  const changes = kinds.map((kind) => {
    const was = before.waiting[kind];
    const change = now.waiting[kind] - was;
    const least = (change < 0 ? LESS : MORE_BY) * was + chanceOf(was / stretches);
    return Math.abs(change) > least ? change : 0;
  });
  const isLess = changes.some((change) => change < 0);
  const isMore = changes.some((change) => change > 0);
  const rise = shareOf(now) - shareOf(before);
  if (rise <= FEWER && !isLess) return "none";
  return rise > FEWER || !isMore ? "better" : "unclear";
}

/** Whether some backlog grows clearly, and by more than chance explains. */
function isGrowing(seen: readonly StretchCounts[], usual: StretchCounts): boolean {
  const [first] = seen;
  return first !== undefined && backlogs(first, usual).some((kind) => grows(seen, kind));
}

function grows(seen: readonly StretchCounts[], kind: keyof Waiting): boolean {
  const counts = seen.map(({ waiting }) => waiting[kind]);
  if ((counts.at(-1) ?? 0) < CLEARLY * (counts[0] ?? 0)) return false;
  const steps = pairs(counts, (before, after) => after - before);
  return (mean(steps) ?? 0) * Math.sqrt(steps.length) > SIGMAS * (deviation(steps) ?? 0);
}

/** The mean of one or more stretches. */
function meanStretch(all: readonly StretchCounts[]): StretchCounts {
  return {
    requests: meanOf(all.map((stretch) => stretch.requests)),
    kinds: (all[0]?.kinds ?? []).map((_, i) =>
      meanOf(all.map(({ kinds }) => kinds[i] ?? { answered: 0, ended: 0 })),
    ),
    messages: meanOf(all.map((stretch) => stretch.messages)),
    waiting: meanOf(all.map((stretch) => stretch.waiting)),
  };
}

function meanOf<Counts extends object>(all: readonly Counts[]): Counts {
  const keys = Object.keys(all[0] ?? {}) as (keyof Counts)[];
  const mean = (key: keyof Counts) => all.reduce((sum, counts) => sum + Number(counts[key]), 0) / all.length;
  return Object.fromEntries(keys.map((key) => [key, mean(key)])) as Counts;
}
