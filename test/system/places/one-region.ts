import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** A lightly loaded service in three data centres, whose clients do not retry. */
const ONE_REGION = `
version: 1
name: one region
defaults: neutral
run: {to: 40s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 3, threads: 200, does: [wait: 5ms], health: {every: 1s}}}
`;

export const oneRegion = (...set: string[]) => scenarioOf(ONE_REGION, set);

export const runWith = (...set: string[]) => run(oneRegion(...set));

/** The value of a budget in one run. */
export const figureWith = async (budget: string, ...set: string[]) =>
  (await runWith(`budgets=[{id: it, figure: ${budget}}]`, ...set)).goals?.[0]?.value ?? Number.NaN;

/** The availability of the requests that begin in a period [s]. */
export const availability = (from: number, to: number, ...set: string[]) =>
  figureWith(`availability, min: 1%, when: {from: ${from}s, to: ${to}s}`, ...set);
