import { groups, sum } from "d3-array";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import type { Incident, Result } from "../../result/result.ts";
import { listText } from "../../result/text/listed.ts";
import { judgementOf } from "../judgement.ts";
import { type FaultStatement, faultSentence, faultStatement, faultWordsIn } from "./fault-words.ts";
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

export const incidentsOf = ({ incidents = [] }: Result, { places }: Pick<FaultGroup, "places">): Incident[] =>
  places.flatMap((place) => incidents[place] ?? []);

/** The run's faults by time. Faults of one kind, or of one name, that begin and end together form a group. */
export function faultGroupsOf(result: Result): FaultGroup[] {
  const together = groups((result.incidents ?? []).entries(), ([, incident]) =>
    JSON.stringify([incident.name || incident.kind, incident.atMs, incident.untilMs]),
  );
  // A fault that ended before the simulated hours matters only if requests still fail.
  const isRelevant = ({ untilMs }: FaultGroup) =>
    untilMs === null || untilMs > result.clock.fromMs || judgementOf(result).impactKind !== undefined;
  const faults = together
    .map(([, entries]) =>
      faultGroupOf(
        result,
        entries.map(([place]) => place),
      ),
    )
    .filter(isRelevant)
    .sort((a, b) => a.atMs - b.atMs);
  const isUnique = ({ short }: FaultGroup) => faults.filter((other) => other.short === short).length === 1;
  return faults.map((fault) => (isUnique(fault) ? fault : withPart(result, fault)));
}

/** Adds the parts that were hit, to distinguish faults of a kind: "congested network (mobile in Shanghai)". */
function withPart(result: Result, fault: FaultGroup): FaultGroup {
  const parts = new Set(incidentsOf(result, fault).map(({ part }) => partLabel(result, part)));
  const withPartName = (text: string) => `${text} (${listText([...parts], STATED_MAX)})`;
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
  const incidents = incidentsOf(result, { places });
  const [first] = incidents as [Incident, ...Incident[]];
  const name = first.name;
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

/** More faults of one kind are counted instead of stated. */
const STATED_MAX = 3;

/** What a group of faults does: "queue wallet stops processing and loses messages". Sizes that differ stand beside their clauses. */
export function groupStatement(result: Result, group: FaultGroup): Omit<FaultStatement, "subject"> {
  const incidents = incidentsOf(result, group);
  const equal = groups(incidents, (incident) => JSON.stringify(faultStatement(result, incident)));
  const all = equal.map(([, same]) => faultStatement(result, withAllServers(same)));
  const sizes = new Set(all.map((one) => one.size));
  const [size = ""] = sizes.size === 1 ? sizes : [];
  if (all.length > STATED_MAX && new Set(incidents.map(({ kind }) => kind)).size === 1)
    return { what: group.text, size };
  const clauses = all.map((one, i) => {
    const clause = one.subject === all[i - 1]?.subject ? one.what.replace(`${one.subject} `, "") : one.what;
    return one.size === size ? clause : `${clause} (${one.size})`;
  });
  return { what: listText(clauses), size };
}

/** Equal faults of a service hit different servers, which add up. */
function withAllServers(equal: readonly Incident[]): Incident {
  const first = equal[0] as Incident;
  if (first.hit.portion === undefined) return first;
  const { portion } = first.hit;
  const count = Math.min(
    portion.of,
    sum(equal, ({ hit }) => hit.portion?.count),
  );
  return { ...first, hit: { ...first.hit, portion: { ...portion, count } } };
}
