/** Whether the calls of a kind of work follow from the traffic's curves alone: usually, or whatever happens in a run. */
import { sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import { cachedShare } from "../../databases/queries.ts";
import { activeActions } from "../../names.ts";
import { isOfClosedClients } from "../../parts/traffic.ts";
import { retriesOf, timeoutOf } from "../../patience.ts";
import { planOfRung } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import { callersIn, traverseCalls } from "../../services/call-graph.ts";
import { callsOf, messagesTo, type WorkStep } from "../../services/operations.ts";
import { quantileMs, timesNeeded } from "../../services/times.ts";
import { callsOfKinds, kindsOfWork, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { ADMIT_ALL } from "./admission.ts";
import { estimateLoad } from "./flow.ts";
import { movesCalls } from "./moved-load.ts";
import { definedQueues, workLoads } from "./work-loads.ts";

/** The curves must explain the estimated rate within this share. */
const TOLERANCE = 0.01;

/** All that leads to a kind of work by direct or indirect calls. */
interface Callers {
  /** Includes the kind itself. */
  readonly kinds: ReadonlySet<string>;
  /** Whether any of these calls may be made again, and the shortest time after which a caller gives up or hedges [ms]. */
  readonly hasRetries: boolean;
  readonly patienceMs: number;
}

export function callersOfKind(scenario: Scenario, kind: string): Callers {
  const { services = {}, requests = {} } = scenario;
  const callers = callersIn(callsOfKinds(services));
  const { met: kinds } = traverseCalls([kind], callers);
  const ofServices = [...kinds].flatMap((called) =>
    (callers.get(called) ?? []).map((caller) => {
      const {
        retries = 0,
        timeout = NO_LIMIT,
        hedge = NO_LIMIT,
      } = services[serviceOf(caller)]?.calls[serviceOf(called)] ?? {};
      return { hasRetries: retries > 0 || hedge < NO_LIMIT, patienceMs: Math.min(timeout, hedge) };
    }),
  );
  const ofClients = Object.entries(requests)
    .filter(([, { does }]) => callsOf(does).some(({ to }) => kinds.has(to)))
    .map(([type]) => ({
      hasRetries: retriesOf(scenario, type).retries > 0,
      patienceMs: Math.min(...Object.values(timeoutOf(scenario, type))),
    }));
  const all = [...ofServices, ...ofClients];
  return {
    kinds,
    hasRetries: all.some(({ hasRetries }) => hasRetries),
    patienceMs: Math.min(...all.map(({ patienceMs }) => patienceMs)),
  };
}

/** By request type: how many calls of a kind of work each request causes. */
export type CallsOfRequests = ReadonlyMap<string, number>;

/**
 * Like `usualCalls`, but also undefined if faults, degradation rules or the retries of its own timeouts change the number of calls.
 *
 * @param withAllWork the scenario with the work that only a failure or an action starts
 */
export function knownCalls(
  scenario: Scenario,
  kind: string,
  withAllWork: Scenario,
): CallsOfRequests | undefined {
  const { hasRetries, patienceMs } = callersOfKind(scenario, kind);
  const isRetried = hasRetries && timesNeeded(scenario, quantileMs(0.9)).ofCall(kind) > patienceMs;
  if (isRetried || movesCalls(scenario, serviceOf(kind))) return undefined;
  const callsBy = callCounter(scenario, kind);
  const isDegraded = scenario.ladder.rungs.some((rung) =>
    planOfRung(rung, scenario).parts.some(({ step }) => callsBy([step]) > 0),
  );
  return isDegraded ? undefined : usualCalls(scenario, kind, withAllWork);
}

/**
 * The calls of a kind of work while all components work. Undefined if the kind has other calls, too, such as those of closed clients or of
 * fallbacks, or if operators change their number.
 *
 * @param withAllWork the scenario with the work that only a failure or an action starts
 */
export function usualCalls(
  scenario: Scenario,
  kind: string,
  withAllWork: Scenario,
): CallsOfRequests | undefined {
  const callsBy = callCounter(scenario, kind);
  const calls = new Map(
    Object.entries(scenario.requests ?? {})
      .map(([type, { does }]): [string, number] => [type, callsBy(does)])
      .filter(([type, count]) => count > 0 && !isOfClosedClients(scenario, type)),
  );
  const knownRps = sum(
    estimateLoad(scenario).access.loads,
    (load) => load.rateRps * (calls.get(load.kind) ?? 0),
  );
  const allRps = sum(peakLoads(withAllWork), (load) => (load.kind === kind ? load.rateRps : 0));
  const isExplained = knownRps > 0 && Math.abs(knownRps / allRps - 1) < TOLERANCE;
  return isExplained && !isTurnedOff(scenario, kind, calls, callsBy) ? calls : undefined;
}

/** Unlike `estimateLoad`, this has the queries of all instances of a database. */
const peakLoads = oncePer(
  (scenario: Scenario) => workLoads(scenario, { kind: "peak" }, ADMIT_ALL).atServices,
);

/** Returns a function for the mean number of calls of a kind that some work causes, also through queues. */
function callCounter(
  scenario: Scenario,
  kind: string,
): (work: readonly WorkStep[], service?: string) => number {
  const kinds = kindsOfWork(scenario.services ?? {});
  const counts = new Map([[kind, 1]]);
  const ofCall = (called: string): number => {
    if (!counts.has(called)) {
      const { service, work = [] } = kinds.get(called) ?? {};
      // A cycle through a queue adds nothing, so the curves will not explain the rate.
      counts.set(called, 0);
      counts.set(called, ofWork(work, service));
    }
    return counts.get(called) ?? 0;
  };
  const ofWork = (work: readonly WorkStep[], service = ""): number =>
    sum(
      callsOf(work),
      ({ to, times, hit }) => times * (1 - cachedShare(scenario, service, to, hit)) * ofCall(to),
    ) +
    sum(definedQueues(scenario), ([queue, { calls }]) => {
      const messages = messagesTo(queue, work);
      return calls === undefined || messages === 0 ? 0 : messages * ofCall(calls);
    });
  return ofWork;
}

/** Whether operators may turn some of the calls off. */
function isTurnedOff(
  scenario: Scenario,
  kind: string,
  calls: CallsOfRequests,
  callsBy: ReturnType<typeof callCounter>,
): boolean {
  const actions = activeActions(scenario);
  if (actions.length === 0) return false;
  const called = [...callersOfKind(scenario, kind).kinds].map(serviceOf);
  const settings = [
    "access.admit",
    ...[...calls.keys()].map((type) => `requests.${type}.admit`),
    ...called.flatMap((name) => [
      `services.${name}.made`,
      ...called.map((to) => `services.${name}.calls.${to}.made`),
    ]),
    ...[...kindsOfWork(scenario.services ?? {}).values()].flatMap(({ service, work }) =>
      work.flatMap((step) => (callsBy([step]) > 0 ? `services.${service}.does.${step.part}.share` : [])),
    ),
  ];
  return actions.some(({ set }) => settings.includes(set));
}
