import { readFileSync } from "node:fs";
import { sum } from "d3-array";
import { expect } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../laws/small-night.ts";

export const textOf = (name: string) =>
  readFileSync(new URL(`systems/${name}.yaml`, import.meta.url), "utf8");
export const system = (name: string, ...set: string[]) => scenarioOf(textOf(name), set);
export const runOf = (name: string, ...set: string[]) => run(system(name, ...set));

/** The keys that the notes of `validate` are about. */
export const notedKeys = (name: string, ...set: string[]) =>
  notesOn(system(name, ...set)).map((note) => note.split(":")[0]);

export const lostIn = ({ totals }: Result) =>
  sum(Object.values(totals), ({ offered, answered }) => offered - answered.full - answered.degraded);

export const eventsOf = ({ timeline }: Result, kind: string) =>
  timeline.filter((event) => event.kind === kind);

export function expectWithin(value: number | null | undefined, low: number, high: number): void {
  expect(value).toBeGreaterThanOrEqual(low);
  expect(value).toBeLessThanOrEqual(high);
}

export const figureOf = async (name: string, ...set: string[]) =>
  (await runOf(name, ...set)).goals?.[0]?.value;

export const TWO_REGIONS = [
  "regions=[{id: us, users: 50%, campuses: [us-a, us-b]}, {id: eu, users: 50%, campuses: [eu-a, eu-b]}]",
  "lines=[{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]",
];
