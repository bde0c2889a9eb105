import { oncePer } from "../../../result/once-per.ts";
import { valuesByHand } from "../../names.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf, type WorkStep } from "../../services/operations.ts";
import { fallbackOf, listsOf, serviceOf } from "../../services/work.ts";

/** The scenario with the work that only a failure or an action starts: calls of fallbacks, and features that are turned on. */
export const withDormantWork = oncePer((scenario: Scenario): Scenario => {
  const services = structuredClone(scenario.services ?? {});
  let isChanged = false;
  for (const [name, service] of Object.entries(services))
    for (const work of listsOf(service)) {
      for (const step of work) {
        const share = Math.max(...valuesByHand(scenario, `services.${name}.does.${step.part}.share`));
        if (share <= (step.share ?? 1)) continue;
        Object.assign(step, { share });
        isChanged = true;
      }
      for (const { to, times } of callsOf(work)) {
        const call = fallbackOf(service.calls[serviceOf(to)]);
        if (call === undefined) continue;
        (work as WorkStep[]).push({ call, times });
        isChanged = true;
      }
    }
  return isChanged ? { ...scenario, services } : scenario;
});
