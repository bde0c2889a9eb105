import { z } from "zod";
import { remember } from "../remember.ts";
import { type CustomNames, mapOf } from "../schema/custom-names.ts";
import { distribution } from "../schema/distribution.ts";
import { assumed, enumLeaf, flag, lifted, positive, quantity, reference, role } from "../schema/leaf.ts";
import { count, duration, durationOrNone, rate, size, sizeOrNone } from "../units/unit.ts";
import { serviceMembers, threadLimit, workRange } from "./services.ts";

/** A run keeps the arrival of each write at each replica. */
export const REPLICAS_MAX = 15;

const replica = z.strictObject({
  in: reference("campus", "The data centre of the replica"),
  sync: flag(
    "Whether the replica is synchronous: commits wait until it has received them. If several replicas are synchronous, any one of them is enough",
  ).prefault(false),
  lag: quantity(
    duration,
    "Time from the arrival of a write at the replica until reads see it. This lag neither delays commits nor loses writes",
  ).prefault("0s"),
  applyRate: positive(
    rate,
    "Rate at which the replica can apply writes. Above this rate, its lag grows; [[no limit]] by default",
  ).optional(),
  reads: flag("Whether the replica serves reads; false for a pure standby").prefault(true),
});

const query = z
  .array(
    z.strictObject({
      logic: distribution(duration, "CPU time, which needs a core").optional(),
      wait: distribution(duration, "Waiting time, such as disk I/O, which needs no core").optional(),
    }),
  )
  .min(1);

function databaseSchema() {
  const { queue, cores, nodeCores, crowding, start } = serviceMembers(undefined);
  const ofProxy = (description: string) =>
    assumed(description, "a proxy with health checks, such as HAProxy");
  return z.strictObject({
    primary: reference(
      "campus",
      "The data centre of the primary; [[the first data centre]] by default",
    ).optional(),
    replicas: z.array(replica).max(REPLICAS_MAX).prefault([]),
    failover: positive(
      duration,
      "Time from when the primary goes down, hangs or is cut off until callers use a promoted replica; [[never]] by default",
    ).optional(),
    primaryStartTimeout: quantity(
      duration,
      "How long a crashed primary (`loseServers`) may take to restart before its failover begins, as Patroni's primary_start_timeout; [[`0s`]] by default",
    ).optional(),
    promotion: z
      .strictObject({
        candidates: enumLeaf(
          ["any", "sync"],
          "The replicas that may be promoted. sync: only a synchronous replica that has every acknowledged write, as with Patroni's synchronous_mode; a primary that is cut off then never commits alone. [[`any`]] by default",
        ).optional(),
        lagMax: quantity(
          sizeOrNone,
          "How much of the log a replica may lack and still be promoted, as Patroni's maximum_lag_on_failover; [[`none`]] by default",
        ).optional(),
      })
      .optional(),
    ackTimeout: positive(
      durationOrNone,
      "How long a commit waits for a synchronous replica. After this timeout, replication is asynchronous until a synchronous replica has caught up. With none, it waits forever, as in PostgreSQL; [[forever]] by default",
    ).optional(),
    logBytes: positive(
      size,
      lifted(
        "1B",
        assumed(
          "Size of a write in the replication log. It uses bandwidth on the line to each replica in another region",
          "PostgreSQL 15 sent 296 bytes for a row of 100 bytes",
        ),
      ),
    ).prefault("300B"),
    maxConnections: positive(
      count,
      lifted(
        "1M",
        role("room", {
          description:
            "Maximum number of open connections to each instance, from all regions together, including idle connections",
          assumed: "PostgreSQL's 100, less 3 for superusers",
        }),
      ),
      { max: 10_000_000 },
    ).prefault(97),
    threads: threadLimit("Maximum number of concurrent queries per instance; none: no limit").prefault(
      "none",
    ),
    queue,
    cores,
    nodeCores,
    crowding,
    start: start.unwrap().omit({ spread: true }).prefault({}),
    health: z
      .strictObject({
        every: quantity(duration, lifted("1s", ofProxy("Time between two health checks of an instance")), {
          min: 100,
        }).prefault("3s"),
        failures: positive(
          count,
          lifted(
            "1",
            ofProxy(
              "Consecutive failed health checks after which reads with `from: replica` or `from: nearest` avoid an instance",
            ),
          ),
        ).prefault(3),
      })
      .prefault({}),
    reads: mapOf(undefined, query).optional(),
    writes: mapOf(undefined, query).optional(),
    workRange: workRange(undefined),
  });
}

export type DatabaseSpec = z.output<ReturnType<typeof databaseSchema>>;
export type ReplicaSpec = z.output<typeof replica>;

/** Named databases. Each has a primary and its replicas, which are equal machines, and named queries that services call. */
export function databasesSchema(custom: CustomNames | undefined) {
  const common = databaseSchema();
  if (custom === undefined) return mapOf(undefined, common).optional();
  const schemas = remember<z.ZodType>();
  const each = Object.entries(custom.databases).map(([name, { reads, writes }]) => [
    name,
    schemas(JSON.stringify([reads, writes]), () =>
      common.extend({
        reads: mapOf(reads, query).optional(),
        writes: mapOf(writes, query).optional(),
        workRange: workRange([...reads, ...writes]),
      }),
    ),
  ]);
  const map = z.strictObject(Object.fromEntries(each));
  return (map as unknown as z.ZodType<Record<string, DatabaseSpec>>).optional();
}
