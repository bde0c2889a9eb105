import { withBatches } from "../parts/queues.ts";
import { isWritten, nodeAt, type SourceNode } from "../read/located.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";

/** Adds defaults that depend on other keys of the same part: the batches of queues, what autoscalers measure, and where their servers begin. */
export function withDependentDefaults(scenario: Scenario, tree: SourceNode): Scenario {
  const { queues, services } = scenario;
  const all = { ...scenario, queues: withBatches(queues) };
  if (services === undefined) return all;
  const completed = Object.entries(services).map(([name, service]) => {
    const isChosen = isWritten(nodeAt(tree, ["services", name, "scaling", "by"]));
    return [name, withFirstPlaces(isChosen ? service : withMeasure(service))];
  });
  return { ...all, services: Object.fromEntries(completed) };
}

/** Without `cores`, a server can only run out of threads. */
function withMeasure(service: ServiceSpec): ServiceSpec {
  const { scaling, cores, threads } = service;
  if (scaling === undefined || (cores ?? scaling.request) !== undefined || threads === "none") return service;
  return { ...service, scaling: { ...scaling, by: "threads" } };
}

/** A minimum by place says where a service without `servers` stands. */
const withFirstPlaces = (service: ServiceSpec): ServiceSpec =>
  service.servers === undefined && typeof service.scaling?.min === "object"
    ? { ...service, servers: { ...service.scaling.min } }
    : service;
