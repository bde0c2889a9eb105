import { z } from "zod";
import { count, share } from "../../scenario/units/unit.ts";
import { assumed, enumLeaf, positive, quantity, reference } from "../schema/leaf.ts";

/** How a request chooses among several stations. */
export const CHOICES = ["random", "inTurn", "twoChoices", "ring"] as const;

const STOP = "station, replica group, link or packets";

const plainMembers = {
  call: reference(
    STOP,
    "Component that the request visits. A step with only this key can be written as the name alone",
  ).optional(),
  choose: enumLeaf(
    CHOICES,
    "How the request chooses a station of `of`. random; inTurn: round robin; twoChoices: the emptier of two random stations; ring: consistent hashing by user. Masked stations are skipped",
  ).optional(),
  of: z.array(reference("station", "A station to choose")).min(2).max(256).optional(),
  points: positive(count, "Points of each station on the ring; default [[100]]", { max: 10_000 }).optional(),
  times: positive(count, assumed("Number of times that the step is repeated in sequence", "once"), {
    max: 64,
  }).prefault(1),
};

const plainSteps = z.array(step(z.strictObject(plainMembers))).max(16);

/** The path of a lab's requests, step by step. */
export const labPathSchema = z
  .array(
    step(
      z.strictObject({
        ...plainMembers,
        oneOf: z
          .array(
            z.strictObject({
              weight: quantity(share, "Share of the requests that take this path"),
              path: plainSteps,
            }),
          )
          .min(2)
          .max(64)
          .optional(),
        allOf: z.array(plainSteps.min(1)).min(2).max(64).optional(),
        need: positive(
          count,
          "Number of parallel paths in allOf that must end before the request continues; default: [[all]]",
          { max: 64 },
        ).optional(),
      }),
    ),
  )
  .min(1)
  .max(64);

export type LabStep = z.output<typeof labPathSchema>[number];
export type PlainLabStep = z.output<typeof plainSteps>[number];

/** The steps of a path, including those of its branches. */
export function everyStep(path: readonly LabStep[]): PlainLabStep[] {
  return path.flatMap((step) => [
    step,
    ...(step.oneOf ?? []).flatMap((way) => way.path),
    ...(step.allOf ?? []).flat(),
  ]);
}

/** A step may be written as the bare name of the stop. */
function step<T extends z.ZodType>(schema: T) {
  const stepMap = (input: unknown): unknown => (typeof input === "string" ? { call: input } : input);
  return z.preprocess(stepMap, schema).meta({ shorthand: "call" });
}

/** All parts that a path can lead to. */
export function stopsOf(path: readonly LabStep[]): string[] {
  return everyStep(path).flatMap(({ call, of = [] }) => (call === undefined ? of : [call]));
}
