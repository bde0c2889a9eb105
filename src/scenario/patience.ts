import { sum } from "d3-array";
import { compileDistribution } from "../kernel/compile-distribution.ts";
import { power } from "../kernel/power.ts";
import { memberId } from "../result/component-id.ts";
import { figureHas } from "../result/figures/budget-figures.ts";
import { oncePer } from "../result/once-per.ts";
import { clientSchema } from "./parts/client.ts";
import { networkSchema } from "./parts/network.ts";
import { queuesByName } from "./parts/queues.ts";
import { isOfClosedClients } from "./parts/traffic.ts";
import { remember } from "./remember.ts";
import type { Scenario } from "./scenario.ts";
import { operationsOf } from "./services/operations.ts";
import { meanMs, quantileMs, timesNeeded, type WorkTimes } from "./services/times.ts";
import type { ServiceSpec } from "./services/work.ts";
import { NO_LIMIT } from "./units/unit.ts";
import { PART_WINDOW_MS } from "./windows.ts";

type Timeout = Scenario["client"]["timeout"];

/** Default timeouts. */
const USUAL: Timeout = clientSchema.parse(undefined).timeout;
const USUAL_CALL_MS: number = networkSchema.parse(undefined).callTimeout;
/** Minimum default timeout, as a multiple of the p99 of a request's work. */
const PATIENCE = 2;

/** Default factor from one pause between retries to the next. */
const BACK_OFF = 2;

const WITHOUT_END: Timeout = { wifi: Number.POSITIVE_INFINITY, cellular: Number.POSITIVE_INFINITY };

/**
 * How long users wait for the answer to an attempt [ms]: the request's `timeout`, or `client.timeout`. If the file has neither, users wait
 * at least for twice the p99 of the request's work, and closed clients wait without end.
 */
export function timeoutOf(scenario: Scenario, step: string): Timeout {
  const isEndless =
    scenario.requests?.[step]?.timeout === undefined &&
    isOmitted(scenario, "client.timeout") &&
    isOfClosedClients(scenario, step);
  return isEndless ? WITHOUT_END : usersTimeout(scenario, step);
}

/** How long users wait for the answer to one attempt [ms], even if only closed clients send the request. */
export function usersTimeout(scenario: Scenario, step: string): Timeout {
  const { client, requests = {} } = scenario;
  const request = requests[step];
  if (request?.timeout !== undefined) return { wifi: request.timeout, cellular: request.timeout };
  if (request === undefined || !isOmitted(scenario, "client.timeout")) return client.timeout;
  const ms = PATIENCE * knownP99s(scenario)(step, () => workP99Ms(scenario, request.does));
  return { wifi: Math.max(USUAL.wifi, ms), cellular: Math.max(USUAL.cellular, ms) };
}

/** By request type [ms]. While a world is built, every set asks for the timeout at every step of every request type. */
const knownP99s = oncePer((_: Scenario) => remember<number>());

/** The p99 of the time that work takes on idle parts, whose times vary independently [ms]. */
function workP99Ms(scenario: Scenario, work: Parameters<WorkTimes["ofWork"]>[0]): number {
  const squares = timesNeeded(scenario, (distribution) => {
    const times = compileDistribution(distribution);
    return power(times.quantile(0.99) - times.mean, 2);
  });
  return timesNeeded(scenario, meanMs).ofWork(work) + Math.sqrt(squares.ofWork(work));
}

const isOmitted = ({ silent = [] }: Scenario, key: string): boolean => silent.includes(key);

/** Default timeout of a call to a set [ms]: longer if the work takes long. */
export function usualCallTimeout(scenario: Scenario): number {
  const { ofWork } = timesNeeded(scenario, quantileMs(0.99));
  const slowest = Object.values(scenario.requests ?? {}).map(({ does }) =>
    ofWork(
      operationsOf(does).flatMap(({ share, operation }) =>
        operation.call === undefined ? { ...operation, share } : [],
      ),
    ),
  );
  return Math.max(USUAL_CALL_MS, ...slowest.map((ms) => PATIENCE * ms));
}

/** The timeout of a step's requests as `{timeoutMs}`; `{}` if it equals `client.timeout`. */
export function ownTimeout(scenario: Scenario, step: string): { timeoutMs?: number } {
  const { wifi } = timeoutOf(scenario, step);
  return wifi === scenario.client.timeout.wifi || !Number.isFinite(wifi) ? {} : { timeoutMs: wifi };
}

/**
 * How long the run may continue after the last arrival [ms]: `run.drain`. If the file omits it, at least until all requests and messages are
 * done or late.
 */
export function drainMs(scenario: Scenario): number {
  const { drain } = scenario.run;
  if (!isOmitted(scenario, "run.drain")) return drain;
  const requests = Object.keys(scenario.requests ?? {}).map((step) => {
    const ms = triesForMs(scenario, step);
    return Number.isFinite(ms) ? Math.min(LONGEST_AGE_MS, ms) : usersTimeout(scenario, step).wifi;
  });
  const ages = allowedAges(scenario).map((ms) => Math.min(LONGEST_AGE_MS, ms + PART_WINDOW_MS));
  return Math.max(drain, ...requests, ...ages);
}

/** The ages from which on messages are late, for their queues and for budgets [ms]. */
function allowedAges({ budgets, queues }: Scenario): number[] {
  return [
    ...Array.from(queuesByName(queues).values(), ({ allowedLag = 0 }) => allowedLag),
    ...budgets.flatMap((budget) =>
      figureHas(budget, "about", "messages") && figureHas(budget, "unit", "ms") ? (budget.max ?? []) : [],
    ),
  ];
}

/** A run does not wait longer than a day for messages, or for users whose pauses keep doubling. */
const LONGEST_AGE_MS = 86_400_000;
/** Whether some answers to a request take long even without queueing. */
export function isSlow(scenario: Scenario, step: string): boolean {
  const request = scenario.requests?.[step];
  return request !== undefined && PATIENCE * workP99Ms(scenario, request.does) > USUAL.wifi;
}

/** The longest timeout that the file does not set, if it is longer than usual [ms]. */
export function assumedTimeoutMs(scenario: Scenario): number | undefined {
  if (!isOmitted(scenario, "client.timeout")) return undefined;
  const open = Object.entries(scenario.requests ?? {}).flatMap(([step, { timeout }]) =>
    timeout === undefined && !isOfClosedClients(scenario, step) ? [usersTimeout(scenario, step).wifi] : [],
  );
  const ms = Math.max(0, ...open);
  return ms > USUAL.cellular ? ms : undefined;
}

/**
 * Number of users' retries and the pause before the first: from the request, or from `client`. If the file has neither, closed clients
 * do not retry, but send their next request.
 */
export function retriesOf(scenario: Scenario, step: string): Retries {
  const { client, requests = {} } = scenario;
  const usual =
    isOmitted(scenario, "client.retries") && isOfClosedClients(scenario, step) ? 0 : client.retries;
  const {
    retries = usual,
    retryPause = client.retryPause,
    backOff = client.backOff ?? BACK_OFF,
  } = requests[step] ?? {};
  return { retries, retryPause, backOff };
}

type Retries = Pick<Scenario["client"], "retries" | "retryPause"> & { backOff: number };

/** Mean number of attempts of a request that gets no answer. */
export function triesOfUser({ retries, retryShare = 1 }: Pick<Scenario["client"], "retries" | "retryShare">) {
  return sum(Array.from({ length: 1 + retries }, (_, i) => power(retryShare, i)));
}

/** Longest time from a request's first attempt until the timeout of its last attempt [ms]. */
export function triesForMs(scenario: Scenario, step: string): number {
  const { retryPauseMax = Number.POSITIVE_INFINITY, jitter, busyPause = 0 } = scenario.client;
  const { retries, retryPause, backOff } = retriesOf(scenario, step);
  const pauseMs = Math.max(retryPause, busyPause);
  const { wifi, cellular } = timeoutOf(scenario, step);
  const pausesMs = sum(
    Array.from({ length: retries }, (_, i) => Math.min(retryPauseMax, pauseMs * power(backOff, i))),
  );
  return (1 + retries) * Math.max(wifi, cellular) + (1 + jitter) * pausesMs;
}

/** Mean time of a call to a partner or service without queueing [ms]; for a service, that of its longest kind of work. `msOf` may take a quantile instead. */
export const usualMs = (scenario: Scenario, called: string, msOf = meanMs): number =>
  longestKindMs(scenario, called, timesNeeded(scenario, msOf));

function longestKindMs({ services }: Scenario, called: string, { ofCall }: WorkTimes): number {
  const does = services?.[called]?.does ?? [];
  const kinds = Array.isArray(does) ? [called] : Object.keys(does).map((kind) => memberId(called, kind));
  return Math.max(...kinds.map(ofCall));
}

/** Whether calls to a service or partner end without an answer. */
export const hasTimeout = (
  { partners }: Scenario,
  { to, terms }: { to: string; terms: ServiceSpec["calls"][string] },
): boolean => (terms?.timeout ?? partners?.[to]?.timeout ?? NO_LIMIT) !== NO_LIMIT;

/** Preparing these times needs a walk through all services, and notes ask for each call. */
const slowTimes = oncePer((scenario: Scenario) => timesNeeded(scenario, quantileMs(0.99)));

/** A timeout that outlasts slow answers and the patience of users, so that it only ends useless calls [ms]. */
export function generousTimeoutMs(scenario: Scenario, called: string): number {
  const waits = Object.keys(scenario.requests ?? {}).flatMap((step) =>
    Object.values(usersTimeout(scenario, step)),
  );
  const slowMs = longestKindMs(scenario, called, slowTimes(scenario));
  return 1000 * Math.ceil(Math.max(1, ...waits, PATIENCE * slowMs) / 1000);
}
