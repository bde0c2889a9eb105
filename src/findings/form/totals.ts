import { sum } from "d3-array";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { scaledCountText } from "../../result/derived/significance.ts";
import { countText, durationText, moneyText, percentText } from "../../result/number-text.ts";
import { pairText } from "../../result/parts/kinds.ts";
import { hasScaling } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { billLines } from "../../result/schema/bill.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { clip, clipMiddle } from "../../result/text/terminal-text.ts";
import { timesOf, timeText } from "../first-screen/at-servers.ts";
import { observationsOf } from "../run/impact-at-time.ts";

/** Figures of the whole run that neither a table nor the timeline has, a line each: service latency, caches, stock, money and cost. */
export const totalsOf = (result: Result): string[] => [
  ...atServers(result),
  ...cacheHits(result),
  ...(hasPackets(result) ? [...repeatedPayments(result), ...remainingErrors(result)] : itemLines(result)),
  ...staleReads(result),
  ...hedgedReads(result),
  ...billLines(result.costs, hasScaling(result)),
];

/** Writes the counts of a run with the digits that their samples carry. */
const counterAt =
  ({ k }: Result["scale"]) =>
  (count: number): string =>
    scaledCountText(count, k, countText);

/** The share of calls that the cache of each caller answered. */
function cacheHits({ series }: Result): string[] {
  const hits = Object.entries(series.parts.calls ?? {}).flatMap(([call, { hitShare, callsRps = [] }]) => {
    if (hitShare === undefined || sum(callsRps) === 0) return [];
    const share = sum(hitShare, (hit, w) => (hit ?? 0) * (callsRps[w] ?? 0)) / sum(callsRps);
    return `${percentText(share, 2)} of calls ${pairText(call)}`;
  });
  return hits.length === 0 ? [] : [`Cache hit rate: ${hits.join("; ")}`];
}

/** Latencies without the users' network, as a dashboard measures them. */
function atServers(result: Result): string[] {
  const times = stepsOf(result).flatMap((step) => {
    const half = timesOf(result, step, "p50");
    const most = timesOf(result, step, "p99");
    if (half === undefined || most === undefined) return [];
    return [`${clipMiddle(step, 24)} ${timeText(half.servers).text} / ${timeText(most.servers).text}`];
  });
  if (times.length === 0) return [];
  // The table's latencies include the failed tries before an answer.
  const isRetried = (step: Step) =>
    result.totals[step].attempts > (1 + LOSS_SHARES.few) * result.totals[step].offered;
  const of = stepsOf(result).some(isRetried) ? " of the successful attempts" : "";
  return [`Server-side p50 / p99${of}: ${times.join(", ")}`];
}

function repeatedPayments({ books, scale }: Result): string[] {
  const counted = counterAt(scale);
  const { writtenTwice = 0, takenBack = 0 } = books?.wallet ?? {};
  if (writtenTwice === 0) return [];
  return [`Payments made twice: ${counted(writtenTwice)}, of which ${counted(takenBack)} were reversed`];
}

/** The results of the scenario's own items. */
function itemLines({ items = {}, clock, scale }: Result): string[] {
  const counted = counterAt(scale);
  return Object.entries(items).flatMap(([name, of]) => {
    if (of.taken === 0) return [];
    const soldOut = of.soldOutAtMs === null ? "" : `; sold out at ${timeOfDay(clock.start, of.soldOutAtMs)}`;
    const twice = of.twice === 0 ? "" : `; ${counted(of.twice)} processed twice`;
    // The stock, and not chance, decides how much is kept of an item that sells out.
    const ofStock = of.soldOutAtMs === null ? counted : countText;
    return `Stock of ${clip(name, 40)}: ${ofStock(of.taken)} taken, ${ofStock(of.kept)} kept, ${counted(of.lapsed)} expired${soldOut}${twice}`;
  });
}

/** Errors that are left at the end of the run, in yuan and in records of each book. */
function remainingErrors({ money, books = {}, scale }: Result): string[] {
  const counted = counterAt(scale);
  const missing = Object.entries(books).flatMap(([book, of]) =>
    of.missing > 0 ? [`${book} ${counted(of.missing)}`] : [],
  );
  const excessFen = books.wallet?.excessFen ?? 0;
  const errors = [
    ...((books.wallet?.missing ?? 0) > 0 ? [`${moneyText(money.owedFen)} owed`] : []),
    ...(excessFen > 0 ? [`${moneyText(excessFen)} paid too much`] : []),
    ...(missing.length > 0 ? [`records missing: ${missing.join(", ")}`] : []),
  ];
  return errors.length > 0 ? [`Still wrong at the end: ${errors.join("; ")}`] : [];
}

function staleReads(result: Result): string[] {
  const { staleness: of, caches, scale } = result;
  const isInTimeline = observationsOf(result).some(({ kind }) => kind === "stale");
  if (of.staleReads === 0 || isInTimeline) return [];
  const age = of.ageMs.p99 === null ? "" : `; p99 of their age ${durationText(of.ageMs.p99)}`;
  // Most reads are served by caches. So the share of stale ones is far smaller than among the reads from replicas.
  const withCaches = caches ? caches.hits + caches.backupHits + caches.sharedReads + caches.databaseReads : 0;
  const reads = Math.max(withCaches, of.reads);
  return [`Stale reads: ${percentText(of.staleReads / reads)} of ${counterAt(scale)(reads)} reads${age}`];
}

function hedgedReads({ staleness: { hedgedReads: all = 0, hedgesWon = 0 }, scale }: Result): string[] {
  const counted = counterAt(scale);
  return all === 0
    ? []
    : [`Hedged reads: ${counted(all)}; the second read was faster in ${counted(hedgesWon)}`];
}
