import type { AnyScenario, Scenario } from "./scenario.ts";
import { wordAt } from "./schema/merge.ts";
import type { SourceNode } from "./text/located.ts";

type Kind = "architecture" | "lab";

/** Passes a scenario, or anything made from it, to the code for its kind. No other code checks the kind. */
export function byKind<Any extends { kind: Kind }, Answer>(
  subject: Any,
  handlers: { [K in Kind]: (scenario: Extract<Any, { kind: K }>) => Answer },
): Answer {
  return subject.kind === "lab"
    ? handlers.lab(subject as Extract<Any, { kind: "lab" }>)
    : handlers.architecture(subject as Extract<Any, { kind: "architecture" }>);
}

/** Whether a file, which may be invalid, describes a lab. */
export const isLabTree = (tree: SourceNode): boolean => wordAt(tree, "kind") === "lab";

/** The scenario if it is an architecture; undefined for a lab, which has neither clock nor scale. */
export function architectureOf(scenario: AnyScenario): Scenario | undefined {
  return byKind(scenario, {
    architecture: (architecture): Scenario | undefined => architecture,
    lab: () => undefined,
  });
}
