import { sum } from "d3-array";
import { countText } from "../../../result/number-text.ts";
import type { Scenario } from "../../scenario.ts";
import { uncalledServices } from "../../services/work.ts";
import type { KindOfNote } from "./kind-of-note.ts";

/** Hellos of all routes from which a run is noticeably slow [1/s]. The default routes of 11 regions send as many. */
const MANY_HELLOS = 1000;
/** Number of idle services and databases from which a run is noticeably slow. */
const MANY_IDLE = 100;

/** Notes on parts that make a run slow even if no request uses them, by kind. */
export const notesOnSize = (scenario: Scenario): KindOfNote[] => [onRegions(scenario), onIdleParts(scenario)];

/** Both ends of a route check each of its lines and detours. */
function onRegions({ regions, routes }: Scenario): string[] {
  const hellos = sum(routes, ({ lines, via, hello }) => (2000 * (lines.length + via.length)) / hello.every);
  if (hellos < MANY_HELLOS || regions.length <= 2) return [];
  const idle = regions.filter(({ users }) => users === 0).length;
  const remedy =
    idle > 1
      ? `${countText(idle)} regions have no users: remove any that you do not need`
      : "Merge regions that you do not need to tell apart";
  return [
    `regions: runs are slow, because the routes between ${countText(regions.length)} regions check their paths ${countText(hellos)} times a second. ${remedy}`,
  ];
}

function onIdleParts(scenario: Scenario): string[] {
  const idle = uncalledServices(scenario).length;
  return idle < MANY_IDLE
    ? []
    : [
        `runs are slow, because each of them builds and watches ${countText(idle)} services or databases that no request calls. Leave them out`,
      ];
}
