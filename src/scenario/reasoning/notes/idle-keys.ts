import { hasTrait } from "../../../result/fault-traits.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { WAIT_CONTROLS } from "../../parts/overload.ts";
import { hasOwners, isBuiltIn, queuesByName } from "../../parts/queues.ts";
import { customTraffic, usesCarriers } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { needsSets, uncalledServices } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { isWritten, nodeAt, type SourceNode } from "../../text/located.ts";
import { outlineOf } from "../../traffic-outline.ts";
import { definedQueues } from "../flow/work-loads.ts";
import { partsInUse } from "../tested/parts-in-use.ts";
import type { KindOfNote } from "./kind-of-note.ts";

/** The limit of the built-in queues. */
const LAG_KEY = "queues.allowedLag";

/** Keys that affect only shakes and packets. They have no effect if all requests are the scenario's own. */
const PACKET_KEYS = [
  "population",
  "traffic.shake",
  "traffic.send",
  "packets",
  "bank",
  "client.again",
  "client.later",
  "bytes.shake",
  "bytes.static",
  "bytes.prepush",
  "access.relayTime",
  "network.showRetries",
  "chain.shake",
  "chain.orders",
  "chain.steps",
  "chain.calls",
  "priorities",
  "sets.logic.serviceTime",
  "sets.grab",
  "sets.storage.connections",
  "sets.storage.work",
  "sets.storage.deadlockCheck",
  "sets.storage.lockWait",
  "queues.wallet",
  "queues.lists",
  "queues.orders",
  "queues.avatars",
  LAG_KEY,
  "ladder.catchUp",
  "ladder.access",
] as const;

const ownQueues = (scenario: Scenario): string[] => definedQueues(scenario).map(([name]) => name);

/** The keys that affect only shakes and packets, without own queues that have the name of a built-in one. */
function packetKeys(scenario: Scenario): readonly string[] {
  const own = ownQueues(scenario).map((name) => `queues.${name}`);
  if (scenario.requests?.send !== undefined) own.push("traffic.send");
  return PACKET_KEYS.filter((key) => !own.includes(key));
}

/** Returns a function that says whether a value may affect the result of the scenario. */
export function effectsIn(scenario: Scenario): (path: string) => boolean {
  const { enabled } = scenario.queues.reconciliation;
  const idle = hasOnlyCustomRequests(scenario)
    ? [
        ...packetKeys(scenario),
        ...(usesCarriers(scenario) ? [] : ["carriers"]),
        ...(needsSets(scenario) ? [] : ["sets"]),
      ]
    : [];
  return (path) =>
    (enabled || !isWithin(path, "queues.reconciliation") || path.endsWith(".enabled")) &&
    !idle.some((key) => isWithin(path, key));
}

const isWithin = (path: string, key: string): boolean =>
  path.startsWith(key) && (path.length === key.length || path[key.length] === ".");

const USUAL_GAP_MS = 4000;

/** Notes on values that a file or a flag sets without any effect, by reason. */
export function notesOnIdle(scenario: Scenario, tree: SourceNode): KindOfNote[] {
  const uncalled = uncalledServices(scenario).map((name) => serviceKey(name, scenario.services?.[name]));
  return [
    uncalled.length === 0
      ? []
      : [
          `${listText(uncalled, 8)}: no effect, because no request calls ${uncalled.length === 1 ? "it" : "them"}`,
        ],
    notesOnNoThreads(scenario, tree),
    notesOnNoChecks(scenario, tree),
    notesOnCrowding(scenario),
    notesOnPolls(scenario, tree),
    notesOnServiceTimes(scenario, tree),
    notesOnPoolMin(scenario),
    notesOnPoolTimeouts(scenario),
    notesOnBoundedQueues(scenario),
    notesOnBrokers(scenario, tree),
    notesOnPartitionKeys(scenario, tree),
    notesOnRebalances(scenario),
    notesOnCallTimeout(scenario, tree),
    notesOnBatches(scenario),
    notesOnReadFallback(scenario, tree),
    !needsSets(scenario) && isWritten(nodeAt(tree, ["sets"]))
      ? ["sets: no effect on requests, because none uses a set"]
      : [],
    ...notesOnKeys(scenario, tree).map((note) => [note]),
  ];
}

/** The overload controls that refuse less important requests first. */
const PRIORITY_CONTROLS = ["queueWait", "dagor"];

/** Priorities of request types that pass no overload control which uses them. */
export function notesOnPriorities(scenario: Scenario): string[] {
  const { requests = {}, services = {}, access, sets } = scenario;
  const idle = Object.entries(requests).flatMap(([name, { priority }]) => {
    if (priority === undefined) return [];
    const { called, visitsSets } = partsInUse(scenario, [name]);
    const controls = [
      access.overload,
      visitsSets ? sets.logic.overload : undefined,
      ...Array.from(called, (service) => services[service]?.overload),
    ];
    return controls.some((control) => PRIORITY_CONTROLS.includes(control?.kind ?? ""))
      ? []
      : `requests.${name}.priority`;
  });
  if (idle.length === 0) return [];
  return [
    `${listText(idle)}: no effect, because only the overload controls ${listText(PRIORITY_CONTROLS)} use priorities, and these requests pass neither`,
  ];
}

/** Keys of a service that matter only if requests wait for a thread. */
const THREAD_KEYS = ["threadsPerPeer", "queue", "whenFull", "overload"];

/** This is no error, because `threads: none` may be a test of what waiting costs. */
function notesOnNoThreads({ services = {} }: Scenario, tree: SourceNode): string[] {
  return Object.entries(services).flatMap(([name, { threads, overload }]) => {
    if (threads !== "none") return [];
    const idle = THREAD_KEYS.filter(
      (key) =>
        nodeAt(tree, [...serviceKey(name, services[name]).split("."), key]) !== undefined &&
        (key !== "overload" || WAIT_CONTROLS.includes(overload?.kind ?? "")),
    ).map((key) => `${serviceKey(name, services[name])}.${key}`);
    if (idle.length === 0) return [];
    return [`${idle.join(", ")}: no effect, because no request waits for a thread with threads: none`];
  });
}

/** The shorter of a service's two limits on waiting requests applies. */
function notesOnBoundedQueues({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { threads, queue, overload }]) =>
    threads !== "none" && overload?.kind === "boundedQueue" && overload.length > queue
      ? [`services.${name}.overload.length: no effect, because services.${name}.queue is shorter`]
      : [],
  );
}

/** Keys of `health` that matter only if something answers checks. */
const CHECK_KEYS = ["every", "timeout", "failures", "successes", "needs", "restart"];

/** A file may add a probe to an imported service that has none. */
function notesOnNoChecks({ services = {} }: Scenario, tree: SourceNode): string[] {
  return Object.entries(services).flatMap(([name, { health }]) => {
    if (health.answeredBy !== "nobody") return [];
    const idle = CHECK_KEYS.map((key) => ["services", name, "health", key])
      .filter((path) => isWritten(nodeAt(tree, path)))
      .map((path) => path.join("."));
    if (idle.length === 0) return [];
    return [`${idle.join(", ")}: no effect with answeredBy: nobody. For checks, set answeredBy: others`];
  });
}

/** Without `cores`, each request has its own, and an event loop does one after another. */
function notesOnCrowding({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { crowding, cores, threads }]) =>
    crowding !== undefined && (cores === undefined || (threads === "none" && cores <= 1))
      ? [`${serviceKey(name, services[name])}.crowding: no effect, because no requests share a core`]
      : [],
  );
}

/** What consumers call decides how long they take, or else the time for a whole batch, or else that for each message. */
function notesOnServiceTimes({ queues }: Scenario, tree: SourceNode): string[] {
  return [...queuesByName(queues)].flatMap(([name, { batch, calls }]) => {
    const batchKey = `queues.${name}.batch.serviceTime`;
    const other = calls === undefined ? batch.serviceTime && batchKey : `queues.${name}.calls`;
    return [`queues.${name}.serviceTime`, batchKey]
      .filter((key) => other !== undefined && key !== other && isWritten(nodeAt(tree, key.split("."))))
      .map((key) => `${key}: no effect, because ${other} replaces it`);
  });
}

/** Without partitions, consumers take any message. Only `order` keeps those of a customer together. */
function notesOnPartitionKeys({ queues }: Scenario, tree: SourceNode): string[] {
  return [...queuesByName(queues)].flatMap(([name, { consumersMax, order }]) =>
    consumersMax !== undefined
      ? []
      : ["readBy", ...(order === "user" ? [] : ["largest"])]
          .filter((key) => isWritten(nodeAt(tree, ["queues", name, key])))
          .map((key) => `queues.${name}.${key}: no effect without queues.${name}.partitions`),
  );
}

/** Only consumers that own their partitions have to agree on who reads which. */
const notesOnRebalances = ({ queues }: Scenario): string[] =>
  [...queuesByName(queues)].flatMap(([name, spec]) =>
    (spec.rebalance ?? 0) > 0 && !hasOwners(spec)
      ? `queues.${name}.rebalance: no effect without queues.${name}.partitions and readBy: owner`
      : [],
  );

/** Without batches, consumers wait for the next message, as with long polling. */
function notesOnPolls({ queues }: Scenario, tree: SourceNode): string[] {
  return [...queuesByName(queues)].flatMap(([name, { batch }]) => {
    const key = `queues.${name}.pollIdle`;
    if (batch.size > 1 || !isWritten(nodeAt(tree, key.split(".")))) return [];
    return [`${key}: no effect, because consumers that take one message at a time wait for the next one`];
  });
}

/** Brokers share the partitions of a queue, and stand in for a broker that is lost, alone or with its campus. */
function notesOnBrokers({ queues, faults, failures }: Scenario, tree: SourceNode): string[] {
  return [...queuesByName(queues)].flatMap(([name, spec]) => {
    const key = `queues.${name}.brokers.count`;
    const hasPartitions = isBuiltIn(name, spec) || spec.consumersMax !== undefined;
    const mayLoseBroker =
      spec.in !== undefined ||
      failures !== undefined ||
      faults.some((fault) => hasTrait(fault, "stops broker") && fault.queue === name);
    return !hasPartitions && !mayLoseBroker && isWritten(nodeAt(tree, key.split(".")))
      ? [`${key}: no effect, because queues.${name} has no partitions, and loses no broker`]
      : [];
  });
}

/** This is no error, because an override or a suggested fix may change `whenFull` or `timeout` alone. */
function notesOnPoolTimeouts({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) => {
      const { poolTimeout, whenFull, whenDown, timeout = Number.POSITIVE_INFINITY } = terms ?? {};
      if (poolTimeout === undefined) return [];
      const key = `services.${name}.calls.${to}.poolTimeout`;
      if (whenFull === "fail" && whenDown !== "wait")
        return [`${key}: no effect, because no call waits with whenFull: fail`];
      return poolTimeout < timeout
        ? []
        : [`${key}: no effect unless it is shorter than the call's timeout, which includes the wait`];
    }),
  );
}

/** A service without `maxConnections` takes any number of idle connections. */
function notesOnPoolMin({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) =>
      terms?.poolMin === undefined || services[to]?.maxConnections !== undefined
        ? []
        : [`services.${name}.calls.${to}.poolMin: no effect, because ${to} has no maxConnections`],
    ),
  );
}

function notesOnCallTimeout(scenario: Scenario, tree: SourceNode): string[] {
  if (!isWritten(nodeAt(tree, ["network", "callTimeout"])) || partsInUse(scenario).visitsSets) return [];
  return [
    "network.callTimeout: no effect on calls to services, databases or external services: set services.NAME.calls.NAME.timeout or requests.NAME.timeout",
  ];
}

function notesOnReadFallback({ defaults, sets: { storage } }: Scenario, tree: SourceNode): string[] {
  // The gala's file spells out this default, and other files inherit it.
  if (defaults !== "neutral" && storage.readFallback === "primary") return [];
  const key = "sets.storage.readFallback";
  if ((storage.mode === "leader" && storage.read > 1) || !isWritten(nodeAt(tree, key.split(".")))) return [];
  return [
    `${key}: no effect, because only a read of several replicas can fall back to a primary. Stale reads do not fall back: to avoid them, raise sets.storage.read`,
  ];
}

/** A request may have a rate beside its closed clients. Batches apply to that rate. */
function notesOnBatches({ requests = {}, traffic }: Scenario): string[] {
  return Object.keys(requests).flatMap((name) => {
    const curve = customTraffic(traffic, name);
    return curve?.closed !== undefined && (curve.batch ?? 1) > 1 && outlineOf(curve).corners.length === 0
      ? [`traffic.${name}.batch: no effect, because closed clients send one request at a time`]
      : [];
  });
}

function notesOnKeys(scenario: Scenario, tree: SourceNode): string[] {
  if (!hasOnlyCustomRequests(scenario)) {
    if (scenario.population.shakeGap === USUAL_GAP_MS) return [];
    return [
      'population.shakeGap: no effect on traffic, which was measured; to change it, use an action: {set: population.shakeGap, to: 8s, at: "22:30"}',
    ];
  }
  const written = packetKeys(scenario).filter((path) => isWritten(nodeAt(tree, path.split("."))));
  const own = ownQueues(scenario);
  const idle = written.filter((path) => path !== LAG_KEY || own.length === 0);
  return [
    ...(idle.length < written.length && scenario.defaults !== "neutral"
      ? [
          `${LAG_KEY}: no effect on your queues: set ${own.map((name) => `queues.${name}.allowedLag`).join(", ")}`,
        ]
      : []),
    ...(idle.length === 0
      ? []
      : [`${idle.join(", ")}: no effect, because this scenario has no shakes or packets`]),
  ];
}
