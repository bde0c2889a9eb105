import type { Step } from "../../../result/result.ts";
import { customStep } from "../../../result/steps.ts";
import { BANK } from "../../parts/bank.ts";
import { QUEUES, queuesByName } from "../../parts/queues.ts";
import { planOfRung, type Rung } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOfOperation, operationsOf, type WorkStep } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import { fallbackOf, kindsOfWork, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { reportedSteps } from "../../steps.ts";
import type { PartFacts } from "./part.ts";

/** Services, databases and partners are reached under their own names, which have no dots. */
export const SETS = ".sets";
export const queueName = (queue: string): string => `.queues.${queue}`;
export const brokersName = (queue: string): string => `.brokers.${queue}`;

/** The parts that a kind of request uses, and the parts without which it has no answer. */
export interface Reach {
  readonly uses: ReadonlySet<string>;
  readonly needs: ReadonlySet<string>;
  /** The parts that get work from it, also through queues and through the requests that follow it. */
  readonly loads: ReadonlySet<string>;
}

/** Whether a part is among those of a request. Any request may use a place or a network. */
export const isAmong = ({ reachedAs }: PartFacts, parts: ReadonlySet<string> | undefined): boolean =>
  reachedAs?.some((name) => parts?.has(name)) ?? true;

interface Dependency {
  readonly to: string;
  readonly isNeeded: boolean;
}

/** The reach of each kind of request. `uses` and `needs` end at a queue, because no request waits for consumers. */
export function reachOfSteps(scenario: Scenario): Map<string, Reach> {
  const { services = {}, requests = {} } = scenario;
  const ofKinds = [...kindsOfWork(services)].map(
    ([kind, { service, work }]) => [kind, dependenciesOf(work, services[service])] as const,
  );
  const follower = (isFollowed: (dependency: Dependency) => boolean, callers = ofKinds) => {
    const names = (all: readonly Dependency[]) => all.filter(isFollowed).map(({ to }) => to);
    const graph = new Map(callers.map(([kind, all]) => [kind, names(all)]));
    return (first: readonly Dependency[]) =>
      new Set([...traverseCalls(names(first), graph).met].map(serviceOf));
  };
  const usedBy = follower(() => true);
  // Requests need the brokers that confirm their messages. Errors from a full queue have spread from its consumers.
  const confirming = [...queuesByName(scenario.queues)].flatMap(([queue, { confirms }]) =>
    confirms === true ? brokersName(queue) : [],
  );
  const neededBy = follower(({ to, isNeeded }) => isNeeded || confirming.includes(to));
  const ofQueues = [...queuesByName(scenario.queues)].map(
    ([queue, { calls }]) => [queueName(queue), (calls === undefined ? [] : [calls]).map(optional)] as const,
  );
  const loadedBy = follower(() => true, [...ofKinds, ...ofQueues]);
  const ofLater = (name: string): Dependency[] =>
    (requests[name]?.then ?? []).flatMap(({ request }) => [
      ...dependenciesOf(requests[request]?.does ?? [], undefined),
      ...ofLater(request),
    ]);
  return new Map(
    reportedSteps(scenario).map(({ name }) => {
      const work = requests[name]?.does;
      const first = work === undefined ? ofBuiltInStep(name, scenario) : dependenciesOf(work, undefined);
      return [
        name,
        { uses: usedBy(first), needs: neededBy(first), loads: loadedBy([...first, ...ofLater(name)]) },
      ];
    }),
  );
}

/** The kinds of requests that need a set: for its data, its servers, or its way to a queue without `in`. */
export function stepsNeedingSets(scenario: Scenario): string[] {
  const { services = {}, requests = {} } = scenario;
  const queues = [...queuesByName(scenario.queues)].filter(([, spec]) => spec.in === undefined);
  return [...reachOfSteps(scenario)].flatMap(([step, { uses, needs }]) => {
    const isNeeded =
      [...needs].some((name) => name === SETS || isInCells(services[name])) ||
      queues.some(([queue]) => uses.has(brokersName(queue))) ||
      // The logic of a request itself runs in its set.
      operationsOf(requests[step]?.does ?? []).some(({ operation }) => operation.logic !== undefined);
    return isNeeded ? step : [];
  });
}

/** The parts that some work uses directly. */
export function dependenciesOf(work: readonly WorkStep[], caller: ServiceSpec | undefined): Dependency[] {
  return operationsOf(work).flatMap(({ operation }) => {
    const { read, write, take, keep, publish } = operation;
    if ((read ?? write ?? take ?? keep) !== undefined) return [{ to: SETS, isNeeded: true }];
    if (publish !== undefined) return [SETS, queueName(publish), brokersName(publish)].map(optional);
    return callsOfOperation(operation).flatMap(({ to }) => {
      const terms = caller?.calls[serviceOf(to)];
      const fallback = fallbackOf(terms);
      return [
        { to, isNeeded: (terms?.whenFailed ?? "fail") === "fail" },
        ...(fallback === undefined ? [] : [optional(fallback)]),
      ];
    });
  });
}

function ofBuiltInStep(step: string, { chain }: Scenario): Dependency[] {
  const calls = Object.entries(chain.calls ?? {}).flatMap(([before, to]) => (before === step && to) || []);
  return [
    { to: SETS, isNeeded: step !== "shake" || chain.shake === "owner" },
    ...QUEUES.map(queueName).map(optional),
    ...[...calls, ...(step === "send" ? [BANK] : [])].map((to) => ({ to, isNeeded: true })),
  ];
}

const optional = (to: string): Dependency => ({ to, isNeeded: false });

/** The request types whose responses a rung can degrade. */
export function stepsOfRung(rung: Rung, scenario: Scenario): Step[] {
  const { parts, isBuiltIn } = planOfRung(rung, scenario);
  return [...reachOfSteps(scenario)].flatMap(([name, { uses }]) => {
    const work = scenario.requests?.[name]?.does;
    const hasPart = parts.some(({ service, step }) =>
      service === undefined ? work?.some((one) => one === step) : uses.has(service),
    );
    return hasPart || (isBuiltIn && work === undefined) ? customStep(name) : [];
  });
}
