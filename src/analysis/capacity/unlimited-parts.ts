import type { System } from "../../result/capacity/system.ts";
import { estimateLoad, utilisationOf } from "../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Services and partners that requests use, and whose load the scenario does not limit, with the missing limits. */
export function unlimitedParts(scenario: Scenario): NonNullable<System["unlimited"]> {
  const { services, partners } = estimateLoad(scenario);
  const isUnlimited = (part: Parameters<typeof utilisationOf>[0] | undefined) =>
    part !== undefined && part.loads.length > 0 && utilisationOf(part) === 0;
  return [
    ...Object.entries(scenario.services ?? {})
      .filter(([name]) => isUnlimited(services.get(name)))
      .map(([name, { cores }]) => ({ name, limits: [...(cores === undefined ? ["cores"] : []), "threads"] })),
    ...Object.keys(scenario.partners ?? {})
      .filter((name) => isUnlimited(partners.get(name)))
      .map((name) => ({ name, limits: ["connections", "calls a second"] })),
  ];
}
