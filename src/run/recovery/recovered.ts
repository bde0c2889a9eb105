import { max, sum } from "d3-array";
import { activeFaults } from "../../scenario/names.ts";
import { faultTarget } from "../../scenario/parts/faults.ts";
import { KEDA, queuesByName } from "../../scenario/parts/queues.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";

/**
 * The definition of "recovered": for `steadyMs`, each stretch of `STRETCH_S` seconds has as many full answers as before the disturbance, and no backlog
 * grows. `RecoveryWatch` applies it.
 */
export const STRETCH_S = 10;

const MINUTE_MS = 60_000;
/** A system that fails again every ten minutes has not recovered, so it is watched for three times as long. */
const PERIOD_MIN_MS = 10 * MINUTE_MS;
const PERIODS = 3;

/** How long a system must stay well: half an hour, or three times the longest period in the scenario. */
export const steadyMs = (scenario: Scenario): number =>
  PERIODS * Math.max(PERIOD_MIN_MS, longestPeriodMs(scenario));

/** How long the runs of a search wait: enough for the scenario's own periods. Runs that watch for `steadyMs` confirm their outcome. */
export const searchSteadyMs = (scenario: Scenario): number =>
  Math.max(2 * MINUTE_MS, PERIODS * longestPeriodMs(scenario));

/**
 * The longest time without progress after which a system may still recover or fail again [ms]: until a scaling rule is evaluated or stops
 * servers, a server has started, a breaker lets calls through, or users retry.
 */
export function longestPeriodMs({ client, requests = {}, services = {}, queues, network }: Scenario): number {
  const serviceTimes = Object.values(services).flatMap(({ scaling, start, health, calls }) => [
    scaling?.every ?? 0,
    scaling?.calm ?? 0,
    scaling?.replaceAfter ?? 0,
    start.takes + (start.spread ?? 0) + start.for,
    Math.max(health.every, health.timeout) * Math.max(health.successes, health.failures),
    health.passive?.rest ?? 0,
    health.nodeMonitorGracePeriod ?? 0,
    ...Object.values(calls).flatMap((terms) => [terms?.breaker?.open ?? 0, terms?.retryPause ?? 0]),
  ]);
  const queueTimes = [...queuesByName(queues).values()].flatMap(({ scaling, start, rebalance = 0 }) => [
    scaling === undefined ? 0 : KEDA.calmMs,
    (start?.takes ?? 0) + rebalance,
  ]);
  const userPauses = Object.values(requests).map(({ retryPause = 0 }) => retryPause);
  return Math.max(
    client.retryPause,
    network.breakers?.open ?? 0,
    ...userPauses,
    ...serviceTimes,
    ...queueTimes,
  );
}

/**
 * How long a system may show no progress after a fault of a set, a place or a line [ms]: routes, users and sets move, and replicas catch up.
 * These timers run once, so they are no periods in which a system may fail again.
 */
export function restorationMs(scenario: Scenario): number {
  const { access, routes, sets } = scenario;
  const targets = activeFaults(scenario).map((fault) => faultTarget(fault).to);
  const isOfNetwork = targets.some((to) => to === "line" || to === "campus" || to === "region");
  if (!isOfNetwork) return targets.includes("set") ? sets.storage.recovery : 0;
  const movesMs = [access.elsewhere, sets.elsewhere].filter((ms) => ms !== NO_LIMIT);
  return sum([max(routes, ({ holdDown }) => holdDown), max(movesMs), sets.storage.recovery]);
}

/** Whether too few requests were answered. Budgets and `RecoveryWatch` share this definition. */
export const isBad = (answered: number, all: number, good: number): boolean => answered < good * all;
