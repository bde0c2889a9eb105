import { contradiction, type Finding, type KeyPath } from "../finding.ts";
import { setCount } from "../names.ts";
import { queuesByName } from "../parts/queues.ts";
import { hostsOfCells } from "../places/cell-places.ts";
import { namedServers } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { reachOf } from "../services/cells.ts";
import { operationsOf } from "../services/operations.ts";
import { hasCells, isInCells } from "../services/shards.ts";
import { listsOf, type ServiceSpec, serviceOf } from "../services/work.ts";

/** Each cell needs a server, and each call to a cell needs a single set that it belongs to. */
export function checkCells(scenario: Scenario): Finding[] {
  if (!hasCells(scenario)) return [];
  const { services = {}, chain, queues } = scenario;
  const withoutSet = (call: string | undefined, path: KeyPath, why: string) =>
    reachOf([{ call }], scenario).usesCell
      ? [contradiction(path, `calls that reach no service with shards: sets, ${why}`, [["services"]])]
      : [];
  return [
    ...Object.entries(services).flatMap(([name, service]) => [
      ...(isInCells(service)
        ? [...checkSizes(name, service, scenario), ...checkResizing(name, scenario)]
        : []),
      ...checkCallsToAll(name, service, scenario),
    ]),
    ...Object.entries(chain.calls ?? {}).flatMap(([step, call]) =>
      withoutSet(call, ["chain", "calls", step], "because this request type chooses its set after the call"),
    ),
    ...[...queuesByName(queues)].flatMap(([name, { isShared, calls }]) =>
      isShared
        ? withoutSet(
            calls,
            ["queues", name, "calls"],
            "or a queue in each set: without `in` and `consumers.all`",
          )
        : [],
    ),
  ];
}

/** The servers with which a service begins, and the fewest that its autoscalers keep. */
function checkSizes(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const ofServers = checkServers(["services", name, "servers"], service, scenario);
  if (service.scaling === undefined) return ofServers;
  const { min } = service.scaling;
  const ofMinimum = checkServers(["services", name, "scaling", "min"], { servers: min }, scenario);
  // A minimum by place is also the default of `servers`.
  return ofMinimum.length > 0 ? ofMinimum : ofServers;
}

function checkServers(path: KeyPath, service: Pick<ServiceSpec, "servers">, scenario: Scenario): Finding[] {
  const uses = [["sets"], ["regions"]];
  const sets = setCount(scenario);
  if (typeof service.servers === "number")
    return service.servers >= sets ? [] : [contradiction(path, `at least ${sets}: one for each set`, uses)];
  const named = namedServers(scenario, service);
  const hosts = hostsOfCells(scenario, named);
  return scenario.regions.flatMap(({ id }, region) => {
    const servers = named?.[region] ?? 0;
    const cells = hosts.filter((host) => host === region).length;
    if (servers === 0 || (cells > 0 && servers >= cells)) return [];
    const expected =
      cells === 0
        ? "none there, because they would belong to no set"
        : `at least ${cells} there: one for each set`;
    return [contradiction(path, expected, uses, `${servers} in ${id}`)];
  });
}

function checkResizing(name: string, scenario: Scenario): Finding[] {
  const sets = setCount(scenario);
  return (["actions", "switches"] as const).flatMap((list) =>
    (scenario[list] ?? []).flatMap(({ set, to }, i) =>
      set === `services.${name}.servers` && Number(to) < sets
        ? [contradiction([list, i, "to"], `at least ${sets}: one for each set`, [["sets"]])]
        : [],
    ),
  );
}

const checkCallsToAll = (name: string, service: ServiceSpec, { services = {} }: Scenario): Finding[] =>
  listsOf(service)
    .flatMap(operationsOf)
    .flatMap(({ operation: { all = [] } }) => all)
    .filter(({ call, shards }) => shards === "all" && isInCells(services[serviceOf(call)]))
    .map(({ call }) =>
      contradiction(
        ["services", name, "does"],
        "shards: one, because a request stays in its set",
        [["services"]],
        `a call to ${call} in all sets`,
      ),
    );
