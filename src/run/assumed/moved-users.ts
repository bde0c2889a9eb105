import { range } from "d3-array";
import { turnsOf } from "../../model/network/step-function.ts";
import { usersEnteringAt } from "../../model/places/moved-users.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import { listText } from "../../result/text/listed.ts";
import { isWithin } from "../../scenario/names.ts";
import type { AssumptionSource } from "./source.ts";

/** The users of a lost region spread over the others in proportion. That is an assumption only if several are left. */
export const spreadUsers: AssumptionSource = (budget, figure, { world: { params } }) => {
  const { scenario, paths } = params;
  const regions = range(scenario.regions.length);
  if (regions.length < 3 || !figureHas(budget, "period", "minute")) return [];
  const hasChoice = (atMs: number) => regions.filter((host) => paths.gone[host]?.at(atMs) === 0).length > 1;
  const moved = scenario.regions.filter((_, home) => {
    const atHome = usersEnteringAt(params, home, home);
    const turnsMs = turnsOf([atHome, ...paths.gone.slice(0, regions.length)]);
    return turnsMs.some(
      (atMs, i) => atHome.at(atMs) === 0 && hasChoice(atMs) && isWithin(atMs, turnsMs[i + 1], figure),
    );
  });
  const names = moved.flatMap(({ id, users }) => (users > 0 ? id : []));
  if (names.length === 0) return [];
  return [
    {
      key: "access.elsewhere",
      text: `after access.elsewhere, the users of ${listText(names)} spread over the remaining regions in proportion to the users there`,
      advice:
        "DNS often sends most of them to the nearest region. To test that, add their share to the users of that region.",
    },
  ];
};
