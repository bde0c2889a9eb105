import type { AskResult } from "../../result/ask/asked.ts";
import { countText, durationText } from "../../result/number-text.ts";
import { plainLine } from "../../result/terminal-text.ts";
import { timetableLines } from "./alert-lines.ts";

/** An answer as lines for a terminal: the sentences, and commands that reproduce them. */
export function askResultLines(asked: AskResult): string[] {
  const { headline, told: details, tries, edge, alerts, runs, events } = asked;
  // A search for causes keeps runs that no sentence needs.
  const isTold = (set: readonly string[]) =>
    asked.question !== "why" ||
    asked.findings?.some((finding) => finding.set?.join() === set.join()) !== false;
  const changed = tries.filter(({ set, what }) => set.length > 0 && isTold(set) && !isOnTheWay(asked, what));
  return [
    ...[headline, ...(alerts === undefined ? details : timetableLines(alerts, details))]
      .map(plainLine)
      .flatMap(asList),
    ...(changed.length === 0 ? [] : ["", "To reproduce:"]),
    ...changed.flatMap(({ what, command }) =>
      changed.length === 1 ? [`  ${command}`] : [`  # ${plainLine(what)}`, `  ${command}`],
    ),
    ...(edge?.check == null ? [] : ["", "To check this in CI:", `  ${edge.check}`]),
    "",
    `${runs} runs, ${countText(events)} events`,
  ];
}

/** Whether a duration was tried only on the way to the limit, so that no sentence names it. */
const isOnTheWay = ({ duration, headline, told }: AskResult, what: string): boolean =>
  duration !== undefined &&
  what.startsWith("for ") &&
  ![headline, ...told].some((text) => text.includes(what.replace("for ", "only "))) &&
  ![duration.longestMs, duration.missedMs].some((ms) => ms !== null && what === `for ${durationText(ms)}`);

/** Several changes that were tried get a line each. */
function asList(line: string): string[] {
  const changes = /^Tried: (.+)\.$/.exec(line)?.[1]?.split("; ") ?? [];
  return changes.length < 3 ? [line] : ["Tried:", ...changes.map((change) => `  - ${change}`)];
}
