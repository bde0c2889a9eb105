import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { cellOf, type Order } from "../../result/capacity/order.ts";
import { fittedTable } from "../../result/terminal-table.ts";
import { plainLine, wrapped } from "../../result/terminal-text.ts";
import { optionsTable } from "./options-table.ts";
import { itemsTable, letterOf, recommendedOf } from "./order-table.ts";
import { orderAnswer } from "./order-words.ts";
import {
  assumptionNotes,
  methodNotes,
  NEXT_STEPS,
  optionNotes,
  type PlanNote,
  unmetText,
} from "./plan-notes.ts";

/** A capacity plan for a terminal. */
export function orderLines(result: CapacityResult, order: Order): string[] {
  const { headline, details, but = [] } = orderAnswer(result, order);
  const choice = recommendedOf(order);
  const letter = choice && letterOf(order, choice);
  const inLines = (...sentences: (string | readonly string[])[]) =>
    sentences.flat().flatMap((sentence) => wrapped(sentence));
  const notes = choice ? [...optionNotes(order, choice), ...assumptionNotes(order)] : [];
  const verification = (order.gate ?? cellOf(choice, "planned"))?.command;
  const blocks = [
    inLines(`${headline}.`, details, but),
    fittedTable(optionsTable(order), "figures"),
    inLines(order.unmet.map((unmet) => unmetText(order, unmet))),
    choice ? fittedTable({ ...itemsTable(order, choice), caption: `Option ${letter} adds` }, "figures") : [],
    noteLines([...notes, ...methodNotes(result, order)]),
    [
      ...(choice ? [`Verify option ${letter}: ${plainLine(verification ?? "")}`] : []),
      ...order.unmet.map(({ purpose, command }) => `${NEXT_STEPS[purpose]}: ${plainLine(command)}`),
    ],
  ];
  return blocks.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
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
