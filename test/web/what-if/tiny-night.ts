import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Four seconds with a fault, in which a few hundred shakes are simulated. */
export const TINY_NIGHT = `
version: 1
name: four seconds
run: {from: "2015-02-18 23:59:58", to: 4s, drain: 6s, scale: 1/20000, seed: one}
traffic:
  shake: {background: [{from: 0s, to: 4s, rate: 3M/s}]}
  send: {background: [{from: 0s, to: 4s, rate: 5k/s}]}
sets: {count: 6}
faults:
  - {kind: cutLine, line: sz-sh-main, at: 1s, for: 2s}
budgets:
  - {id: answered, figure: availability, min: 90%}
`;

export const tinyNight = (...set: string[]): Scenario => scenarioOf(TINY_NIGHT, set);
