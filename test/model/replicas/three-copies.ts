import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import type { Distribution } from "../../../src/kernel/distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { ReplicaGroup, type ReplicaGroupOptions } from "../../../src/model/replicas/replica-group.ts";

/** A constant duration [ms]. */
export const ms = (value: number): Distribution => compileDistribution({ kind: "constant", value });

/** A group of three copies with W = 2 and R = 1. Each leg takes `legMs`. */
export function threeCopies(
  legMs: number,
  seed: string,
  more: Partial<ReplicaGroupOptions> = {},
): ReplicaGroup {
  const leg = ms(legMs);
  return new ReplicaGroup({
    name: "group",
    replicas: 3,
    write: 2,
    read: 1,
    discipline: "log",
    legsMs: { write: leg, ack: leg, read: leg, reply: leg },
    recovery: 100,
    stream: openStream(seed, "group"),
    ...more,
  });
}
