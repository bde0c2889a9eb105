import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/**
 * Half a minute of the gala in ten cells, each of which fails a share of the calls for its packets. One grab in a hundred may fail.
 *
 * @param failures by cell
 */
export function plantedGala(failures: readonly number[]): (overrides: readonly string[]) => Scenario {
  const text = `
version: 1
name: planted causes of a gala
run: {to: "20:00:30", drain: 20s, scale: 1/10}
population: {users: 200k}
client: {retries: 0}
traffic:
  shake: {background: [{from: "20:00", to: "20:00:30", rate: 5k/s}], rounds: []}
  send: {background: [{from: "20:00", to: "20:00:30", rate: 300/s}], rounds: []}
packets: {release: {rate: 200/s}, reaction: {uniform: {min: 100ms, max: 5s}}, openDelay: {uniform: {min: 100ms, max: 2s}}}
sets: {count: ${failures.length}, health: {maskedMax: 0%}}
faults:
${failures.map((share, i) => `  - {kind: graySet, set: set-${String(i).padStart(2, "0")}, failures: ${Number((100 * share).toPrecision(3))}%, at: "20:00:0${i}", for: 60s}`).join("\n")}
budgets: [{id: granted, figure: availability, steps: [grab], min: 99%}]
`;
  return (overrides) => withGoals(scenarioOf(text, overrides));
}
