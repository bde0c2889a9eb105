import { max } from "d3-array";
import { History } from "../../model/databases/history.ts";
import { frameOf, World, type WorldOptions } from "../../model/world.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import { advance } from "../advance.ts";
import type { RunOptions } from "../run-options.ts";
import { journalsOf } from "./collect-databases.ts";

/**
 * Adds the writes that replicas lack whenever `promotion.lagMax` decides. All regions must know the promotions before a run, so it is first
 * simulated up to these moments, without them. A promotion can lead to further checks, which need another rehearsal.
 */
export async function withRehearsedPromotions(
  scenario: Scenario,
  options: WorldOptions,
  { shouldStop = () => false }: Pick<RunOptions, "shouldStop">,
): Promise<WorldOptions> {
  const hasLagMax = Object.values(scenario.databases ?? {}).some(
    ({ promotion }) => (promotion?.lagMax ?? NO_LIMIT) !== NO_LIMIT,
  );
  if (!hasLagMax || activeFaults(scenario).length === 0) return options;
  const lackedWrites: Record<string, number> = {};
  const rehearsed = { ...options, lackedWrites };
  while (!shouldStop()) {
    const checks = frameOf(scenario, rehearsed).params.databases.flatMap(({ openChecks }) => openChecks);
    const lastMs = max(checks, ({ atMs }) => atMs);
    if (lastMs === undefined) return rehearsed;
    const world = new World(scenario, rehearsed);
    await advance(world, { shouldStop, look: ({ nowMs }) => (nowMs < lastMs ? undefined : "rehearsed") });
    const { snapshot } = world;
    for (const [number, topology] of snapshot.params.databases.entries()) {
      const history = new History(topology, journalsOf(snapshot, number), snapshot.nowMs, options.k);
      for (const check of topology.openChecks) lackedWrites[check.id] = history.lackedAt(check);
    }
  }
  return options;
}
