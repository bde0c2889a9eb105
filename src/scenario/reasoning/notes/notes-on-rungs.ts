import { planOfRung } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import { type LoadEstimate, utilisationOf } from "../flow/flow.ts";

/** Notes on rungs that no load can take, because the part that they watch has no limit or no work. */
export function notesOnRungs(scenario: Scenario, flow: LoadEstimate): string[] {
  return scenario.ladder.rungs.flatMap((rung, i) => {
    const { watched, isBuiltIn } = planOfRung(rung, scenario);
    if (watched === undefined || isBuiltIn || rung.also.length > 0) return [];
    const { kind, name } = watched;
    const parts = {
      service: [flow.services.get(name)],
      queue: [flow.queues.get(name)],
      sets: [flow.logic, flow.storage, flow.reads],
    }[kind];
    const otherLimit =
      kind === "sets" ? scenario.sets.storage.workers : scenario.services?.[name]?.maxConnections;
    if (otherLimit !== undefined || parts.some((part) => part === undefined || utilisationOf(part) > 0))
      return [];
    return [
      `ladder.rungs.${i}.on: no effect, because the load of ${name} is always 0: it has no limit, or no work. Set ladder.rungs.${i}.watches to a component that can be saturated`,
    ];
  });
}
