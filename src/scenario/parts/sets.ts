import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  flag,
  type LeafMeta,
  leaf,
  lifted,
  positive,
  quantity,
  reference,
  role,
} from "../schema/leaf.ts";
import { count, countOrNone, duration, durationOrNone, factor, rate, share } from "../units/unit.ts";
import { grabSchema } from "./grab.ts";
import { momentLeaf } from "./moment.ts";
import { overloadSchema } from "./overload.ts";
import { storageSchema } from "./storage.ts";

const LATENCY: LeafMeta = {
  description: "Time of one cache operation",
  mark: "published",
  source: "Redis documentation: 0.2 to 0.3 ms inside a data centre",
};

/** A set's cache in front of its replica group. */
const cacheSchema = z
  .strictObject({
    latency: distribution(duration, lifted("0ms", LATENCY)).prefault({ exponential: "0.25ms" }),
    hit: quantity(
      share,
      assumed("Hit rate of the set's cache", "most records are read seconds after they were written"),
    ).prefault("95%"),
    expiry: expiry("the cache"),
    singleFlight: flag({
      description: "Whether further cache misses of a record wait while it is being read from the database",
      assumed: "no source; without it, losing the cache causes a stampede",
    }).prefault(false),
    backup: z
      .strictObject({
        latency: distribution(duration, lifted("0ms", LATENCY)).prefault({ exponential: "0.25ms" }),
        hit: quantity(
          share,
          assumed(
            "Hit rate of the backup cache, for reads that missed the first cache",
            "evicts as the first cache does",
          ),
        ).prefault("95%"),
        expiry: expiry("the backup cache"),
      })
      .optional(),
  })
  .prefault({});

function expiry(where: string) {
  return positive(
    duration,
    assumed(`Maximum time that a packet stays in ${where}; [[no limit]] by default`, "a what-if"),
  ).optional();
}

const LIMITS = "no source names the access server's limits";
const GRAY = "no source; long enough to distinguish 10 % failed calls from noise";

/** How a region's access servers detect a failing set by its calls, and mask it: a masked set gets no new orders. */
const healthSchema = z
  .strictObject({
    byCalls: flag(
      "Whether a set is masked (gets no new orders) when calls to it fail; [[true]] by default. With false, a set is only masked when all its servers fail their health checks, as by most proxies",
    ).optional(),
    window: positive(duration, assumed("Time over which calls to a set are counted", LIMITS)).prefault("1s"),
    minCalls: positive(
      count,
      assumed("Minimum number of calls in the window before a set can be masked", LIMITS),
    ).prefault(20),
    failures: positive(
      share,
      assumed("Share of failed calls at which a set is masked: it gets no new orders", LIMITS),
    ).prefault("50%"),
    gray: gray(),
    maskedMax: quantity(share, {
      description: "Largest share of a region's sets that may be masked at a time; 0% disables masking",
      assumed:
        "a data centre outage may take down a third of the sets; with half of the sets masked, the rest carry twice their load",
    }).prefault("50%"),
    open: positive(duration, assumed("How long a set stays masked before it is probed", LIMITS)).prefault(
      "10s",
    ),
    openMax: positive(duration, {
      description: "Upper limit of `open`, which doubles whenever a set is masked again within this time",
      assumed: "a set that fails intermittently passes single probes",
    }).prefault("5min"),
    probes: positive(rate, assumed("Rate of probes to a masked set", LIMITS)).prefault("1/s"),
    successes: positive(
      count,
      assumed("Consecutive successful probes after which the set is unmasked", LIMITS),
    ).prefault(3),
    ramp: quantity(duration, {
      description: "Time until a set that was unmasked, or that joined, gets its full share of new orders",
      assumed: "its caches are cold",
    }).prefault("20s"),
    rampFrom: quantity(
      share,
      assumed("Share of its usual new orders that a set gets at the start of `ramp`", "its caches are cold"),
    ).prefault("10%"),
  })
  .prefault({});

/** Detection of sets that fail or are slow intermittently: a longer window, a lower share, and a comparison with the other sets. */
function gray() {
  return z
    .strictObject({
      window: positive(
        duration,
        assumed("Time over which calls are counted for gray failures", GRAY),
      ).prefault("30s"),
      minCalls: positive(count, assumed("Minimum number of calls to detect a gray failure", GRAY)).prefault(
        200,
      ),
      failures: positive(
        share,
        assumed("Share of failed or slow calls at which a set is masked for a gray failure", GRAY),
      ).prefault("10%"),
      slow: positive(duration, {
        description: "Response time at which a call counts as slow",
        assumed: "ten times a healthy set's time",
      }).prefault("400ms"),
      peers: quantity(factor, {
        description:
          "Factor by which the share of failed or slow calls must exceed that of the region's other sets",
        assumed: "if all sets have problems, masking a set does not help",
      }).prefault(3),
      maskedMax: quantity(share, {
        description:
          "Largest share of a region's sets that may be masked or down when a set is masked for a gray failure; a single set always may be masked",
        assumed:
          "when a data centre is down, the remaining sets are slow because of their load, and masking more of them makes it worse",
      }).prefault("10%"),
    })
    .prefault({});
}

const JOINS = "a what-if of this scenario";

/** Sets: cells, each with its own logic servers, cache, replica group and queues. */
export const setsSchema = z
  .strictObject({
    count: positive(
      count,
      role(
        "size",
        assumed(
          "Number of sets (cells). Each set has its own logic servers, cache, database and queues",
          "no source for 2015; 10 in 2017's drawing, 1,000 at the most later",
        ),
      ),
      { max: 1000 },
    ).prefault(48),
    in: leaf(
      z.array(reference("campus", "The data centre of a set")).min(1),
      "Data centre of each set, in turn; a name may occur several times. If there are more sets than names, the list starts again. By default [[all data centres in turn]]",
      { unit: "names", example: ["main-1", "main-2", "main-1"], expected: "a list of data centres" },
    ).optional(),
    ring: z
      .strictObject({
        virtualNodes: positive(
          count,
          assumed("Virtual nodes of each set on the consistent hashing ring", "sets differ by about 5 %"),
          { max: 10_000 },
        ).prefault(400),
      })
      .prefault({}),
    joins: z
      .array(
        z.strictObject({
          at: momentLeaf(assumed("Time at which sets join and begin to get new orders", JOINS)),
          count: positive(
            count,
            role("size", {
              description:
                "Number of sets that join at this time. They continue the numbering, and the order of data centres (`sets.in`)",
              assumed: JOINS,
            }),
            { max: 1000 },
          ).prefault(1),
        }),
      )
      .prefault([]),
    createTries: positive(
      count,
      {
        description: "Number of sets that are tried for a new order before it fails",
        mark: "published",
        source: "availability deck 2017: a failed creation draws a number in another set",
      },
      { max: 5 },
    ).prefault(2),
    elsewhere: quantity(durationOrNone, {
      description:
        "Time until other data centres, which have replicas of its data, serve a set whose data centre is down; none: never",
      assumed: "a failover has to be prepared",
    }).prefault("none"),
    health: healthSchema,
    logic: logic(),
    cache: cacheSchema,
    grab: grabSchema,
    storage: storageSchema,
  })
  .prefault({});

function logic() {
  return z
    .strictObject({
      servers: positive(
        countOrNone,
        role(
          "size",
          assumed("Number of logic (application) servers in each set", "three times what the rounds need"),
        ),
        { max: 10_000 },
      ).prefault(28),
      serviceTime: distribution(
        duration,
        lifted("1us", role("size", assumed("Time that a logic server works on a request", "no source"))),
      ).prefault({ exponential: "0.8ms" }),
      overload: overloadSchema.prefault({}),
    })
    .prefault({});
}
