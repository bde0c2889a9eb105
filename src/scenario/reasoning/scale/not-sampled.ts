/** The services that sample servers cannot model. */
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import { curvesOf } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf } from "../../services/operations.ts";
import { callsOfService, listsOf, type ServiceSpec, serviceOf } from "../../services/work.ts";

/** Undefined if the service may be sampled. */
export function whyNotSampled(scenario: Scenario, spec: ServiceSpec): string | undefined {
  if (hasBatches(scenario)) return "requests arrive in a `batch`";
  if (prefersDataCentres(scenario, spec)) return "a partition makes its `choose` prefer some data centres";
  if (sharesFaultyServers(scenario, spec)) return "other callers lack its `poolTo` to faulty servers";
  return undefined;
}

/** The requests of a batch wait for each other at any load, and a scaled run has only a k-th of each batch. */
export const hasBatches = ({ traffic }: Scenario): boolean =>
  curvesOf(traffic).some(([, { batch = 1 }]) => batch > 1);

/** Servers whose own calls hang look busy, so the balancer overloads the others. Sample calls fare alike in all data centres. */
const prefersDataCentres = (scenario: Scenario, spec: ServiceSpec): boolean =>
  (spec.choose === "leastBusy" || spec.choose === "twoChoices") &&
  callsOfService(spec).length > 0 &&
  activeFaults(scenario).some((fault) => hasTrait(fault, "partitions dataCentre"));

/** Full pools keep calls away from a faulty server. The sample of that server shows this only if all its callers have such pools. */
const sharesFaultyServers = (scenario: Scenario, { calls }: ServiceSpec): boolean =>
  Object.entries(calls).some(
    ([callee, terms]) =>
      terms?.poolTo === "server" &&
      hasFaultyServers(scenario, callee) &&
      hasCallerWithoutPools(scenario, callee),
  );

/** Whether a fault may hit some servers of a service. */
export const hasFaultyServers = (scenario: Scenario, name: string): boolean =>
  activeFaults(scenario).some((fault) =>
    "service" in fault ? fault.service === name : faultTarget(fault).to === "campus",
  );

function hasCallerWithoutPools({ services = {}, requests = {} }: Scenario, name: string): boolean {
  const others = Object.values(services).filter(({ calls }) => calls[name]?.poolTo !== "server");
  const lists = [...others.flatMap(listsOf), ...Object.values(requests).map(({ does }) => does)];
  return lists.some((work) => callsOf(work).some(({ to }) => serviceOf(to) === name));
}
