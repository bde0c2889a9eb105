import { curvesOf } from "../parts/traffic.ts";
import type { Scenario } from "../scenario.ts";

/** Adds a doubt for traffic that was measured in a region without users. A run leaves that traffic out, so it must not give a pass. */
export function withDoubtsOnStandbys(scenario: Scenario): Scenario {
  const standbys = scenario.regions.filter(({ users }) => users === 0);
  const doubts = curvesOf(scenario.traffic).flatMap(([name, { measured = [] }]) =>
    standbys
      .filter(({ id }) => measured.some(({ region, rate }) => region === id && rate > 0))
      .map(
        ({ id }) =>
          `traffic.${name}: the traffic measured in ${id} is not simulated, because that region has no users. Set regions.${id}.users above 0%, or remove that traffic`,
      ),
  );
  if (doubts.length === 0) return scenario;
  return { ...scenario, doubts: [...new Set([...(scenario.doubts ?? []), ...doubts])] };
}
