import { rollup } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { type CallGraph, traverseCalls } from "../flow/call-graph.ts";
import { operationsOf } from "../flow/operations.ts";
import { faultTarget } from "../parts/faults.ts";
import { queuesByName } from "../parts/queues.ts";
import type { Budget, Fault, Scenario } from "../scenario.ts";
import { isInCells } from "../services/shards.ts";
import { callsOfService, listsOf, serviceOf } from "../services/work.ts";
import { reportedSteps } from "../steps.ts";
import { dependenciesOf, queueName, reachOfSteps, SETS } from "./reach.ts";

const requestName = (step: string): string => `.requests.${step}`;
/** The consumers of a queue are a component of their own, because no publisher waits for them. */
const consumersName = (queue: string): string => `.consumers.${queue}`;

/** A budget's metric, the requests of one type, or the lag of a queue. */
export type Measured = Budget | { readonly step: string } | { readonly queue: string };

/**
 * Returns whether a fault can change a metric: directly, or through any chain of shared components. Requests that wait for a
 * slow provider, for example, take the threads of a service that other requests need. If the scenario leaves a doubt, the fault can.
 *
 * @param isAllCoupled whether a saturated component that all requests share links all components
 * @param hasBacklog whether requests piled up during the fault. Their burst can delay any queue or replica behind a network.
 */
export function canReach(
  measured: Measured,
  scenario: Scenario,
  { isAllCoupled = false, hasBacklog = false } = {},
): (fault: Fault) => boolean {
  const components = componentsOf(measured, scenario);
  const unused = hasBacklog ? [] : unusedNetworks(measured, components, scenario);
  const linked =
    components === undefined || isAllCoupled
      ? undefined
      : traverseCalls(components, influencesIn(scenario)).met;
  return (fault) => {
    const component = componentOfFault(fault);
    return component === undefined ? !unused.includes(networkOf(fault)) : (linked?.has(component) ?? true);
  };
}

type Network = "carrier" | "line" | "other";

const networkOf = (fault: Fault): Network =>
  "carrier" in fault ? "carrier" : faultTarget(fault).to === "line" ? "line" : "other";

/** Any request may use any network. Replication and messages never use a carrier, and the messages of some queues use no line. */
function unusedNetworks(
  measured: Measured,
  components: readonly string[] | undefined,
  scenario: Scenario,
): Network[] {
  const queue = [...queuesByName(scenario.queues).keys()].find((name) =>
    components?.includes(consumersName(name)),
  );
  if (queue !== undefined) return staysInSet(queue, scenario) ? ["carrier", "line"] : ["carrier"];
  return "figure" in measured && measured.figure === "lag" ? ["carrier"] : [];
}

/** Whether the fault of one set can delay a queue in other sets: they share components, or take over requests that publish to it. */
export function spreadsAcrossSets(queue: string, scenario: Scenario): boolean {
  const isMovable = (step: string) => {
    const request = scenario.requests?.[step];
    return request === undefined || request.home === "new";
  };
  return (
    !staysInSet(queue, scenario) ||
    [...reachOfSteps(scenario)].some(([step, { loads }]) => isMovable(step) && loads.has(queueName(queue)))
  );
}

/** Whether each message of a queue is published and processed in one set. */
function staysInSet(name: string, { queues, services = {} }: Scenario): boolean {
  const queue = queuesByName(queues).get(name);
  const publishers = Object.values(services).filter((service) =>
    listsOf(service).some((work) => operationsOf(work).some(({ operation }) => operation.publish === name)),
  );
  return queue?.in === undefined && queue?.calls === undefined && publishers.every(isInCells);
}

/** Undefined for a budget that is not about particular requests, a queue or a database. */
function componentsOf(budget: Measured, scenario: Scenario): string[] | undefined {
  if ("step" in budget) return [requestName(budget.step)];
  if ("queue" in budget) return [consumersName(budget.queue)];
  if ("book" in budget) return [consumersName(budget.book)];
  if ("steps" in budget && budget.steps !== undefined) {
    const { steps } = budget;
    if (typeof steps !== "string") return steps.map(requestName);
    return reportedSteps(scenario).flatMap(({ name, core }) =>
      core || steps !== "core" ? requestName(name) : [],
    );
  }
  // For these metrics, `of` is a kind of component, and no name.
  if (!("of" in budget) || budget.figure === "utilisation" || budget.figure === "blastRadius")
    return undefined;
  const { of = "" } = budget;
  if (scenario.databases?.[of] !== undefined) return [of];
  return queuesByName(scenario.queues).has(of) ? [consumersName(of)] : undefined;
}

/** Undefined for a fault of a place or a network. */
function componentOfFault(fault: Fault): string | undefined {
  if (hasTrait(fault, "degrades calls")) return serviceOf(fault.to);
  if (hasTrait(fault, "stops broker")) return queueName(fault.queue);
  const { to, names } = faultTarget(fault);
  const [name = ""] = names;
  if (to === "queue") return consumersName(name);
  if (to === "service" || to === "partner") return name;
  return to === "set" ? SETS : undefined;
}

/** For each request type and component, the others that can affect it directly. */
function influencesIn(scenario: Scenario): CallGraph {
  const { requests = {}, services = {}, ladder } = scenario;
  const influences: [affected: string, cause: string][] = [];
  // A caller waits for its callee, and the callee gets the caller's retries and bursts.
  const link = (caller: string, callees: Iterable<string>) => {
    for (const callee of callees) influences.push([caller, callee], [callee, caller]);
  };
  const queues = queuesByName(scenario.queues);
  // A degradation rule can turn off a feature of any request.
  const watched = ladder.rungs.flatMap(({ watches }) => {
    if (watches === undefined) return [];
    return queues.has(watches) ? consumersName(watches) : watches === "sets" ? SETS : watches;
  });
  for (const [step, { uses }] of reachOfSteps(scenario)) {
    const { does = [], then: later = [] } = requests[step] ?? {};
    const hasWorkInSet = operationsOf(does).some(
      ({ operation }) => (operation.logic ?? operation.wait) !== undefined,
    );
    link(requestName(step), [...uses, ...(hasWorkInSet ? [SETS] : [])]);
    for (const name of watched) influences.push([requestName(step), name]);
    for (const { request } of later) influences.push([requestName(request), requestName(step)]);
  }
  for (const [name, service] of Object.entries(services)) {
    const used = listsOf(service).flatMap((work) =>
      dependenciesOf(work, service).map(({ to }) => serviceOf(to)),
    );
    link(name, [...used, ...callsOfService(service), ...(isInCells(service) ? [SETS] : [])]);
  }
  for (const [name, { calls, depthMax }] of queues) {
    const consumers = consumersName(name);
    link(consumers, calls === undefined ? [] : [serviceOf(calls)]);
    influences.push([consumers, queueName(name)]);
    if (depthMax !== undefined) influences.push([queueName(name), consumers]);
  }
  return rollup(
    influences,
    (all) => all.map(([, cause]) => cause),
    ([affected]) => affected,
  );
}
