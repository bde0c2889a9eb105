import { activeActions } from "../../scenario/names.ts";
import { namedSetting } from "../../scenario/parts/actions.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Whether an operator's action may relieve a part: by changing it, by admitting fewer requests, or by reducing their work. */
export function isHelped(id: string, scenario: Scenario): boolean {
  return activeActions(scenario).some(({ set }) => {
    const setting = namedSetting(set);
    return setting === undefined || /admit|share/.test(setting.pattern) || setting.names.includes(id);
  });
}
