/** The services that sample servers cannot model. */
import { hasTrait } from "../../result/fault-traits.ts";
import { activeFaults } from "../names.ts";
import { faultTarget } from "../parts/faults.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { Scenario } from "../scenario.ts";
import { callsOfService, type ServiceSpec } from "../services/work.ts";
import { NO_LIMIT } from "../units/unit.ts";

/** Undefined if the service may be sampled. */
export function whyNotSampled(scenario: Scenario, spec: ServiceSpec): string | undefined {
  if (hasBatches(scenario)) return "requests arrive in a `batch`";
  const key = keyOfEachServer(scenario, spec);
  return key && `its \`${key}\` needs all calls of each server`;
}

/** The requests of a batch wait for each other at any load, and a scaled run has only a k-th of each batch. */
export const hasBatches = ({ traffic }: Scenario): boolean =>
  curvesOf(traffic).some(([, { batch = 1 }]) => batch > 1);

const hasFaultyServers = (scenario: Scenario, name: string): boolean =>
  activeFaults(scenario).some((fault) =>
    "service" in fault ? fault.service === name : faultTarget(fault).to === "campus",
  );

/** Whether calls with a `connectTimeout` may wait for a server of a service. */
function hasConnectingCalls(scenario: Scenario, spec: ServiceSpec): boolean {
  const services = Object.entries(scenario.services ?? {});
  const [name = ""] = services.find(([, service]) => service === spec) ?? [];
  return (
    services.some(([, { calls }]) => calls[name]?.connectTimeout !== undefined) &&
    (spec.whenFull === "drop" || hasFaultyServers(scenario, name))
  );
}

/** A key with which something outside the sample reacts to the calls of each server, of which a real server sees only a k-th. */
function keyOfEachServer(scenario: Scenario, spec: ServiceSpec): string | undefined {
  const { services } = scenario;
  const { health, threads, threadsPerPeer, routing, choose } = spec;
  const calls = Object.entries(spec.calls);
  const keys = {
    routing: routing === "sameZone",
    // Servers whose own calls hang look busy, so the balancer overloads those in the other data centres.
    choose:
      (choose === "leastBusy" || choose === "twoChoices") &&
      callsOfService(spec).length > 0 &&
      activeFaults(scenario).some((fault) => hasTrait(fault, "partitions dataCentre")),
    threadsPerPeer: threadsPerPeer !== undefined && threads !== "none",
    "health.passive": health.passive !== undefined,
    "health.needs": health.needs !== undefined,
    "health.answeredBy": health.answeredBy === "threads",
    breaker: calls.some(([, terms]) => terms?.breaker?.location === "server"),
    cache: calls.some(([, terms]) => terms?.cache?.location === "server"),
    hedge: calls.some(([, terms]) => terms?.hedge !== undefined && terms.pool !== undefined),
    // Sample servers would leave these calls without a response, and no call would connect again.
    connectTimeout: hasConnectingCalls(scenario, spec),
    // A sample has one pool for all servers of a callee, which a single faulty server would fill.
    poolTo: calls.some(([callee, terms]) => terms?.poolTo === "server" && hasFaultyServers(scenario, callee)),
    // Such a pool keeps as many connections open as its server has used at once.
    poolMin: calls.some(
      ([callee, terms]) =>
        services?.[callee]?.maxConnections !== undefined && (terms?.poolMin ?? NO_LIMIT) < (terms?.pool ?? 0),
    ),
  };
  return Object.entries(keys).find(([, isUsed]) => isUsed)?.[0];
}
