import { nearest } from "../../result/text/nearest.ts";
import { allFailures, type Failure, failuresNamed } from "../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { InputError } from "../input-error.ts";

const LISTED_MAX = 20;

/** The failures of `--only`; undefined without it. @throws InputError if a pattern names none */
export function chosenFailures(patterns: readonly string[], scenario: Scenario): Failure[] | undefined {
  if (patterns.length === 0) return undefined;
  const all = allFailures(scenario);
  return patterns.flatMap((pattern) => {
    const named = failuresNamed(all, pattern);
    if (named.length > 0) return named;
    const [group] = pattern.split("/");
    const ofGroup = all.filter((failure) => failure.group === group);
    const known =
      ofGroup.length > 0 ? ofGroup.map(({ id }) => id) : [...new Set(all.map((one) => one.group))];
    const near = nearest(ofGroup.length > 0 ? pattern : (group ?? ""), [
      ...known,
      ...ofGroup.map(({ part }) => `${group}/${part}`).filter((name) => name !== pattern),
    ]);
    const hint =
      near === undefined ? `, such as ${known.slice(0, LISTED_MAX).join(", ")}` : `. Did you mean "${near}"?`;
    throw new InputError(
      `--only: found "${pattern}", expected GROUP[/COMPONENT[/MODE]] of this scenario${hint}`,
    );
  });
}
