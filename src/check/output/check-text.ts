import { defaultLines } from "../../result/deciding-defaults.ts";
import { gateTable } from "../../result/gate-verdict.ts";
import { MISS_LABELS, type MissRow } from "../../result/miss.ts";
import { terminalTable } from "../../result/terminal-table.ts";
import { columnsOf, plainLine } from "../../result/terminal-text.ts";
import { budgetWords, LOOKS, worstFirst } from "../../result/verdict-table.ts";
import type { CheckedScenario, CheckReport } from "../check-report.ts";
import { countsText, detailsOf, leftOutText, notesOf, runText, sameRowsText, seenRuns } from "./facts.ts";

type Paint = NonNullable<Parameters<typeof terminalTable>[1]>;

/** The details of a row begin in one column, unless the row's subject is wider than this. */
const SUBJECT_MAX = 32;

/**
 * A check for a terminal: each missed budget with its rows, then the other budgets, a line each.
 *
 * @param told sentences that stand beside this text, which it does not repeat
 */
export function checkText(report: CheckReport, paint: Paint, told: readonly string[] = []): string {
  const blocks = [
    ...report.scenarios.flatMap((scenario) => scenarioBlocks(scenario, paint, told)),
    [...(report.scenarios.length > 1 ? [countsText(report)] : []), ...leftOutText(report)].map(plainLine),
  ];
  const texts = blocks.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
  return `${texts.join("\n\n")}\n`;
}

function scenarioBlocks(scenario: CheckedScenario, paint: Paint, told: readonly string[]): string[][] {
  const { file, name, failures } = scenario;
  const gate = failures && gateTable(`${file}: failure gate`, failures);
  const runs = seenRuns(scenario).flatMap(({ text, replay, ask }) => [
    text,
    `Full report   ${replay}`,
    `Prove causes  ${ask}`,
  ]);
  return [
    [plainLine(`${file}: ${name} (${runText(scenario)})`)],
    ...budgetBlocks(scenario, paint),
    [...notesOf(scenario).filter((note) => !told.includes(note)), ...runs].map(plainLine),
    gate ? [plainLine(gate.caption), ...terminalTable(gate, paint).map((line) => `  ${line}`)] : [],
  ];
}

/** A block for each budget that does not pass, and one for all others. */
function budgetBlocks(scenario: CheckedScenario, paint: Paint): string[][] {
  const verdicts = worstFirst(scenario.verdicts);
  const cells = verdicts.map((judged) => {
    const { state, name, estimate, needs, range } = budgetWords(judged);
    return [state, name, estimate, `needs ${needs}`, range && judged.verdict !== "pass" ? `(${range})` : ""];
  });
  const marks = verdicts.map(({ verdict }) => ({ tone: LOOKS[verdict].tone }));
  const heads = terminalTable({ caption: "", columns: [], rows: cells, marks }, paint);
  const indent = " ".repeat(2 + Math.max(0, ...new Set(cells.map(([state = ""]) => state.length))));
  const blocks = verdicts.map((judged, i) => {
    const { seen, replay, verdict } = judged;
    const same = sameRowsText(judged, scenario);
    const rows = same === undefined ? seen && rowLines(seen.rows) : [same];
    const below = rows ?? (verdict !== "pass" && replay !== null ? [replay] : []);
    const lines = [...detailsOf(judged, scenario), ...below, ...defaultLines(judged)].map(
      (line) => `${indent}${plainLine(line)}`,
    );
    return { isMet: verdict === "pass", lines: [heads[i] ?? "", ...lines] };
  });
  return [
    ...blocks.flatMap(({ isMet, lines }) => (isMet ? [] : [lines])),
    blocks.flatMap(({ isMet, lines }) => (isMet ? lines : [])),
  ];
}

function rowLines(rows: readonly MissRow[]): string[] {
  const width = Math.max(0, ...rows.map(({ what }) => columnsOf(what)).filter((one) => one <= SUBJECT_MAX));
  return rows.map(({ kind, what, detail }) => {
    const blank = " ".repeat(Math.max(0, width - columnsOf(what)));
    return `${MISS_LABELS[kind].padEnd("Behind".length)}  ${what}${blank}  ${detail}`.trimEnd();
  });
}
