import { mean } from "d3-array";
import { billLines } from "../../result/bill.ts";
import { timeOfDay } from "../../result/clock-text.ts";
import { LOSS_SHARES } from "../../result/losses.ts";
import { plainText } from "../../result/message.ts";
import { countText, durationText, moneyText, percentText, rateText } from "../../result/number-text.ts";
import { hasScaling } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { scaledCountText } from "../../result/significance.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { clip, clipMiddle } from "../../result/terminal-text.ts";
import { perSecond } from "../findings/count-text.ts";
import { timesOf, timeText } from "../first/at-servers.ts";
import { peakOf } from "../first/peak.ts";

/** Figures of the whole run that are no harm, a line each: latency at the servers, caches, money, stock and cost. */
export const totalsOf = (result: Result): string[] => [
  ...atServers(result),
  ...cacheHits(result),
  ...(hasPackets(result)
    ? [...load(result), ...moneyLines(result), ...remainingErrors(result)]
    : ownLines(result)),
  ...staleness(result),
  ...billLines(result.costs, hasScaling(result)),
];

/** Writes the counts of a run with the digits that their samples carry. */
const counterAt =
  ({ k }: Result["scale"]) =>
  (count: number): string =>
    scaledCountText(count, k, countText);

/** The share of calls that the cache of each caller answered. */
function cacheHits({ series }: Result): string[] {
  const hits = Object.entries(series.parts.calls ?? {}).flatMap(([call, { hitShare = [] }]) => {
    const share = mean(hitShare);
    return share === undefined ? [] : `${call} ${percentText(share, 2)}`;
  });
  return hits.length === 0 ? [] : [`Cache hits (mean over time): ${hits.join("; ")}`];
}

/** Latencies without the users' network, as a dashboard measures them. */
function atServers(result: Result): string[] {
  const times = stepsOf(result).flatMap((step) => {
    const [half, most] = [timesOf(result, step, "p50"), timesOf(result, step, "p99")];
    if (half === undefined || most === undefined) return [];
    return [`${clipMiddle(step, 24)} ${timeText(half.servers).text}, ${timeText(most.servers).text}`];
  });
  if (times.length === 0) return [];
  // The table's latencies include the failed tries before an answer.
  const isRetried = (step: Step) =>
    result.totals[step].attempts > (1 + LOSS_SHARES.few) * result.totals[step].offered;
  const of = stepsOf(result).some(isRetried) ? " without failed tries" : "";
  return [`Server-side latency (p50, p99)${of}: ${times.join("; ")}`];
}

function moneyLines({ money, books, headline: of, clock, scale }: Result): string[] {
  const counted = counterAt(scale);
  const packets = `${counted(of.packetsWon)} won, ${counted(of.packetsSent)} sent, ${counted(of.packetsReceived)} received`;
  const right =
    money.rightAgainAtMs === null
      ? "not right by the end"
      : money.rightAgainAtMs === 0
        ? "right all the time"
        : `right again at ${timeOfDay(clock.start, money.rightAgainAtMs)}`;
  const credits = `late ${counted(money.lateCredits)}, missing ${counted(money.missingCredits)}, repaired ${counted(money.repaired)}`;
  const { writtenTwice = 0, takenBack = 0 } = books?.wallet ?? {};
  const twice =
    writtenTwice === 0 ? "" : `; ${counted(writtenTwice)} paid twice, ${counted(takenBack)} taken back`;
  // Packets are counted without the warm-up, but the ledger includes it.
  const openedFen = money.openedFen - (money.warmUpFen ?? 0);
  return [`Packets: ${packets}; ${moneyText(openedFen)} opened`, `Money: ${right}; ${credits}${twice}`];
}

/** The results of the scenario's own items, and of the messages in its queues. */
function ownLines(result: Result): string[] {
  const { items = {}, books = {}, clock } = result;
  const counted = counterAt(result.scale);
  const ofItems = Object.entries(items).flatMap(([name, of]) => {
    if (of.taken === 0) return [];
    const soldOut = of.soldOutAtMs === null ? "" : `; sold out at ${timeOfDay(clock.start, of.soldOutAtMs)}`;
    const twice = of.twice === 0 ? "" : `; ${counted(of.twice)} done twice`;
    // The stock, and not chance, decides how much is kept of an item that sells out.
    const ofStock = of.soldOutAtMs === null ? counted : countText;
    return [
      `${name}: ${ofStock(of.taken)} taken, ${ofStock(of.kept)} kept, ${counted(of.lapsed)} lapsed${soldOut}${twice}`,
    ];
  });
  const ofQueues = Object.entries(books).flatMap(([name, of]) => {
    return of.published === 0
      ? []
      : [
          `${name}: ${counted(of.published)} messages, ${counted(of.late)} late, ${counted(of.missing)} missing`,
        ];
  });
  return [...ofItems, ...ofQueues].map((line) => clip(line));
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
    ...(missing.length > 0 ? [`missing: ${missing.join(", ")}`] : []),
  ];
  return errors.length > 0 ? [clip(`Still wrong: ${errors.join("; ")}`)] : [];
}

function load(result: Result): string[] {
  const { headline: of, clock, scale } = result;
  if (of.shakes === 0) return [];
  const counted = counterAt(scale);
  const { rate, fromMs } = peakOf(result, "shake");
  const peak = `${plainText([perSecond(rate)])} a second at ${timeOfDay(clock.start, fromMs)}`;
  const lines = [`${counted(of.shakes)} shakes, peak ${peak}, best minute ${counted(of.bestMinute)}`];
  const { mean, min, max } = of.accessLoadRps;
  if (mean !== null && min !== null && max !== null)
    lines.push(
      `Access servers in the busiest second: ${rateText(mean)} each (${rateText(min)} to ${rateText(max)})`,
    );
  return lines;
}

function staleness({ staleness: of, caches, scale }: Result): string[] {
  const counted = counterAt(scale);
  const { hedgedReads = 0, hedgesWon = 0 } = of;
  const hedged =
    hedgedReads === 0 ? [] : [`Hedged reads: ${counted(hedgedReads)},  ${counted(hedgesWon)} won`];
  if (of.staleReads === 0) return hedged;
  const age = of.ageMs.p99 === null ? "" : `, p99 ${durationText(of.ageMs.p99)} old`;
  // Most pages come from caches. So the share of stale pages is far smaller than the share of stale reads from copies.
  const pages =
    caches === undefined
      ? of.reads
      : caches.hits + caches.backupHits + caches.sharedReads + caches.databaseReads;
  return [
    `Stale pages: ${percentText(of.staleReads / Math.max(pages, of.reads))} of ${counted(Math.max(pages, of.reads))}${age}`,
    ...hedged,
  ];
}
