import { sum } from "d3-array";
import { PART_KINDS } from "../../../result/parts/kinds.ts";
import type { Bill } from "../../../result/schema/bill.ts";
import { isOfDatabase, withWrittenServices } from "../../../result/service-key.ts";
import { byKind } from "../../by-kind.ts";
import { isDatabase } from "../../databases/is-database.ts";
import { setCount, valuesByHand } from "../../names.ts";
import { totalOf } from "../../parts/access.ts";
import { settingOfQueue } from "../../parts/actions.ts";
import { mostConsumers, type QueueSpec, queuesByName } from "../../parts/queues.ts";
import type { AnyScenario, Scenario } from "../../scenario.ts";
import { mostServers, type ServiceSpec, serverCount } from "../../services/work.ts";
import { carrierLinkKey, isUndescribed, lineKey, WAYS, type Way } from "../../undescribed-sizes.ts";
import type { Price } from "../../units/price.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { effectsIn } from "../notes/idle-keys.ts";
import { placesAt } from "./places-at.ts";

/** The cost of a scenario's parts; undefined if it has no prices. */
export function billOf(scenario: AnyScenario): Bill | undefined {
  const parts = byKind<AnyScenario, Part[]>(scenario, {
    architecture: (architecture) => [
      ...partsOf(architecture),
      ...instancesIn(architecture),
      ...databaseCoresIn(architecture),
      ...carrierLinksIn(architecture),
      ...consumersIn(architecture),
    ],
    lab: ({ stations }) =>
      stations.map(({ id, servers, copies, price }) => ({
        of: `servers of ${id}`,
        count: servers * copies,
        price,
      })),
  });
  const items = parts.flatMap(({ of, count, price }) =>
    price === undefined ? [] : [{ of, count, each: price.amount, total: count * price.amount }],
  );
  const unit = parts.find(({ price }) => price !== undefined)?.price?.unit;
  if (unit === undefined) return undefined;
  return { unit, total: sum(items, ({ total }) => total), items };
}

/**
 * What a change adds to the bill; undefined without prices. A service or a queue is billed at its most servers or consumers. But its fewest run all the time, so the
 * larger of the two increases counts.
 */
export function addedCost(before: Scenario, after: Scenario): number | undefined {
  const [billBefore, billAfter] = [billOf(before), billOf(after)];
  if (billBefore === undefined || billAfter === undefined) return undefined;
  const unbilled = sum(Object.entries(withWrittenServices(after).services ?? {}), ([name, service]) => {
    const earlier = before.services?.[name];
    if (earlier === undefined) return 0;
    const ofMost = billedServers(after, name, service) - billedServers(before, name, earlier);
    const isNewRule = (service.scaling === undefined) !== (earlier.scaling === undefined);
    const ofFewest = isNewRule ? 0 : fewestServers(after, service) - fewestServers(before, earlier);
    return Math.max(0, ofFewest - Math.max(0, ofMost)) * (serverPriceOf(after, name)?.amount ?? 0);
  });
  return (
    billAfter.total -
    billBefore.total +
    unbilled +
    unbilledConsumers(before, after) * (after.costs?.consumer?.amount ?? 0)
  );
}

/** The consumers by which the minima of autoscalers grow more than their maxima. */
const unbilledConsumers = (before: Scenario, after: Scenario): number =>
  sum(queuesByName(after.queues), ([name, spec]) => {
    const earlier = queuesByName(before.queues).get(name);
    if (spec.scaling === undefined || earlier?.scaling === undefined) return 0;
    const ofMost = billedConsumers(after, name, spec) - billedConsumers(before, name, earlier);
    const ofFewest =
      allQueues(spec, after) * spec.scaling.min - allQueues(earlier, before) * earlier.scaling.min;
    return Math.max(0, ofFewest - Math.max(0, ofMost));
  });

/** The price of one server of a service; undefined without one. The machines of `databases` have other prices. */
export function serverPriceOf({ services, costs }: Scenario, serviceName: string): Price | undefined {
  const service = services?.[serviceName];
  return isOfDatabase(service) ? undefined : (service?.price ?? costs?.serviceServer);
}

const billedServers = (scenario: Scenario, name: string, service: ServiceSpec): number =>
  Math.max(mostServers(service, scenario), ...valuesByHand(scenario, `services.${name}.servers`));

const fewestServers = (scenario: Scenario, service: ServiceSpec): number =>
  service.scaling ? totalOf(service.scaling.min) : serverCount(service, scenario);

/** Sets that join during the run have their queues, too. */
const allQueues = ({ isShared }: QueueSpec, scenario: Scenario): number =>
  isShared ? 1 : setCount(scenario);

const billedConsumers = (scenario: Scenario, name: string, spec: QueueSpec): number =>
  allQueues(spec, scenario) * Math.max(mostConsumers(spec), ...valuesByHand(scenario, settingOfQueue(name)));

interface Part {
  of: string;
  count: number;
  price: Price | undefined;
}

/** Parts that no request uses, and lines that the file does not describe, are left out. Sets that join during the run cost money, too. */
function partsOf(scenario: Scenario): Part[] {
  const costs: Readonly<Record<string, Price | undefined>> = scenario.costs ?? {};
  const hasEffect = effectsIn(scenario);
  const lines = scenario.lines.filter(({ id }) => !isUndescribed(scenario, lineKey(id)));
  const sized = { ...scenario, lines };
  const sizes = new Set(PART_KINDS.flatMap(({ larger }) => larger));
  return [...sizes].flatMap(({ keys, price }): Part[] => {
    if (price === undefined || !keys.some((path) => hasEffect(path))) return [];
    const { key, of, each = 1, inEachSet = false } = price;
    if (key === "serviceServer") return serviceServersIn(scenario, of);
    const places = keys.flatMap((path) => placesAt(sized, path));
    const total = sum(places, ({ value }) => (value < NO_LIMIT ? value : 0));
    return [{ of, count: (total / each) * (inEachSet ? setCount(scenario) : 1), price: costs[key] }];
  });
}

/** A service with its own price has its own item. The others share the item `of`. */
function serviceServersIn(scenario: Scenario, of: string): Part[] {
  const all = Object.entries(withWrittenServices(scenario).services ?? {}).map(([name, service]) => ({
    of: `servers of ${name}`,
    count: billedServers(scenario, name, service),
    price: service.price,
  }));
  const own = all.filter(({ price }) => price !== undefined);
  const count = sum(all, (part) => (part.price === undefined ? part.count : 0));
  if (count === 0 && own.length > 0) return own;
  return [
    { of: own.length > 0 ? "servers of other services" : of, count, price: scenario.costs?.serviceServer },
    ...own,
  ];
}

function instancesIn({ databases = {}, costs }: Scenario): Part[] {
  const count = sum(Object.values(databases), ({ replicas }) => 1 + replicas.length);
  return count === 0 ? [] : [{ of: "instances of databases", count, price: costs?.databaseInstance }];
}

/** The cores of `databases`, and of services that are databases. */
function databaseCoresIn(scenario: Scenario): Part[] {
  const { services = {}, databases = {}, costs } = scenario;
  const count = sum(Object.entries(services), ([name, service]) => {
    if (!isDatabase(name, scenario)) return 0;
    const machines = mostServers(service, scenario) + (databases[name]?.replicas.length ?? 0);
    return machines * (service.cores ?? 0);
  });
  return count === 0 ? [] : [{ of: "cores of databases", count, price: costs?.databaseCore }];
}

function carrierLinksIn(scenario: Scenario): Part[] {
  const { carriers, regions, costs } = scenario;
  if (!effectsIn(scenario)("carriers")) return [];
  const common = (way: Way) =>
    isUndescribed(scenario, carrierLinkKey(way)) ? 0 : carriers[`${way}link`].bandwidth;
  const inRegion = sum(carriers.entries, (entry) =>
    sum(WAYS, (way) => entry[`${way}link`]?.bandwidth ?? common(way)),
  );
  const count = sum(regions, ({ capacity = 1 }) => capacity * inRegion) / 1e9;
  return [{ of: "Gbps of carriers", count, price: costs?.carrierBandwidth }];
}

/** Consumers that stand by for lack of partitions cost money, too. */
function consumersIn(scenario: Scenario): Part[] {
  const hasEffect = effectsIn(scenario);
  const count = sum(queuesByName(scenario.queues), ([name, spec]) => {
    const billed = billedConsumers(scenario, name, spec);
    return mostConsumers(spec) < NO_LIMIT && hasEffect(`queues.${name}`) ? billed : 0;
  });
  return count === 0 ? [] : [{ of: "consumers", count, price: scenario.costs?.consumer }];
}
