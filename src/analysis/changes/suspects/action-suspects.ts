import { percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { actionText } from "../../../scenario/parts/actions.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** What operators changed during the run, and the limits on admission that they set before it. */
export const actionsUnderSuspicion = (scenario: Scenario, result: Pick<Result, "clock">): Suspect[] => [
  ...changesDuring(scenario, result),
  ...admissionLimits(scenario),
];

function admissionLimits({ access, requests = {} }: Scenario): Suspect[] {
  const all = [
    { key: "access", who: "users", admit: access.admit },
    ...Object.entries(requests).map(([step, { admit }]) => ({
      key: `requests.${step}`,
      who: `“${step}” requests`,
      admit,
    })),
  ];
  return all
    .filter(({ admit }) => admit < 1)
    .map(({ key, who, admit }) => ({
      ...suspectOf(`the rule that admits only ${percentText(admit)} of the ${who}`, [`${key}.admit=100%`]),
      isAction: true,
    }));
}

/** "the action at 12:00:30 (web: 1 server)" */
function changesDuring(scenario: Scenario, { clock }: Pick<Result, "clock">): Suspect[] {
  const { actions, switches = [], run } = scenario;
  return actions.flatMap((action, place) => {
    if (action.off === true || action.at >= clock.toMs) return [];
    const { name: called, ...change } = action;
    const { part, text } = actionText(change, hasOnlyCustomRequests(scenario) ? "requests" : "shakes");
    // A thrown switch is among the actions, but not in the file's list of them.
    const thrown = switches.findIndex(
      ({ set, to, name }) => set === action.set && to === action.to && name === action.name,
    );
    const overrides = [thrown < 0 ? `actions.${place}.off=true` : `switches.${thrown}.at=null`];
    const at = timeOfDay(run.from, action.at);
    const name =
      thrown < 0 || called === undefined
        ? `the action ${called === undefined ? "" : `“${called}” `}at ${at} (${part}: ${text})`
        : `the switch “${called}” at ${at}`;
    return [{ ...suspectOf(name, overrides), isAction: true, sinceMs: action.at }];
  });
}
