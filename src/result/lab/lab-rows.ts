import { countText, durationText, percentText } from "../../result/number-text.ts";
import type { ReportTable } from "../text/report-table.ts";
import { clip } from "../text/terminal-text.ts";
import { labFigureWords, unitOfFigure } from "./lab-figures.ts";
import type { LabEstimate, LabPart, LabResult } from "./lab-result.ts";

const NAME_COLUMNS_MAX = 24;
/** Four digits, because labs are compared with exact values. */
const DIGITS = 4;

/** Times, shares and levels of a lab's parts, for the terminal and the page. Empty tables are left out. */
export function labFigureTables(result: LabResult): ReportTable[] {
  const served = [...result.sources, ...result.stations, ...result.links];
  return [
    {
      caption: "Times, each with the confidence interval of its mean",
      columns: ["time", "mean", "95 % confidence interval", "p50", "p95", "p99", "p99.9"],
      rows: [
        ...served.flatMap((part) => timeRows(part, ["wait", "response"])),
        ...result.replicaGroups.flatMap((part) => timeRows(part, ["response", "read"])),
      ],
    },
    {
      caption: "Outcomes of the requests after the warm-up",
      columns: [
        "requests at",
        "done",
        "waited",
        "refused",
        "shed",
        "lost",
        "gave up",
        "timed out",
        "responses/s",
      ],
      rows: served.map(shareRow),
    },
    {
      caption: "Requests at each component, on average over time",
      columns: ["mean number", "waiting", "in service", "total", "utilisation"],
      rows: [...result.stations, ...result.links].map(levelRow),
    },
    {
      caption: "Packets of sets, and the latency of the responses",
      columns: ["packets", "responses/s", "opened/s", "refused", "empty", "granted but empty", "p50", "p99"],
      rows: (result.packets ?? []).map(packetRow),
    },
    {
      caption: "Metrics at given times",
      columns: ["metric", "mean", "95 % confidence interval"],
      rows: momentRows(result),
    },
  ].filter(({ rows }) => rows.length > 0);
}

/** Answers and openings a second, the shares that got nothing, and the latency. */
function packetRow({ id, figures }: LabPart): string[] {
  const cell = (name: string, text: (x: number) => string) =>
    figures[name] ? text(figures[name].estimate) : "-";
  return [
    clip(id, NAME_COLUMNS_MAX),
    cell("throughput", countText),
    cell("opened", countText),
    cell("refused", percentText),
    cell("empty", percentText),
    cell("letDown", percentText),
    cell("response.p50", durationText),
    cell("response.p99", durationText),
  ];
}

/** Figures at a moment: answers and attempts in the second before, customers at a station, and the share of reads that saw a write of a given age. */
function momentRows({ sources, stations, replicaGroups }: LabResult): string[][] {
  return [...sources, ...stations, ...replicaGroups].flatMap(({ id, figures }) =>
    Object.entries(figures).flatMap(([name, of]) =>
      name.includes("@")
        ? [
            [
              `${clip(id, NAME_COLUMNS_MAX)}: ${labFigureWords(name)}`,
              ...(of ? estimateCells(of) : ["-", "-"]),
            ],
          ]
        : [],
    ),
  );
}

function estimateCells(estimate: LabEstimate): string[] {
  return [countText(estimate.estimate, 6), intervalText(estimate, countText, 6)];
}

function timeRows({ id, figures }: LabPart, kinds: readonly string[]): string[][] {
  return kinds.map((kind) => {
    const mean = figures[`${kind}.mean`] ?? null;
    const quantiles = ["p50", "p95", "p99", "p999"].map((p) => figures[`${kind}.${p}`] ?? null);
    return [
      `${clip(id, NAME_COLUMNS_MAX)} ${kind}`,
      mean === null ? "-" : durationText(mean.estimate, DIGITS),
      mean === null ? "-" : intervalText(mean, durationText),
      ...quantiles.map((quantile) => (quantile === null ? "-" : durationText(quantile.estimate))),
    ];
  });
}

/** Prints a value with a number of digits. */
type Printer = (value: number, digits: number) => string;

function intervalText(
  { low, high }: Pick<LabEstimate, "low" | "high">,
  text: Printer,
  digits = DIGITS,
): string {
  return low === null || high === null ? "-" : `${text(low, digits)} .. ${text(high, digits)}`;
}

function shareRow({ id, counts, figures }: LabPart): string[] {
  const share = (estimate: LabEstimate | null | undefined) =>
    estimate ? percentText(estimate.estimate) : "-";
  return [
    clip(id, NAME_COLUMNS_MAX),
    countText(counts.done),
    share(figures.waited),
    share(figures.refused),
    share(figures.shed),
    share(figures.lost),
    share(figures.abandoned),
    share(figures.timedOut),
    figures.throughput ? countText(figures.throughput.estimate, DIGITS) : "-",
  ];
}

function levelRow({ id, figures }: LabPart): string[] {
  const level = (name: string) => {
    const figure = figures[name];
    return figure ? countText(figure.estimate, DIGITS) : "-";
  };
  const { utilisation } = figures;
  const used = utilisation ? percentText(utilisation.estimate) : "-";
  return [clip(id, NAME_COLUMNS_MAX), level("queue"), level("busy"), level("present"), used];
}

/** Exact values beside the estimates. If there are several labs, the first column has their names. */
export function knownValuesTable(results: readonly LabResult[]): ReportTable {
  const all = results.flatMap(({ scenario, exact }) => exact.map((row) => ({ lab: scenario.name, ...row })));
  // Results of older versions have no bounds of their own.
  const level = all.every(({ bounds }) => bounds !== undefined) ? "99.99 %" : "95 %";
  const isOne = results.length === 1;
  return {
    caption: "Known values beside the estimates",
    columns: [
      ...(isOne ? ["known"] : ["case", "metric"]),
      "exact",
      "estimate",
      `${level} confidence interval`,
      "verdict",
    ],
    rows: all.map(({ lab, of, figure, exact, estimate, bounds = estimate, verdict }) => {
      const text = unitOfFigure(figure) === "ms" ? durationText : countText;
      return [
        ...(isOne ? [] : [clip(lab, NAME_COLUMNS_MAX)]),
        `${clip(of, NAME_COLUMNS_MAX)}: ${labFigureWords(figure)}`,
        text(exact, DIGITS),
        estimate === null ? "-" : text(estimate.estimate, DIGITS),
        bounds === null ? "-" : intervalText(bounds, text),
        verdict,
      ];
    }),
  };
}
