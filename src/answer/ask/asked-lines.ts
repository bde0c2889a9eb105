import type { AskResult } from "../../result/ask/asked.ts";
import { countText } from "../../result/number-text.ts";
import { plainLine } from "../../result/terminal-text.ts";
import { explanationLines } from "../summary.ts";
import { timetableLines } from "./alert-lines.ts";

/** An answer as lines for a terminal: the sentences, and commands that reproduce them. */
export function askResultLines(asked: AskResult): string[] {
  const { headline, told: details, tries, edge, alerts, form, runs, events } = asked;
  // A search for causes keeps runs that no sentence needs.
  const isTold = (set: readonly string[]) =>
    asked.question !== "why" ||
    asked.findings?.some((finding) => finding.set?.join() === set.join()) !== false;
  const changed = tries.filter(({ set, isIntermediate }) => set.length > 0 && isTold(set) && !isIntermediate);
  return [
    ...(form
      ? explanationLines(form)
      : [headline, ...(alerts === undefined ? details : timetableLines(alerts, details))].map(plainLine)),
    ...(form && asked.untried ? ["", "The same command with a larger --runs tries the rest."] : []),
    ...(changed.length === 0 ? [] : ["", "To reproduce:"]),
    ...changed.flatMap(({ what, command }) =>
      changed.length === 1 ? [`  ${command}`] : [`  # ${plainLine(what)}`, `  ${command}`],
    ),
    ...(edge?.check == null ? [] : ["", "To check this in CI:", `  ${edge.check}`]),
    "",
    `${runs} runs, ${countText(events)} events`,
  ];
}
