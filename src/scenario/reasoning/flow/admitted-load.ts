import type { Span } from "../../../result/span.ts";
import type { Overload } from "../../parts/overload.ts";
import { accessServers } from "../../places/campus-weights.ts";
import type { Scenario } from "../../scenario.ts";
import { mostServers, serverCount } from "../../services/work.ts";
import { ADMIT_ALL, type Admission } from "./admission.ts";
import type { PlacedLoad } from "./busiest-region.ts";
import { computeLoad, estimateLoad, inPlaces, type LoadEstimate, rateOf } from "./flow.ts";
import type { StartRates } from "./rates.ts";
import type { LoadBound } from "./work-loads.ts";

/** A burst allowance is spread over this time, so that a quota for an hour does not limit a short peak [s]. */
const PEAK_SECONDS = 10;

/** A limit changes the load of the limits behind it, so each round settles at least one more of those in a row. */
const ROUNDS_MAX = 10;
const PRECISION = 1e-3;

/**
 * The load that passes token buckets and the limits of external services. `estimateLoad` is the load without them, which grows in
 * proportion to the traffic. An external service keeps the load that it is offered, so that its overload shows.
 *
 * @param during estimates the lowest load in this period, instead of the load at the peak of all traffic
 */
export const admittedLoad = (scenario: Scenario, during?: Span): LoadEstimate =>
  settledLoad(scenario, during === undefined ? { kind: "peak" } : { kind: "lowest", during }, true);

/** The load that passes the system's own token buckets. The limits of external services would hide the demand behind them. */
export const demandedLoad = (scenario: Scenario, rates: StartRates): LoadEstimate =>
  settledLoad(scenario, { kind: "peak", rates }, false);

function settledLoad(scenario: Scenario, bound: LoadBound, hasPartnerLimits: boolean): LoadEstimate {
  const isUsual = bound.kind === "peak" && bound.rates === undefined;
  let load = isUsual ? estimateLoad(scenario) : computeLoad(scenario, bound, ADMIT_ALL);
  let admission = ADMIT_ALL;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const limited = hasPartnerLimits ? load : { ...load, partners: new Map() };
    const next = nextAdmission(scenario, limited, admission, bound.kind === "peak");
    if (isSettled(admission, next)) break;
    admission = next;
    load = computeLoad(scenario, bound, admission);
  }
  return load;
}

/** @param before the admission with which the load was estimated */
function nextAdmission(
  scenario: Scenario,
  load: LoadEstimate,
  before: Admission,
  isPeak: boolean,
): Admission {
  const ofBucket = (control: Overload | undefined, servers: number, offeredRps: number) =>
    bucketShare(control, servers, offeredRps, isPeak);
  const ofServices = Object.entries(scenario.services ?? {}).map(([name, service]) => {
    const offeredRps = rateOf(load.services.get(name)) / (before.called.get(name) ?? 1);
    const servers = (isPeak ? mostServers : serverCount)(service, scenario);
    return [name, ofBucket(service.overload, servers, offeredRps)] as const;
  });
  const ofPartners = [...load.partners].map(([name, part]) => {
    const limitRps = withBurst(isPeak, part.limitRps, scenario.partners?.[name]?.burst);
    return [name, 1 / Math.max(1, inPlaces(part), rateOf(part) / limitRps)] as const;
  });
  return {
    access: ofBucket(scenario.access.overload, accessServers(scenario), rateOf(load.access) / before.access),
    called: new Map([...ofServices, ...ofPartners].filter(([, share]) => share < 1)),
  };
}

const withBurst = (isPeak: boolean, rateRps: number, burst = 0): number =>
  rateRps + (isPeak ? burst / PEAK_SECONDS : 0);

/** The share of a load that the token buckets of some servers admit; 1 with any other overload control. */
function bucketShare(
  control: Overload | undefined,
  servers: number,
  offeredRps: number,
  isPeak: boolean,
): number {
  if (control?.kind !== "tokenBucket" || offeredRps === 0) return 1;
  return Math.min(1, (servers * withBurst(isPeak, control.rate, control.burst)) / offeredRps);
}

/** A region's load at the peak, limited by the token buckets of its own servers: it cannot use the tokens of a quieter region. */
export function withinBuckets(placed: PlacedLoad, control: Overload | undefined): PlacedLoad {
  const share = bucketShare(control, placed.servers, rateOf(placed), true);
  return { ...placed, loads: placed.loads.map((load) => ({ ...load, rateRps: load.rateRps * share })) };
}

function isSettled(a: Admission, b: Admission): boolean {
  const isNear = (x = 1, y = 1) => Math.abs(x / y - 1) < PRECISION;
  const names = [...a.called.keys(), ...b.called.keys()];
  return isNear(a.access, b.access) && names.every((name) => isNear(a.called.get(name), b.called.get(name)));
}
