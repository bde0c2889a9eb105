/** What a run with a failure loses beyond its baseline. */
import { sum } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { FinishedRun } from "./runs.ts";

/** Simulated requests that began in some time, and those without a good answer. */
interface Outcomes {
  readonly all: number;
  readonly lost: number;
}

export function outcomesIn({ replication }: FinishedRun, counter: string, span: Span): Outcomes {
  const { parts = [], fromMs = 0, sliceMs = 1 } = replication.budgets.find(({ id }) => id === counter) ?? {};
  const seconds = (parts[0]?.slices ?? [])
    .slice((span.fromMs - fromMs) / sliceMs, (span.toMs - fromMs) / sliceMs)
    .filter((second) => second.kind === "ratio");
  return { all: sum(seconds, ({ whole }) => whole), lost: sum(seconds, ({ whole, part }) => whole - part) };
}

const lostShare = ({ all, lost }: Outcomes): number => (all === 0 ? 0 : lost / all);

export const lostShareOfAll = (steps: readonly Outcomes[]): number =>
  lostShare({ all: sum(steps, ({ all }) => all), lost: sum(steps, ({ lost }) => lost) });

/** Fewer simulated requests than this are chance, unless they are at least half of all. */
export const REQUESTS_MIN = 3;
/** Closed clients may send this many fewer requests by chance, or this share. */
const UNSENT_MAX = { requests: 7, share: 0.1 };

/** Closed clients that wait for ever send nothing that could fail. So the requests that they do not send count as lost. */
export function unsentShare(now: Outcomes, usual: Outcomes): number {
  const unsent = beyondChance(usual.all, now.all, 1);
  return unsent > Math.max(UNSENT_MAX.requests, UNSENT_MAX.share * usual.all) ? unsent / usual.all : 0;
}

/** The share that is lost beyond the usual share. */
export function moreLost(now: Outcomes, usual: Outcomes): number {
  const more = beyondChance(now.lost, lostShare(usual) * now.all, 1);
  return more > 0 && more >= Math.min(REQUESTS_MIN, now.all / 2) ? more / now.all : 0;
}

/** How much larger a count at scale 1/k is than usual; 0 within three standard deviations of their difference. */
export const beyondChance = (count: number, usual: number, k: number): number =>
  count - usual > 3 * Math.sqrt(2 * k * usual) ? count - usual : 0;

type Book = NonNullable<Result["books"]>[string];

export const inBooks = ({ books = {} }: Result, countOf: (book: Book) => number): number =>
  sum(Object.values(books), countOf);

/** A dead letter whose record reconciliation has written is not lost. */
export const lostRecords = ({ dead, lost, owed, written }: Book): number =>
  Math.max(0, Math.min(dead + lost, owed - written));
