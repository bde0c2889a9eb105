import { hasTrait } from "../../result/fault-traits.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { keysOfImplied } from "../implied-components.ts";
import { activeFaults } from "../names.ts";
import { queuesByName } from "../parts/queues.ts";
import { customTraffic } from "../parts/traffic.ts";
import { usualCallTimeout } from "../patience.ts";
import type { Scenario } from "../scenario.ts";
import { operationsOf, type WorkStep } from "../services/operations.ts";
import { kindsOfWork } from "../services/work.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { isWritten, nodeAt, type SourceNode } from "../text/located.ts";
import { undescribedSizes } from "../undescribed-sizes.ts";
import { share } from "../units/unit.ts";

/** Keys whose defaults can decide a verdict, so that verdicts name them if the file omits them. */
const OF_USERS = ["client.retries", "client.timeout", "run.drain"];
const OF_SERVICE = ["health", "queue"];
export const DECIDED_BY = "sets.storage.failover.decidedBy";
export const RESEND = "network.resend";

/** Whether a carrier loses packets that are never sent again, so that a verdict may depend on whether the file says so. */
export const losesPacketsForGood = ({ network, faults = [] }: Partial<Scenario>): boolean =>
  network?.resend === "none" && faults.some((fault) => hasTrait(fault, "degrades carrier") && fault.loss);

/** Adds the list of important keys that the file omits. Most matter only if the scenario defines requests. */
export function withOmittedKeys(scenario: Scenario, tree: SourceNode): Scenario {
  const { requests, services = {}, sets } = withWrittenServices(scenario);
  const isOmitted = (key: string) => !isWritten(nodeAt(tree, key.split(".")));
  const isParted = activeFaults(scenario).some((fault) => hasTrait(fault, "partitions replica"));
  const ofReplicas = isParted && isOmitted(DECIDED_BY) ? [DECIDED_BY] : [];
  const ofComponents = [
    ...ofReplicas,
    ...(losesPacketsForGood(scenario) && isOmitted(RESEND) ? [RESEND] : []),
    ...keysOfImplied(scenario, isOmitted),
    ...undescribedSizes(scenario, isOmitted),
  ];
  if (requests === undefined)
    return ofComponents.length === 0 ? scenario : { ...scenario, silent: ofComponents };
  const ofServices = Object.keys(services).flatMap((name) =>
    OF_SERVICE.map((key) => `services.${name}.${key}`),
  );
  const isUpdated = (name: string) =>
    activeFaults(scenario).some(
      (fault) => hasTrait(fault, "restarts servers") && fault.service === name && fault.batches === undefined,
    );
  const ofStarts = Object.entries(services).flatMap(([name, { scaling, start }]) =>
    start.takes === 0 && (scaling !== undefined || isUpdated(name)) ? [`services.${name}.start.takes`] : [],
  );
  const ofConsumers = [...queuesByName(scenario.queues)].flatMap(([name, { scaling }]) =>
    scaling === undefined ? [] : `queues.${name}.start.takes`,
  );
  const hasClosedClients = Object.keys(requests).some(
    (name) => customTraffic(scenario.traffic, name)?.closed !== undefined,
  );
  const ofClients = hasClosedClients ? ["carriers"] : [];
  // A scenario that describes a cache, but not its hit rate, gets that of the 2015 gala.
  const hasCache = scenario.defaults === "neutral" && sets.cache.hit > 0;
  const ofCache = hasCache && readsFromSets(scenario) ? ["sets.cache.hit"] : [];
  const silent = [
    ...OF_USERS,
    ...ofClients,
    ...ofServices,
    ...ofStarts,
    ...ofConsumers,
    ...ofCache,
    ...ofComponents,
  ].filter(isOmitted);
  if (scenario.defaults !== "neutral" || !isOmitted("network.callTimeout")) return { ...scenario, silent };
  const network = { ...scenario.network, callTimeout: usualCallTimeout(scenario) };
  return { ...scenario, network, silent: [...silent, "network.callTimeout"] };
}

function readsFromSets(scenario: Scenario): boolean {
  const { requests = {}, services = {} } = scenario;
  const steps = [
    ...Object.values(requests).flatMap(({ does }): readonly WorkStep[] => does),
    ...[...kindsOfWork(services).values()].flatMap(({ work }) => work),
  ];
  return (
    !hasOnlyCustomRequests(scenario) ||
    operationsOf(steps).some(({ operation }) => operation.read !== undefined)
  );
}

/** Any key of the cache gives a neutral scenario a cache, which nobody expects of a key such as its latency. */
export const notesOnAssumedCache = ({ silent = [], sets }: Scenario): string[] =>
  silent.includes("sets.cache.hit")
    ? [
        `sets.cache.hit: the file has a cache without a hit rate, so ${share.print(sets.cache.hit)} of the reads are assumed to hit it`,
      ]
    : [];
