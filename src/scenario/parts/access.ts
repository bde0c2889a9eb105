import { sum } from "d3-array";
import { z } from "zod";
import { addProblem } from "../problem.ts";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  enumLeaf,
  flag,
  type LeafMeta,
  leaf,
  lifted,
  type Meta,
  positive,
  quantity,
  quantityJsonSchema,
  read,
  role,
} from "../schema/leaf.ts";
import { type Count, count, duration, durationOrNone, isQuantity, share } from "../units/unit.ts";
import { overloadSchema } from "./overload.ts";

/** The most workers or cores that a server may have. */
export const SERVER_SIZE_MAX = 10_000;

const capacity: LeafMeta = {
  description:
    "Time that a worker thread spends on a request that the access server handles itself, or on a request type in `requests`",
  mark: "derived",
  source:
    "derived: 10 M/s were planned for 638 servers with a third of their capacity spare, so a server with four workers handles 23.5 k/s",
};

/** Access servers: they hold the connections and answer most shakes on the spot. */
export const accessSchema = z
  .strictObject({
    servers: serverCounts(
      role("size", {
        description: "Number of access servers, which clients connect to: in total, or in each region",
        mark: "published",
        source: "design of the 2015 system: 638 access servers",
      }),
    ).prefault(638),
    workers: positive(
      count,
      role("size", assumed("Worker threads of each access server", "one for each core in use")),
      { max: SERVER_SIZE_MAX },
    ).prefault(4),
    cores: positive(
      count,
      lifted(
        "200",
        assumed(
          "Cores that a server's workers share; without it, [[each worker has its own core]]",
          "no source",
        ),
      ),
      { max: 10_000 },
    ).optional(),
    blocking: flag(
      lifted("false", {
        description:
          "Whether a request occupies its worker thread while it waits for a set, a service, an external service or the bank",
        mark: "published",
        source:
          "libco, Tencent's library of coroutines: in WeChat's services since 2013; a waiting request takes no thread",
      }),
    ).prefault(false),
    balancing: enumLeaf(["carrier", "region"], {
      description:
        "Which users an access server serves: the users of one carrier, who connect to it directly (carrier), or all users of the region, through one load balancer (region)",
      assumed: "each carrier had clusters of its own",
    }).prefault("carrier"),
    serviceTime: distribution(duration, lifted("1us", role("size", capacity))).prefault({
      exponential: "170us",
    }),
    relayTime: distribution(
      duration,
      lifted("1us", {
        description: "Time that a worker thread takes to forward a request to a set",
        assumed: "a tenth of a shake's worker time, because the request is only passed on",
      }),
    ).prefault({ exponential: "20us" }),
    queueMax: quantity(
      count,
      lifted(
        "10M",
        role("room", {
          description: "Requests that may wait at a server; further requests are refused",
          mark: "published",
          source: "PhxQueue's sample configuration: 20,480",
        }),
      ),
    ).prefault(20480),
    overload: overloadSchema.prefault({}),
    admit: quantity(
      share,
      role("decision", {
        description:
          "Share of the new users who are admitted; the other new users are refused. Requests of admitted users are not affected",
        assumed: "no source",
      }),
    ).prefault("100%"),
    failover: quantity(
      duration,
      lifted("0s", {
        description:
          "Time until clients have reconnected to another cluster of access servers after their own went down",
        assumed: "about one connect timeout",
      }),
    ).prefault("10s"),
    elsewhere: quantity(durationOrNone, {
      description:
        "Time until other regions serve the users of a region that is completely down; none: never. If `sets.storage.regions` places replicas in those regions, the users also wait for the failover of their sets. Otherwise the other regions are assumed to have replicas of the users' data",
      assumed: "a failover has to be prepared",
    }).prefault("none"),
  })
  .prefault({});

/** Number of servers: in total, or in each region. */
export type ServerCounts = number | Readonly<Record<string, number>>;

export const totalOf = (servers: ServerCounts): number =>
  typeof servers === "number" ? servers : sum(Object.values(servers));

/** `40`, or `{fra: 16, nyc: 16, sin: 8}`. */
export function serverCounts(meta: Meta) {
  const parse = (input: unknown, sink: z.core.ParsePayload): ServerCounts => {
    if (typeof input !== "object" || input === null || Array.isArray(input)) return countOf(input, sink);
    const entries = Object.entries(input).map(
      ([region, servers]) => [region, countOf(servers, sink, region)] as const,
    );
    return Object.fromEntries(entries);
  };
  return leaf(read(parse), meta, {
    unit: "servers",
    example: 12,
    expected: `${count.expected}, or a number for each region: {fra: 16, nyc: 8}`,
    anyOf: [quantityJsonSchema(count), { type: "object", additionalProperties: quantityJsonSchema(count) }],
  });
}

/** A whole number of servers. A single region may have 0, if it only forwards traffic. */
function countOf(input: unknown, sink: z.core.ParsePayload, region?: string): Count {
  const value =
    typeof input === "number" || typeof input === "string" ? count.parse(String(input)) : undefined;
  if (value !== undefined && isQuantity(value) && (value > 0 || region !== undefined)) return value;
  const why = value === undefined ? {} : { why: isQuantity(value) ? "it may not be zero" : value.why };
  const path = region === undefined ? [] : [region];
  addProblem(sink, input, { kind: "bad-value", expected: count.expected, ...why }, path);
  return z.NEVER;
}

export function printServers(servers: ServerCounts): string {
  if (typeof servers === "number") return count.print(servers);
  return Object.entries(servers)
    .map(([region, servers]) => `${region}: ${count.print(servers)}`)
    .join(", ");
}

/** Numbers of servers as `--set` takes them. */
export const serversOverride = (servers: ServerCounts): string =>
  typeof servers === "number" ? String(servers) : `{${printServers(servers)}}`;
