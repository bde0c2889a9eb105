import type { AskResult } from "../../result/ask/asked.ts";
import { countText } from "../../result/number-text.ts";
import { plainLine } from "../../result/terminal-text.ts";
import { explanationLines } from "../summary.ts";
import { timetableLines } from "./alert-lines.ts";
import { failureLines } from "./failure-lines.ts";

/** An answer as lines for a terminal: the sentences, and commands that reproduce them. @param isUnfolded see `failureLines` */
export function askResultLines(asked: AskResult, isUnfolded = false): string[] {
  const { headline, told: details, tries, edge, alerts, form, runs, events } = asked;
  const cost = ["", `${runs} runs, ${countText(events)} events`];
  if (asked.failures !== undefined) return [...failureLines(asked.failures, isUnfolded), ...cost];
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
    ...cost,
  ];
}
