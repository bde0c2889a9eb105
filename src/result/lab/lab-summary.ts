import { sum } from "d3-array";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import type { Answer } from "../schema/answer.ts";
import { listText } from "../text/listed.ts";
import { terminalTable } from "../text/terminal-table.ts";
import { clip } from "../text/terminal-text.ts";
import { adviceTable } from "./advice-table.ts";
import { labFigureWords } from "./lab-figures.ts";
import type { LabResult } from "./lab-result.ts";
import { knownValuesTable, labFigureTables } from "./lab-rows.ts";

interface LabSummaryOptions {
  /** The lines that end the summary: where files were written. */
  footer?: readonly string[];
}

/** A lab's result for a terminal: times and levels of every part, and how the figures with exact values came out. */
export function labSummary(result: LabResult, { footer = [] }: LabSummaryOptions = {}): string {
  const { headline, details } = labAnswer(result);
  const warnings = [
    ...result.incompleteBecause.slice(0, 3).map((why) => clip(`INCOMPLETE: ${why}`)),
    ...(result.unsettled ?? []).map((why) => `OVERLOADED: ${why}`),
  ];
  const lines = [
    clip(`${result.scenario.name}: ${labRunText(result)}`),
    ...(warnings.length > 0 ? warnings : ["", headline, ...details]),
    ...[...labFigureTables(result), adviceTable(result)].flatMap((table) => ["", ...terminalTable(table)]),
    ...(result.exact.length > 0 ? ["", ...terminalTable(knownValuesTable([result]))] : []),
  ];
  if (footer.length > 0) lines.push("", ...footer);
  return `${lines.join("\n")}\n`;
}

/** "50 runs of 800 k requests after a warm-up of 5000". */
export function labRunText({ replications, requests, warmup }: LabResult): string {
  const after = warmup > 0 ? ` after a warm-up of ${countText(warmup)}` : "";
  return `${replications} ${replications === 1 ? "run" : "runs"} of ${countText(requests)} requests${after}`;
}

const NAME_MAX = 60;
/** Maximum number of sources whose times are in the answer. */
const SOURCES_MAX = 3;
/** Maximum number of missed values that the answer names. */
const MISSED_MAX = 4;
/** The metrics of requests without a response, each with its words. */
const ERRORS = {
  refused: "were refused",
  shed: "were shed",
  lost: "were lost",
  abandoned: "gave up waiting",
  timedOut: "timed out",
};

/** Whether the run agrees with the known values; for a lab without known values, the response times of its sources. */
export function labAnswer({ exact, sources, complete, unsettled = [] }: LabResult): Answer {
  const took = sources.slice(0, SOURCES_MAX).flatMap(tookText);
  if (!complete) return { tone: "warn", headline: "The run was cut short.", details: took };
  const [overloaded, ...further] = unsettled;
  if (overloaded !== undefined)
    return { tone: "bad", headline: `Overloaded: ${overloaded}.`, details: [...further, ...took] };
  const missed = exact.filter(({ verdict }) => verdict === "fails");
  const open = exact.filter(({ verdict }) => verdict === "undecided").length;
  const all = exact.length === 1 ? "1 known value" : `${exact.length} known values`;
  if (missed.length > 0) {
    const named = missed
      .slice(0, MISSED_MAX)
      .map(({ of, figure }) => `${clip(of, NAME_MAX)}: ${labFigureWords(figure)}`);
    const left = missed.length - named.length;
    return {
      tone: "bad",
      headline: `${missed.length} of ${all} missed.`,
      details: [`${named.join(", ")}${left > 0 ? ` and ${left} more` : ""}.`, ...took],
    };
  }
  if (open > 0)
    return {
      tone: "warn",
      headline: `${open} of ${all} undecided.`,
      details: ["To decide, increase run.requests or run.replications.", ...took],
    };
  if (exact.length > 0)
    return {
      tone: "good",
      headline: `The run agrees with ${exact.length === 1 ? "the known value" : `all ${all}`}.`,
      details: took,
    };
  const [first, ...others] = took;
  return first === undefined
    ? { tone: "warn", headline: "No request got a response.", details: [] }
    : { tone: "plain", headline: first, details: others };
}

/** The response time of a source's requests. It covers only answered requests. */
function tookText({ id, figures: of }: LabResult["sources"][number]): string[] {
  const mean = of["response.mean"];
  const slow = of["response.p99"];
  if (mean == null || slow == null) return [];
  const name = clip(id, NAME_MAX);
  const errors = Object.entries(ERRORS)
    .map(([metric, words]) => ({ words, share: of[metric]?.estimate ?? 0 }))
    .filter(({ share }) => share > 0);
  const unanswered = sum(errors, ({ share }) => share);
  const how = listText(
    errors.map(({ words }) => words),
    errors.length,
    "or",
  );
  const average = `${durationText(mean.estimate)} on average`;
  return [
    unanswered >= 0.01
      ? `${name}: ${percentText(Math.min(1, unanswered))} ${how}; the others took ${average}.`
      : `${name}: the response time is ${average}, and its p99 is ${durationText(slow.estimate)}.`,
  ];
}
