import type { AskResult } from "../../result/ask/asked.ts";
import { sentencesAfterHeadline } from "../../result/ask/sentences.ts";
import { plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { CONTINUE_SEARCH } from "../run/answer-text.ts";
import { explanationLines } from "../summary.ts";
import { timetableLines } from "./alert-lines.ts";
import { surveyLines } from "./survey-lines.ts";

/**
 * An answer as lines for a terminal: the sentences, and commands that reproduce them.
 *
 * @param hasDetails see `surveyLines`
 * @param footer lines above the commands
 * @param shortened see `surveyLines`
 */
export function askResultLines(
  asked: AskResult,
  hasDetails = false,
  footer: readonly string[] = [],
  shortened?: (command: string) => string,
): string[] {
  const { headline, tries, edge, alerts, form } = asked;
  if (asked.failures !== undefined) return surveyLines(asked.failures, hasDetails, footer, shortened);
  // A search for causes keeps runs that no sentence needs.
  const isTold = (set: readonly string[]) =>
    asked.question !== "why" ||
    asked.findings?.some((finding) => finding.set?.join() === set.join()) !== false;
  const changed = tries.filter(({ set, isIntermediate }) => set.length > 0 && isTold(set) && !isIntermediate);
  return [
    ...(form ? explanationLines(form) : [headline, ...sentencesAfterHeadline(asked)].flatMap(paragraphLines)),
    ...(alerts === undefined ? [] : ["", ...timetableLines(alerts)]),
    ...(form && asked.untried ? ["", CONTINUE_SEARCH] : []),
    ...(footer.length === 0 ? [] : ["", ...footer]),
    ...(changed.length === 0 ? [] : ["", "To reproduce:"]),
    ...changed.flatMap(({ what, command }) => [`  # ${plainLine(what)}`, `  ${command}`]),
    ...(edge?.check == null ? [] : ["", "To check this recovery in CI:", `  ${edge.check}`]),
  ];
}

/** Wraps a text. An override at its end gets a line of its own, which never wraps, so that it can be copied. */
function paragraphLines(text: string): string[] {
  const start = text.indexOf(" --set ");
  return start < 0 ? wrapped(text) : [...wrapped(text.slice(0, start)), ` ${plainLine(text.slice(start))}`];
}
