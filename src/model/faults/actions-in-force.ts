import type { Span } from "../../result/span.ts";
import { activeActions, periodOfFault } from "../../scenario/names.ts";
import { actionText } from "../../scenario/parts/actions.ts";
import type { Action, Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import type { FaultSchedule } from "../base/fault-schedule.ts";
import { NEVER } from "../base/never.ts";
import type { TimelineSink } from "../measure/timeline.ts";

/**
 * Calls `change` whenever the action in force on a setting changes. If several actions change a setting, the last one is in force. When it ends,
 * the previous action or the scenario's value applies again.
 *
 * @param change receives the action in force, if any, and the one that begins or ends
 */
export function followActions(
  scenario: Scenario,
  schedule: FaultSchedule,
  sink: TimelineSink | undefined,
  change: (now: Action | undefined, last: Action) => void,
): void {
  const actions = activeActions(scenario).sort((a, b) => a.at - b.at);
  const inForce = new Map<string, Action | undefined>();
  for (const action of actions) {
    const setting = settingOf(action, scenario);
    const ofSetting = actions.filter((other) => settingOf(other, scenario) === setting);
    const update = (nowMs: number) => {
      const now = ofSetting.findLast(({ at, for: lasts = NEVER }) => at <= nowMs && nowMs < at + lasts);
      if (now === inForce.get(setting)) return;
      inForce.set(setting, now);
      change(now, action);
    };
    const { part, text } = actionText(action, hasOnlyCustomRequests(scenario) ? "requests" : "shakes");
    const untilMs = untilMsOf(action, ofSetting);
    const end = untilMs === undefined ? {} : { untilMs };
    schedule.add({
      atMs: action.at,
      untilMs,
      apply: (atMs) => {
        update(atMs);
        sink?.({ atMs, ...end, kind: "action", part, text });
      },
      revert: update,
    });
  }
}

/** The periods in which operators mask a set. They may overlap. */
export const masksByHand = (scenario: Scenario, name: string): Span[] =>
  activeActions(scenario)
    .filter(({ set, to }) => set === "sets.masked" && to === name)
    .map(periodOfFault);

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
function untilMsOf(action: Action, ofSetting: readonly Action[]): number | undefined {
  if (action.for !== undefined) return action.at + action.for;
  return ofSetting.find((next) => next.at > action.at && next.for === undefined)?.at;
}
