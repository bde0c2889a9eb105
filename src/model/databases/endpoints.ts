import type { Simulation } from "../../kernel/simulation.ts";
import { distancesFrom, instancesServing } from "../../scenario/databases/instances.ts";
import { READ_SOURCES } from "../../scenario/parts/services.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { during, turnsOf } from "../network/step-function.ts";
import type { Topology } from "./topology.ts";

/** The instances to which a region's callers send their queries. They change with a failover, and after health checks. */
export class Endpoints {
  /** The number of the current term. */
  term = 0;
  /** Called after each change. */
  changed: () => void = () => {};
  private primary: readonly number[] = [0];
  /** By the location of a caller, and by the number of a source in `READ_SOURCES`. */
  private readonly serving: { readonly instances: readonly number[]; turn: number }[][] = [];

  constructor(sim: Simulation, topology: Topology, scenario: Scenario, region: RegionIndex) {
    const { instances, terms, spec } = topology;
    const { every, failures } = spec.health;
    const avoided = instances.map((_, i) =>
      during(
        topology
          .answers(i, region)
          .periodsOf(0)
          .filter(({ fromMs, toMs }) => toMs - fromMs > every * failures)
          .map(({ fromMs, toMs }) => ({ fromMs: fromMs + every * failures, toMs: toMs + every })),
      ),
    );
    const update = () => {
      this.term = terms.findIndex(({ toMs }) => sim.now < toMs);
      const { primary, roles } = terms[this.term];
      this.primary = [primary];
      for (const campus of scenario.regions[region].campuses)
        this.serving[locationOfCampus(scenario, campus)] = READ_SOURCES.map((source) => ({
          instances: instancesServing(
            source,
            roles,
            distancesFrom(scenario, campus, instances),
            (i) => avoided[i].at(sim.now) === 0,
          ),
          turn: 0,
        }));
      this.changed();
    };
    update();
    for (const atMs of new Set([...turnsOf(avoided), ...terms.slice(1).map(({ fromMs }) => fromMs)]))
      sim.callAt(atMs, update);
  }

  instancesFor(source: number, location: number): readonly number[] {
    return source === 0 ? this.primary : this.serving[location][source].instances;
  }

  /** The instance for the next query: another one than `except`, if possible. */
  choose(source: number, location: number, except: number): number {
    if (source === 0) return this.primary[0];
    const endpoint = this.serving[location][source];
    endpoint.turn = (endpoint.turn + 1) % endpoint.instances.length;
    const { instances, turn } = endpoint;
    return instances[instances[turn] === except ? (turn + 1) % instances.length : turn];
  }
}
