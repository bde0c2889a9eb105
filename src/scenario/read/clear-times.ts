import { wordAt } from "../schema/merge.ts";
import { withDoubts } from "../text/doubts.ts";
import { locatedAt, nodesIn, pathText, placeOf, type SourceNode, withValue } from "../text/located.ts";
import { type Clock, DAY_MS, isTimeOfDay, isUtcDate, parseMoment, printDateTime } from "../units/clock.ts";
import { isQuantity } from "../units/unit.ts";

/** A period that begins within this time after the start, and ends earlier, is taken for a mistake. */
const SWAPPED_MAX_MS = DAY_MS / 4;

/** Settles the times that cannot be read alone: the day of a period's ends, and a Z that contradicts `run.zone`. */
export function withClearTimes(tree: SourceNode, clock: Clock): SourceNode {
  let clear = tree;
  const inUtc: string[] = [];
  for (const [node, path] of nodesIn(tree)) {
    if (clock.aheadMs && node.kind === "scalar" && isUtcDate(node.text)) inUtc.push(pathText(tree, path));
    const end = endOnOtherDay(node, clock);
    if (end === undefined) continue;
    const date = locatedAt(printDateTime(clock.originMs + end.atMs), placeOf(node, [end.key]));
    clear = withValue(clear, [...path, end.key], date);
  }
  const doubt = (path: string) =>
    `${path}: the time ends with Z, but is read in run.zone, not in UTC. Write the time in run.zone, without Z`;
  return withDoubts(clear, inUtc.slice(0, 1).map(doubt));
}

/** The end of a period that has to move by a day, because the period would otherwise end before it begins. */
function endOnOtherDay(period: SourceNode, clock: Clock): { key: string; atMs: number } | undefined {
  const [from = "0s", to = ""] = [wordAt(period, "from"), wordAt(period, "to")];
  if (!isTimeOfDay(from) && !isTimeOfDay(to)) return undefined;
  const [fromMs, toMs] = [parseMoment(from, clock), parseMoment(to, clock)];
  if (!isQuantity(fromMs) || !isQuantity(toMs) || fromMs < toMs) return undefined;
  if (isTimeOfDay(to) && toMs + DAY_MS <= clock.lengthMs) return { key: "to", atMs: toMs + DAY_MS };
  const beganEarlier = isTimeOfDay(from) && fromMs > Math.max(clock.lengthMs, SWAPPED_MAX_MS);
  return beganEarlier ? { key: "from", atMs: fromMs - DAY_MS } : undefined;
}
