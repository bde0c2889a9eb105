import { withBatches, withFirstConsumers } from "../parts/queues.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";
import { isWritten, nodeAt, type SourceNode } from "../text/located.ts";
import { withoutIdlePrice } from "./idle-price.ts";

/** Adds defaults that depend on other keys of the same part: the batches of queues, what autoscalers measure, where their servers and consumers begin, the queues and health checks of services, and whether their pools wait. */
export function withDependentDefaults(scenario: Scenario, tree: SourceNode): Scenario {
  const { queues, services } = scenario;
  const hasConsumers = (name: string) => isWritten(nodeAt(tree, ["queues", name, "consumers"]));
  const all = {
    ...withoutIdlePrice(scenario, tree),
    queues: withFirstConsumers(withBatches(queues), hasConsumers),
  };
  if (services === undefined) return all;
  const completed = Object.entries(services).map(([name, service]) => {
    const has = (...path: string[]) => isWritten(nodeAt(tree, ["services", name, ...path]));
    const placed = withWaitingPools(withFirstPlaces(has("scaling", "by") ? service : withMeasure(service)));
    const health = withNginxDefaults(service.health, (key) => has("health", key));
    return [name, { ...(has("queue") ? placed : withBoundedQueue(placed)), health }];
  });
  return { ...all, services: Object.fromEntries(completed) };
}

/** nginx has no active checks, and responds with an error while all servers are out. */
function withNginxDefaults(
  health: ServiceSpec["health"],
  has: (key: string) => boolean,
): ServiceSpec["health"] {
  if (health.passive?.rule !== "nginx") return health;
  return {
    ...health,
    answeredBy: has("answeredBy") ? health.answeredBy : "nobody",
    whenMore: has("whenMore") ? health.whenMore : "askNone",
  };
}

/** Without `cores`, a server can only run out of threads. */
function withMeasure(service: ServiceSpec): ServiceSpec {
  const { scaling, cores, threads } = service;
  if (scaling === undefined || (cores ?? scaling.request) !== undefined || threads === "none") return service;
  return { ...service, scaling: { ...scaling, by: "threads" } };
}

/** The default of `queue` must not shorten the queue that an overload control states. */
const withBoundedQueue = (service: ServiceSpec): ServiceSpec =>
  service.overload?.kind === "boundedQueue" && service.overload.length > service.queue
    ? { ...service, queue: service.overload.length }
    : service;

/** A minimum by place says where a service without `servers` stands. */
const withFirstPlaces = (service: ServiceSpec): ServiceSpec =>
  service.servers === undefined && typeof service.scaling?.min === "object"
    ? { ...service, servers: { ...service.scaling.min } }
    : service;

/** Only a pool in which calls wait can have a `poolTimeout`. */
function withWaitingPools(service: ServiceSpec): ServiceSpec {
  const calls = Object.entries(service.calls).map(([to, terms]) =>
    terms?.pool === undefined || terms.poolTimeout === undefined
      ? [to, terms]
      : [to, { ...terms, whenFull: terms.whenFull ?? "wait" }],
  );
  return { ...service, calls: Object.fromEntries(calls) };
}
