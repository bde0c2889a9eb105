import type { Assumption } from "../../result/result.ts";
import { byKind } from "../../scenario/by-kind.ts";
import { checkTree, schemaOf } from "../../scenario/checks/check-tree.ts";
import { withDefaults } from "../../scenario/defaults/defaults.ts";
import { firstOfEach, formatProblem, type Problem } from "../../scenario/problem.ts";
import { elementIndex, withOverrides } from "../../scenario/read/overrides.ts";
import { parametersOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { schemaAt } from "../../scenario/schema/issues.ts";
import { NAME } from "../../scenario/schema/leaf.ts";
import { leafOf } from "../../scenario/schema/schema-walk.ts";
import { childOf, locatedAt, type SourceNode } from "../../scenario/text/located.ts";
import { writtenScenario } from "../../scenario/write/written.ts";

/** The resolved scenario in a result. */
type ScenarioValues = Readonly<Record<string, unknown>>;

const FILE = "this run";

/** Keys that must be equal in all runs of a report. */
const SHARED = /^(?:defaults|run\.(?:from|begin|to|scale|seed))(?==|$)/;

/**
 * Applies overrides to the scenario, like `hongbao run FILE --set path=value`. Returns the scenario, or all problems as text.
 *
 * @param overrides "path=value", as of --set
 */
export function changedScenario(
  resolved: ScenarioValues,
  overrides: readonly string[],
): { scenario: Scenario } | { problems: string[] } {
  const shared = overrides.flatMap((set) => SHARED.exec(set) ?? []);
  if (shared.length > 0)
    return {
      problems: shared.map((path) => `${path}: cannot be changed on this page; use hongbao run`),
    };
  // `--set` would restore the default, which a forgotten field does not mean.
  const empty = overrides.filter((set) => /^[^=]*=$/.test(set));
  if (empty.length > 0) return { problems: empty.map((set) => `${set.slice(0, -1)}: a value is missing`) };
  const { node, problems } = changedTree(resolved, overrides);
  const checked = problems.length > 0 ? { problems } : checkTree(node);
  if ("problems" in checked) return { problems: firstOfEach(checked.problems).map(sentence) };
  return byKind<AnyScenario, { scenario: Scenario } | { problems: string[] }>(checked.scenario, {
    architecture: (scenario) => ({ scenario }),
    lab: () => ({ problems: ["kind: found a lab, expected an architecture"] }),
  });
}

function changedTree(resolved: ScenarioValues, overrides: readonly string[]) {
  const tree = locatedAt(writtenScenario(resolved), { file: FILE });
  const { node, problems } = withOverrides(withDefaults(tree, schemaOf(tree)), overrides, schemaOf(tree));
  return { node: withDefaults(node, schemaOf(node)), problems };
}

/** Removes the position from a message, because the page shows it next to the override. */
function sentence(problem: Problem): string {
  return formatProblem(problem).replace(/^(?:--set .*?|this run): (?=\S)/s, "");
}

/** Description of a parameter. */
export interface Parameter {
  /** Its value in this scenario; "" if it is not set. */
  value: string;
  meaning: string;
  source: string;
  /** Valid values: a unit, or a list of words. */
  expected: string;
  /** Range of valid values; "" if there is none besides the unit. */
  limits: string;
}

/** Describes the parameter at a path of --set; undefined if there is none. */
export function parameterAt(resolved: ScenarioValues, path: string): Parameter | undefined {
  const { node } = changedTree(resolved, []);
  const leaf = leafOf(schemaAt(schemaOf(node), node, placesOf(node, path.split("."))));
  if (leaf === undefined) return undefined;
  const { description, source, expected, limits = "" } = leaf;
  const value = parametersIn(resolved).find((parameter) => parameter.path === path)?.value ?? "";
  return {
    value,
    meaning: description,
    source: source === NAME ? "this scenario" : source,
    expected,
    limits,
  };
}

/** The names of all parameters for --set. */
export const namesOf = (resolved: ScenarioValues): string[] =>
  parametersIn(resolved).flatMap(({ path }) => {
    if (SHARED.test(path)) return [];
    // `off` of a fault is listed, too, although it is never set.
    return /^faults\.[^.]+\.at$/.test(path) ? [path.replace(/at$/, "off"), path] : [path];
  });

function parametersIn(resolved: ScenarioValues): Assumption[] {
  const changed = changedScenario(resolved, []);
  return "scenario" in changed ? parametersOf(changed.scenario) : [];
}

/** Converts a path with ids or names of list elements to one with their indexes, as the schema needs it. */
function placesOf(root: SourceNode, path: readonly string[]): PropertyKey[] {
  let node: SourceNode | undefined = root;
  return path.map((key) => {
    const at = (node?.kind === "list" ? elementIndex(node.items, key) : undefined) ?? key;
    node = childOf(node, at);
    return at;
  });
}
