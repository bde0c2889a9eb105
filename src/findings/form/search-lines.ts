import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result } from "../../result/result.ts";
import { DEFAULT_LABEL, defaultTexts } from "../../result/schema/deciding-defaults.ts";
import type { Line } from "../../result/schema/form.ts";
import type { SearchEnd } from "../../result/schema/trials.ts";
import { partLabel } from "../first-screen/words.ts";
import type { Finding } from "../run/finding.ts";
import { triedText, UNTRIED } from "../trial-text.ts";
import { goalsWithMiss } from "./miss-rows.ts";
import { isRejected, meetsAll, type Trial } from "./trials.ts";
import { verdictOf } from "./verdict.ts";

/** What a search without a find says, by how it ended. */
const ENDS: Readonly<Record<SearchEnd | "none", readonly [Line["kind"], string]>> = {
  complete: ["notFound", "none found"],
  limited: ["notFound", "none found before the search reached its limit"],
  interrupted: ["notFound", "none found before the search was interrupted"],
  failed: ["notFound", "none found before a run of the search failed"],
  tooLong: ["notSearched", "not searched for, because the run is too long for a quick search"],
  tooCoarse: ["notSearched", "not searched for, because the scale is too coarse"],
  none: ["notSearched", "not searched for"],
};

/** Maximum number of changes without success that a terminal lists. */
const TRIED_MAX = 4;

export function incompleteLines({ search }: Result): Line[] {
  const line = (label: string, text: string): Line[] => [
    { question: "sure", kind: "incomplete", label, text },
  ];
  if (search?.isRunning)
    return line(
      "PRELIMINARY",
      "this report was written before the search for causes and fixes. If the command is still running, reload this page when it has ended",
    );
  return search?.isInterrupted
    ? line(
        "INCOMPLETE",
        "the search was interrupted, so causes, fixes and runs with other seeds may be missing",
      )
    : [];
}

/** Says that a search found nothing, or that there was none although the run went wrong. */
function withoutFind(result: Result, question: "why" | "help", end: SearchEnd | undefined): Line[] {
  if (result.search?.isRunning || (end === undefined && verdictOf(result) !== "missed")) return [];
  const [kind, text] = ENDS[end ?? "none"];
  return [
    { question, kind, label: question === "why" ? "Cause" : "Fix", text: `${searchSubject(result)}${text}` },
  ];
}

/** Without a missed budget, nothing else says what a search was about. */
function searchSubject(result: Result): string {
  if (verdictOf(result) === "missed") return "";
  const hasErrors = unansweredRequests(result).value >= REPORTED_MIN * result.scale.k;
  return `for the ${hasErrors ? "errors" : "impact on users"}: `;
}

export const decidingDefaultLines = ({ goals = [] }: Result): Line[] =>
  goals.flatMap((goal) =>
    defaultTexts(goal).map(
      (text): Line => ({ question: "why", kind: "default", label: DEFAULT_LABEL, goals: [goal.id], text }),
    ),
  );

export function causeSearchLines(result: Result, findings: readonly Finding[]): Line[] {
  if (findings.some(({ kind }) => kind === "cause" || kind === "tooSmall")) return [];
  // Below a row that names the full part or a default, "none found" would read as if nothing were known.
  const hasPart = goalsWithMiss(result).some(({ miss }) =>
    miss?.periods.some((one) => one.full ?? one.noConnection ?? one.behind),
  );
  return withoutFind(result, "why", result.search?.causes).map((line) =>
    (hasPart || result.goals?.some(({ defaults }) => defaults)) && line.kind === "notFound"
      ? { ...line, isDetail: true }
      : line,
  );
}

/** If all budgets are met, a search that found no fix is no news. */
export const isSearchMoot = (result: Result, findings: readonly Finding[]): boolean =>
  verdictOf(result) === "met" && !findings.some(({ kind }) => kind === "remedy");

export function fixSearchLines(result: Result, findings: readonly Finding[]): Line[] {
  if (findings.some(({ kind }) => kind === "remedy")) return [];
  if (result.search?.tried?.some(isRejected))
    return [{ question: "help", kind: "notFound", label: "Fix", text: "none found without a drawback" }];
  return withoutFind(result, "help", result.search?.fixes);
}

/** What else may help, what was tried in vain, and what was not tried. Beside a fix for all goals, these are details. */
export function triedLines(result: Result, findings: readonly Finding[], trials: readonly Trial[]): Line[] {
  const { search } = result;
  const isFixed = findings.some((one) => one.kind === "remedy" && meetsAll(one));
  const tried = (search?.tried ?? [])
    .filter((change) => trials.every(({ record }) => record !== change))
    .map(triedText);
  const question = "help";
  return [
    ...findings
      .filter((one) => one.kind === "standby")
      .map(
        ({ part }): Line => ({
          question,
          kind: "standby",
          label: "Idea",
          about: [part],
          text: `a standby for ${partLabel(result, part)} (not simulated)`,
        }),
      ),
    ...tried.map(
      (text, i): Line => ({
        question,
        kind: "tried",
        label: "Also tested",
        text,
        isDetail: isFixed || i >= TRIED_MAX,
      }),
    ),
    ...(search?.untried ?? []).map(
      (kind): Line => ({
        question,
        kind: "untried",
        label: "Not tested",
        text: `the search ended before it had tried all ${UNTRIED[kind]}`,
        isDetail: isFixed,
      }),
    ),
  ];
}
