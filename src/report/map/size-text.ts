import { sum } from "d3-array";
import { allDigitsText } from "../../result/number-text.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { totalServers } from "../../result/servers.ts";
import { serverCounts } from "../server-counts.ts";
import type { MapNode } from "./diagram.ts";
import { placeOf } from "./places.ts";

const counted = (count: number, one: string): string =>
  `${allDigitsText(count)} ${one}${count === 1 ? "" : "s"}`;

/** The size of a service just before a moment of a run, or as its file has it: "4 servers", "9 shards", "max 97 connections". */
export function sizeText({ part, region }: MapNode, result: Result | undefined, beforeMs: number): string {
  const { shards, scaling, maxConnections, servers: written } = part.settings ?? {};
  if (shards === "sets") return "runs in each set";
  const range = isJsonRecord(scaling) ? scaling : undefined;
  // A scaled run may round the number of servers, but the range is exact.
  if (range !== undefined && result?.scale.k !== 1)
    return `${totalServers(range.min ?? 1)} to ${totalServers(range.max)} servers`;
  const servers = written ?? range?.min;
  const named = isJsonRecord(servers) ? Object.entries(servers) : undefined;
  const first = totalServers(servers);
  const [, ...changes] = result === undefined ? [] : serverCounts(result, part.name);
  const now = changes.findLast(({ atMs }) => atMs < beforeMs)?.count ?? first;
  if (typeof shards === "number" && shards > 1 && Object.is(now, first)) return counted(shards, "shard");
  if (Number.isNaN(now))
    return typeof maxConnections === "number" ? `max ${counted(maxConnections, "connection")}` : "";
  if (result === undefined || (part.regions?.length ?? 1) === 1) return counted(now, "server");
  if (named === undefined || now !== first) return `${counted(now, "server")} in total`;
  const here = named.filter(([place]) => place === region || placeOf(result, "idc", place) === region);
  return counted(
    sum(here, ([, count]) => Number(count)),
    "server",
  );
}
