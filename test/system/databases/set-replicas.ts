import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** One set, with 20 writes a second. */
export const ONE_SET = `version: 1
name: one set
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {order: {background: [{rate: 20/s}]}}
requests: {order: {does: [write: 1]}}
`;

/** From 10 s on, each region writes 400 kbit/s for its distant replicas, on a line of 100 kbit/s. */
export const THIN_LINE = `version: 1
name: thin line
defaults: neutral
run: {to: 90s}
client: {retries: 0}
regions:
  - {id: north, users: 50%, campuses: [n1, n2]}
  - {id: south, users: 50%, campuses: [s1, s2]}
lines:
  - {id: main, between: [north, south], bandwidth: 1Gbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 100kbps, delay: 40ms}
bytes: {service: 1kB}
traffic: {give: {background: [{rate: 100/s}]}}
requests: {give: {does: [write: 1]}}
sets:
  count: 4
  storage: {replicas: 3, write: 2, placement: [0, 1, 0], regions: [0, 0, 1]}
faults: [{kind: cutLine, line: main, at: 10s}]
`;

export const faults = (...all: string[]): string => `faults=[${all.map((fault) => `{${fault}}`)}]`;

export const crash = (replica: number, when: string): string =>
  `kind: crashReplica, set: set-00, replica: ${replica}, ${when}`;

/** Runs a file with these budgets, and returns their values in the same order. */
export async function measured(text: string, budgets: readonly string[], ...overrides: string[]) {
  const list = `budgets=[${budgets.map((budget, i) => `{id: b${i}, ${budget}}`)}]`;
  const result = await run(scenarioOf(text, [...overrides, list]));
  const goals = result.goals ?? [];
  return { result, goals, values: goals.map(({ value }) => value ?? Number.NaN) };
}

export const UP = "figure: availability, min: 95%";
export const LOST = "figure: count, of: staleness.lostWrites, max: 0";
export const LAG = "figure: lag, max: 15s";
