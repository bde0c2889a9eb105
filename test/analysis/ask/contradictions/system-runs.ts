import { unansweredRequests } from "../../../../src/result/derived/unanswered.ts";
import type { Result } from "../../../../src/result/result.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

/** What three seeds say of a goal. */
export type GoalState = "met" | "missed" | "open";

/** Seeds that no search uses. */
const NEW_SEEDS = ["new/1", "new/2", "new/3"];

/** The state of each goal under three new seeds: a contradiction is one that all of them repeat. */
export async function statesOf(
  text: string,
  overrides: readonly string[] = [],
  k = 1,
): Promise<ReadonlyMap<string, GoalState>> {
  const scenario = scenarioOf(text, overrides);
  const results: Result[] = [];
  for (const seed of NEW_SEEDS) results.push(await run(scenario, { seed, k }));
  const ids = results[0]?.goals?.map(({ id }) => id) ?? [];
  return new Map(
    ids.map((id) => {
      const all = results.map(({ goals = [] }) => goals.find((goal) => goal.id === id)?.isKept);
      const isEach = (wanted: boolean) => all.every((isKept) => isKept === wanted);
      return [id, isEach(true) ? "met" : isEach(false) ? "missed" : "open"];
    }),
  );
}

/** Goals that one side meets and the other misses. */
export const opposites = (a: ReadonlyMap<string, GoalState>, b: ReadonlyMap<string, GoalState>): string[] =>
  [...a].flatMap(([id, state]) => {
    const other = b.get(id);
    const isOpposite = (state === "met" && other === "missed") || (state === "missed" && other === "met");
    return isOpposite ? [`${id}: ${state}, but ${other}`] : [];
  });

/** Unanswered requests under each of the new seeds. */
export async function lossesOf(text: string, overrides: readonly string[] = []): Promise<number[]> {
  const scenario = scenarioOf(text, overrides);
  const losses: number[] = [];
  for (const seed of NEW_SEEDS) losses.push(unansweredRequests(await run(scenario, { seed })).value);
  return losses;
}
