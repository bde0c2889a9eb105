import { countText } from "../number-text.ts";
import { plainLine } from "../terminal-text.ts";
import { timetableLines } from "./alert-lines.ts";
import type { AskResult } from "./asked.ts";

/** An answer as lines for a terminal: the sentences, and commands that reproduce them. */
export function askResultLines(asked: AskResult): string[] {
  const { headline, told: details, tries, edge, alerts, runs, events } = asked;
  // A search for causes keeps runs that no sentence needs.
  const isTold = (set: readonly string[]) =>
    asked.question !== "why" ||
    asked.findings?.some((finding) => finding.set?.join() === set.join()) !== false;
  const changed = tries.filter(({ set }) => set.length > 0 && isTold(set));
  return [
    ...[headline, ...(alerts === undefined ? details : timetableLines(alerts, details))].map(plainLine),
    ...(changed.length === 0 ? [] : ["", "To reproduce:"]),
    ...changed.flatMap(({ what, command }) =>
      changed.length === 1 ? [`  ${command}`] : [`  # ${plainLine(what)}`, `  ${command}`],
    ),
    ...(edge?.check == null ? [] : ["", "To check this in CI:", `  ${edge.check}`]),
    "",
    `${runs} runs, ${countText(events)} events`,
  ];
}
