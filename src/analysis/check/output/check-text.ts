import { inPlainWords } from "../../../result/lab/lab-figures.ts";
import { defaultLines } from "../../../result/schema/deciding-defaults.ts";
import { isGateFirst, type JudgedGate, WITHOUT_FAILURES } from "../../../result/schema/gate-verdict.ts";
import { MISS_LABELS, type MissRow, rowText } from "../../../result/schema/miss.ts";
import { acceptLines } from "../../../result/text/accept-entry.ts";
import { failureLine } from "../../../result/text/failure-line.ts";
import { failuresByRule, gateDetails, gateState } from "../../../result/text/gate-text.ts";
import { indentedLines } from "../../../result/text/indented-lines.ts";
import type { Tone } from "../../../result/text/report-table.ts";
import { PAINT, terminalTable } from "../../../result/text/terminal-table.ts";
import { columnsOf, plainLine, wrapped } from "../../../result/text/terminal-text.ts";
import { budgetWords, VERDICT_STYLES, worstFirst } from "../../../result/text/verdict-table.ts";
import { verdictClause } from "../../../result/text/verdict-text.ts";
import type { CheckedScenario, CheckReport, Judged } from "../check-report.ts";
import { commandsAfterCheck } from "./commands.ts";
import {
  countsText,
  errorText,
  leftOutText,
  loadTexts,
  notesOf,
  observedText,
  runText,
  sameRowsText,
  shownDetails,
  shownRows,
} from "./facts.ts";

type Paint = NonNullable<Parameters<typeof terminalTable>[1]>;

const COLUMNS_MAX = 80;
/** In the table of met budgets, the last column has at least this width. */
const METRIC_COLUMNS_MIN = 28;

/** A check for a terminal: each budget that is not met with its rows, a table of the others, the failure gate, and the commands. */
export function checkText(report: CheckReport, paint: Paint): string {
  const blocks = [
    ...report.scenarios.flatMap((scenario) => scenarioBlocks(scenario, paint)),
    [...(report.scenarios.length > 1 ? [countsText(report)] : []), ...leftOutText(report)].map(plainLine),
  ];
  const texts = blocks.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
  return `${texts.join("\n\n")}\n`;
}

function scenarioBlocks(scenario: CheckedScenario, paint: Paint): string[][] {
  const { file, name, failures } = scenario;
  const verdicts = worstFirst(scenario.verdicts);
  const unmet = verdicts.filter(({ verdict }) => verdict !== "pass");
  const met = verdicts.filter(({ verdict }) => verdict === "pass");
  const indent = 2 + Math.max(0, ...new Set(unmet.map((judged) => budgetWords(judged).state.length)));
  const error = errorText(scenario);
  const budgets = [
    ...unmet.map((judged) => unmetLines(judged, scenario, indent, paint)),
    metLines(met, paint),
    [
      ...notesOf(scenario).flatMap((note) => indentedLines(note, 0)),
      ...(error === undefined ? [] : [plainLine(error)]),
    ],
  ];
  const gate = failures === undefined ? [] : gateBlocks(failures, paint);
  const commands = commandsAfterCheck(scenario).flatMap(({ label, command }) => [
    ...indentedLines(`${label}:`, 0),
    `  ${plainLine(command)}`,
  ]);
  const title = plainLine(`${file}: ${name}`);
  const load = loadTexts(scenario).flatMap((text) => indentedLines(text, 0));
  const runs = `(${runText(scenario)})`;
  return isGateFirst(verdicts, failures) && error === undefined && !scenario.interrupted
    ? [[title, ...load], ...gate, [`${WITHOUT_FAILURES.toUpperCase()} ${runs}`], ...budgets, commands]
    : [[`${title} ${runs}`, ...load], ...budgets, ...gate, commands];
}

/** A verdict's word in its colour, followed by spaces up to `width`. */
function stateCell(word: string, tone: Tone, width: number, { colour }: Paint): string {
  return `${colour ? PAINT[tone](word) : word}${" ".repeat(width - word.length)}`;
}

function unmetLines(judged: Judged, scenario: CheckedScenario, indent: number, paint: Paint): string[] {
  const { id, verdict } = judged;
  const [first = "", ...rest] = indentedLines(`Budget “${id}”: ${verdictClause(judged)}.`, indent);
  const sentences = (texts: readonly string[]) => texts.flatMap((text) => indentedLines(text, indent));
  const same = sameRowsText(judged, scenario);
  const observed = observedText(judged, scenario);
  const rows =
    observed === undefined
      ? []
      : [...sentences([`${observed}:`]), ...rowLines(shownRows(judged, scenario), indent + 2)];
  return [
    `${stateCell(budgetWords(judged).state, VERDICT_STYLES[verdict].tone, indent, paint)}${first.trimStart()}`,
    ...rest,
    ...sentences(shownDetails(judged, scenario)),
    ...(same === undefined ? rows : sentences([same])),
    ...sentences(defaultLines(judged)),
  ];
}

function rowLines(rows: readonly MissRow[], indent: number): string[] {
  const textColumn = indent + 2 + Math.max(0, ...rows.map(({ kind }) => MISS_LABELS[kind].length));
  return rows.flatMap((row, i) => {
    const label = row.kind === rows[i - 1]?.kind ? "" : MISS_LABELS[row.kind];
    const [first = "", ...rest] = indentedLines(rowText(row), textColumn);
    return [`${`${" ".repeat(indent)}${label}`.padEnd(textColumn)}${first.trimStart()}`, ...rest];
  });
}

function metLines(met: readonly Judged[], paint: Paint): string[] {
  if (met.length === 0) return [];
  const rows = met.map((judged) => {
    const { state, name, estimate, needs } = budgetWords(judged);
    return [state, name, estimate, needs];
  });
  const table = { caption: "", columns: ["", "budget", "result", "limit"], rows };
  const [head = "", ...starts] = terminalTable(table);
  const [, ...painted] = terminalTable(
    { ...table, marks: met.map(() => ({ tone: VERDICT_STYLES.pass.tone })) },
    paint,
  );
  const metricColumn = 2 + starts.reduce((most, line) => Math.max(most, columnsOf(line)), 0);
  const gapAfter = (start: string) => " ".repeat(metricColumn - columnsOf(start));
  const metricWidth = Math.max(METRIC_COLUMNS_MIN, COLUMNS_MAX - metricColumn);
  return [
    `${head}${gapAfter(head)}metric`,
    ...met.flatMap((judged, i) => [
      ...wrapped(inPlainWords(judged.text), metricWidth, "").map((text, line) =>
        line === 0 ? `${painted[i]}${gapAfter(starts[i] ?? "")}${text}` : `${gapAfter("")}${text}`,
      ),
      ...defaultLines(judged).flatMap((text) => indentedLines(text, "met  ".length)),
    ]),
  ];
}

function gateBlocks({ verdicts, notes }: JudgedGate, paint: Paint): string[][] {
  const width = 2 + Math.max(0, ...new Set(verdicts.map((judged) => gateState(judged).word.length)));
  const indent = 2 + width;
  const rules = failuresByRule(verdicts).map((rule) => [
    ...indentedLines(`${rule.title}.`, 0),
    ...rule.verdicts.flatMap((judged) => {
      const { word, tone } = gateState(judged);
      return [
        `  ${stateCell(word, tone, width, paint)}${failureLine(judged.text, judged.id, indent)}`,
        ...gateDetails(judged, verdicts).flatMap((text) => indentedLines(text, indent)),
        ...acceptLines(judged).map((line) => `${" ".repeat(indent + 2)}${plainLine(line)}`),
      ];
    }),
  ]);
  return [
    ["FAILURE GATE: the single failures that the file requires the system to tolerate"],
    ...rules,
    notes.flatMap((note) => indentedLines(note, 0)),
  ];
}
