import { max, sum } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { logicMs } from "../../scenario/services/operations.ts";
import { kindsOfWork, type ServiceSpec } from "../../scenario/services/work.ts";
import type { AtRest } from "./at-rest.ts";
import { type Dashboard, type Gauge, isShareLost, measuredIn, type Row } from "./dashboard.ts";
import { zBetween } from "./latency-fit.ts";
import type { Latency } from "./stretches.ts";
import { callRate, callsOfRequests } from "./work.ts";

/** How much longer a service computes each time the number of requests on its cores doubles; undefined if no row shows it. */
export interface Crowding {
  readonly service: string;
  readonly share: number | undefined;
}

/** At or above this CPU use, the cores are saturated. */
const CPU_SATURATED = 0.95;
/** Servers may have worked for failed requests, too, so a row with a higher error rate is ignored. */
const ERROR_RATE_MAX = 0.01;
/** With fewer doublings, an error of 3 % in the work would hide the usual crowding of 2 %. */
const DOUBLINGS_MIN = 2;
/** Maximum share of a period's requests that may begin before it or end after it: their work is counted in other rows. */
const CARRIED_OVER_MAX = 0.02;

interface Measurements {
  readonly latencies: readonly Latency[];
  /** Returns a metric's value at low load. */
  readonly atRest: AtRest;
  /** By service: the computing time that all its cores have in a second [ms]. */
  readonly coresMs: ReadonlyMap<string, number>;
}

/** A service whose CPU use was measured. */
interface MeasuredService {
  readonly name: string;
  readonly spec: ServiceSpec & { cores: number };
  readonly cpu: Gauge;
  /** The computing time that all its cores have in a second [ms]. */
  readonly coresMs: number;
}

/** The load on a service during one row of the dashboard. */
interface RowLoad {
  readonly begunRequests: number;
  /** Mean number of requests in progress, beyond those that the latency at low load explains. */
  readonly waitingRequests: number;
  /** The computing time that the row's requests would need at low load, and the time that they really took [ms]. */
  readonly expectedCpuMs: number;
  readonly usedCpuMs: number;
  /** log2 of the number of concurrent requests on each core. */
  readonly doublings: number;
}

/**
 * Estimates the key `crowding` of each service whose CPU use was measured. While the cores are saturated, requests take more computing time
 * than the scenario expects. That excess is divided among the doublings of the number of requests on each core.
 *
 * @param scenario with the fitted times
 */
export function crowdingOf(scenario: Scenario, dashboard: Dashboard, measurements: Measurements): Crowding[] {
  const crowdings: Crowding[] = [];
  for (const cpu of dashboard.gauges.filter(({ what }) => what === "coresUtilisation")) {
    const name = cpu.whose;
    const spec = scenario.services?.[name];
    const coresMs = measurements.coresMs.get(name);
    if (coresMs === undefined || !canEstimate(spec)) continue;
    const loadIn = loadReader(scenario, { name, spec, cpu, coresMs }, measurements);
    const periods = saturatedPeriods(dashboard, cpu).map((rows) => rows.map(loadIn));
    const loads = periods.filter(isSelfContained).flat();
    crowdings.push({ service: name, share: slowdownPerDoubling(loads) });
  }
  return crowdings;
}

/** Whether the scenario leaves `crowding` open, and gives the service a fixed number of cores. */
const canEstimate = (spec: ServiceSpec | undefined): spec is MeasuredService["spec"] =>
  spec?.cores !== undefined && spec.crowding === undefined && spec.scaling === undefined;

/** The periods of consecutive rows in which the cores are saturated and hardly any requests fail. */
function saturatedPeriods({ gauges, rows }: Dashboard, cpu: Gauge): Row[][] {
  const errorRates = gauges.filter(isShareLost);
  const periods: Row[][] = [[]];
  for (const row of rows) {
    const isSaturated = (measuredIn([row], cpu) ?? 0) >= CPU_SATURATED;
    const hasFewErrors = errorRates.every((gauge) => (measuredIn([row], gauge) ?? 0) <= ERROR_RATE_MAX);
    if (isSaturated && hasFewErrors) periods.at(-1)?.push(row);
    else periods.push([]);
  }
  return periods.filter((period) => period.length > 0);
}

/** Returns a function that works out the load on the service in a row. */
function loadReader(
  scenario: Scenario,
  service: MeasuredService,
  { latencies, atRest }: Measurements,
): (row: Row) => RowLoad {
  const { name, spec, cpu, coresMs } = service;
  const calls = callsOfRequests(scenario);
  const kinds = [...kindsOfWork(scenario.services ?? {})].filter(([, kind]) => kind.service === name);
  const callsService = (request: string) => kinds.some(([kind]) => (calls.get(request)?.get(kind) ?? 0) > 0);
  const callerLatencies = latencies.filter(({ request }) => callsService(request));
  const servers = coresMs / 1000 / spec.cores;
  const threads = spec.threads === "none" ? Number.POSITIVE_INFINITY : spec.threads * servers;
  const cores = servers * Math.max(1, spec.cores);

  return (row) => {
    const seconds = (row.toMs - row.fromMs) / 1000;
    const workMsPerSecond = sum(kinds, ([kind, { work }]) => callRate(calls, row, kind) * logicMs(work));
    const waitingRequests = sum(callerLatencies, (latency) => waitingRequestsIn(row, latency, atRest));
    // Only requests that have a thread compete for the cores.
    const concurrentRequests = Math.min(threads, waitingRequests + workMsPerSecond / 1000);
    return {
      begunRequests: row.load * seconds,
      waitingRequests,
      expectedCpuMs: workMsPerSecond * seconds,
      usedCpuMs: (measuredIn([row], cpu) ?? 0) * coresMs * seconds,
      doublings: Math.log2(Math.max(1, concurrentRequests / cores)),
    };
  };
}

/** By Little's law: the rate of a request type, times the latency that it has beyond that at low load. */
function waitingRequestsIn(row: Row, latency: Latency, atRest: AtRest): number {
  const latencyMs = meanLatencyMs(latency, (gauge) => measuredIn([row], gauge));
  const waitMs = Math.max(0, latencyMs - meanLatencyMs(latency, atRest));
  const rateRps = row.rates.get(latency.request) ?? 0;
  return (rateRps * waitMs) / 1000;
}

/** The measured mean, or else the mean of a lognormal distribution with the measured quantiles. */
function meanLatencyMs({ middle, slow }: Latency, read: (gauge: Gauge) => number | undefined): number {
  const middleMs = read(middle) ?? 0;
  const isMean = middle.quantile === undefined;
  if (isMean || middleMs <= 0 || slow === undefined) return middleMs;
  const tailMs = read(slow) ?? middleMs;
  if (tailMs <= middleMs) return middleMs;
  const sigma = Math.log(tailMs / middleMs) / zBetween(middle, slow);
  return middleMs * Math.exp(sigma ** 2 / 2);
}

/** Whether nearly all requests of a period both begin and end within it. */
function isSelfContained(period: readonly RowLoad[]): boolean {
  const carriedOver = max([period[0], period.at(-1)], (load) => load?.waitingRequests) ?? 0;
  return carriedOver <= CARRIED_OVER_MAX * sum(period, (load) => load.begunRequests);
}

/** Solves used = expected × (1 + share) ^ doublings for the share. Undefined if the cores were never crowded enough to tell. */
function slowdownPerDoubling(loads: readonly RowLoad[]): number | undefined {
  const expectedCpuMs = sum(loads, (load) => load.expectedCpuMs);
  if (expectedCpuMs === 0) return undefined;
  const meanDoublings = sum(loads, (load) => load.expectedCpuMs * load.doublings) / expectedCpuMs;
  if (meanDoublings < DOUBLINGS_MIN) return undefined;
  const slowdown = sum(loads, (load) => load.usedCpuMs) / expectedCpuMs;
  return Math.max(0, slowdown ** (1 / meanDoublings) - 1);
}

/** The share as in a scenario: "2.1%". */
export const scenarioShareText = (share: number): string => `${Number((100 * share).toPrecision(2))}%`;
