import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { fittedTable, terminalTable } from "../../result/text/terminal-table.ts";
import { clip, plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import { capacityAnswer } from "./capacity-answer.ts";
import { curvesOf, isBeyond, type Point, pointAt } from "./curves.ts";
import { factsOf } from "./facts.ts";
import { isWithheld } from "./loads.ts";
import { nextCommands } from "./next-commands.ts";
import { optionsOf } from "./options.ts";
import { hasTable, markOf, optionColumns, type TableCell } from "./options-table.ts";
import { purchaseLines } from "./purchase-lines.ts";
import { type Fact, flagsText, knownRateOf, valueText } from "./search-words.ts";

const COLUMNS = 80;
/** The page has the other budgets. */
const BUDGETS_MAX = 4;

/**
 * The result of a search for a terminal.
 *
 * @param footer lines above the commands
 * @param shortened returns a command as it is printed
 */
export function capacityLines(
  result: CapacityResult,
  footer: readonly string[] = [],
  shortened = (command: string) => command,
): string[] {
  const { runs, order } = result;
  const {
    headline,
    purchase,
    purchases,
    certainty,
    details,
    but,
    risks,
    hints = [],
  } = capacityAnswer(result);
  const about = `Tested in ${runs + (order?.runs ?? 0)} runs${flagsText(result)}`;
  const blocks = [
    [`${headline}.`, certainty, purchase, ...details, but, ...hints].flatMap((text) =>
      text ? wrapped(text) : [],
    ),
    purchases ? purchaseLines(purchases) : [],
    factLines(risks ? [risks] : []),
    isWithheld(result) ? [] : curveLines(result),
    optionLines(result),
    factLines(factsOf(result)),
    [
      clip(about, 300),
      ...footer,
      ...nextCommands(result).map(([label, command]) => `${label}: ${plainLine(shortened(command))}`),
    ],
  ];
  return blocks.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

/** The metrics at the marks of the curves, and with the purchase. */
function curveLines(result: CapacityResult): string[] {
  const { today, bought, letter, marks, budgets: all, alwaysZero } = curvesOf(result);
  const budgets = all.slice(0, BUDGETS_MAX);
  const row = (name: string, point: Point) => [
    name,
    valueText(result, point),
    ...budgets.map((budget) => {
      const value = point.values[budget.id];
      if (value === undefined) return "no data";
      return `${isBeyond(budget, value) ? "× " : ""}${figureText(value, budget.unit, budget.max, budget.min)}`;
    }),
    String(point.seeds),
  ];
  const rows = [
    ...marks.flatMap(({ name, number }) => {
      const point = pointAt(today, number);
      return point ? [row(result.system?.withoutFaults ? `${name}, without faults` : name, point)] : [];
    }),
    ...bought.slice(0, 1).map((point) => row(`With ${letter}`, point)),
  ];
  if (rows.length === 0 || budgets.length === 0) return [];
  const limits = budgets.map(({ max, min, unit }) => limitText(max, min, unit, ["≥", "≤"]));
  const columns = [
    "",
    result.axis === LOAD && knownRateOf(result) ? "requests/s" : "value",
    ...budgets.map(({ id }) => id),
    "seeds",
  ];
  const others = all.slice(BUDGETS_MAX).map(({ id }) => id);
  const notes = [
    ...(others.length > 0 ? [`The report also has ${goalsText(others)}.`] : []),
    ...(alwaysZero.length > 0 ? [`Always 0: ${goalsText(alwaysZero)}.`] : []),
  ];
  return fittedTable(
    { caption: "Budgets", columns, rows: [["", "", ...limits, ""], ...rows], notes },
    "figures",
  );
}

const cellText = ({ text, tone, seeds }: TableCell): string =>
  tone === "bad" ? text.toUpperCase() : seeds ? `${text} (${seeds})` : text;

function optionLines(result: CapacityResult): string[] {
  const options = optionsOf(result);
  if (options === undefined || !hasTable(result, options)) return [];
  const columns = optionColumns(result, options);
  const below = options.all.map((option) => ({
    more: option.changes.flatMap((text) => wrapped(text, COLUMNS - 4)),
  }));
  return terminalTable({
    caption: "",
    columns: ["OPTION", ...columns.map(({ head }) => head[0])],
    rows: [
      ["(n) = seeds", ...columns.map(({ head }) => head[1])],
      ...options.all.map((option) => [
        `${option.letter} ${markOf(options, option)?.toUpperCase() ?? option.name}`,
        ...columns.map(({ cell }) => cellText(cell(option))),
      ]),
    ],
    marks: [{}, ...below],
  });
}

function factLines(facts: readonly Fact[]): string[] {
  const width = 2 + Math.max(...facts.map(({ label }) => label.length));
  return facts.flatMap(({ label, texts }) =>
    texts
      .flatMap((text) => wrapped(text, COLUMNS - width))
      .map((line, i) => `${(i === 0 ? label : "").padEnd(width)}${line}`),
  );
}
