import { hasTrait } from "../../result/fault-traits.ts";
import { activeFaults } from "../../scenario/names.ts";
import { isBuiltIn, type QueueSpec, queuesByName } from "../../scenario/parts/queues.ts";
import { NEVER } from "../base/never.ts";
import type { SetIndex } from "../base/numbers.ts";
import { NOWHERE } from "../network/paths.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { BrokerCluster, CRASHED, HUNG, UP } from "../queues/broker-cluster.ts";

/** The brokers of a set's queue during the whole run. */
export interface QueueBrokers {
  /** By broker that has partitions at first: their state. */
  readonly outages: readonly Steps[];
  /** Undefined for a built-in queue, each of whose brokers has a replica that never fails. */
  readonly cluster: BrokerCluster | undefined;
}

/** Combines the faults of a queue's brokers with the losses of their places. Undefined if no broker ever fails. */
export function queueBrokers(params: WorldParams, name: string, set: SetIndex): QueueBrokers | undefined {
  const { scenario, plan } = params;
  const spec = queuesByName(scenario.queues).get(name) as QueueSpec;
  const { name: setName, idc } = plan.sets[set];
  const faults = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "stops broker") &&
    fault.queue === name &&
    (fault.sets === "all" || fault.sets.includes(setName))
      ? fault
      : [],
  );
  // A queue without places of its own stands and falls with its set.
  const sites = spec.in === undefined ? [] : params.queuePlaces(name, scenario.regions.length + idc).brokers;
  if (faults.length === 0 && sites.every(({ isConstant }) => isConstant)) return undefined;
  const hasReplicas = isBuiltIn(name, spec);
  const longestMs = hasReplicas ? spec.brokers.failover : NEVER;
  const states = Array.from({ length: spec.brokers.count }, (_, broker) => {
    const periods = faults
      .filter((fault) => fault.broker === broker)
      .map(({ at, for: lengthMs = NEVER, hangs = false }) => ({
        fromMs: at,
        toMs: at + Math.min(lengthMs, longestMs),
        isHang: hangs && lengthMs <= longestMs,
      }));
    const out = during(periods);
    const crashed = during(periods.filter(({ isHang }) => !isHang));
    const site = sites.slice(broker, broker + 1);
    return new Steps(turnsOf([out, crashed, ...site]), (atMs) => {
      if (crashed.at(atMs) === 1 || site.some((place) => place.at(atMs) === NOWHERE)) return CRASHED;
      return out.at(atMs) === 1 ? HUNG : UP;
    });
  });
  const cluster = hasReplicas ? undefined : new BrokerCluster(spec, states);
  return { outages: cluster?.outages ?? states, cluster };
}
