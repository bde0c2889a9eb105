import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import type { Read } from "../cases/ask.ts";
import type { Runs } from "./reader/answer-runs.ts";
import type { Json, Simulate } from "./reader/figures.ts";

/** Runs a system for the reader of limits, each variant once. */
export async function runsOf(read: Read): Promise<Runs> {
  const runs = new Map<string, Json>();
  const simulate: Simulate = async (set, other) => {
    const key = JSON.stringify([set, other]);
    const json = runs.get(key) ?? JSON.parse(encodeResult(await run(read(set), other ?? {})));
    runs.set(key, json);
    return json;
  };
  const isValid = (set: readonly string[]) => {
    try {
      return read(set) !== undefined;
    } catch {
      return false;
    }
  };
  return { own: await simulate([]), simulate, isValid };
}
