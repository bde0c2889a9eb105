import { promisify } from "node:util";
import { brotliCompress, brotliDecompress, constants } from "node:zlib";
import { z } from "zod";
import { doneSchema, failedSchema } from "../../../result/sweep/finished-run.ts";
import type { Task, TaskOutcome } from "../task.ts";

/** Data of a run for a worker. The queue stores it as JSON. */
export interface RemoteTask {
  version: string;
  task: Task;
}

/** Data that a worker returns: a compressed outcome in base64, or a failure as an object. */
export type RemoteOutcome = string | Exclude<TaskOutcome, { kind: "done" }>;

const outcomeSchema = z.discriminatedUnion("kind", [
  doneSchema.extend({ result: z.string().optional() }),
  failedSchema,
]);

const pack = promisify(brotliCompress);
const unpack = promisify(brotliDecompress);
/** Compression level. Higher levels take longer and save little. */
const QUALITY = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

export async function packOutcome(outcome: TaskOutcome): Promise<RemoteOutcome> {
  if (outcome.kind !== "done") return outcome;
  return (await pack(JSON.stringify(outcome), QUALITY)).toString("base64");
}

/** Decodes the outcome that a worker returned; undefined if it is invalid. */
export async function readOutcome(text: string): Promise<TaskOutcome | undefined> {
  try {
    const parcel: unknown = JSON.parse(text);
    const outcome =
      typeof parcel === "string" ? JSON.parse(`${await unpack(Buffer.from(parcel, "base64"))}`) : parcel;
    const { data } = outcomeSchema.safeParse(outcome);
    if (data?.kind !== "done") return data;
    const { result, ...done } = data;
    return result === undefined ? done : { ...done, result };
  } catch {
    return undefined;
  }
}
