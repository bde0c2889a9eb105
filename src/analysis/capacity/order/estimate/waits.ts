/** How long requests wait at a busy resource, and how long budgets and timeouts let them. These are rough rules, which runs correct. */

import { max, min, sum } from "d3-array";
import { isOn } from "../../../../result/figures/budget-figures.ts";
import { oncePer } from "../../../../result/once-per.ts";
import { reachOfSteps, SETS } from "../../../../scenario/reasoning/failures/reach.ts";
import { waitingShare } from "../../../../scenario/reasoning/scale/pools.ts";
import type { Demand } from "../../../../scenario/reasoning/sheet/demands.ts";
import { keyOf } from "../../../../scenario/reasoning/sheet/resource.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { operationsOf } from "../../../../scenario/services/operations.ts";
import { meanMs, quantileMs, timesNeeded } from "../../../../scenario/services/times.ts";
import { listsOf, type ServiceSpec } from "../../../../scenario/services/work.ts";
import type { Situation } from "./situations.ts";

/** At most this share of the requests may wait longer than `ms`. */
interface AllowedWait {
  readonly share: number;
  readonly ms: number;
}

/** Whether requests queue for a resource. More threads than cores, and connections, are mostly held by requests that wait for something else. */
export function isQueuedFor({ services = {} }: Scenario, { kind, name, rateRps }: Demand): boolean {
  if (!rateRps) return false;
  const { cores = Number.POSITIVE_INFINITY, threads } = services[name] ?? {};
  if (kind.family === "services") return kind.what === "cores" || Number(threads) <= cores;
  return kind.family === "sets" || (kind.family === "clusters" && kind.metric === "utilisation");
}

const heldMsOf = ({ demand, rateRps = 0 }: Demand): number => (1000 * demand) / rateRps;

/** Whether the waits are short enough, with this number of servers and this number of places in each. */
export function waitsFit(situation: Situation, demand: Demand, servers: number, places: number): boolean {
  const { scenario } = situation;
  const service = demand.kind.family === "services" ? scenario.services?.[demand.name] : undefined;
  const allowed = [...(waitsByBudgets(situation.usual ?? situation).get(keyOf(demand)) ?? [])];
  if (service !== undefined) allowed.push(waitByTimeouts(scenario, demand, service));
  const load = demand.peak / (servers * places);
  return allowed.every(({ share, ms }) => {
    // A quantile of the wait at a pool, by Erlang C.
    const waitAt = (pool: number) =>
      (heldMsOf(demand) * Math.log(Math.max(1, waitingShare(Math.ceil(pool), load) / share))) /
      (pool * (1 - load));
    const variation = service ? variationOf(service) : 1;
    if (service?.choose === "random") return waitAt(places) * Math.max(1, (1 + variation) / 2) <= ms;
    // Round robin evens out the arrivals at each server, but not their work.
    const isInTurn = (service?.choose ?? "inTurn") === "inTurn" && servers > 1;
    return waitAt(servers * places) + (isInTurn ? (waitAt(places) * variation) / 2 : 0) <= ms;
  });
}

/** The p90 of an exponential distribution exceeds its mean by this share. */
const EXPONENTIAL_EXCESS = 1.3;

/** Roughly the squared coefficient of variation of a service's most variable step. */
const variationOf = oncePer((service: ServiceSpec): number => {
  const steps = listsOf(service).flatMap((work) =>
    operationsOf(work).flatMap(({ operation }) => operation.logic ?? operation.wait ?? []),
  );
  const excesses = steps.map((time) => quantileMs(0.9)(time) / meanMs(time) - 1);
  return ((max(excesses) ?? 0) / EXPONENTIAL_EXCESS) ** 2;
});

/** The time that the users' network usually adds to the p99, and to a lower quantile [ms]. */
const NETWORK_MS = { p99: 350, lower: 100 };
/** The slowest steps of a request seldom come together, so only this share of their sum counts. */
const SPREAD_SHARE = 0.7;
/** Waits get at least this share of a budget. */
const SLACK_MIN = 0.1;

/** What a latency budget leaves for waits is divided among the resources on its path. */
const waitsByBudgets = oncePer(({ scenario, demands }: Situation): Map<string, AllowedWait[]> => {
  const allowed = new Map<string, AllowedWait[]>();
  const reaches = reachOf(scenario);
  const usual = timesNeeded(scenario, meanMs);
  for (const budget of scenario.budgets) {
    if (!isOn(budget, "response time", "quantile") || budget.severity !== "error" || budget.max === undefined)
      continue;
    const { step, quantile, max: maxMs, clock } = budget;
    const { does: work = [] } = scenario.requests?.[step] ?? {};
    const { uses } = reaches.get(step) ?? {};
    const spreadMs =
      SPREAD_SHARE * (timesNeeded(scenario, quantileMs(quantile)).ofWork(work) - usual.ofWork(work));
    const networkMs = clock === "service" ? 0 : NETWORK_MS[quantile >= 0.99 ? "p99" : "lower"];
    const slackMs = Math.max(SLACK_MIN * maxMs, maxMs - usual.ofWork(work) - Math.max(spreadMs, networkMs));
    const onPath = demands.filter(
      (demand) =>
        isQueuedFor(scenario, demand) &&
        (demand.kind.family === "clusters" || uses?.has(demand.kind.family === "sets" ? SETS : demand.name)),
    );
    // A request meets each component in one region only.
    const totalMs = sum(new Map(onPath.map((demand) => [demand.name, heldMsOf(demand)])).values());
    for (const demand of onPath)
      allowed
        .getOrInsert(keyOf(demand), [])
        .push({ share: 1 - quantile, ms: slackMs * Math.sqrt(heldMsOf(demand) / totalMs) });
  }
  return allowed;
});

const reachOf = oncePer(reachOfSteps);

/** This share of the calls may wait for nearly their timeout, or find the threads and the queue full. */
const FAILING_SHARE = 0.001;
const TIMEOUT_SHARE = 0.8;

function waitByTimeouts(scenario: Scenario, demand: Demand, { threads, queue }: ServiceSpec): AllowedWait {
  const ofCallers = min(Object.values(scenario.services ?? {}), ({ calls }) => calls[demand.name]?.timeout);
  const timeoutMs = Math.min(scenario.client.timeout.wifi, ofCallers ?? Number.POSITIVE_INFINITY);
  const fullMs = threads === "none" ? timeoutMs : ((threads + queue) * heldMsOf(demand)) / demand.each;
  return { share: FAILING_SHARE, ms: Math.min(TIMEOUT_SHARE * timeoutMs, fullMs) };
}
