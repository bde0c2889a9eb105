import type { LiftedDefault } from "../../../result/schema/deciding-defaults.ts";
import { activeFaults } from "../../names.ts";
import type { Scenario } from "../../scenario.ts";
import type { SourceNode } from "../../text/located.ts";
import { eachValue, parametersOf, writtenPaths } from "./assumptions.ts";
import { usesOf } from "./used-values.ts";

/** Keys that only delay the reaction to a fault. Without a fault, more frequent checks would just cost events. */
const OF_REACTIONS = /^routes\.|\.(health|failover|recovery)(\.|$)/;

/**
 * The defaults of a `neutral` file that limit or delay something in its system, in the order of the file language. Other files have none: their
 * defaults describe the gala's system.
 */
export function liftedDefaultsOf(scenario: Scenario, tree: SourceNode): LiftedDefault[] {
  if (scenario.defaults !== "neutral") return [];
  const written = writtenPaths(scenario, tree);
  const isUsed = usesOf(scenario);
  const hasFaults = activeFaults(scenario).length > 0;
  const texts = new Map(parametersOf(scenario).map(({ path, value }) => [path, value]));
  const found: LiftedDefault[] = [];
  eachValue(scenario, (key, _, { lifted }) => {
    const value = texts.get(key);
    if (lifted === undefined || value === undefined || value === lifted || written.has(key)) return;
    if (isUsed(key) && (hasFaults || !OF_REACTIONS.test(key))) found.push({ key, value, lifted });
  });
  return found;
}
