import { type ResolvedScenario, scenarioChanges } from "../../result/compare/scenario-changes.ts";
import { listText } from "../../result/text/listed.ts";
import { calledBy, settingsIn } from "./setting-text.ts";

type DescribedScenario = ResolvedScenario & { readonly description: string };

/** The difference of a scenario from an earlier one: its own description, or the setting that differs, or the sections with differences. */
export function apart(before: DescribedScenario, after: DescribedScenario): string | undefined {
  const { description } = after;
  if (description !== "" && description !== before.description) return description;
  const changes = scenarioChanges(before, after);
  const called = calledBy(changes, "after");
  if (called !== null) return `The same scenario ${called}.`;
  const keys = new Set(settingsIn(changes).map(({ path }) => path.split(".")[0] ?? path));
  return keys.size === 0 ? undefined : `Differs in ${listText([...keys])}.`;
}
