import { z } from "zod";

/** A copy of the user's scenario with the changes that a search has found. It is in the folder of the result. */
export const writtenScenarioSchema = z.strictObject({
  /** Its name in that folder. */
  file: z.string(),
  /** Its changes in words: "option C". */
  what: z.string(),
  /** What it has besides the user's file, in the form of `--set`: the command's own overrides without the load, and the changes. */
  set: z.array(z.string()),
});

export type WrittenScenario = z.infer<typeof writtenScenarioSchema>;

export const writtenLabel = ({ what }: WrittenScenario): string => `Scenario with ${what}`;
