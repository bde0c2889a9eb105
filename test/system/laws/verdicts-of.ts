import { Decision } from "../../../src/analysis/check/decide.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { replicate } from "../../../src/analysis/execute/replicate.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { scenarioOf } from "./small-night.ts";

/** What `hongbao check` says of each budget of a file: "pass", "fail", "undecided" or "no data". */
export const verdictsOf = (text: string, ...overrides: string[]) =>
  verdictsAfter(undefined, text, ...overrides);

/** Like `verdictsOf`, with the looks of `--seeds`. */
export async function verdictsAfter(
  looks: readonly number[] | undefined,
  text: string,
  ...overrides: string[]
): Promise<Record<string, string>> {
  const scenario = scenarioOf(text, overrides);
  const decision = new Decision(limitsOf(scenario), looks);
  const seeds = (wanted: number) => seedsOf(scenario.run.seed, wanted);
  const { error } = await replicate({ scenario }, seeds, decision, inProcess());
  if (error !== null) throw new Error(error);
  return Object.fromEntries(decision.all.map(({ id, verdict }) => [id, verdict]));
}
