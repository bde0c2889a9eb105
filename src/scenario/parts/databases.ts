import { z } from "zod";
import { type CustomNames, mapOf } from "../custom-names.ts";
import { distribution } from "../distribution.ts";
import { assumed, enumLeaf, flag, lifted, positive, quantity, reference, role } from "../leaf.ts";
import { remember } from "../remember.ts";
import { count, duration, rate, size, sizeOrNone } from "../units/unit.ts";
import { serviceMembers, workRange } from "./services.ts";

/** A run keeps the arrival of each write at each replica. */
export const REPLICAS_MAX = 15;

const replica = z.strictObject({
  in: reference("campus", "The campus of the replica"),
  sync: flag(
    "Whether commits wait until the replica has received them. Of several synchronous replicas, any one is enough",
  ).prefault(false),
  lag: quantity(
    duration,
    "Time from the arrival of a write until reads see it. It delays no commit, and loses no write",
  ).prefault("0s"),
  applyRate: positive(
    rate,
    "Writes that the replica can apply; with more, its lag grows; no limit by default",
  ).optional(),
  reads: flag("Whether the replica serves reads; false for a pure standby").prefault(true),
});

const query = z
  .array(
    z.strictObject({
      logic: distribution(duration, "Computing time, which needs a core").optional(),
      wait: distribution(duration, "Waiting time, as for a disk, which needs no core").optional(),
    }),
  )
  .min(1);

function databaseSchema() {
  const { threads, queue, cores, nodeCores, crowding, start } = serviceMembers(undefined);
  const ofProxy = (description: string) =>
    assumed(description, "a proxy with health checks, such as HAProxy");
  return z.strictObject({
    primary: reference("campus", "The campus of the primary; the first campus by default").optional(),
    replicas: z.array(replica).max(REPLICAS_MAX).prefault([]),
    failover: positive(
      duration,
      "Time from when the primary is lost, hangs or is cut off until callers use a promoted replica; never by default",
    ).optional(),
    primaryStartTimeout: quantity(
      duration,
      "How long a crashed primary (`loseServers`) may take to restart before its failover begins, as Patroni's primary_start_timeout; `0s` by default",
    ).optional(),
    promotion: z
      .strictObject({
        candidates: enumLeaf(
          ["any", "sync"],
          "The replicas that may be promoted. sync: only a synchronous replica with every acknowledged write, as with Patroni's synchronous_mode; then a primary that is cut off never goes on alone. `any` by default",
        ).optional(),
        lagMax: quantity(
          sizeOrNone,
          "Size of the log that a replica may lack and still be promoted, as Patroni's maximum_lag_on_failover; `none` by default",
        ).optional(),
      })
      .optional(),
    ackTimeout: positive(
      duration,
      "How long a commit waits for a synchronous replica. After that, no commit waits until such a replica has caught up; forever by default",
    ).optional(),
    logBytes: positive(
      size,
      lifted(
        "1B",
        assumed(
          "Size of a write in the log, which takes bandwidth to each replica in another region",
          "PostgreSQL 15 sent 296 bytes for a row of 100",
        ),
      ),
    ).prefault("300B"),
    maxConnections: positive(
      count,
      lifted(
        "1M",
        role("room", {
          description:
            "Maximum number of open connections to each instance, from all regions together and with idle ones",
          assumed: "PostgreSQL's 100, less 3 for superusers",
        }),
      ),
      { max: 10_000_000 },
    ).prefault(97),
    threads: threads.prefault("none"),
    queue,
    cores,
    nodeCores,
    crowding,
    start: start.unwrap().omit({ spread: true }).prefault({}),
    health: z
      .strictObject({
        every: quantity(duration, lifted("1s", ofProxy("Time between two checks of an instance")), {
          min: 100,
        }).prefault("3s"),
        failures: positive(
          count,
          lifted(
            "1",
            ofProxy(
              "Failed checks in a row after which reads from a replica or the nearest avoid an instance",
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
