import { stringify } from "yaml";
import { neutralFor } from "../defaults/defaults.ts";
import type { LeafRecord } from "../schema/leaf.ts";
import { locatedAt, nodeAt, plainValue } from "../text/located.ts";

/** In the path of a key, a name from the file. */
export const NAMED = "NAME";
/** In the path of a key, an element of a list. */
export const ELEMENT = "[]";

/** "regions[].campuses" */
export const keyName = (path: readonly string[]): string => path.join(".").replaceAll(`.${ELEMENT}`, ELEMENT);

/** What a key means, and what holds if a file omits it. */
export interface Defaults {
  readonly meaning: string;
  /** The default under `defaults: gala`; undefined if the key is required. */
  readonly gala: string | undefined;
  /** The default under `defaults: neutral`; undefined if it is the same. */
  readonly neutral: string | undefined;
}

/** @param preset the default in the schema */
export function defaultsOf(
  path: readonly string[],
  leaf: LeafRecord,
  preset: unknown,
  isNeeded: boolean,
): Defaults {
  const keys = path.filter((part) => !part.includes("="));
  const isOpen = preset === undefined && !isNeeded;
  const meaning = (isOpen ? leaf.stated?.meaning : undefined) ?? leaf.description;
  const stated = isOpen ? (leaf.stated?.value ?? "not set") : undefined;
  const computed = COMPUTED[keyName(keys)];
  const gala = computed?.gala ?? stated ?? (preset === undefined ? undefined : valueText(preset));
  const node = nodeAt(NEUTRAL, keys);
  const neutral = computed?.neutral ?? (node === undefined ? undefined : valueText(plainValue(node)));
  return { meaning, gala, neutral: neutral === gala ? undefined : neutral };
}

/** A value as a file has it, in backticks. */
export function valueText(value: unknown): string {
  const style = {
    collectionStyle: "flow",
    flowCollectionPadding: false,
    lineWidth: 0,
    aliasDuplicateObjects: false,
  } as const;
  return `\`${stringify(value, { ...style, compat: "yaml-1.1" }).trim()}\``;
}

const NOWHERE = { file: "" };
const NEUTRAL = locatedAt(
  neutralFor(locatedAt({ partners: { [NAMED]: {} }, queues: { [NAMED]: {} } }, NOWHERE)),
  NOWHERE,
);

const AMPLE = "or more if the traffic needs it";
const TIMEOUT = "or twice the p99 of the work if a request type is slower; no limit for closed clients";

/** Defaults that depend on other keys, or that the model supplies. */
const COMPUTED: Readonly<Record<string, { gala?: string; neutral?: string }>> = {
  defaults: { gala: "`gala`" },
  "traffic.load": { gala: "1" },
  "lab.traffic.load": { gala: "1" },
  "regions[].capacity": { gala: "1" },
  lines: {
    gala: "between any two regions, A-B-main (100Gbps, 15ms) and A-B-backup (40Gbps, 19ms)",
    neutral: "as under gala, with more bandwidth if the traffic needs it",
  },
  routes: {
    gala: "between any two regions, their lines in the order written, then detours through third regions",
  },
  ...Object.fromEntries(
    ["shake", "send", NAMED].flatMap((step) => [
      [`traffic.${step}.background[].from`, { gala: "the start of the run" }],
      [`traffic.${step}.background[].to`, { gala: "the end of the run" }],
    ]),
  ),
  "traffic.NAME.batch": { gala: "1" },
  "packets.release.pace.kind": { gala: "`even`" },
  "client.timeout.wifi": { gala: `\`12s\`, ${TIMEOUT}` },
  "client.timeout.cellular": { gala: `\`15s\`, ${TIMEOUT}` },
  "client.retries": { gala: "`1`; 0 for closed clients" },
  "requests.NAME.timeout": { gala: "as in `client`" },
  "requests.NAME.retryPause": { gala: "`client.retryPause`" },
  "requests.NAME.priority": { gala: "0 for core request types, 4 for others" },
  "services.NAME.queue": { gala: "`100`, or the larger `length` of a `boundedQueue`" },
  "services.NAME.health.passive.rule": { gala: "`consecutive`" },
  "services.NAME.health.answeredBy": { gala: "`others`; nobody with `passive.rule: nginx`" },
  "services.NAME.health.whenMore": { gala: "`askAll`; askNone with `passive.rule: nginx`" },
  "services.NAME.scaling.by": { gala: "`cores`; threads if the service has no `cores`" },
  "services.NAME.calls.NAME.poolTo": { gala: "`shard`" },
  "services.NAME.calls.NAME.whenFull": {
    gala: "`wait` with a `poolTimeout`; otherwise required with `pool`",
  },
  "services.NAME.calls.NAME.cache.location": { gala: "`apart`" },
  "queues.NAME.consumers": {
    gala: "`64`; `scaling.min` with `scaling`",
    neutral: "`none`; `scaling.min` with `scaling`",
  },
  "queues.NAME.batch.size": { gala: "1; 16 if the queue has `batch` or `fetch`" },
  "queues.NAME.allowedLag": { neutral: "`5s`, or the larger `max` of the queue's `queueAge` budget" },
  "access.servers": { neutral: `\`638\`, ${AMPLE}` },
  "carriers.uplink.bandwidth": { neutral: `\`100Gbps\`, ${AMPLE}` },
  "carriers.downlink.bandwidth": { neutral: `\`100Gbps\`, ${AMPLE}` },
  "carriers.interconnect.up": { neutral: `\`0.84Gbps\`, ${AMPLE}` },
  "carriers.interconnect.down": { neutral: `\`1.68Gbps\`, ${AMPLE}` },
  "bank.payments": { neutral: `\`20k/s\`, ${AMPLE}` },
  "access.cores": { neutral: "a core for each worker; 4 if the file sets `servers`, but not `workers`" },
  "access.blocking": { neutral: "`false`; true if the file sets `servers` or `workers`" },
  "network.callTimeout": { neutral: "`1s`, or twice the p99 of slower work" },
  "sets.count": { neutral: "one for each region, or as many as `sets.in` lists or the file names" },
  "sets.cache.hit": {
    neutral: "`0%`; as under gala if the file has `sets.cache` or a fault that takes a cache down",
  },
  "queues.reconciliation.enabled": { neutral: "`false`; true if the file has `queues.reconciliation`" },
};
