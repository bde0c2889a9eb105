import { z } from "zod";
import { count, duration } from "../../scenario/units/unit.ts";
import { distribution } from "../schema/distribution.ts";
import { assumed, enumLeaf, flag, identifier, positive, quantity } from "../schema/leaf.ts";

const leg = (what: string) => distribution(duration, what);
const copies = (what: string) => positive(count, what, { max: 64 });

/** Replica groups of a lab: every replica gets every write at once and applies it when it arrives. */
export const labReplicaGroupsSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the replica group"),
      replicas: copies("Number of replicas (N)"),
      write: copies("Replicas that must store a write before it is acknowledged (W)"),
      read: copies("Responses that a read waits for (R). The read is sent to all replicas"),
      legs: z.strictObject({
        write: leg("Network delay of a write to a replica"),
        ack: leg("Network delay of the acknowledgement"),
        read: leg("Network delay of a read to a replica"),
        reply: leg("Network delay of the reply to a read"),
      }),
      away: quantity(duration, {
        description:
          "Additional delay of each leg, except for one random replica, which is near the client of the operation",
        assumed: "all replicas are equally near",
      }).prefault("0s"),
      sentTo: enumLeaf(["all", "quorum"], {
        description:
          "Replicas that receive a write. all; quorum: only `write` random replicas, and the others never get it",
        assumed: "as in most stores",
      }).prefault("all"),
      oneKey: flag(
        assumed(
          "Whether all requests write the same key, instead of each its own key",
          "each request has its own key",
        ),
      ).prefault(false),
      readAfter: z
        .array(quantity(duration, "Times after the acknowledgement of a write at which it is read"))
        .max(32)
        .prefault(["0s"]),
    }),
  )
  .max(64)
  .prefault([]);
