/** The coarsest scales that the limits of partners allow. Consumers make their real calls. Other calls go to a sample station if the limits matter. */

import { hasTrait, type WithTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { bucketSize } from "../../parts/requests.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { meanMs } from "../../services/times.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { admittedLoad } from "../flow/admitted-load.ts";
import { callsInARow } from "../flow/calls-in-a-row.ts";
import { type LoadEstimate, rateOf } from "../flow/flow.ts";
import { movedToPartner } from "../flow/moved-load.ts";
import { withDormantWork } from "./dormant-work.ts";
import { type NamedLimits, ofPool, placesForNoLoss, shortestGoalMs } from "./pools.ts";
import { isBusy, ofRate, ofWaits, type StationLoad, togetherAt } from "./stations.ts";

type Partner = NonNullable<Scenario["partners"]>[string];

/** Without a sample station, this many simulated calls may exceed a limit by chance, and neither wait nor fail. */
export const COARSE_BURST = 12;
/** A smaller share of refused calls changes no verdict. */
const RARE = 1e-4;
/** A partner that refuses has no backlog to even out its flow, so it takes this many times as many simulated calls for chance. */
const REFUSING_TOGETHER = 4;

export function ofPartners(scenario: Scenario): NamedLimits[] {
  if (scenario.partners === undefined) return [];
  const flow = admittedLoad(scenario);
  const goalMs = shortestGoalMs(scenario.budgets);
  return Object.entries(scenario.partners).flatMap(([name, partner]) => {
    if (simulatedCallsRps(flow, name) === 0 || !needsSample(scenario, flow, name, partner)) return [];
    return Object.entries(loadsOf(scenario, flow, name, partner)).flatMap(([key, load]): NamedLimits[] => {
      if (!isBusy(load)) return [];
      const ofBucket = key === "limit" ? bucketSize(partner) / COARSE_BURST : 0;
      const k = partner.whenFull === "refuse" ? Math.max(ofRate(load), ofBucket) : ofWaits(load, goalMs);
      return [[`partners.${name}.${key}`, [k]]];
    });
  });
}

/** What the sample station of a partner needs to know of its real calls, in all regions together; undefined if it needs none. */
export function feedOfPartner(written: Scenario, name: string, partner: Partner) {
  if ((partner.connections ?? partner.limit) === undefined) return undefined;
  const scenario = withDormantWork(written);
  const flow = admittedLoad(scenario);
  if (!needsSample(scenario, flow, name, partner)) return undefined;
  const byChance = Math.max(
    Math.min(...Object.values(loadsOf(scenario, flow, name, partner)).map(togetherAt)),
    partner.whenFull === "refuse" ? REFUSING_TOGETHER : 1,
  );
  const inARow = callsInARow(scenario).get(name) ?? 1;
  return { peakRps: simulatedCallsRps(flow, name), together: byChance * inARow };
}

/** Whether calls may wait noticeably, or be refused. Otherwise a k-th of its limits is enough to show an unforeseen overload. */
function needsSample(scenario: Scenario, flow: LoadEstimate, name: string, partner: Partner): boolean {
  const { connections, limit, whenFull } = partner;
  const loads = loadsOf(scenario, flow, name, partner);
  const loadOf = ({ rateRps, capacityRps }: StationLoad) => rateRps / capacityRps;
  const mayWait = (places: number, load: StationLoad) =>
    ofPool(places, (1000 * places) / load.capacityRps, loadOf(load), shortestGoalMs(scenario.budgets))
      .length > 0;
  if (whenFull !== "refuse")
    return (
      (connections !== undefined && mayWait(connections, loads.connections)) ||
      (limit !== undefined && mayWait(1, loads.limit))
    );
  const isSmall = (connections ?? NO_LIMIT) < placesForNoLoss(loadOf(loads.connections));
  // A token bucket refuses fewer calls than load ^ burst.
  const mayEmpty = bucketSize(partner) * Math.log(loadOf(loads.limit)) >= Math.log(RARE);
  return isSmall || isBusy(loads.connections) || mayEmpty;
}

/** The real calls of requests and services. */
const simulatedCallsRps = ({ partners }: LoadEstimate, name: string): number =>
  partners.get(name)?.loads.find(({ kind }) => kind === "")?.rateRps ?? 0;

/** By key: the highest load that faults may cause. */
function loadsOf(scenario: Scenario, flow: LoadEstimate, name: string, partner: Partner) {
  const { connections = NO_LIMIT, limit = NO_LIMIT } = partner;
  const rateRps = rateOf(flow.partners.get(name)) * movedToPartner(scenario, name);
  return {
    connections: { rateRps, capacityRps: (1000 * connections) / slowestMs(scenario, name, partner) },
    limit: { rateRps, capacityRps: limit },
  };
}

/** Mean duration of a call during a fault [ms]. */
export const callMsDuring = (
  { slower = 1, delay = 0, silent = 0 }: Extract<Fault, WithTrait<"degrades partner">>,
  usualMs: number,
  timeoutMs: number,
): number => (1 - silent) * (usualMs * slower + delay) + (silent && silent * timeoutMs);

/** Mean time for which a call holds a connection during the worst fault, or without one [ms]. */
function slowestMs(scenario: Scenario, name: string, { serviceTime, timeout }: Partner): number {
  const usualMs = meanMs(serviceTime);
  const times = activeFaults(scenario).map((fault) =>
    hasTrait(fault, "degrades partner") && fault.partner === name ? callMsDuring(fault, usualMs, timeout) : 0,
  );
  return Math.max(usualMs, ...times);
}
