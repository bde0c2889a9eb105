import type { FailureVerdict } from "../../result/ask/failure-verdicts.ts";
import { type FailureRow, type FailureSurvey, verdictCommand } from "../../result/ask/failures.ts";
import { failureLine } from "../../result/text/failure-line.ts";
import { indentedLines } from "../../result/text/indented-lines.ts";
import { firstRows } from "../../result/text/report-table.ts";
import { fittedTable } from "../../result/text/terminal-table.ts";
import { plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { dataText, errorRatesText, errorsText, failureFindings, responsesText } from "./failure-findings.ts";
import {
  databaseTable,
  failureGroups,
  failuresHeadline,
  notRunTable,
  type ShownRow,
  surveyNotes,
} from "./failure-tables.ts";

const NOT_RUN_MAX = 10;

/**
 * A survey for a terminal. Failures that need no attention get one sentence at most.
 *
 * @param isUnfolded whether all failures have details and commands
 * @param footer lines above the commands
 */
export function failureLines(
  survey: FailureSurvey,
  isUnfolded: boolean,
  footer: readonly string[] = [],
): string[] {
  const groups = failureGroups(survey);
  const detailed = groups.flatMap(({ rows, isFolded }) => (isFolded && !isUnfolded ? [] : rows));
  const example = groups.find(({ isFolded }) => isFolded && !isUnfolded)?.rows[0];
  const blocks = [
    [failuresHeadline(survey).headline, ...surveyNotes(survey).flatMap((note) => wrapped(note, 80, ""))],
    ...groups.map(({ heading, meaning, advice, rows }) => [
      `${heading.toUpperCase()}: ${meaning}`,
      ...rows.flatMap((row) => (detailed.includes(row) ? detailLines(row) : briefLines(row))),
      ...(advice === undefined ? [] : indentedLines(advice, 2)),
    ]),
    fittedTable(databaseTable(survey, ({ id }) => id)),
    fittedTable(firstRows(notRunTable(survey), NOT_RUN_MAX, "failures.json")),
    [
      ...setLines(survey),
      ...(example === undefined
        ? []
        : wrapped(`For the details of any failure, add its id: --only ${example.id}`)),
    ],
    [
      ...footer,
      ...detailed.flatMap((row) => [
        `Reproduce ${plainLine(row.id)}, and search for fixes:`,
        `  ${verdictCommand(row)}`,
      ]),
    ],
  ];
  return blocks.filter((block) => block.length > 0).flatMap((block, i) => (i === 0 ? block : ["", ...block]));
}

/** Explains the ids of a scenario with one set, whose author need not know the word. */
function setLines({ rows }: FailureSurvey): string[] {
  const sets = new Set(rows.flatMap(({ group, like }) => (group === "set" ? like : [])));
  const [set] = sets;
  return sets.size === 1
    ? wrapped(`Requests with \`read\` or \`write\` use a built-in database, whose id is ${set}.`)
    : [];
}

const rowLines = ({ label, id }: FailureRow, sentences: readonly string[]): string[] => [
  `  ${failureLine(label, id, 2)}`,
  ...sentences.flatMap((sentence) => (sentence === "" ? [] : indentedLines(sentence, 4))),
];

const detailLines = (row: ShownRow): string[] =>
  rowLines(row, [errorRatesText(row), ...failureFindings(row)]);

/** The size of the impact, for the outcomes whose heading leaves it open. */
const SUMMARIES: Readonly<Partial<Record<FailureVerdict, (row: FailureRow) => string>>> = {
  "short gap": errorsText,
  degrades: (row) => responsesText(row) || dataText(row) || errorsText(row),
};

const briefLines = (shown: ShownRow): string[] =>
  [shown, ...shown.equals].flatMap((row) => rowLines(row, [SUMMARIES[row.verdict]?.(row) ?? ""]));
