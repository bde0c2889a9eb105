import { overridesOf } from "../../analysis/search/overrides.ts";
import type { Axis } from "../../analysis/sweep/axis.ts";
import type { PointValues } from "../../analysis/sweep/design.ts";
import { loadAny, type ScenarioInput } from "../../scenario/load.ts";
import { formatProblem } from "../../scenario/problem.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { InputError } from "../input-error.ts";

interface Point {
  values: PointValues;
  scenario: AnyScenario;
}

/** Maximum number of reported problems. Further points probably have the same ones. */
const PROBLEMS_MAX = 20;

/**
 * The scenario of each point, all read and checked before anything runs.
 *
 * @throws InputError with the problems of all points
 */
export function loadPoints(
  input: ScenarioInput,
  overrides: readonly string[],
  axes: readonly Axis[],
  points: readonly PointValues[],
): Point[] {
  const paths = axes.map(({ path }) => path);
  const problems = new Set<string>();
  const loaded = points.flatMap((values) => {
    const varied = overridesOf(paths, values);
    const read = loadAny(input, { set: [...overrides, ...varied] });
    if (read.ok) return [{ values, scenario: read.scenario }];
    for (const problem of read.problems) problems.add(withVaryOption(formatProblem(problem), varied));
    return [];
  });
  if (problems.size === 0) return loaded;
  const shown = [...problems].slice(0, PROBLEMS_MAX);
  const more = problems.size > shown.length ? [`and ${problems.size - shown.length} more`] : [];
  throw new InputError([...shown, ...more].join("\n"));
}

/**
 * Values of `--vary` are read like `--set`. This names `--vary` in the message, without the value, so that equal problems share a line.
 */
function withVaryOption(line: string, overrides: readonly string[]): string {
  const start = overrides.map((set) => `--set ${set}`).find((set) => line.startsWith(`${set}:`));
  return start === undefined ? line : `--vary${line.slice(start.length)}`;
}
