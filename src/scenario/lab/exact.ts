import { z } from "zod";
import {
  GROUP_FIGURES,
  type LabFigure,
  LINK_FIGURES,
  PACKET_FIGURES,
  SOURCE_FIGURES,
  STATION_FIGURES,
} from "../../result/lab/lab-figures.ts";
import { duration, isQuantity, type NotAQuantity, share } from "../../scenario/units/unit.ts";
import { enumLeaf, type Meta, parsed, positive, quantity, reference } from "../schema/leaf.ts";

const LAB_FIGURE_NAMES = [
  ...new Set<LabFigure>([
    ...STATION_FIGURES,
    ...SOURCE_FIGURES,
    ...GROUP_FIGURES,
    ...LINK_FIGURES,
    ...PACKET_FIGURES,
  ]),
] as [LabFigure, ...LabFigure[]];

const EXPECTED = "a duration such as 4s for a time, or else a number such as 0.41 or 41%";

/** The figure of a part to which a budget or an exact value applies. */
export const labFigureMembers = {
  of: reference("source, station, replica group, link or packets", "The component that is measured"),
  figure: enumLeaf(LAB_FIGURE_NAMES, "Name of the metric, as the run prints it"),
  at: quantity(
    duration,
    "For a metric over time: one of the times in the component's presentAt, sentAt, slowerThan or readAfter",
  ).optional(),
};

/** Figures of a lab with known exact values: the run says whether its estimates agree. */
export const labExactSchema = z
  .array(
    z.strictObject({
      ...labFigureMembers,
      is: knownValue("The exact value: a duration for a time, otherwise a number"),
      tolerance: positive(share, {
        description:
          "The estimate and its 95 % confidence interval must be within this share of the exact value",
        assumed: "as exact as most comparisons need",
      }).prefault("1%"),
    }),
  )
  .max(1000)
  .prefault([]);

/** An exact value, and whether it was written as a time [ms]. */
export interface ExactValue {
  value: number;
  isTime: boolean;
}

/** A duration for a time, otherwise a bare number or a share. */
export function knownValue(meta: Meta) {
  const about = {
    unit: "known value",
    example: 1,
    expected: EXPECTED,
    anyOf: [
      { type: "number", minimum: 0 },
      { type: "string", pattern: `^(?:${duration.pattern}|${share.pattern})$` },
    ],
  };
  return parsed(meta, about, (input): ExactValue | NotAQuantity | undefined => {
    if (typeof input === "number")
      return input >= 0 && input < Number.POSITIVE_INFINITY ? { value: input, isTime: false } : undefined;
    if (typeof input !== "string") return undefined;
    const part = input.includes("%") ? share.parse(input) : undefined;
    if (part !== undefined && isQuantity(part)) return { value: part, isTime: false };
    const value = duration.parse(input);
    return isQuantity(value) ? { value, isTime: true } : value;
  });
}
