import { range } from "d3-array";
import { expect } from "vitest";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld } from "../laws/small-night.ts";
import { systemOf } from "./systems.ts";

/** Runs a system whose first service has one shard. `running` counts its running servers at the end, in each of the first region's data centres. */
export function fleetAtEnd(system: string, ...set: string[]) {
  const scenario = systemOf(system, "run.drain=1s", ...set);
  const { world, result } = runWorld(scenario);
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  const { servers, fleets } = world.edges[0]?.users.services ?? expect.fail("no services");
  const { all = [], updates = [] } = fleets[0] ?? {};
  const locations = all
    .filter((server) => servers.state[server] === "running")
    .map((server) => servers.location[server]);
  const running = range(3).map(
    (campus) => locations.filter((location) => location === scenario.regions.length + campus).length,
  );
  return { running, total: locations.length, isUpdated: updates[0]?.untilMs !== null, result };
}
