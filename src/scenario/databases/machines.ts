import { servicesSchema } from "../parts/services.ts";
import { remember } from "../remember.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";
import { primaryCampus } from "./instances.ts";

const parsed = remember<ServiceSpec>();

/** The keys of a service that a database lacks. Its endpoints check the instances, so it needs no balancer that does. */
const plainService = () =>
  parsed("", () => {
    const plain = {
      is: "database",
      routing: "anyZone",
      health: { answeredBy: "nobody" },
      threads: "none",
      does: [{ wait: "1ms" }],
    };
    return servicesSchema(undefined).parse({ plain }, { jitless: true })?.plain as ServiceSpec;
  });

/**
 * Adds a service with one server for each database: the machine that each of its instances is. So calls, pools, loads and advice need
 * to know only services. Whatever shows a key of such a service to users gets it from `result/service-key.ts`.
 */
export function withDatabaseMachines(scenario: Scenario): Scenario {
  const machines = Object.entries(scenario.databases ?? {}).map(([name, database]) => {
    const {
      primary,
      replicas,
      failover,
      primaryStartTimeout,
      promotion,
      ackTimeout,
      logBytes,
      health,
      reads,
      writes,
      ...machine
    } = database;
    const servers = { [primaryCampus(scenario, database)]: 1 };
    return [
      name,
      { ...plainService(), ...machine, servers, does: { ...reads, ...writes }, ofDatabase: true },
    ];
  });
  return machines.length === 0
    ? scenario
    : { ...scenario, services: { ...scenario.services, ...Object.fromEntries(machines) } };
}
