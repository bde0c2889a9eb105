import { rollup } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { namedSteps, targetOf } from "../../../result/figures/target.ts";
import { faultTarget } from "../../parts/faults.ts";
import { queuesByName } from "../../parts/queues.ts";
import type { Budget, Fault, Scenario } from "../../scenario.ts";
import { type CallGraph, traverseCalls } from "../../services/call-graph.ts";
import { operationsOf } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import { callsOfService, listsOf, serviceOf } from "../../services/work.ts";
import { reportedSteps } from "../../steps.ts";
import { dependenciesOf, queueName, reachOfSteps, SETS } from "./reach.ts";

const requestName = (step: string): string => `.requests.${step}`;
/** The consumers of a queue are a component of their own, because no publisher waits for them. */
const consumersName = (queue: string): string => `.consumers.${queue}`;

/** A budget's metric, the requests of one type, or the lag of a queue or of a named database. */
export type Measured =
  Budget | { readonly step: string } | { readonly queue: string } | { readonly database: string };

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
  const dependsOnAll = components === undefined || isAllCoupled;
  const causes = dependsOnAll ? new Set() : traverseCalls(components, influencesIn(scenario)).met;
  return (fault) => {
    const component = componentOfFault(fault);
    if (component === undefined) return !unused.includes(networkOf(fault));
    return dependsOnAll || causes.has(component);
  };
}

type Network = "carrier" | "line" | "other";

function networkOf(fault: Fault): Network {
  if ("carrier" in fault) return "carrier";
  return faultTarget(fault).to === "line" ? "line" : "other";
}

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
  return "figure" in measured && isOn(measured, "replica lag") ? ["carrier"] : [];
}

/** Whether other sets take over requests that publish to a queue if a set is masked. */
export function hasMovablePublishers(queue: string, scenario: Scenario): boolean {
  const isMovable = (step: string) => {
    const request = scenario.requests?.[step];
    return request === undefined || request.home === "new";
  };
  return [...reachOfSteps(scenario)].some(
    ([step, { loads }]) => isMovable(step) && loads.has(queueName(queue)),
  );
}

/** Whether each message of a queue is published and processed in one set. */
export function staysInSet(name: string, { queues, services = {} }: Scenario): boolean {
  const queue = queuesByName(queues).get(name);
  const publishers = Object.values(services).filter((service) =>
    listsOf(service).some((work) => operationsOf(work).some(({ operation }) => operation.publish === name)),
  );
  return queue?.in === undefined && queue?.calls === undefined && publishers.every(isInCells);
}

/** Undefined for a budget that is not about particular requests, a queue or a database. */
function componentsOf(measured: Measured, scenario: Scenario): string[] | undefined {
  if (!("figure" in measured)) {
    if ("step" in measured) return [requestName(measured.step)];
    return ["queue" in measured ? consumersName(measured.queue) : measured.database];
  }
  const steps = namedSteps(measured);
  if (typeof steps === "object") return steps.map(requestName);
  if (steps !== undefined)
    return reportedSteps(scenario).flatMap(({ name, core }) =>
      core || steps !== "core" ? requestName(name) : [],
    );
  const target = targetOf(measured);
  if (target?.about === "messages") return [consumersName(target.queue)];
  const name = target !== undefined && "name" in target ? (target.name ?? "") : "";
  if (scenario.databases?.[name] !== undefined) return [name];
  return queuesByName(scenario.queues).has(name) ? [consumersName(name)] : undefined;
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

/** A direct effect of one request type or component on another. */
interface Influence {
  readonly cause: string;
  readonly affected: string;
}

/** For each request type and component, the others that can affect it directly. */
function influencesIn(scenario: Scenario): CallGraph {
  return rollup(
    [...requestInfluences(scenario), ...serviceInfluences(scenario), ...queueInfluences(scenario)],
    (influences) => influences.map(({ cause }) => cause),
    ({ affected }) => affected,
  );
}

/** Calls have effects both ways: a caller waits for its callee, and the callee gets the caller's retries and bursts. */
const callInfluences = (caller: string, callees: readonly string[]): Influence[] =>
  callees.flatMap((callee) => [
    { cause: callee, affected: caller },
    { cause: caller, affected: callee },
  ]);

function requestInfluences(scenario: Scenario): Influence[] {
  const watched = watchedComponents(scenario);
  return [...reachOfSteps(scenario)].flatMap(([type, { uses }]) => {
    const name = requestName(type);
    const { does = [], then: followers = [] } = scenario.requests?.[type] ?? {};
    const hasWorkInSet = operationsOf(does).some(
      ({ operation }) => (operation.logic ?? operation.wait) !== undefined,
    );
    return [
      ...callInfluences(name, hasWorkInSet ? [...uses, SETS] : [...uses]),
      // A degradation rule can turn off a feature of any request.
      ...watched.map((component) => ({ cause: component, affected: name })),
      ...followers.map(({ request }) => ({ cause: name, affected: requestName(request) })),
    ];
  });
}

/** The components that degradation rules watch. */
function watchedComponents({ ladder, queues }: Scenario): string[] {
  const queueNames = queuesByName(queues);
  return ladder.rungs
    .flatMap(({ watches }) => watches ?? [])
    .map((name) => {
      if (queueNames.has(name)) return consumersName(name);
      return name === "sets" ? SETS : name;
    });
}

function serviceInfluences({ services = {} }: Scenario): Influence[] {
  return Object.entries(services).flatMap(([name, service]) => {
    const dependencies = listsOf(service).flatMap((work) => dependenciesOf(work, service));
    const callees = [...dependencies.map(({ to }) => serviceOf(to)), ...callsOfService(service)];
    if (isInCells(service)) callees.push(SETS);
    return callInfluences(name, callees);
  });
}

function queueInfluences({ queues }: Scenario): Influence[] {
  const influences: Influence[] = [];
  for (const [name, { calls, depthMax }] of queuesByName(queues)) {
    const consumers = consumersName(name);
    if (calls !== undefined) influences.push(...callInfluences(consumers, [serviceOf(calls)]));
    influences.push({ cause: queueName(name), affected: consumers });
    // Slow consumers reach the publishers only if the queue can fill up.
    if (depthMax !== undefined) influences.push({ cause: consumers, affected: queueName(name) });
  }
  return influences;
}
