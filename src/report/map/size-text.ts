import { sum } from "d3-array";
import { isMemberOf } from "../../result/component-id.ts";
import { distributeByShares } from "../../result/distribute.ts";
import { allDigitsText } from "../../result/number-text.ts";
import { isJsonRecord, type JsonRecord, scenarioList, setsIn } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { totalServers } from "../../result/servers.ts";
import { serverCounts } from "../server-counts.ts";
import type { MapNode } from "./diagram.ts";
import { placeOf } from "./places.ts";

const counted = (count: number, one: string): string =>
  `${allDigitsText(count)} ${one}${count === 1 ? "" : "s"}`;

/** The size of a service in a node's region, just before a moment of a run, or as its file has it: "4 servers", "9 shards", "max 97 connections". */
export function sizeText(node: MapNode, result: Result | undefined, beforeMs: number): string {
  const { id, name, regions = [], settings = {} } = node.part;
  const { shards, scaling, maxConnections, servers: written } = settings;
  if (shards === "sets")
    return result && isJsonRecord(scaling) ? rangeInSets(scaling, result) : "runs in each set";
  const isSpread = result !== undefined && regions.length > 1;
  const here = (servers: unknown) =>
    isSpread ? serversInRegion(servers, node, result) : totalServers(servers);
  const range = isJsonRecord(scaling) ? scaling : undefined;
  // The range is exact. A scaled run may round the number of servers, and the timeline does not say in which region that number changed.
  if (range !== undefined && (isSpread || result?.scale.k !== 1)) {
    const [least, most] = [here(range.min ?? 1), here(range.max)];
    return least === most ? counted(most, "server") : `${least} to ${most} servers`;
  }
  const first = totalServers(written ?? range?.min);
  // A request type may have the name of a service.
  const [, ...changes] = result && isMemberOf(id, "services") ? serverCounts(result, name) : [];
  const now = changes.findLast(({ atMs }) => atMs < beforeMs)?.count ?? first;
  if (typeof shards === "number" && shards > 1 && Object.is(now, first)) return counted(shards, "shard");
  if (Number.isNaN(now))
    return typeof maxConnections === "number" ? `max ${counted(maxConnections, "connection")}` : "";
  if (isSpread && result.timeline.some(({ kind, part }) => kind === "unstarted" && part === name))
    return `${counted(now, "server")} in all regions`;
  return counted(here(now), "server");
}

function rangeInSets({ min, max }: JsonRecord, result: Result): string {
  const [least, most] = [min, max].map((servers) => totalServers(servers) / setsIn(result)) as [
    number,
    number,
  ];
  return `${Math.floor(least)} to ${Math.ceil(most)} in each set`;
}

/** "queue", or the limits of its autoscaler. */
export function queueSizeText({ part }: MapNode): string {
  const { scaling } = part.settings ?? {};
  if (!isJsonRecord(scaling) || scaling.max === undefined) return "queue";
  return `${totalServers(scaling.min ?? 0)} to ${counted(totalServers(scaling.max), "consumer")}`;
}

/** The region's part of some servers. As in the model, a total follows the places that the service names, or else the users. */
function serversInRegion(servers: unknown, { part, region }: MapNode, result: Result): number {
  const { shards, servers: written } = part.settings ?? {};
  const namedIn = (id: unknown, counts: JsonRecord) =>
    sum(Object.entries(counts), ([place, count]) =>
      place === id || placeOf(result, "idc", place) === id ? Number(count) : 0,
    );
  if (isJsonRecord(servers)) return namedIn(region, servers);
  const regions = scenarioList(result, "regions");
  const shares = regions.map(({ id, users }) =>
    isJsonRecord(written) ? namedIn(id, written) / totalServers(written) : Number(users),
  );
  const least = Number(shards ?? 1);
  const counts = distributeByShares(Number(servers), shares, least);
  return Math.max(least, counts[regions.findIndex(({ id }) => id === region)] ?? 0);
}
