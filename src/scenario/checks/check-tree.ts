import type { z } from "zod";
import { keyOrderOf } from "../../result/key-order.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { withUsualSpellings } from "../budgets/with-usual-spellings.ts";
import { byKind } from "../by-kind.ts";
import { withDatabaseMachines } from "../databases/machines.ts";
import { withAmpleDefaults } from "../defaults/ample-defaults.ts";
import { withDependentDefaults } from "../defaults/dependent-defaults.ts";
import { withOmittedKeys } from "../defaults/omitted-keys.ts";
import { withWholeRun } from "../defaults/whole-run.ts";
import type { Finding } from "../finding.ts";
import type { TextContext } from "../parts/moment.ts";
import type { Problem } from "../problem.ts";
import { withClearTimes } from "../read/clear-times.ts";
import { remember } from "../remember.ts";
import { type Action, type AnyScenario, type Scenario, type Switch, scenarioSchema } from "../scenario.ts";
import { type CustomNames, customNamesIn, customNamesOf } from "../schema/custom-names.ts";
import { problemsOf, schemaAt } from "../schema/issues.ts";
import { exampleOf, leafOf } from "../schema/schema-walk.ts";
import { withCallsToShards } from "../services/calls-to-shards.ts";
import { withSetNames } from "../set-numbers.ts";
import {
  foundText,
  locatedAt,
  nodeAt,
  pathText,
  placeOf,
  plainValue,
  type SourceNode,
  withValue,
} from "../text/located.ts";
import { type Clock, DEFAULT_CLOCK, parseDateTime, parseMoment } from "../units/clock.ts";
import { isQuantity } from "../units/unit.ts";
import { parseZone } from "../units/zone.ts";
import { checkScenario } from "./check.ts";
import { checkLab } from "./check-lab.ts";
import { namesOfDatabases } from "./databases.ts";
import { checkFailures } from "./failures.ts";
import { checkReferences } from "./references.ts";
import { reservedNames } from "./requests.ts";
import { withDoubtsOnStandbys } from "./standby-traffic.ts";

type CheckOutcome = { scenario: AnyScenario } | { problems: Problem[] };

/**
 * The scenario of a tree, with defaults and with checked references and sums; or all its problems.
 *
 * @param unread paths of files that gave no values. They are reported already, so the schema's issues with them are skipped
 */
export function checkTree(
  written: SourceNode,
  unread: readonly (readonly PropertyKey[])[] = [],
): CheckOutcome {
  const clock = clockOf(written);
  const tree = withWholeRun(withClearTimes(withUsualSpellings(written), clock), clock);
  const file = plainValue(tree);
  const reserved = [...reservedNames(file), ...namesOfDatabases(file)];
  if (reserved.length > 0) return { problems: reserved.map((finding) => findingProblem(finding, tree)) };
  const schema = schemaOf(tree);
  // zod would compile a parser for each part of the schema, which takes longer than parsing some files without them.
  const reading: TextContext = { clock, jitless: true };
  const parsed = schema.safeParse(file, reading);
  if (parsed.success) {
    const scenario = byKind<AnyScenario, AnyScenario>(parsed.data, {
      lab: (lab) => lab,
      architecture: (architecture) =>
        withCallsToShards(
          withOmittedKeys(
            withKeyOrder(
              withDependentDefaults(
                withDatabaseMachines(withDoubtsOnStandbys(withSetNames(architecture))),
                tree,
              ),
            ),
            tree,
          ),
        ),
    });
    const findings = checkAny(scenario);
    if (findings.length === 0)
      findings.push(
        ...byKind<AnyScenario, Finding[]>(scenario, { lab: () => [], architecture: checkFailures }),
      );
    if (findings.length === 0) return { scenario: completed(scenario) };
    return { problems: findings.map((finding) => findingProblem(finding, tree)) };
  }
  const issues = parsed.error.issues.filter(
    ({ path }) => !unread.some((unreadPath) => unreadPath.every((key, i) => key === path[i])),
  );
  const broken = problemsOf(issues, tree, schema);
  return { problems: [...broken, ...(broken.length > MENDED_MAX ? [] : checkMended(tree, schema, reading))] };
}

/** Adds what can be computed only for a valid scenario. */
const completed = (scenario: AnyScenario): AnyScenario =>
  byKind<AnyScenario, AnyScenario>(withSwitchActions(scenario), {
    lab: (lab) => lab,
    architecture: withAmpleDefaults,
  });

function withKeyOrder(scenario: Scenario): Scenario {
  // The schema has a fixed order for the built-in queues.
  const queues = Object.fromEntries(customNamesIn(scenario).queues.map((name) => [name, {}]));
  const keyOrder = keyOrderOf({ ...withWrittenServices(scenario), queues });
  return Object.keys(keyOrder).length === 0 ? scenario : { ...scenario, keyOrder };
}

/** Adds an action for each switch with a time. The switch itself stays, because it may be used again. */
function withSwitchActions(scenario: AnyScenario): AnyScenario {
  return byKind<AnyScenario, AnyScenario>(scenario, {
    lab: (lab) => lab,
    architecture: (architecture) => {
      const { switches = [], actions } = architecture;
      const switchActions = switches.flatMap(({ at, ...change }) =>
        at === undefined ? [] : [{ ...change, at } as Action],
      );
      if (switchActions.length === 0) return architecture;
      const idle = switches.map(({ at: _, ...change }) => change as Switch);
      return { ...architecture, actions: [...actions, ...switchActions], switches: idle };
    },
  });
}

/** Problems of a scenario whose values are all valid on their own. */
export function checkAny(scenario: AnyScenario): Finding[] {
  const unknown = checkReferences(scenario, schemaOfRead(scenario));
  const lost = new Set(unknown.map(({ path }) => path.join(".")));
  const others = byKind<AnyScenario, Finding[]>(scenario, {
    architecture: checkScenario,
    lab: checkLab,
  });
  // An unknown name is reported once, not again by the check that looks it up.
  const isReported = ({ path, complaint }: Finding) =>
    complaint.found === undefined && lost.has(path.join("."));
  return [...unknown, ...others.filter((finding) => !isReported(finding))];
}

/** Maximum number of broken values for which the rest is checked. A text with more is no scenario. */
const MENDED_MAX = 200;

/**
 * Problems in the other parts of a scenario with broken values, so that all are reported at once. A problem that depends on a broken
 * value is skipped, because it may disappear with the right value.
 */
function checkMended(broken: SourceNode, schema: ScenarioSchema, reading: TextContext): Problem[] {
  const mended = repaired(broken, schema, reading);
  if (mended === undefined) return [];
  const { tree, touched, value } = mended;
  const scenario = byKind<AnyScenario, AnyScenario>(value, {
    lab: (lab) => lab,
    architecture: (architecture) =>
      withDependentDefaults(withDatabaseMachines(withSetNames(architecture)), tree),
  });
  const findings = checkAny(scenario).filter(({ path, uses }) =>
    [path, ...uses].every((usedPath) => !touched.some((other) => overlap(usedPath, other))),
  );
  return findings.map((finding) => findingProblem(finding, tree));
}

/** Whether one path leads to the other, or both to the same place. */
function overlap(a: readonly PropertyKey[], b: readonly PropertyKey[]): boolean {
  return a.every((key, i) => i >= b.length || String(key) === String(b[i]));
}

/** The problem for a finding, at the place of the text that causes it. */
export function findingProblem({ path, complaint }: Finding, tree: SourceNode): Problem {
  const { expected, found, suggestion, why } = complaint;
  return {
    kind: complaint.kind,
    ...placeOf(tree, path),
    path: pathText(tree, path),
    found: found ?? foundText(nodeAt(tree, path)),
    expected,
    why,
    suggestion,
  };
}

/** The schema of one or more trees, with the names that they define. */
export const schemaOf = (...trees: SourceNode[]) => schemaFor(customNamesOf(...trees));

/** The schema of a scenario that has been read, with the names that it defines. */
export const schemaOfRead = (scenario: AnyScenario) => schemaFor(customNamesIn(scenario));

type ScenarioSchema = ReturnType<typeof scenarioSchema>;

/** Creating a schema takes longer than reading a file. */
const schemas = remember<ScenarioSchema>(8);

function schemaFor(names: CustomNames): ScenarioSchema {
  return schemas(JSON.stringify(names), () => scenarioSchema(names));
}

/** The clock that a tree's run.from and run.to set. The schema reports invalid values. */
export function clockOf(tree: SourceNode): Clock {
  const from = parseDateTime(textAt(tree, "from"));
  const originMs = isQuantity(from) ? from : DEFAULT_CLOCK.originMs;
  const to = parseMoment(textAt(tree, "to"), { originMs, lengthMs: Number.POSITIVE_INFINITY });
  const lengthMs = isQuantity(to) ? to : DEFAULT_CLOCK.originMs + DEFAULT_CLOCK.lengthMs - originMs;
  return { originMs, lengthMs: Math.max(0, lengthMs), aheadMs: parseZone(textAt(tree, "zone")) };
}

function textAt(tree: SourceNode, key: string): string {
  const node = nodeAt(tree, ["run", key]);
  return node?.kind === "scalar" && typeof node.value === "string" ? node.value : "";
}

/** A tree in which valid values replace the broken values, so that the rest can be checked. */
interface RepairedTree<T> {
  value: T;
  tree: SourceNode;
  /** Paths of the replaced values. Problems that depend on them are skipped. */
  touched: PropertyKey[][];
}

/** Maximum number of rounds. Each repairs what the previous round revealed, such as a missing map, then its missing members. */
const ROUNDS_MAX = 6;

/** Repairs a tree that the schema refuses; undefined if that fails. */
function repaired<T>(
  tree: SourceNode,
  schema: z.ZodType<T>,
  reading: TextContext,
): RepairedTree<T> | undefined {
  const touched: PropertyKey[][] = [];
  let at = tree;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const parsed = schema.safeParse(plainValue(at), reading);
    if (parsed.success) return { value: parsed.data, tree: at, touched };
    for (const issue of parsed.error.issues) {
      if (issue.code === "unrecognized_keys") {
        for (const key of issue.keys) at = withValue(at, [...issue.path, key], undefined);
      } else {
        const path = leafPath(issue.path, at, schema);
        const below = schemaAt(schema, at, path);
        if (below === undefined) return undefined;
        at = withValue(at, path, locatedAt(exampleOf(below), at.at));
        touched.push(path);
      }
    }
  }
  return undefined;
}

/** The shortest beginning of a path that is a leaf, because a distribution is replaced completely. */
function leafPath(path: readonly PropertyKey[], root: SourceNode, schema: z.core.$ZodType): PropertyKey[] {
  for (let length = 1; length < path.length; length++) {
    const beginning = path.slice(0, length);
    if (leafOf(schemaAt(schema, root, beginning)) !== undefined) return beginning;
  }
  return [...path];
}
