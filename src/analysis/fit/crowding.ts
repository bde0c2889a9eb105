import { max, sum } from "d3-array";
import { logicMs } from "../../scenario/flow/operations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { kindsOfWork, type ServiceSpec } from "../../scenario/services/work.ts";
import type { AtRest } from "./at-rest.ts";
import { type Dashboard, isShareLost, measuredIn, type Row } from "./dashboard.ts";
import { zBetween } from "./latency-fit.ts";
import type { Latency } from "./stretches.ts";
import { callRate, callsOfRequests } from "./work.ts";

/** How much longer a service computes each time the number of requests on its cores doubles; undefined if no row shows it. */
export interface Crowding {
  readonly service: string;
  readonly share: number | undefined;
}

/** From this CPU use on, cores count as used up. */
const FULL = 0.95;
/** Servers may have worked for failed requests, too, so a row with a larger share of them is ignored. */
const LOST = 0.01;
/** With fewer doublings, an error of 3 % in the work would hide the usual crowding of 2 %. */
const DOUBLINGS_MIN = 2;
/** Maximum share of a period's requests that may begin before it or end after it: their work is counted in other rows. */
const CARRIED = 0.02;

/**
 * Learns the key `crowding` of each service with measured CPU use from the rows in which its cores are used up: a request then takes more
 * computing time than at rest.
 *
 * @param scenario with the fitted times
 * @param measured `coresMs` is the computing time that each service has in a second [ms]
 */
export function crowdingOf(
  scenario: Scenario,
  { gauges, rows }: Dashboard,
  measured: { latencies: readonly Latency[]; atRest: AtRest; coresMs: ReadonlyMap<string, number> },
): Crowding[] {
  const { latencies, atRest, coresMs: all } = measured;
  const calls = callsOfRequests(scenario);
  const lost = gauges.filter(isShareLost);
  return gauges.flatMap((gauge): Crowding[] => {
    const { whose: service, what } = gauge;
    const spec = scenario.services?.[service];
    const coresMs = all.get(service);
    if (what !== "coresUtilisation" || coresMs === undefined || !canLearn(spec)) return [];
    const kinds = [...kindsOfWork(scenario.services ?? {})].filter(([, of]) => of.service === service);
    const callers = latencies.filter(({ request }) =>
      kinds.some(([kind]) => (calls.get(request)?.get(kind) ?? 0) > 0),
    );
    const servers = coresMs / 1000 / spec.cores;
    const threads = spec.threads === "none" ? Number.POSITIVE_INFINITY : spec.threads * servers;

    const isFull = (row: Row) =>
      (measuredIn([row], gauge) ?? 0) >= FULL &&
      lost.every((share) => (measuredIn([row], share) ?? 0) <= LOST);
    const figuresIn = (row: Row) => {
      const seconds = (row.toMs - row.fromMs) / 1000;
      const workMs = sum(kinds, ([kind, { work }]) => callRate(calls, row, kind) * logicMs(work));
      const waiting = sum(callers, (latency) => {
        const longer = meanOf(latency, (of) => measuredIn([row], of)) - meanOf(latency, atRest);
        return ((row.rates.get(latency.request) ?? 0) * Math.max(0, longer)) / 1000;
      });
      const requests = Math.min(threads, waiting + workMs / 1000);
      return {
        waiting,
        begun: row.load * seconds,
        workMs: workMs * seconds,
        usedMs: (measuredIn([row], gauge) ?? 0) * coresMs * seconds,
        doublings: Math.log2(Math.max(1, requests / (servers * Math.max(1, spec.cores)))),
      };
    };
    const periods = consecutive(rows, isFull)
      .map((period) => period.map(figuresIn))
      .filter((period) => {
        const carried = max([period[0], period.at(-1)], (row) => row?.waiting) ?? 0;
        return carried <= CARRIED * sum(period, ({ begun }) => begun);
      });
    const used = periods.flat();
    const workMs = sum(used, (row) => row.workMs);
    const doublings = sum(used, (row) => row.workMs * row.doublings) / workMs;
    if (!(doublings >= DOUBLINGS_MIN)) return [{ service, share: undefined }];
    const longer = sum(used, ({ usedMs }) => usedMs) / workMs;
    return [{ service, share: Math.max(0, longer ** (1 / doublings) - 1) }];
  });
}

/** The share as in a scenario: "2.1%". */
export const scenarioShareText = (share: number): string => `${Number((100 * share).toPrecision(2))}%`;

/** Whether the file leaves the key open, and says how many cores there are. */
const canLearn = (spec: ServiceSpec | undefined): spec is ServiceSpec & { cores: number } =>
  spec?.cores !== undefined && spec.crowding === undefined && spec.scaling === undefined;

/** The measured mean, or that of a lognormal distribution with the measured quantiles [ms]. */
function meanOf({ middle, slow }: Latency, figureIn: AtRest): number {
  const median = figureIn(middle) ?? 0;
  const high = (slow && figureIn(slow)) ?? median;
  if (middle.quantile === undefined || median <= 0 || high <= median) return median;
  return median * Math.exp((Math.log(high / median) / zBetween(middle, slow)) ** 2 / 2);
}

/** The longest periods of consecutive rows that all meet a condition. */
function consecutive(rows: readonly Row[], isMet: (row: Row) => boolean): Row[][] {
  const periods: Row[][] = [];
  let own: Row[] = [];
  for (const row of rows) {
    if (!isMet(row)) own = [];
    else if (own.push(row) === 1) periods.push(own);
  }
  return periods;
}
