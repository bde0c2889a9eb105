import type { Simulation } from "../../kernel/simulation.ts";
import { activeActions } from "../../scenario/names.ts";
import { actionText } from "../../scenario/parts/actions.ts";
import type { Action, Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import { FaultSchedule } from "./fault-schedule.ts";

/**
 * Calls `change` whenever an operator's action begins or ends. If several actions change a setting, the last one is in force. When it ends,
 * the previous action or the scenario's value applies again.
 *
 * @param change receives the action in force, if any, and the one that begins or ends
 */
export function followActions(
  scenario: Scenario,
  sim: Simulation,
  sink: TimelineSink | undefined,
  change: (now: Action | undefined, last: Action) => void,
): void {
  const actions = activeActions(scenario).sort((a, b) => a.at - b.at);
  if (actions.length === 0) return;
  const schedule = new FaultSchedule(sim, sink, "action");
  const held = new Map<string, Action[]>();
  for (const action of actions) {
    const setting = settingOf(action, scenario);
    const active = held.get(setting) ?? [];
    held.set(setting, active);
    schedule.add({
      ...actionText(action, hasOnlyCustomRequests(scenario) ? "requests" : "shakes"),
      atMs: action.at,
      untilMs: untilMsOf(action, actions, scenario),
      apply: () => {
        active.push(action);
        change(action, action);
      },
      revert: () => {
        // A permanent action stays in the list, below later actions on the same setting.
        if (action.for === undefined) return;
        active.splice(active.indexOf(action), 1);
        change(active.at(-1), action);
      },
    });
  }
}

/** The setting that an action changes. Each route, each rung and each set is a separate setting. */
function settingOf({ set, to }: Action, { routes }: Scenario): string {
  if (set === "ladder.byHand" || set === "sets.masked") return `${set} ${to}`;
  if (set !== "routes.lines") return set;
  return `${set} ${routes.find(({ lines }) => lines.includes(to))?.id}`;
}

/**
 * When an action ends [ms]: after its duration, or when a permanent action changes the same setting; undefined if it
 * lasts until the end.
 */
function untilMsOf(action: Action, actions: readonly Action[], scenario: Scenario): number | undefined {
  if (action.for !== undefined) return action.at + action.for;
  const setting = settingOf(action, scenario);
  return actions.find(
    (next) => next.at > action.at && next.for === undefined && settingOf(next, scenario) === setting,
  )?.at;
}
