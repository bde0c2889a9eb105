import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { cellOf, type Order } from "../../result/capacity/order.ts";
import type { ReportTable } from "../../result/report-table.ts";
import { fittedTable } from "../../result/terminal-table.ts";
import { plainLine, wrapped } from "../../result/terminal-text.ts";
import {
  choiceColumns,
  itemsTable,
  letterOf,
  markOf,
  PURPOSE_NAMES,
  purposeOf,
  recommendedOf,
} from "./order-table.ts";
import {
  assumedText,
  assumptionText,
  methodOf,
  nextText,
  orderAnswer,
  risksOf,
  risksTitle,
  unmetText,
} from "./order-words.ts";

/** An order for a terminal. */
export function orderLines(result: CapacityResult, order: Order): string[] {
  const { headline, details, but = [] } = orderAnswer(result, order);
  const choice = recommendedOf(order);
  const inLines = (...sentences: (string | readonly string[])[]) =>
    sentences.flat().flatMap((sentence) => wrapped(sentence));
  const blocks = [
    inLines(`${headline}.`, details, but),
    fittedTable(choicesTable(order), "figures"),
    order.unmet.flatMap((unmet) => [...wrapped(unmetText(order, unmet)), `  ${plainLine(unmet.command)}`]),
    ...(choice === undefined
      ? []
      : [
          fittedTable(
            { ...itemsTable(order, choice), caption: `Order ${letterOf(order, choice)}` },
            "figures",
          ),
          inLines(
            `${risksTitle(order, choice)}: ${risksOf(order, choice).join(" ")}`,
            assumedText(choice) === "" ? [] : `This assumes that ${assumedText(choice)}.`,
            assumptionText(order).join(". "),
            nextText(order)?.join(" ") ?? [],
          ),
        ]),
    [
      ...inLines(methodOf(result, order).join(" ")),
      ...(choice
        ? [
            `Check choice ${letterOf(order, choice)}: ${plainLine((order.gate ?? cellOf(choice, "planned"))?.command ?? "")}`,
          ]
        : []),
      `${result.runs} runs for today’s limit, ${order.runs} for the order`,
    ],
  ];
  return blocks.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

/** The page's table with a column for each choice, which fits a terminal better. */
function choicesTable(order: Order): ReportTable {
  const { choices } = order;
  const names = choices
    .map(purposeOf)
    .map((purpose) => (purpose === "survives" ? "Survives" : PURPOSE_NAMES[purpose]));
  const rows = choiceColumns(order).flatMap(({ head, entryOf, shares = head.below }) => {
    const entries = choices.map(entryOf);
    return [
      [head.text, ...entries.map(({ text, tone }) => (tone === "bad" ? text.toUpperCase() : text))],
      ...shares.map((name, i) => [`\u00a0${name}`, ...entries.map(({ below }) => below[i] ?? "")]),
      ...(entries.some(({ goals }) => goals)
        ? [["\u00a0goals", ...entries.map(({ goals = "" }) => goals)]]
        : []),
    ];
  });
  return {
    caption: "Choice",
    columns: [
      "",
      ...choices.map(
        (choice) =>
          `${letterOf(order, choice)}${choice === recommendedOf(order) ? `, ${markOf(order).text.toLowerCase()}` : ""}`,
      ),
    ],
    rows: [["", ...names], ...rows],
  };
}
