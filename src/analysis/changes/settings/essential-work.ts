import { isDatabase } from "../../../scenario/databases/is-database.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { customNamesIn } from "../../../scenario/schema/custom-names.ts";
import { callsOf, operationsOf, type WorkStep } from "../../../scenario/services/operations.ts";
import { meanMs, timesNeeded } from "../../../scenario/services/times.ts";
import {
  asksSet,
  callsOfService,
  kindsCalledBy,
  kindsOfWork,
  listsOf,
  type ServiceSpec,
  serviceOf,
} from "../../../scenario/services/work.ts";

/** Whether requests are made for the sake of some work: it changes data or calls a partner, directly or through further calls. */
export function isEssential(
  work: readonly WorkStep[],
  { services = {}, partners = {} }: Pick<Scenario, "services" | "partners">,
): boolean {
  const kinds = kindsOfWork(services);
  const changesData = (steps: readonly WorkStep[]) =>
    operationsOf(steps).some(({ operation: { write, take, keep, publish } }) =>
      [write, take, keep, publish].some((change) => change !== undefined),
    );
  return (
    changesData(work) ||
    kindsCalledBy(work, services).some(
      (kind) => partners[kind] !== undefined || changesData(kinds.get(kind)?.work ?? []),
    )
  );
}

/** How much requests need the calls of one service to another. */
export type Need =
  /** Without an answer, the request would be pointless: the call may change data, reaches a partner, or is nearly all that it does. */
  | "always"
  /** The request makes no other call, so that it needs an answer, but perhaps not a new one. */
  | "someAnswer"
  | "perhaps";

/** A request that spends a larger share of its time on a single call does nothing else. */
const ALL = 0.9;

/** A service that calls nothing may keep its data on its own server. */
export const mayHoldData = (service: ServiceSpec | undefined): boolean =>
  callsOfService(service).length === 0;

/** Usual names of services and work that decide who may do what, or find addresses. */
const GUARDS =
  /(?:^|[-_])(?:o?auth(?!ors?\b)|login|identity|permission|keycloak|okta|cognito|sso\b|ldap|fraud|sanction|kyc|dns\b|opa\b|policy|[bs]crypt|argon|password|csrf|virus)/i;

/** Usual names of services that keep money. */
export const keepsMoney = (name: string): boolean =>
  /(?:^|[-_])(?:ledger|payment|billing|wallet)/i.test(name);

/** An answer without such a service or work would let everybody in, or book nothing. */
const isIndispensable = (name: string): boolean => GUARDS.test(name) || keepsMoney(name);

/** The named parts of the work of services that answers may do without, and whether the scenario says so. */
export const dispensableParts = (scenario: Scenario) =>
  customNamesIn(scenario).ofServices.flatMap((key) => {
    const [service = "", , part = ""] = key.split(".");
    const spec = scenario.services?.[service];
    const steps = (spec === undefined ? [] : listsOf(spec)).flat().filter((step) => step.part === part);
    const isDispensable = steps.every(
      ({ optional, ...step }) => optional ?? !(isIndispensable(part) || isEssential([step], scenario)),
    );
    return isDispensable ? [{ key, service, part, isOptional: steps.every(({ optional }) => optional) }] : [];
  });

export function needOf(from: string, to: string, scenario: Scenario): Need {
  const { requests = {}, services = {} } = scenario;
  const calls = [...kindsOfWork(services).values()].flatMap(({ service, work }) =>
    service === from ? callsOf(work).filter((call) => serviceOf(call.to) === to) : [],
  );
  const work = calls.map((call) => ({ call: call.to }));
  // A fallback is called instead of other work, which it does for the request.
  if (work.length === 0 || isEssential(work, scenario) || isDatabase(to, scenario)) return "always";
  if (isIndispensable(to)) return "always";
  const shares = Object.values(requests).map(({ does }) => shareOfOnlyCall(does, from, to, scenario));
  const most = Math.max(0, ...shares);
  return most > ALL ? "always" : most > 0 ? "someAnswer" : "perhaps";
}

/** Whether all calls of one service to another read from every shard, as a search does. Such an answer may lack a shard. */
export function readsAllShards(from: string, to: string, scenario: Scenario): boolean {
  const calls = [...kindsOfWork(scenario.services ?? {}).values()]
    .flatMap(({ service, work }) => (service === from ? operationsOf(work) : []))
    .flatMap(({ operation: { call, all = [] } }) =>
      call === undefined ? all : [{ call, shards: undefined }],
    )
    .filter(({ call }) => serviceOf(call) === to);
  const isRead =
    !isIndispensable(to) &&
    !isEssential(
      calls.map(({ call }) => ({ call })),
      scenario,
    );
  return isRead && calls.length > 0 && calls.every(({ shards }) => shards === "all");
}

/** The share of its time that a request spends on a call of one service to another, perhaps through further services; 0 if it also does other work for its data. */
function shareOfOnlyCall(request: readonly WorkStep[], from: string, to: string, scenario: Scenario): number {
  const kinds = kindsOfWork(scenario.services ?? {});
  const { ofCall, ofWork } = timesNeeded(scenario, meanMs);
  const met = new Set<string>();
  let service = "";
  let work = request;
  for (;;) {
    const [call, ...others] = callsOf(work);
    const next = kinds.get(call?.to ?? "");
    if (call === undefined || others.length > 0 || call.times < 1 || asksSet(work) || met.has(call.to))
      return 0;
    if (service === from && serviceOf(call.to) === to) return ofCall(call.to) / ofWork(request);
    if (next === undefined) return 0;
    met.add(call.to);
    [service, work] = [next.service, next.work];
  }
}
