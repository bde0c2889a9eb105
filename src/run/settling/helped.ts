import { activeActions } from "../../scenario/names.ts";
import { namedSetting } from "../../scenario/parts/actions.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { queueName, reachOfSteps } from "../../scenario/reasoning/failures/reach.ts";
import type { Action, Scenario } from "../../scenario/scenario.ts";
import { serverCount } from "../../scenario/services/work.ts";
import { isOwnPart } from "./steady-span.ts";

/** Whether an operator's action may relieve a part permanently: by changing it, by admitting fewer of its requests, or by reducing their work. */
export function isHelped(id: string, scenario: Scenario): boolean {
  return activeActions(scenario).some((action) => {
    const isUndone = action.for !== undefined && action.at + action.for < scenario.run.to;
    return !isUndone && mayHelp(action, id, scenario);
  });
}

function mayHelp({ set, to }: Action, id: string, scenario: Scenario): boolean {
  const setting = namedSetting(set);
  if (setting === undefined) return true;
  const { pattern, names } = setting;
  switch (pattern) {
    case "services.*.does.*.share":
      return true;
    case "requests.*.admit":
      return names.some((request) => mayLoad(request, id, scenario));
    case "services.*.servers": {
      const service = scenario.services?.[id];
      return names.includes(id) && service !== undefined && Number(to) > serverCount(service, scenario);
    }
    case "queues.*.consumers": {
      const { consumers = 0, scaling } = queuesByName(scenario.queues).get(id) ?? {};
      // An autoscaler returns to its own limits.
      return names.includes(id) && scaling === undefined && Number(to) > consumers;
    }
    default:
      return names.includes(id);
  }
}

/** False if `source` is a request type that gives no work to the service, database, external service or queue `id`. */
export function mayLoad(source: string, id: string, scenario: Scenario): boolean {
  const loads = isOwnPart(scenario, id) ? reachOfSteps(scenario).get(source)?.loads : undefined;
  return loads === undefined || loads.has(id) || loads.has(queueName(id));
}
