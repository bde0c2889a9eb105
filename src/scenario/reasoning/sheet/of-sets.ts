/** The resources of the busiest set, of its queues and rows, and of the gala's bank. */

import { max, sum } from "d3-array";
import { BANK } from "../../parts/bank.ts";
import { type QueueSpec, queuesByName } from "../../parts/queues.ts";
import { busiestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { commitsOf, messagesTo, operationsOf, readsOf, type WorkStep } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, type LoadEstimate, ownMessageMs, rateOf } from "../flow/flow.ts";
import type { StartRates } from "../flow/rates.ts";
import { consumersShares } from "../flow/region-shares.ts";
import { inBusiestSetRps } from "../flow/set-loads.ts";
import { roundTripMs } from "./calls.ts";
import { APPLY_RATE, kindOf, PARTITIONS, type Resource } from "./resource.ts";

/** What the gala's request types ask of all sets together [1/s]. */
function packetWork({ chain, packets, sets }: Scenario, { steps, wonRps }: StartRates) {
  const { shake, send, share, grab, open } = steps;
  return {
    callsRps: (chain.shake === "owner" ? shake : wonRps) + send + share + grab + open,
    commitsRps: wonRps + send + open,
    readsRps: open * (1 - sets.cache.hit),
    creditsRps: open + wonRps * packets.won.kept + send * packets.personal.kept,
  };
}

/** A file that states no sets has one in each region. */
function placeOfSet({ sets, regions }: Scenario): string {
  if (sets.count === 1) return "";
  return sets.count === regions.length ? "one region" : "one set";
}

export function ofSets(scenario: Scenario, flow: LoadEstimate, rates: StartRates): Resource[] {
  const { logic, storage, cache } = scenario.sets;
  const ofPackets = packetWork(scenario, rates);
  const share = busiestSetShare(scenario);
  const readsIn = (work: readonly WorkStep[]) => readsOf(work, cache.hit);
  const commitsRps =
    inBusiestSetRps(scenario, flow, rateOf(flow.storage), commitsOf) + share * ofPackets.commitsRps;
  const readsRps = inBusiestSetRps(scenario, flow, rateOf(flow.reads), readsIn) + share * ofPackets.readsRps;
  const ownLogicRps = sum(flow.logic.loads, ({ rateRps, workMs }) => (workMs > 0 ? rateRps : 0));
  const { workers } = storage;
  const common = { name: "sets", part: "sets", place: placeOfSet(scenario), servers: 1, isInSets: true };
  const ofDatabase = { ...common, component: "database" };
  return [
    {
      ...common,
      kind: kindOf("sets", "logicUtilisation"),
      component: "logic servers",
      resource: "servers",
      unit: "count",
      demand: share * (busyCores(flow.logic) + (ofPackets.callsRps * meanMs(logic.serviceTime)) / 1000),
      each: logic.servers,
      rateRps: share * (ownLogicRps + ofPackets.callsRps),
    },
    {
      ...ofDatabase,
      kind: kindOf("sets", "commitsUtilisation"),
      resource: "commits",
      unit: "rate",
      demand: commitsRps,
      each: storage.commits,
    },
    {
      ...ofDatabase,
      kind: kindOf("sets", "readsUtilisation"),
      resource: "reads",
      unit: "rate",
      demand: readsRps,
      each: storage.reads ?? NO_LIMIT,
    },
    {
      ...ofDatabase,
      kind: kindOf("sets", "workersUtilisation"),
      resource: "workers",
      unit: "count",
      demand: workers ? (commitsRps * meanMs(workers.commit) + readsRps * meanMs(workers.read)) / 1000 : 0,
      each: workers?.count ?? NO_LIMIT,
      rateRps: commitsRps + readsRps,
    },
    {
      ...common,
      kind: APPLY_RATE,
      component: "replicas of the database",
      resource: "applied writes",
      unit: "rate",
      demand: commitsRps,
      each: storage.applyRate ?? NO_LIMIT,
    },
  ];
}

export function ofQueues(scenario: Scenario, flow: LoadEstimate, rates: StartRates): Resource[] {
  const own = [...flow.queues].flatMap(([name, load]) => {
    const spec = queuesByName(scenario.queues).get(name) as QueueSpec;
    const messagesIn = (work: readonly WorkStep[]) => messagesTo(name, work);
    const rateRps = spec.isShared ? rateOf(load) : inBusiestSetRps(scenario, flow, rateOf(load), messagesIn);
    const wayMs = max(consumersShares(scenario, spec), (share, region) =>
      share > 0 ? roundTripMs(scenario, region, spec.calls ?? "") : 0,
    );
    return ofQueue(scenario, name, spec, rateRps, (load.loads[0]?.heldMs ?? 0) + (wayMs ?? 0));
  });
  const wallet = queuesByName(scenario.queues).get("wallet");
  if (wallet === undefined || hasOnlyCustomRequests(scenario)) return own;
  const creditsRps = busiestSetShare(scenario) * packetWork(scenario, rates).creditsRps;
  return [...own, ...ofQueue(scenario, "wallet", wallet, creditsRps, ownMessageMs(wallet))];
}

function ofQueue(
  scenario: Scenario,
  name: string,
  spec: QueueSpec,
  rateRps: number,
  heldMs: number,
): Resource[] {
  const { consumers, spareConsumers = 0, consumersMax = NO_LIMIT, isShared } = spec;
  const common = {
    name,
    part: name,
    component: `queue ${name}`,
    unit: "count",
    place: isShared ? "" : placeOfSet(scenario),
    demand: (rateRps * heldMs) / 1000,
    isInSets: !isShared,
  } as const;
  const ofConsumers = { kind: kindOf("queues", "utilisation"), resource: "consumers", queue: spec, rateRps };
  return [
    { ...common, ...ofConsumers, each: 1, servers: consumers + spareConsumers },
    { ...common, kind: PARTITIONS, resource: "partitions", each: consumersMax, servers: 1 },
  ];
}

/** The busiest row of each item, which one request at a time can lock. */
export function ofItems({ items = {}, sets }: Scenario, { access, services }: LoadEstimate): Resource[] {
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  const { work: statements, legs } = sets.storage;
  return Object.entries(items).map(([name, { count, hot, turn }]) => {
    const locksRps = sum(loads, ({ rateRps, work }) =>
      sum(operationsOf(work), ({ share, operation: { write, take } }) =>
        (take ?? write) === name ? rateRps * share : 0,
      ),
    );
    const rateRps = locksRps * (hot ? hot.share / hot.count + (1 - hot.share) / count : 1 / count);
    const lockMs = sum(turn === undefined ? [statements, legs.write, legs.ack] : [turn], meanMs);
    return {
      kind: kindOf("items", "utilisation"),
      name,
      part: name,
      component: `${hot ? "hot row" : "row"} of ${name}`,
      resource: "locks",
      unit: "rate",
      place: "",
      demand: rateRps,
      each: 1000 / lockMs,
      servers: 1,
    };
  });
}

export function ofBank(scenario: Scenario, rates: StartRates): Resource[] {
  const { payments, credits = NO_LIMIT } = scenario.bank;
  const common = { name: BANK, part: BANK, component: "bank", unit: "rate", place: "", servers: 1 } as const;
  const ofPayments = { kind: kindOf("bank", "paymentsUtilisation"), resource: "payments" };
  const ofCredits = { kind: kindOf("bank", "creditsUtilisation"), resource: "credits" };
  return hasOnlyCustomRequests(scenario)
    ? []
    : [
        { ...common, ...ofPayments, demand: rates.steps.send, each: payments },
        { ...common, ...ofCredits, demand: packetWork(scenario, rates).creditsRps, each: credits },
      ];
}
