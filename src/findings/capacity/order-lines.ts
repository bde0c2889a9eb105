import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { type Choice, caseResultOf, type Order } from "../../result/capacity/order.ts";
import { fittedTable } from "../../result/text/terminal-table.ts";
import { plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { optionsTable } from "./options-table.ts";
import { itemsTable, letterOf, recommendedOf, UNIT_PRICE_COLUMN } from "./order-table.ts";
import { orderAnswer } from "./order-words.ts";
import {
  assumptionNotes,
  methodNotes,
  NEXT_STEPS,
  optionNotes,
  type PlanNote,
  unmetText,
} from "./plan-notes.ts";
import { planNumbers } from "./plan-numbers.ts";

/** A capacity plan for a terminal. @param footer lines above the commands */
export function orderLines(result: CapacityResult, order: Order, footer: readonly string[]): string[] {
  const { headline, details, caveat = [], but = [] } = orderAnswer(result, order);
  const choice = recommendedOf(order);
  const letter = choice && letterOf(order, choice);
  const inLines = (...sentences: (string | readonly string[])[]) =>
    sentences.flat().flatMap((sentence) => wrapped(sentence));
  const notes = choice ? [...optionNotes(order, choice), ...assumptionNotes(order)] : [];
  const verification = (order.gate ?? caseResultOf(choice, "planned"))?.command;
  const blocks = [
    inLines(`${headline}.`),
    noteLines(
      planNumbers(result, order).map(({ label, value, unit, remarks }) => ({
        label,
        texts: [[unit ? `${value} ${unit}` : value, ...remarks].join(", ")],
      })),
    ),
    inLines(details, caveat, but),
    fittedTable(optionsTable(order), "figures"),
    inLines(order.unmet.map((unmet) => unmetText(order, unmet))),
    choice && hasMoreDetail(choice) ? additionLines(order, choice) : [],
    noteLines([...notes, ...methodNotes(order)]),
    [
      ...footer,
      ...(choice ? [`Verify option ${letter}: ${plainLine(verification ?? "")}`] : []),
      ...order.unmet.map(({ purpose, command }) => `${NEXT_STEPS[purpose]}: ${plainLine(command)}`),
    ],
  ];
  return blocks.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

/** Whether the list of an option's additions says more than the table of options. */
const hasMoreDetail = ({ items }: Choice): boolean =>
  items.length > 1 || items.some(({ copies, texts, region, campus }) => copies ?? texts ?? region ?? campus);

function additionLines(order: Order, choice: Choice): string[] {
  const { columns, rows } = itemsTable(order, choice);
  // Beside the totals, a terminal has no room for the price of each unit.
  const isShown = (_: unknown, column: number) => column !== UNIT_PRICE_COLUMN;
  const caption = `Option ${letterOf(order, choice)} adds`;
  return fittedTable(
    { caption, columns: columns.filter(isShown), rows: rows.map((row) => row.filter(isShown)) },
    "figures",
  );
}

const COLUMNS = 80;

function noteLines(notes: readonly PlanNote[]): string[] {
  const width = 2 + Math.max(...notes.map(({ label }) => label.length));
  return notes.flatMap(({ label, texts }) =>
    texts
      .flatMap((text) => wrapped(text, COLUMNS - width, ""))
      .map((line, i) => `${(i === 0 ? label : "").padEnd(width)}${line}`),
  );
}
