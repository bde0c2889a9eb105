import { badReference, type Finding } from "../finding.ts";
import { namesOfParts, setNames } from "../names.ts";
import { queuesByName } from "../parts/queues.ts";
import { PEOPLE } from "../parts/words.ts";
import type { Scenario } from "../scenario.ts";
import { reportedSteps } from "../steps.ts";

/** `words` may only name parts and requests of the scenario. Other entries would have no effect. */
export function checkWords(scenario: Scenario): Finding[] {
  const { regions, carriers, partners = {}, items = {}, services = {}, queues } = scenario;
  const names = [
    PEOPLE,
    ...reportedSteps(scenario).map(({ name }) => name),
    ...regions.map(({ id }) => id),
    ...carriers.entries.map(({ id }) => id),
    ...namesOfParts("lines", scenario),
    ...Object.keys({ ...partners, ...items, ...services }),
    ...queuesByName(queues).keys(),
    ...setNames(scenario),
  ];
  return Object.keys(scenario.words ?? {}).flatMap((name) =>
    names.includes(name)
      ? []
      : [
          badReference(
            ["words", name],
            name,
            "name of a component or request type of this scenario",
            names,
            [],
          ),
        ],
  );
}
