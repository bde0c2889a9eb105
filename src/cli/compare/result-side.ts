import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { incompleteOf, type Side } from "../../analysis/check/compare/compare-sides.ts";
import type { AnyResult } from "../../result/diff/diff-results.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { settingsOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { readAnyResult } from "../files/read-result.ts";
import { readText } from "../files/read-text.ts";
import { fileProblem, InputError } from "../input-error.ts";
import { otherThanSeed, windowDifference } from "../same-run.ts";
import { budgetsOfResult, figuresOfResult } from "./figures-of-result.ts";

/** A result names its format within its first characters, unlike a scenario in JSON. */
const HEAD_CHARACTERS = 4096;

/** Whether a path is a folder or the file of a result. Returns false for an unreadable file, which is reported later. */
export async function isResult(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  if (found?.isDirectory() === true) return true;
  if (found === undefined || !path.endsWith(".json")) return false;
  const text = await readText(path).catch(() => "");
  return /"format"\s*:\s*"hongbao-(?:lab-)?result"/.test(text.slice(0, HEAD_CHARACTERS));
}

/**
 * Results of one scenario with different seeds: a file, the result.json of a folder, or the result.json of each of its subfolders.
 *
 * @param judge the side whose budgets apply; by default this side
 * @throws InputError if a file cannot be read, or if results differ in more than their seeds
 */
export async function resultSide(path: string, judge?: Side): Promise<Side> {
  const files = await resultFiles(path);
  const replications: Replication[] = [];
  let first: AnyResult | undefined;
  for (const file of files) {
    const result = await readAnyResult(file);
    first ??= result;
    const difference = otherThanSeed(first, result);
    if (difference !== undefined)
      throw new InputError(
        `${file} and ${files[0]} have ${difference}: expected results of one scenario on each side`,
      );
    if (replications.some(({ seed }) => seed === result.seed))
      throw new InputError(`${file} has the same seed as another result of ${path}: ${result.seed}`);
    const { seed, events, complete, incompleteBecause } = result;
    const figures = figuresOfResult(result);
    const budgets = budgetsOfResult(result, figures, (judge ?? first).scenario.resolved as AnyScenario);
    replications.push({ seed, events, complete, incompleteBecause, budgets, figures });
  }
  if (first === undefined) throw new InputError(`${path} and its subfolders contain no result.json`);
  const { scenario, engine } = first;
  return {
    about: {
      file: path,
      name: scenario.name,
      description: scenario.description,
      sha256: scenario.sha256,
      flags: [],
      engine: engine.version,
      k: first.format === "hongbao-lab-result" ? null : first.scale.k,
      seeds: replications.map(({ seed }) => seed),
      incomplete: incompleteOf(replications),
    },
    scenario: {
      resolved: scenario.resolved,
      assumptions: valuesOf(first),
    },
    replications,
    result: first.format === "hongbao-lab-result" ? undefined : first,
  };
}

/** The files of one side: the path itself, the result.json of a folder, or the result.json of each of its subfolders. */
export async function resultFiles(path: string): Promise<string[]> {
  try {
    if (!(await stat(path)).isDirectory()) return [path];
    const direct = join(path, "result.json");
    if (await isFile(direct)) return [direct];
    const below = (await readdir(path)).sort().map((name) => join(path, name, "result.json"));
    const exist = await Promise.all(below.map(isFile));
    return below.filter((_, i) => exist[i]);
  } catch (error) {
    const problem = fileProblem(error);
    if (problem === undefined) throw error;
    throw new InputError(`${path} cannot be read: ${problem}`);
  }
}

async function isFile(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isFile(),
    () => false,
  );
}

/**
 * Pairs the runs of both sides that have the same seed, in A's order. If each side has a single run, their seeds may differ.
 *
 * @throws InputError if no seed occurs on both sides, or if the sides cover different hours or scales: that difference would look like
 *   an effect of the change
 */
export function pairedBySeed(a: Side, b: Side): { a: Replication[]; b: Replication[]; paired: boolean } {
  if ((a.about.k === null) !== (b.about.k === null))
    throw new InputError(
      `${a.about.file} is a result of ${kindOf(a)}, ${b.about.file} one of ${kindOf(b)}: expected two labs or two architectures`,
    );
  const difference = a.result && b.result && windowDifference(b.result, a.result);
  if (difference !== undefined)
    throw new InputError(
      `${b.about.file} and ${a.about.file} have ${difference}: expected runs with the same --scale, --from and --to`,
    );
  const common = a.about.seeds.filter((seed) => b.about.seeds.includes(seed));
  if (common.length > 0) {
    const commonRuns = (side: Side) =>
      common.flatMap((seed) => side.replications.filter((replication) => replication.seed === seed));
    return { a: commonRuns(a), b: commonRuns(b), paired: true };
  }
  if (a.replications.length > 1 || b.replications.length > 1)
    throw new InputError(
      `${a.about.file} and ${b.about.file} have no seed in common: run both with the same seeds`,
    );
  return { a: a.replications, b: b.replications, paired: false };
}

function kindOf({ about }: Side): string {
  return about.k === null ? "a lab" : "an architecture";
}

/** The values of a result's scenario, with their units. Another version may have other keys, so only its assumptions are known. */
function valuesOf(result: AnyResult): Side["scenario"]["assumptions"] {
  if (result.format === "hongbao-lab-result") return [];
  const { engine, scenario } = result;
  if (engine.version !== engineVersion()) return scenario.assumptions;
  return settingsOf(scenario.resolved as unknown as Scenario);
}
