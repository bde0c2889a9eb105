import { queuesByName } from "./parts/queues.ts";
import type { Scenario } from "./scenario.ts";

/** Components that `defaults: neutral` gives every system, each with the keys that describe it. */
export const DESCRIBED_BY = {
  campuses: ["regions"],
  carriers: ["carriers.entries", "carriers.uplink", "carriers.downlink"],
  setReplicas: [
    "replicas",
    "write",
    "read",
    "placement",
    "regions",
    "mode",
    "asyncLag",
    "applyRate",
    "ackTimeout",
    "failover",
  ].map((key) => `sets.storage.${key}`),
};

export const brokerKeys = (queue: string): string[] => [`queues.${queue}.brokers`];

/** The keys of the components for which the file writes no key at all, not even with its default value. */
export function keysOfImplied({ defaults, queues }: Scenario, isOmitted: (key: string) => boolean): string[] {
  if (defaults !== "neutral") return [];
  return [...Object.values(DESCRIBED_BY), ...Array.from(queuesByName(queues).keys(), brokerKeys)]
    .filter((keys) => keys.every(isOmitted))
    .flat();
}

/** Whether only defaults describe the component with these keys. */
export const isImplied = ({ silent = [] }: Scenario, keys: readonly string[]): boolean =>
  keys.every((key) => silent.includes(key));
