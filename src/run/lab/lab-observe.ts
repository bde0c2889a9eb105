import { type Figure, samplesForQuantile } from "../../result/figures/figure.ts";
import { labFigure } from "../../result/lab/lab-figures.ts";
import type { LabSettling } from "../../run/settling/settling.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import { type LabTallies, type LabTally, momentOf } from "./lab-tally.ts";

/** The figures of a lab's budgets, without those that are off. */
export function labBudgets(
  scenario: LabScenario,
  tallies: ReadonlyMap<string, LabTally>,
  settling: LabSettling,
): Figure[] {
  return scenario.budgets.flatMap((budget) => {
    const { id, of, figure, at, severity } = budget;
    if (severity === "off") return [];
    const tally = tallies.get(of);
    if (tally === undefined) throw new Error(`budget ${id}: there is no ${of}`);
    const unsettled = settling.of({ of, figure, at });
    const observed = figureOf(id, tally, at === undefined ? figure : momentOf(figure, at));
    return [
      {
        ...observed,
        measures: measuresOf(budget, scenario),
        ...(unsettled === undefined ? {} : { unsettled }),
      },
    ];
  });
}

const OF_SOURCES = [
  "throughput",
  "refused",
  "shed",
  "lost",
  "abandoned",
  "timedOut",
  "attempts",
  "response.mean",
  "response.p50",
  "response.p99",
];
const OF_STATIONS = ["utilisation", "queue", "wait.mean", "wait.p99"];
const OF_GROUPS = ["response.p50", "response.p99", "read.p99"];
const OF_PACKETS = ["opened", "refused", "letDown", "response.p50", "response.p99"];
const OF_LINKS = ["utilisation", "lost", "response.p99"];

/** The figures by which any two runs of a lab can be compared, with or without budgets. */
export function labStandardFigures({ sources, stations, groups, links, packets }: LabTallies): Figure[] {
  const all = [
    [sources, OF_SOURCES],
    [stations, OF_STATIONS],
    [groups, OF_GROUPS],
    [links, OF_LINKS],
    [packets, OF_PACKETS],
  ] as const;
  return all.flatMap(([tallies, names]) =>
    tallies.flatMap((tally) => names.map((name) => figureOf(`${tally.id}.${name}`, tally, name))),
  );
}

function figureOf(id: string, tally: LabTally, name: string): Figure {
  const { of, take } = tally.observation(name);
  return {
    ...labFigure(id, tally.id, name, of),
    take,
    samplesMin: take === "mean" ? 1 : samplesForQuantile(take),
  };
}
