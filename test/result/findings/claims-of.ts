import { expect } from "vitest";
import { findingRecords } from "../../../src/answer/findings/records.ts";
import { causesOfRun } from "../../../src/ask/causes-of-run.ts";
import { explain } from "../../../src/ask/explain.ts";
import { withGoals } from "../../../src/ask/goals.ts";
import { inProcess } from "../../../src/execute/in-process.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import type { Json, Simulate } from "./reader/figures.ts";
import { falseClaims } from "./reader/read-claims.ts";

/** Runs with fewer events always have time for a search for causes. */
const SEARCHED = 100_000;

/** Reads a system with changes, as `--set` takes them. */
type Read = (set: readonly string[]) => Scenario;

/**
 * Runs a system as `hongbao run` does, and returns its `result.json`.
 *
 * @param isWhole whether to search for remedies, and to try other seeds, which takes most of the time
 */
export async function explained(read: Read, isWhole: boolean) {
  const search = {
    read: (set: readonly string[]) => withGoals(read(set)),
    window: {},
    executor: inProcess(),
  };
  const simulated = await run(read([]));
  const result = isWhole
    ? await explain(simulated, search, { hasCauses: true, fixes: "some" })
    : { ...simulated, reruns: (await causesOfRun(simulated, search)).reruns };
  const { goals, incidents, events, reruns = [] } = result;
  // A search whose first change is refused would end without a word.
  if (goals?.some(({ isKept }) => isKept === false) && incidents?.length && events < SEARCHED)
    expect(reruns).not.toEqual([]);
  return JSON.parse(encodeResult({ ...result, findings: findingRecords(result) }));
}

/** Sentences of a `result.json` that its figures or the runs behind them refute. */
export function refuted(own: Json, read: Read): Promise<string[]> {
  return falseClaims(own, simulator(read));
}

/** Runs a system for the reader of sentences, each variant once. */
export function simulator(read: Read): Simulate {
  const runs = new Map<string, Json>();
  return async (set, other) => {
    const key = JSON.stringify([set, other]);
    const json = runs.get(key) ?? JSON.parse(encodeResult(await run(read(set), other ?? {})));
    runs.set(key, json);
    return json;
  };
}

/** The `result.json` of a small system, as `hongbao run` writes it. None of its sentences may be refuted. */
export async function resultOf(text: string, period = "to: 60s, drain: 10s") {
  const read = (set: readonly string[]) =>
    scenarioOf(
      `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-01-01 12:00, ${period}, scale: 1/1}\n${text}`,
      set,
    );
  const own = await explained(read, true);
  expect(await refuted(own, read)).toEqual([]);
  return own;
}

export const sentencesOf = async (text: string, period?: string): Promise<string[]> =>
  (await resultOf(text, period)).findings.map((finding: { text: string }) => finding.text);

export const matching = (pattern: RegExp) => expect.stringMatching(pattern);
