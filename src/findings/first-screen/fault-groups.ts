import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { ownFaultName } from "../../result/json/older-members.ts";
import type { Incident, Result } from "../../result/result.ts";
import { judgementOf } from "../judgement.ts";
import { faultSentence, faultWordsIn } from "./fault-words.ts";
import { partLabel } from "./words.ts";

/** Faults that a reader counts as one: 24 databases that are slow at the same time. */
export interface FaultGroup {
  /** Indexes of its faults in `incidents`. */
  readonly places: readonly number[];
  readonly atMs: number;
  /** Null if it lasted to the end. */
  readonly untilMs: number | null;
  /** "The line sz-sh-main is cut", "24 slow databases". */
  readonly text: string;
  /** Short text, also used after "no": "cut line". */
  readonly short: string;
  /** Medium text: "Fibre broken: cut line". */
  readonly brief: string;
  /** Text within a sentence: "the cut line", “fibre broken”. */
  readonly called: string;
}

/** The run's faults by time. Faults of one kind, or of one name, that begin and end together form a group. */
export function faultGroupsOf(result: Result): FaultGroup[] {
  const groups = new Map<string, number[]>();
  (result.incidents ?? []).forEach((incident, place) => {
    const { kind, atMs, untilMs } = incident;
    const key = JSON.stringify([ownFaultName(result, incident) || kind, atMs, untilMs]);
    groups.set(key, [...(groups.get(key) ?? []), place]);
  });
  // A fault that ended before the simulated hours matters only if requests still fail.
  const isRelevant = ({ untilMs }: FaultGroup) =>
    untilMs === null || untilMs > result.clock.fromMs || judgementOf(result).harm !== undefined;
  const faults = [...groups.values()]
    .map((places) => faultGroupOf(result, places))
    .filter(isRelevant)
    .sort((a, b) => a.atMs - b.atMs);
  const isUnique = ({ short }: FaultGroup) => faults.filter((other) => other.short === short).length === 1;
  return faults.map((fault) => (isUnique(fault) ? fault : withPart(result, fault)));
}

/** Adds the part that was hit, to distinguish faults of a kind: "congested network (mobile in Shanghai)". */
function withPart(result: Result, fault: FaultGroup): FaultGroup {
  const part = result.incidents?.[fault.places[0] ?? 0]?.part ?? "";
  const withPartName = (text: string) => `${text} (${partLabel(result, part)})`;
  return {
    ...fault,
    short: withPartName(fault.short),
    brief: withPartName(fault.brief),
    called: withPartName(fault.called),
  };
}

/** Whether a fault's own name already says its kind, as "silent network" does. */
const saysKind = (name: string, what: string): boolean =>
  name.toLowerCase().includes((what.split(" ")[0] ?? what).toLowerCase());

/** The faults at these indexes of `incidents`, as one group. */
export function faultGroupOf(result: Result, places: readonly number[]): FaultGroup {
  const incidents = places.flatMap((place) => result.incidents?.[place] ?? []);
  const [first] = incidents as [Incident, ...Incident[]];
  const name = ownFaultName(result, first);
  const isSeveral = incidents.length > 1 && incidents.every(({ kind }) => kind === first.kind);
  const counted = `${incidents.length} ${faultWordsIn(result, first).many}`;
  const what = isSeveral ? counted : faultWordsIn(result, first).one;
  const called = name === "" ? counted : `${name}: ${counted}`;
  return {
    places,
    atMs: first.atMs,
    untilMs: endMsOf(result, first),
    text: isSeveral ? called : faultSentence(result, first),
    short: name || what,
    brief: name === "" ? what : saysKind(name, what) ? name : `${name}: ${what}`,
    called:
      name === "" ? `the ${incidents.length === 1 ? faultWordsIn(result, first).one : counted}` : `“${name}”`,
  };
}
