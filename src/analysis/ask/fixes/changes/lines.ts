import { hasTrait } from "../../../../result/fault-traits.ts";
import { timeOfDay } from "../../../../result/text/clock-text.ts";
import { activeFaults } from "../../../../scenario/names.ts";
import type { Action, Scenario } from "../../../../scenario/scenario.ts";
import { onlyIf } from "../../condition.ts";
import { actionOverrides } from "../../switches.ts";
import type { SettingChange } from "./change.ts";

/** Where hellos keep a route on a line that is lossy or flaps, traffic moves to the next line: by probes, or by operators. */
export function backupLines(scenario: Scenario): SettingChange[] {
  const faults = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "degrades line") && (fault.kind !== "degradeLine" || (fault.loss ?? 0) > 0) ? fault : [],
  );
  const isLossy = (id: string) => scenario.lines.some((line) => line.id === id && line.loss > 0);
  const starts = (id: string) => [
    ...(isLossy(id) ? [0] : []),
    ...faults.flatMap(({ line, at }) => (line === id ? at : [])),
  ];
  return scenario.routes.flatMap(({ id, lines: [main = "", ...others], quality }): SettingChange[] => {
    const backup = others.find((line) => starts(line).length === 0);
    if (backup === undefined || starts(main).length === 0) return [];
    const at = Math.min(...starts(main));
    const move = { set: "routes.lines", to: backup, at } as Action;
    const byProbes = {
      what: `probes that move traffic from ${main} to ${backup} when ${main} loses messages`,
      overrides: [`routes.${id}.quality.kind=probes`],
    };
    const byOperators = {
      what: `moving traffic from ${main} to ${backup} at ${timeOfDay(scenario.run.from, at)}`,
      overrides: actionOverrides([...scenario.actions, move], scenario),
      ...(at > 0 && { condition: onlyIf("isMovedAtOnce", main) }),
    };
    return quality.kind === "probes" ? [byOperators] : [byProbes, byOperators];
  });
}
