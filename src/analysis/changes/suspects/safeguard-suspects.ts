import { hasLastingOutage } from "../../../findings/run/outage.ts";
import { callId, withoutPlace } from "../../../result/component-id.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { sumAt } from "../../../result/text/message.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { needsSets, serviceOf } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { coldCaches } from "../settings/cold-caches.ts";
import { COSTLY_ATTEMPTS } from "../settings/queues-and-retries.ts";
import { slowReturnMs } from "./slow-return.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** Safeguards that acted during the run, and may have made a fault's impact much larger: circuit breakers, health checks, and parts that return slowly. */
export const safeguardsUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  [
    ...breakers(scenario, result),
    ...healthChecks(scenario, result),
    ...restarts(scenario, result),
    ...catchingUp(scenario, result),
    ...warmingUp(scenario, result),
  ].map(({ name, overrides, sinceMs }) => ({ ...suspectOf(name, overrides), sinceMs }));

const firstMs = ({ timeline }: Result, kind: string, part: string): number | undefined =>
  timeline.find((event) => event.kind === kind && withoutPlace(event.part) === part)?.atMs;

const breakers = ({ services = {} }: Scenario, result: Result) =>
  Object.entries(services).flatMap(([from, { calls }]) =>
    Object.keys(calls).flatMap((to) => {
      const sinceMs = firstMs(result, "breaker", callId(from, to));
      const { stopped = REPORTED_MIN } = result.services?.[to] ?? {};
      const overrides = [`services.${from}.calls.${to}.breaker=null`];
      return sinceMs === undefined || stopped < REPORTED_MIN
        ? []
        : { name: `the circuit breaker from ${from} to ${to}`, overrides, sinceMs };
    }),
  );

const healthChecks = ({ services = {} }: Scenario, result: Result) =>
  Object.entries(services).flatMap(([name, { health }]) => {
    const sinceMs = firstMs(result, "mask", name);
    const overrides = [`services.${name}.health.needs=null`];
    return health.needs === undefined || sinceMs === undefined
      ? []
      : {
          name: `the call to ${serviceOf(health.needs)} in the health checks of ${name}`,
          overrides,
          sinceMs,
        };
  });

/** A liveness probe restarts servers that only wait for another part. */
const restarts = ({ services = {} }: Scenario, result: Result) =>
  Object.entries(services).flatMap(([name, { health }]) => {
    const sinceMs = firstMs(result, "mask", name);
    const overrides = [`services.${name}.health.restart=false`];
    return !health.restart || sinceMs === undefined
      ? []
      : { name: `the restart of servers of ${name} by their health checks`, overrides, sinceMs };
  });

const warmingUp = ({ services = {} }: Scenario, { incidents = [], timeline }: Result) =>
  Object.entries(services).flatMap(([name, { start }]) => {
    const sinceMs = [...incidents, ...timeline].find(
      ({ kind, part }) =>
        (kind === "scale" || hasTrait({ kind }, "restarts servers", "stops servers")) &&
        withoutPlace(part) === name,
    )?.atMs;
    const overrides = [`${serviceKey(name, services[name])}.start.slower=1`];
    return sinceMs === undefined || start.slower <= 1 || start.for === 0
      ? []
      : {
          name: `the ${durationText(start.for)} that new servers of ${name} need to warm up`,
          overrides,
          sinceMs,
        };
  });

function catchingUp(scenario: Scenario, result: Result) {
  const { recovery } = scenario.sets.storage;
  const sinceMs = slowReturnMs(scenario, result, (fault) => hasTrait(fault, "stops replica"), recovery);
  const name = `the ${durationText(recovery)} that a database replica needs to catch up`;
  return sinceMs === undefined || !hasOnlyCustomRequests(scenario) || !needsSets(scenario)
    ? []
    : [{ name, overrides: ["sets.storage.recovery=0s"], sinceMs }];
}

/** Retries that multiply the load in an outage that does not end. Any part then looks too small. */
export function retriesUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {}, client } = scenario;
  if (!hasOnlyCustomRequests(scenario) || !hasLastingOutage(result)) return [];
  const ofServices = Object.entries(services).flatMap(([from, service]) =>
    Object.entries(service.calls).flatMap(([to, { retries = 0 } = {}]) => {
      const { calls = 0, tries = 0 } = result.services?.[to] ?? {};
      return retries > 0 && tries > COSTLY_ATTEMPTS * calls
        ? { from, set: `services.${from}.calls.${to}.retries=0` }
        : [];
    }),
  );
  const total = (name: "attempts" | "offered") => sumAt(result, "totals", "*", name).value;
  const hasClientRetries = client.retries > 0 && total("attempts") > COSTLY_ATTEMPTS * total("offered");
  const all = [...ofServices, ...(hasClientRetries ? [{ from: "clients", set: "client.retries=0" }] : [])];
  const name = `the retries by ${listText([...new Set(all.map(({ from }) => from))])}`;
  const overrides = all.map(({ set }) => set);
  return all.length === 0 ? [] : [{ ...suspectOf(name, overrides), isAmplifier: true }];
}

export const coldCachesUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  coldCaches(scenario, result).map(({ service, overrides }) => ({
    ...suspectOf(`the empty cache of each new server of ${service}`, overrides),
    isAmplifier: true,
  }));

/** A server that fails at once is always the least busy one, so such a load balancer sends it far more than its share. */
export const balancersUnderSuspicion = (scenario: Scenario): Suspect[] =>
  activeFaults(scenario).flatMap((fault) => {
    if (!hasTrait(fault, "degrades servers") || !fault.servers || !fault.failures) return [];
    const { service } = fault;
    const name = `the load balancer’s choice of the least busy server of ${service}`;
    return scenario.services?.[service]?.choose === "leastBusy"
      ? { ...suspectOf(name, [`services.${service}.choose=inTurn`]), isAmplifier: true }
      : [];
  });
