import { defaultLines } from "../../../result/schema/deciding-defaults.ts";
import { assumptionLines } from "../../../result/schema/verdict-assumption.ts";
import { gateMessageLines } from "../../../result/text/gate-text.ts";
import { plainLine } from "../../../result/text/terminal-text.ts";
import { reasonTexts } from "../../../result/text/verdict-table.ts";
import { verdictSentence } from "../../../result/text/verdict-text.ts";
import {
  allVerdicts,
  type CheckedScenario,
  type CheckReport,
  type Judged,
  type JudgedFailure,
} from "../check-report.ts";
import { errorsAndWarnings, loadTexts, seenLines, worstTexts } from "./facts.ts";

/** In each step, GitHub shows the first ten annotations of a level and silently drops the rest. */
const SHOWN_MAX = 10;

interface AnnotationOptions {
  /** A file's path from the top of the repository, as GitHub needs it; undefined for a file outside. */
  repositoryPath?: (file: string) => string | undefined;
  /** The place where a reader finds the remaining annotations. */
  allIn?: string;
}

/**
 * Workflow commands with which GitHub shows verdicts at the lines of their budgets, the worst first. If there are more than GitHub
 * shows, the last one counts the rest.
 *
 * @returns a line for each verdict that is no plain pass, and one for the loads
 */
export function checkAnnotations(
  report: CheckReport,
  { repositoryPath = (file) => file, allIn = "the log of this step" }: AnnotationOptions = {},
): string {
  const all = errorsAndWarnings(report);
  const lines = (["error", "warning"] as const).flatMap((level) => {
    const ofLevel = all.filter(({ judged }) => judged.level === level);
    const more = ofLevel.length - SHOWN_MAX;
    return ofLevel.slice(0, SHOWN_MAX).map(({ scenario, judged }, i) => {
      const path = judged.place.line === null ? undefined : repositoryPath(judged.place.file);
      const title = `${stateOf(judged)}: ${judged.id} (${scenario.name})`;
      const message = "rule" in judged ? gateMessageLines(judged) : messageLines(judged, scenario, path);
      if (more <= 0 || i < SHOWN_MAX - 1) return command(judged, path, title, message);
      const rest = `${more} more ${level}${more === 1 ? "" : "s"}`;
      return command(judged, path, `${title}, and ${rest}`, [...message, `${rest}: see ${allIn}`]);
    });
  });
  return [...lines, ...notices(report, repositoryPath)].join("");
}

const stateOf = (judged: Judged | JudgedFailure): string =>
  judged.verdict !== "fail" ? judged.verdict : "rule" in judged ? "failed" : "missed";

/** A notice for each pass with assumptions, and for the conditions of a whole scenario, each at its line; and one for all loads. */
function notices({ scenarios }: CheckReport, repositoryPath: (file: string) => string | undefined): string[] {
  const all = scenarios.flatMap((scenario) => {
    const { name, onlyIf } = scenario;
    const ofPasses = allVerdicts(scenario).map((judged) => ({
      place: judged.place,
      title: `${"rule" in judged ? "passed" : "met"} under an assumption: ${judged.id} (${name})`,
      lines: assumptionLines(judged),
    }));
    return [
      ...ofPasses.filter(({ lines }) => lines.length > 0),
      ...(onlyIf
        ? [
            {
              place: onlyIf.place,
              title: `budgets are met under a condition (${name})`,
              lines: [onlyIf.text],
            },
          ]
        : []),
    ];
  });
  const loads = scenarios.flatMap((scenario) =>
    loadTexts(scenario).map((text) => `${scenario.name}: ${text}`),
  );
  if (loads.length > 0)
    all.unshift({ place: { file: "", line: null, column: null }, title: "checked load", lines: loads });
  const more = all.length - SHOWN_MAX;
  return all.slice(0, SHOWN_MAX).map(({ place, title, lines }, i) => {
    const path = place.line === null ? undefined : repositoryPath(place.file);
    const rest = more > 0 && i === SHOWN_MAX - 1 ? `, and ${more} more` : "";
    return command({ level: "notice", place }, path, `${title}${rest}`, lines);
  });
}

function command(
  { level, place }: Pick<Judged, "place"> & { level: Judged["level"] | "notice" },
  path: string | undefined,
  title: string,
  message: readonly string[],
): string {
  const where = path === undefined ? "" : `file=${property(path)},line=${place.line},col=${place.column},`;
  return `::${level} ${where}title=${property(title)}::${data(message.join("\n"))}\n`;
}

/** @param path the budget's file in the repository; without it, the message names the file */
function messageLines(judged: Judged, scenario: CheckedScenario, path: string | undefined): string[] {
  const { replay, place } = judged;
  return [
    verdictSentence(judged),
    ...reasonTexts(judged),
    ...worstTexts(judged, scenario),
    ...seenLines(judged, scenario),
    ...defaultLines(judged),
    ...(path === undefined && place.line !== null ? [`${place.file}:${place.line}:${place.column}`] : []),
    ...(replay === null ? [] : [replay]),
  ];
}

/** The message after the two colons. A percent sign or line break would be read as its end. */
function data(text: string): string {
  return text
    .replace(/%/g, "%25")
    .split(/\r\n|\r|\n/)
    .map(plainLine)
    .join("%0A");
}

/** Escapes a property, in which commas and colons are separators. */
function property(text: string): string {
  return data(text).replace(/:/g, "%3A").replace(/,/g, "%2C");
}
