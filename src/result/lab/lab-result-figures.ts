import type { Figure, Observation } from "../../result/figures/figure.ts";
import { labFigure } from "./lab-figures.ts";
import type { LabPart, LabResult } from "./lab-result.ts";

/** Quantiles and moments that the table leaves out, because similar ones are in it. */
const LEFT_OUT = /\.(?:sd|p90|p95|p999)$/;

/** The figures in a lab's result: estimates over all its replications, and shares as counted. */
export function labResultFigures(result: LabResult): Figure[] {
  const { sources, stations, replicaGroups, links, packets = [] } = result;
  return [
    ...[...sources, ...stations, ...replicaGroups].flatMap((part) => figuresOf(part, part.counts)),
    // A link's figures are shares of its messages, which are not counted here.
    ...links.flatMap((link) => figuresOf(link, {})),
    ...packets.flatMap((part) => figuresOf(part, part.counts)),
  ];
}

function figuresOf({ id, figures }: LabPart, counts: Partial<Record<string, number>>): Figure[] {
  const { offered = 0 } = counts;
  return Object.entries(figures).flatMap(([name, estimate]): Figure[] => {
    if (estimate === null || LEFT_OUT.test(name)) return [];
    const part = counts[name];
    const observation: Observation =
      part === undefined
        ? { kind: "level", value: estimate.estimate, samples: estimate.n }
        : { kind: "ratio", part, whole: offered, samples: offered };
    return [labFigure(`${id}.${name}`, id, name, observation)];
  });
}
