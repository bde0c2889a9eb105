import { type FailureSurvey, isHarmedBystander, verdictCommand } from "../../result/ask/failures.ts";
import { firstRows } from "../../result/report-table.ts";
import { fittedTable, terminalTable } from "../../result/terminal-table.ts";
import { plainLine, wrapped } from "../../result/terminal-text.ts";
import {
  CELL_NAMES,
  cellsOf,
  databaseTable,
  failureGroups,
  failuresHeadline,
  lostText,
  notRunTable,
  type ShownRow,
  shownSteps,
  surveyNotes,
} from "./failure-tables.ts";

const DETAILS = [
  "data",
  "answers",
  "reaction",
  "goals",
  "undecided",
  "lasting",
  "omitted",
  "alike",
  "unused",
] as const;
const NOT_RUN_MAX = 10;

/** A survey for a terminal. A folded verdict only lists its failures. @param isUnfolded whether all rows have figures and commands */
export function failureLines(survey: FailureSurvey, isUnfolded: boolean): string[] {
  const steps = shownSteps(survey);
  const groups = failureGroups(survey);
  const open = groups.flatMap(({ rows, isFolded }) => (isFolded && !isUnfolded ? [] : rows));
  const [head = "", ...lines] = terminalTable({
    caption: "",
    columns: ["% lost during the failure", ...steps, CELL_NAMES.requests, CELL_NAMES.end],
    rows: open.map((row) => figuresOf(row, steps)),
  });
  const blocks = [
    [
      failuresHeadline(survey).headline,
      ...surveyNotes(survey).flatMap((note) => wrapped(plainLine(note), 80, "")),
    ],
    ...groups.map(({ verdict, count, meaning, rows }) => [
      `${verdict.toUpperCase()}: ${count} (${meaning})`,
      ...indented(
        rows.some((row) => open.includes(row))
          ? [head, ...rows.flatMap((row) => [lines[open.indexOf(row)] ?? "", ...indented(detailsOf(row))])]
          : wrapped(
              plainLine(rows.flatMap((row) => [row, ...row.equals].map(({ id }) => id)).join(", ")),
              78,
              "",
            ),
      ),
    ]),
    fittedTable(databaseTable(survey, ({ id }) => id)),
    fittedTable(firstRows(notRunTable(survey), NOT_RUN_MAX, "failures.json")),
    [
      ...(open.some((row) => row.steps.some(isHarmedBystander))
        ? ["! marks requests that do not use the part."]
        : []),
      ...(isUnfolded ? [] : ["--only GROUP[/PART[/MODE]] shows folded rows, too."]),
    ],
    open.flatMap((row, i) => [
      ...(i === 0 ? ["To repeat a row, and to find fixes:"] : []),
      ...indented([`# ${plainLine(row.id)}`, verdictCommand(row)]),
    ]),
  ];
  return blocks.filter((block) => block.length > 0).flatMap((block, i) => (i === 0 ? block : ["", ...block]));
}

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

function figuresOf(row: ShownRow, steps: readonly string[]): string[] {
  const { requests, end } = cellsOf(row);
  const shares = steps.map((name) => {
    const step = row.steps.find((one) => one.step === name);
    return `${lostText(step?.during)}${step && isHarmedBystander(step) ? "!" : ""}`;
  });
  return [row.id, ...shares, requests, end].map((text) => text || "-");
}

function detailsOf(row: ShownRow): string[] {
  const cells = cellsOf(row);
  return DETAILS.flatMap((key) =>
    cells[key] === "" ? [] : wrapped(plainLine(`${CELL_NAMES[key]}: ${cells[key]}`), 76, "  "),
  );
}
