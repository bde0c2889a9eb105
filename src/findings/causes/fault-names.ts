import type { Result } from "../../result/result.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { plainText, type Sentence } from "../../result/text/message.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { culprit, faultClause, faultWordsIn } from "../first-screen/fault-words.ts";
import { partLabel } from "../first-screen/words.ts";
import { mentions } from "../run/mentions.ts";

/** Faults of one kind on one part are counted if there are more than this. */
const REPEATS_NAMED = 2;

/** Maximum number of faults that a cause names. */
const NAMED_MAX = 5;

/** Several faults as one list in a cause. */
export const faultList = (result: Result, faults: readonly FaultGroup[]): Sentence => [
  { name: listText(faultNames(result, faults), NAMED_MAX) },
];

/** Several faults as nouns. Repeats of a fault have one: "22 faults of pg (locked table)". */
function faultNames(result: Result, all: readonly FaultGroup[]): string[] {
  const incidentOf = ({ places }: FaultGroup) =>
    places.length === 1 ? result.incidents?.[places[0] ?? 0] : undefined;
  const sorts = Map.groupBy(all, (fault) => {
    const incident = incidentOf(fault);
    return incident === undefined
      ? fault
      : `faults of ${partLabel(result, incident.part)} (${faultWordsIn(result, incident).one})`;
  });
  return [...sorts].flatMap(([sort, faults]) =>
    faults.length > REPEATS_NAMED
      ? [`${faults.length} ${sort}`]
      : faults.map((fault) => plainText(faultName(result, fault))),
  );
}

/** A fault as a noun: "the slow external service provider", "24 slow databases". */
export function faultName(result: Result, group: FaultGroup): Sentence {
  const { places, called } = group;
  const incident = result.incidents?.[places[0] ?? 0];
  if (incident === undefined) return [{ name: called }];
  const name = places.length > 1 ? called : culprit(result, incident);
  // Several faults may hit the same part.
  const parts = [...new Set(places.map((place) => partLabel(result, result.incidents?.[place]?.part ?? "")))];
  const isNamed = parts.length > 2 || parts.every((part) => mentions(name, part));
  return [{ name: `${isNamed ? name : `${name} (${parts.join(" and ")})`}${timeIfRepeated(result, group)}` }];
}

/** " at 12:00:20", if a fault of the same kind hit the same part at another time, too. */
function timeIfRepeated({ incidents = [], clock }: Result, { places, atMs }: FaultGroup): string {
  const { kind, part } = incidents[places[0] ?? 0] ?? {};
  const isRepeated = incidents.some(
    (other) => other.kind === kind && other.part === part && other.atMs !== atMs,
  );
  return isRepeated ? ` at ${timeOfDay(clock.start, atMs)}` : "";
}

/** What happened, as a clause: "provider was slow". Undefined for several faults that a reader counts as one. */
export function clauseOf(result: Result, group: FaultGroup): Sentence | undefined {
  const { places } = group;
  const incident = result.incidents?.[places[0] ?? 0];
  return places.length > 1 || incident === undefined
    ? undefined
    : [{ name: `${faultClause(result, incident)}${timeIfRepeated(result, group)}` }];
}
