/** Examples of each kind of fault, action and overload control. The compiler demands an entry for a new kind. */
import type { Overload } from "../../../src/scenario/parts/overload.ts";
import type { Fault } from "../../../src/scenario/scenario.ts";
import type { ActionKind, Event, FaultKind, Kind } from "./events.ts";

/** The components of a system that examples act on. */
export interface Targets {
  readonly campuses?: readonly { idc: string; other: string }[];
  readonly routes?: readonly { region: string; other: string; line: string; backup: string }[];
  readonly services?: readonly { service: string; servers: number }[];
  /** Services that only fail as a whole. */
  readonly backends?: readonly string[];
  readonly databases?: readonly string[];
  /** `path` is the place of the feature in the file. */
  readonly features?: readonly { service: string; part: string; path: string }[];
  readonly pooledCalls?: readonly { from: string; to: string }[];
  readonly cachingServices?: readonly string[];
  readonly queues?: readonly { queue: string; consumers: number }[];
  readonly partners?: readonly string[];
  readonly sets?: readonly string[];
  readonly requests?: readonly string[];
  readonly degradationRules?: readonly string[];
  readonly hasPackets?: boolean;
}

type KeysOf<K extends FaultKind> = { [Key in keyof Extract<Fault, { kind: K }>]?: unknown };

const FAULTS: { [K in FaultKind]: (targets: Targets) => KeysOf<K>[] } = {
  loseIdc: ({ campuses = [] }) => campuses.map(({ idc }) => ({ idc })),
  isolateCampus: ({ campuses = [] }) => campuses.map(({ idc }) => ({ idc })),
  cutOffCampus: ({ campuses = [] }) => campuses.map(({ idc }) => ({ idc })),
  cutCampuses: ({ campuses = [] }) => campuses.map(({ idc, other }) => ({ between: [idc, other] })),

  loseRegion: ({ routes = [] }) => routes.map(({ region }) => ({ region })),
  partitionRegions: ({ routes = [] }) => routes.map(({ region, other }) => ({ between: [region, other] })),
  cutLine: ({ routes = [] }) => routes.map(({ line }) => ({ line })),
  flapLine: ({ routes = [] }) => routes.map(({ line }) => ({ line, down: "3s", up: "3s" })),
  degradeLine: ({ routes = [] }) => routes.map(({ line }) => ({ line, loss: "20%", extraDelay: "80ms" })),
  loseEntry: ({ routes = [] }) => routes.map(({ region }) => ({ region, carrier: "mobile" })),
  congestCarrier: ({ routes = [] }) =>
    routes.map(({ region }) => ({ region, carrier: "mobile", capacity: "10%", extraRtt: "1s" })),

  loseServers: ({ services = [], backends = [], databases = [] }) => [
    ...services.flatMap(({ service, servers }) => [{ service }, { service, servers: servers / 4 }]),
    ...backends.map((service) => ({ service })),
    ...databases.flatMap((service) => [{ service }, { service, servers: 1 }, { service, replica: 1 }]),
  ],
  grayService: ({ services = [], backends = [], databases = [], features = [] }) => [
    ...services.flatMap(({ service, servers }) => grayFailures(service, servers / 4)),
    ...backends.map((service) => ({ service, frozen: true })),
    ...databases.flatMap((service) => grayFailures(service, 1)),
    ...features.map(({ service, part }) => ({ service, part, slower: 10 })),
  ],
  restartServers: ({ services = [] }) =>
    services.flatMap(({ service, servers }) => [
      { service, batches: 2 },
      { service, maxSurge: servers / 4, maxUnavailable: 0 },
    ]),
  lockTable: ({ backends = [], databases = [] }) =>
    [...backends, ...databases].map((service) => ({ service })),
  degradeCalls: ({ pooledCalls = [] }) => pooledCalls.map((call) => ({ ...call, loss: "30%" })),
  loseCallCache: ({ cachingServices = [] }) =>
    cachingServices.flatMap((service) => [{ service }, { service, share: "50%" }]),
  grayPartner: ({ partners = [], hasPackets }) =>
    [...partners, ...(hasPackets ? ["bank"] : [])].flatMap((partner) => [
      { partner, slower: 5, failures: "30%" },
      { partner, silent: "100%" },
    ]),

  stopConsumers: ({ queues = [] }) =>
    queues.flatMap(({ queue }) => [
      { queue },
      { queue, frozen: true },
      { queue, slower: 30 },
      { queue, consumers: 1 },
      { queue, consumers: 1, frozen: true },
    ]),
  loseBroker: ({ queues = [] }) =>
    queues.flatMap(({ queue }) => [
      { queue, broker: 0 },
      { queue, broker: 0, hangs: true },
    ]),
  loseMessages: ({ queues = [] }) => queues.map(({ queue }) => ({ queue, share: "30%" })),
  duplicateMessages: ({ queues = [] }) => queues.map(({ queue }) => ({ queue, share: "30%" })),

  graySet: ({ sets = [] }) => sets.map((set) => ({ set, failures: "60%", delay: "100ms" })),
  setDatabaseDown: ({ sets = [] }) => sets.flatMap((set) => [{ set }, { set, hangs: true }]),
  slowDatabase: ({ sets = [] }) => sets.map((set) => ({ set, factor: 30 })),
  crashReplica: ({ sets = [] }) =>
    sets.flatMap((set) => [
      { set, replica: 0 },
      { set, replica: 1, disk: "lost" },
    ]),
  slowReplicas: ({ sets = [] }) => sets.map((set) => ({ sets: [set], replica: 2, lag: "3s" })),
  partitionReplicas: ({ sets = [] }) => sets.map((set) => ({ sets: [set], replicas: [0] })),
  loseCache: ({ sets = [] }) => sets.map((set) => ({ sets: [set] })),
};

function grayFailures(service: string, servers: number): KeysOf<"grayService">[] {
  return [
    { service, frozen: true },
    { service, slower: 20 },
    { service, failures: "30%", delay: "100ms" },
    { service, servers, frozen: true },
    { service, servers, silent: "100%" },
  ];
}

/** An example has the new value, and then a name for each `*` of the key. */
const ACTIONS: Record<ActionKind, (targets: Targets) => [to: string | number, ...names: string[]][]> = {
  "access.admit": ({ requests, hasPackets }) => (requests || hasPackets ? [["50%"]] : []),
  "packets.release.rate": ({ hasPackets }) => (hasPackets ? [["2/s"]] : []),
  "population.shakeGap": ({ hasPackets }) => (hasPackets ? [["20s"]] : []),
  "ladder.byHand": ({ degradationRules = [] }) => degradationRules.map((rule) => [rule]),
  "routes.lines": ({ routes = [] }) => routes.map(({ backup }) => [backup]),
  "sets.masked": ({ sets = [] }) => sets.map((set) => [set]),
  "requests.*.admit": ({ requests = [] }) => requests.map((request) => ["50%", request]),
  "queues.*.consumers": ({ queues = [] }) =>
    queues.flatMap(({ queue, consumers }) => [
      [consumers / 4, queue],
      [consumers * 2, queue],
    ]),
  "services.*.servers": ({ services = [] }) =>
    services.flatMap(({ service, servers }) => [
      [servers / 2, service],
      [servers * 2, service],
    ]),
  "services.*.calls.*.timeout": ({ pooledCalls = [] }) =>
    pooledCalls.map(({ from, to }) => ["5ms", from, to]),
  "services.*.calls.*.pool": ({ pooledCalls = [] }) => pooledCalls.map(({ from, to }) => [1, from, to]),
  "services.*.calls.*.made": ({ pooledCalls = [] }) => pooledCalls.map(({ from, to }) => ["50%", from, to]),
  "services.*.does.*.share": ({ features = [] }) =>
    features.map(({ service, part }) => ["0%", service, part]),
  "services.*.made": ({ backends = [] }) => backends.map((service) => ["50%", service]),
  "partners.*.made": ({ partners = [] }) => partners.map((partner) => ["50%", partner]),
};

/** The limits are low enough for a stall to reach them. */
export const OVERLOAD_CONTROLS: {
  [K in Overload["kind"]]: { [Key in keyof Extract<Overload, { kind: K }>]?: unknown };
} = {
  none: {},
  queueWait: {},
  // With the default of 1 % a second, DAGOR would not admit all requests again within the run.
  dagor: { increase: "10%" },
  codel: {},
  tokenBucket: { rate: "30/s", burst: 10 },
  concurrencyLimit: { limit: 8 },
  adaptiveLimit: { target: "200ms", initial: 8, min: 4, max: 8 },
  gradient: { every: "20s", requests: 10, max: 8 },
  boundedQueue: { length: 4 },
};

export const FAULT_KINDS = Object.keys(FAULTS) as FaultKind[];
export const ACTION_KINDS = Object.keys(ACTIONS) as ActionKind[];
export const KINDS: readonly Kind[] = [...FAULT_KINDS, ...ACTION_KINDS];

/** All examples of faults and actions for these components. */
export function examplesOf(targets: Targets): Event[] {
  const faults = Object.entries(FAULTS).flatMap(([kind, examples]) =>
    examples(targets).map((keys) => ({ ...keys, kind: kind as FaultKind })),
  );
  const actions = Object.entries(ACTIONS).flatMap(([pattern, examples]) =>
    examples(targets).map(([to, ...names]) => ({
      set: names.reduce((key, name) => key.replace("*", name), pattern),
      to,
    })),
  );
  return [...faults, ...actions];
}

/** A file may not partition the replicas of a set in two ways at once. */
export const canOverlap = (a: Event, b: Event): boolean =>
  a !== b && [a.kind, b.kind].sort().join() !== "cutCampuses,partitionReplicas";
