import { wordAt } from "../schema/merge.ts";
import { type LocatedMember, locatedAt, type SourceNode } from "../text/located.ts";
import { type Clock, parseMoment } from "../units/clock.ts";
import { isQuantity } from "../units/unit.ts";

/** Length of a rate that begins after the end of a shortened run. The rate stays valid, and has no effect. */
const LATE_RATE_MS = 1000;

/**
 * Lets a `background` without `from` begin with the run, and one without `to` end with it.
 *
 * @param tree the tree after `extends` and `--set`, either of which may change the length of the run
 */
export function withWholeRun(tree: SourceNode, clock: Clock): SourceNode {
  const ofList = (list: SourceNode): SourceNode =>
    list.kind === "list" ? { ...list, items: list.items.map((item) => withPeriod(item, clock)) } : list;
  const ofCurve = (curve: SourceNode) => withChanged(curve, ofList, "background");
  return withChanged(tree, (traffic) => withChanged(traffic, ofCurve), "traffic");
}

function withPeriod(steady: SourceNode, clock: Clock): SourceNode {
  if (steady.kind !== "map") return steady;
  const fromMs = parseMoment(wordAt(steady, "from") ?? "0s", clock);
  const toMs = isQuantity(fromMs) && fromMs >= clock.lengthMs ? fromMs + LATE_RATE_MS : clock.lengthMs;
  const member = (text: string): LocatedMember => ({ keyAt: steady.at, value: locatedAt(text, steady.at) });
  const members = new Map([["from", member("0s")], ["to", member(`${toMs}ms`)], ...steady.members]);
  return { ...steady, members };
}

/** A map with a changed value at one key, or at all keys. */
function withChanged(map: SourceNode, change: (value: SourceNode) => SourceNode, only?: string): SourceNode {
  if (map.kind !== "map") return map;
  const members = [...map.members].map(
    ([key, member]) =>
      [key, (only ?? key) === key ? { ...member, value: change(member.value) } : member] as const,
  );
  return { ...map, members: new Map(members) };
}
