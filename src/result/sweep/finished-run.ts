import { z } from "zod";
import { replicationSchema } from "../figures/figure.ts";
import { canonicalJson, type Json } from "../json/canonical-json.ts";

const FORMAT = "hongbao-run";
const VERSION = 1;

/** The outcome of a run. */
export const doneSchema = z.strictObject({ kind: z.literal("done"), replication: replicationSchema });

/** The error that ended a run. */
export const failedSchema = z.strictObject({
  kind: z.literal("failed"),
  message: z.string(),
  blame: z.literal("scenario").optional(),
});

/** A run that need not be repeated. */
const finishedRunSchema = z.strictObject({
  format: z.literal(FORMAT),
  version: z.literal(VERSION),
  /** The hash of scenario, seed and version, which identifies the run. */
  key: z.string(),
  outcome: z.discriminatedUnion("kind", [doneSchema, failedSchema]),
});

type FinishedRun = z.infer<typeof finishedRunSchema>;
export type FinishedOutcome = FinishedRun["outcome"];

export function encodeFinishedRun(key: string, outcome: FinishedOutcome): string {
  const run: FinishedRun = { format: FORMAT, version: VERSION, key, outcome };
  return `${canonicalJson(run as unknown as Json, "run")}\n`;
}

/** Decodes a run; undefined if the text is not a run, or has another name. */
export function decodeFinishedRun(key: string, text: string): FinishedOutcome | undefined {
  try {
    const run = finishedRunSchema.safeParse(JSON.parse(text));
    return run.success && run.data.key === key ? run.data.outcome : undefined;
  } catch {
    return undefined;
  }
}
