import { nearest } from "../../result/text/nearest.ts";
import { contradiction, type Finding } from "../finding.ts";
import { namedSetting, namedSettings, settingOfQueue } from "../parts/actions.ts";
import type { Action, Scenario, Switch } from "../scenario.ts";
import { customNamesIn } from "../schema/custom-names.ts";
import { hasNewOrders } from "../services/cells.ts";
import { needsSets } from "../services/work.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { quoted } from "../text/located.ts";

/** Actions and switches must change existing parts, at a time within the run. */
export function checkActions(scenario: Scenario): Finding[] {
  const { actions, switches = [], run } = scenario;
  const checkTimes = (changes: readonly Switch[], list: string) =>
    changes.flatMap(({ at = 0 }, i) =>
      at >= 0 && at < run.to
        ? []
        : [contradiction([list, i, "at"], "a time between run.from and run.to", [["run"]])],
    );
  return [
    ...checkTimes(actions, "actions"),
    ...checkTimes(switches, "switches"),
    ...checkChanges(actions, "actions", scenario),
    ...checkChanges(switches, "switches", scenario),
  ];
}

function checkChanges(changes: readonly Switch[], list: string, scenario: Scenario): Finding[] {
  const { packets, routes } = scenario;
  return changes.flatMap((action, i) => {
    const path = [list, i];
    return [
      ...(hasOnlyCustomRequests(scenario)
        ? checkSetting(action.set, path, scenario)
        : action.set === "packets.release.rate" && packets.release.rate === 0
          ? [contradiction([...path, "set"], "a rate that is not 0", [["packets", "release", "rate"]])]
          : []),
      ...(action.set === "routes.lines" && !routes.some(({ lines }) => lines.includes(action.to))
        ? [contradiction([...path, "to"], "a line of a route", [["routes"]])]
        : []),
    ];
  });
}

/** Without shakes and packets, settings of these have no effect. Only settings that affect the scenario's requests are allowed. */
function checkSetting(set: Action["set"], path: Finding["path"], scenario: Scenario): Finding[] {
  const { ladder, routes } = scenario;
  const custom = namedSettings(customNamesIn(scenario)).filter((name) => name !== settingOfQueue("wallet"));
  const settings = [
    "access.admit",
    ...custom,
    ...(ladder.rungs.length + ladder.access.rungs.length > 0 ? ["ladder.byHand"] : []),
    ...(routes.length > 0 ? ["routes.lines"] : []),
    ...(hasNewOrders(scenario) && needsSets(scenario) ? ["sets.masked"] : []),
  ];
  if (settings.includes(set)) return [];
  if (set === "sets.masked")
    return [
      contradiction(
        [...path, "set"],
        "a request type that has `home: new` and uses a set, because masking moves no other requests",
        [["requests"], ["services"]],
      ),
    ];
  const suggestion = namedSetting(set) === undefined ? "access.admit" : (nearest(set, custom) ?? custom[0]);
  const expected = `a setting that affects the scenario's requests: ${settings.join(", ")}`;
  const { complaint, ...finding } = contradiction([...path, "set"], expected, [["requests"], ["traffic"]]);
  return [{ ...finding, complaint: { ...complaint, found: quoted(set), suggestion } }];
}
