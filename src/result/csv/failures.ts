import { type FailureRow, type FailureSurvey, missedBudgets } from "../ask/failures.ts";
import { roundFigure } from "../text/round-figure.ts";
import type { Cell, Table } from "./table.ts";

type Column = readonly [name: string, cell: (row: FailureRow) => Cell | undefined];

const COLUMNS: readonly Column[] = [
  ["like parts", ({ like }) => like.join(" ")],
  ["has spare", ({ hasSpare }) => String(hasSpare)],
  ["lasts [ms]", ({ forMs }) => forMs],
  ["within [ms]", ({ withinMs }) => withinMs],
  ["lost [requests]", ({ lostRequests }) => lostRequests],
  ["losses end [ms]", ({ lossesEndMs }) => lossesEndMs],
  ["recovery", ({ recovery }) => recovery?.how],
  ["first reaction", ({ reactions }) => reactions[0]?.kind],
  ["first reaction [ms]", ({ reactions }) => reactions[0]?.afterMs],
  ["lost [records]", ({ data }) => data.lost],
  ["missing [records]", ({ data }) => data.missing],
  ["late [records]", ({ data }) => data.late],
  ["stale [reads]", ({ data }) => data.stale],
  ["rto [ms]", ({ rtoMs }) => rtoMs],
  ["lost [writes]", ({ lostWrites }) => lostWrites],
  ["goals missed", (row) => missedBudgets(row).join(" ")],
  ["keys not set", ({ omitted }) => omitted.join(" ")],
  ["command", ({ command }) => command],
];

/** A row for each failure, also for merged failures and for those that were not run. */
export function failuresTable({ steps, rows, notRun }: FailureSurvey): Table {
  const ofSteps = steps.flatMap((name) =>
    (["during", "settled", "after"] as const).map(
      (window): Column => [
        `${name} lost ${window} [share]`,
        (row) => roundFigure(row.steps.find(({ step }) => step === name)?.[window] ?? 0, window),
      ],
    ),
  );
  const columns = [...COLUMNS, ...ofSteps];
  return {
    file: "failures.csv",
    columns: ["failure", "label", "verdict", "why", ...columns.map(([name]) => name)],
    rows: [
      ...rows.map((row) => [
        row.id,
        row.label,
        row.verdict,
        row.unused ?? null,
        ...columns.map(([, cell]) => cell(row) ?? null),
      ]),
      ...notRun.map(({ id, label, why }) => [id, label, "not run", why, ...columns.map(() => null)]),
    ],
  };
}
