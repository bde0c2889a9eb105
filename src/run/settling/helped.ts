import { queueName, reachOfSteps } from "../../scenario/failures/reach.ts";
import { activeActions } from "../../scenario/names.ts";
import { namedSetting } from "../../scenario/parts/actions.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isOwnPart } from "./steady-span.ts";

/** Whether an operator's action may relieve a part: by changing it, by admitting fewer of its requests, or by reducing their work. */
export function isHelped(id: string, scenario: Scenario): boolean {
  return activeActions(scenario).some(({ set }) => {
    const setting = namedSetting(set);
    if (setting === undefined || setting.pattern === "services.*.does.*.share") return true;
    return setting.names.some((name) =>
      setting.pattern === "requests.*.admit" ? mayLoad(name, id, scenario) : name === id,
    );
  });
}

/** False if `source` is a request type that gives no work to the service, database, external service or queue `id`. */
export function mayLoad(source: string, id: string, scenario: Scenario): boolean {
  const loads = isOwnPart(scenario, id) ? reachOfSteps(scenario).get(source)?.loads : undefined;
  return loads === undefined || loads.has(id) || loads.has(queueName(id));
}
