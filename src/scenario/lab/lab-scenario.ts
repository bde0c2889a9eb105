import { z } from "zod";
import { confidence, rises } from "../../scenario/parts/budgets.ts";
import { burstsSchema } from "../../scenario/parts/carriers.ts";
import { priceOf } from "../../scenario/parts/costs.ts";
import { grabSchema } from "../../scenario/parts/grab.ts";
import { overloadSchema } from "../../scenario/parts/overload.ts";
import { seed } from "../../scenario/parts/run.ts";
import { databaseMembers } from "../../scenario/parts/storage.ts";
import { bandwidth, count, duration, factor, rate, share, size } from "../../scenario/units/unit.ts";
import { distribution } from "../schema/distribution.ts";
import { assumed, enumLeaf, flag, identifier, maybeText, positive, quantity, text } from "../schema/leaf.ts";
import { knownValue, labExactSchema, labFigureMembers } from "./exact.ts";
import { CHOICES, labPathSchema } from "./path.ts";
import { labReplicaGroupsSchema } from "./replica-groups.ts";

/** The load of a whole lab, like `traffic.load` of an architecture. */
const labTrafficSchema = z
  .strictObject({
    load: positive(
      factor,
      {
        description:
          "Factor on the arrival rates of all sources, and on the number of clients of closed sources",
        assumed: "the sources' own rates",
      },
      { max: 1000 },
    ).optional(),
  })
  .optional();

/** Length of a lab's run: independent replications with a number of requests after a warm-up. */
const labRunSchema = z
  .strictObject({
    requests: positive(
      count,
      assumed("Measured requests of each run, of all sources together", "a run of a second or two"),
      { max: 1e10 },
    ).prefault("100k"),
    warmup: quantity(
      count,
      assumed(
        "Warm-up: requests at the start of each run that are not measured",
        "enough up to a utilisation of 90%",
      ),
      { max: 1e10 },
    ).prefault("10k"),
    replications: positive(
      count,
      assumed("Independent runs, each with its own random numbers", "enough for a confidence interval"),
      { max: 100_000 },
    ).prefault(20),
    seed: seed(assumed("Seed of all random numbers", "any text")).prefault("lab"),
  })
  .prefault({});

/** Links of a lab: queues of bytes, first in, first out. */
const labLinksSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the link"),
      bandwidth: positive(bandwidth, "Bits that the link transmits per second"),
      delay: quantity(
        duration,
        assumed("Time from the end of a transmission to the arrival", "none"),
      ).prefault("0s"),
      buffer: quantity(
        duration,
        "Longest possible wait in the link's queue. A message that would wait longer is refused",
      ).optional(),
      queueMax: quantity(
        count,
        "Maximum number of waiting messages, without the message in transmission. Further messages are refused",
        { max: 1_000_000 },
      ).optional(),
      loss: quantity(
        share,
        assumed("Share of messages that are lost after their transmission", "none"),
      ).prefault("0%"),
      bursts: burstsSchema.optional(),
      retransmit: positive(
        duration,
        "Time after which a lost message is sent again. It doubles with each further loss. Without it, [[lost messages are not sent again]]",
      ).optional(),
      message: distribution(size, "Size of a message"),
    }),
  )
  .max(64)
  .prefault([]);

const leg = (what: string) =>
  distribution(duration, assumed(what, "none, so that a lab shows one effect at a time")).prefault("0ms");
const copies = (what: string) => positive(count, assumed(what, "the simplest"), { max: 64 });

/** The packets of a set that a path can lead to. */
const packets = z
  .array(
    z.strictObject({
      id: identifier("Name by which paths refer to these packets"),
      shares: positive(count, assumed("Shares of a packet", "a crowded one"), { max: 1_000_000 }).prefault(
        100,
      ),
      crowd: positive(
        count,
        "Number of grabs after which the next packet replaces a packet. Without it, [[a packet is replaced when it is empty]]",
      ).optional(),
      sideBySide: positive(
        count,
        assumed("Number of open packets. Each request grabs from a random packet", "one"),
        {
          max: 100_000,
        },
      ).prefault(1),
    }),
  )
  .min(1)
  .max(64);

/** Sets of a lab: a grab engine over a database, and the packets that its requests reach for. */
const labSetsSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the set"),
      grab: grabSchema,
      database: z
        .strictObject({
          ...databaseMembers,
          replicas: copies("Replicas of the database (N)").prefault(1),
          write: copies("Replicas that must store a write before it is acknowledged (W)").prefault(1),
          legs: z
            .strictObject({
              write: leg("Network delay of a write to a replica"),
              ack: leg("Network delay of a replica's acknowledgement"),
            })
            .prefault({}),
        })
        .prefault({}),
      packets,
    }),
  )
  .max(256)
  .prefault([]);

/** The order in which a station serves its customers. */
const DISCIPLINES = ["fifo", "lifo", "priority", "ps"] as const;

/** Stations of a lab: servers and the room before them. */
const labStationsSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the station"),
      servers: positive(count, assumed("Servers in parallel", "the simplest"), { max: 1e9 }).prefault(1),
      price: priceOf("Price of a server of the station, for hongbao capacity").optional(),
      copies: positive(count, assumed("Number of equal stations, each with its own queue", "one"), {
        max: 10_000,
      }).prefault(1),
      choose: enumLeaf(CHOICES, {
        description:
          "How a request chooses a copy. random; inTurn: round robin; twoChoices: the emptier of two random copies; ring: consistent hashing by user",
        assumed: "the simplest",
      }).prefault("random"),
      points: positive(count, "Points of each copy on the ring; default [[100]]", {
        max: 10_000,
      }).optional(),
      queueMax: quantity(count, "Maximum number of waiting customers. Further customers are refused", {
        max: 1e9,
      }).optional(),
      discipline: enumLeaf(DISCIPLINES, {
        description:
          "Order of service. fifo: first in, first out; lifo: last in, first out; priority: lowest class first, and fifo within a class; ps: processor sharing. Only ps interrupts a service",
        assumed: "the most common",
      }).prefault("fifo"),
      service: distribution(duration, "Service time of a customer"),
      patience: distribution(
        duration,
        "Longest time that a customer waits for its service to begin. Then it leaves",
      ).optional(),
      overload: overloadSchema.optional(),
      outages: z
        .array(
          z.strictObject({
            from: quantity(duration, "Start of the outage. Services that have begun are completed"),
            to: quantity(duration, "End of the outage"),
          }),
        )
        .max(1000)
        .prefault([]),
      speed: z
        .array(
          z.strictObject({
            from: quantity(duration, "Start of the period in which the servers' speed is changed"),
            to: quantity(duration, "End of the period"),
            factor: quantity(
              factor,
              "Factor on the servers' speed; 0 stops them. Factors of overlapping periods are multiplied",
              { max: 1000 },
            ),
          }),
        )
        .max(1000)
        .prefault([]),
      masked: z
        .array(
          z.strictObject({
            from: quantity(
              duration,
              "Time at which steps with `choose` begin to avoid the station. A `call` still reaches it",
            ),
            to: quantity(duration, "Time at which requests begin to choose the station again"),
          }),
        )
        .max(1000)
        .prefault([]),
      presentAt: z
        .array(quantity(duration, "Times at which the customers at the station are counted, from the start"))
        .max(1000)
        .prefault([]),
    }),
  )
  .max(256)
  .prefault([]);

/** Where requests of a lab come from, and the stations that they visit. */
const labSourcesSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the source"),
      arrivals: z.strictObject({
        poisson: positive(rate, "Rate of Poisson arrivals; with batch, the rate of batches").optional(),
        renewal: distribution(duration, "Distribution of the independent times between arrivals").optional(),
        sinusoid: z
          .strictObject({
            mean: positive(rate, "Mean rate of Poisson arrivals whose rate is a sine wave"),
            amplitude: quantity(rate, "Amplitude of the wave, at most the mean"),
            period: positive(duration, "Period of the wave. It starts at the mean, and rises"),
          })
          .optional(),
        curve: z
          .array(
            z.strictObject({
              from: quantity(duration, "Start of a period with this rate"),
              to: quantity(duration, "End of the period"),
              rate: quantity(rate, "Rate of Poisson arrivals. Rates of overlapping periods are added"),
            }),
          )
          .min(1)
          .max(1000)
          .optional(),
        batch: positive(count, "Number of requests in each arrival", { max: 1_000_000 }).optional(),
        closed: z
          .strictObject({
            clients: positive(
              count,
              "Number of clients. Each sends one request at a time, like a virtual user of k6",
              {
                max: 1_000_000,
              },
            ),
            think: distribution(duration, "Think time: pause between a client's requests"),
          })
          .optional(),
      }),
      path: labPathSchema,
      again: quantity(
        share,
        assumed("Share of the requests that repeat the path when they reach its end", "none"),
        { max: 0.99 },
      ).prefault("0%"),
      client: z
        .strictObject({
          timeout: positive(duration, "Timeout of each attempt"),
          retries: quantity(count, assumed("Maximum number of retries", "none"), {
            max: 1000,
          }).prefault(0),
          pause: quantity(duration, assumed("Pause before the first retry", "no pause")).prefault("0s"),
          growth: quantity(
            factor,
            assumed("Factor between one pause and the next", "doubling is most common"),
            { min: 1, max: 1000 },
          ).prefault(2),
          pauseMax: positive(duration, "Longest pause, before jitter").optional(),
          jitter: quantity(
            share,
            assumed("Maximum random change of a pause, up or down, as a share of it", "none"),
          ).prefault("0%"),
          retryWhenRefused: flag(
            assumed(
              "Whether refused attempts are retried, like attempts that timed out",
              "a refusal is a reply",
            ),
          ).prefault(false),
          retryBudget: z
            .strictObject({
              share: quantity(
                share,
                "Retries that each first attempt adds to the retry budget, which all clients of the source share",
              ),
              burst: quantity(
                count,
                "Maximum number of retries in the retry budget, which is full at the start",
                {
                  max: 1e9,
                },
              ),
            })
            .optional(),
          withdraw: flag({
            description:
              "Whether clients cancel an attempt when they give up. Then it leaves its queue, or ends after its current step",
            assumed: "servers do not notice that a client gave up",
          }).prefault(false),
        })
        .optional(),
      sentAt: z
        .array(
          quantity(
            duration,
            "Times, from the start, at which the responses and attempts of the last second are counted",
            { min: 1000 },
          ),
        )
        .max(1000)
        .prefault([]),
      slowerThan: z
        .array(
          quantity(
            duration,
            "Latency thresholds. For each, the run prints the share of the responses that took at least this long",
          ),
        )
        .max(32)
        .prefault([]),
      priority: quantity(
        count,
        assumed("Class at stations with discipline: priority; 0 is served first", "one class"),
        { max: 15 },
      ).prefault(0),
    }),
  )
  .min(1)
  .max(64);

/** Limits on figures of a lab, with the confidence of the verdict. */
const labBudgetsSchema = z
  .array(
    z.strictObject({
      id: identifier("Name of the budget in reports and for --set"),
      ...labFigureMembers,
      max: knownValue("Largest allowed value").optional(),
      min: knownValue("Smallest allowed value").optional(),
      ...rises,
      severity: enumLeaf(
        ["error", "warn", "off"],
        "Effect of a missed budget. error: the check fails; warn: it warns; off: the budget is not evaluated",
      ).prefault("error"),
      confidence,
    }),
  )
  .max(1000)
  .prefault([]);

/** The schema of a lab: a free combination of a few parts of the architecture. */
export const labSchema = z.strictObject({
  version: z.literal(1),
  kind: z.literal("lab"),
  name: text("Name of the lab"),
  description: maybeText("What the lab shows"),
  run: labRunSchema,
  traffic: labTrafficSchema,
  sources: labSourcesSchema,
  stations: labStationsSchema,
  replicaGroups: labReplicaGroupsSchema,
  links: labLinksSchema,
  sets: labSetsSchema,
  exact: labExactSchema,
  budgets: labBudgetsSchema,
});

/** A lab after `extends`, --set and defaults: numbers without units, and every key except optional ones. */
export type LabScenario = z.output<typeof labSchema>;
export type LabSourcePlan = LabScenario["sources"][number];
export type LabReplicaGroupPlan = LabScenario["replicaGroups"][number];
export type LabLinkPlan = LabScenario["links"][number];
export type LabBudget = LabScenario["budgets"][number];
export type LabStationPlan = LabScenario["stations"][number];
export type LabSetPlan = LabScenario["sets"][number];
/** Packets of a set, as a stop on a path. */
export type LabPacketsPlan = LabSetPlan["packets"][number];

/** The packets of all sets, in order. */
export function packetsOf({ sets }: LabScenario): { packets: LabPacketsPlan; path: (string | number)[] }[] {
  return sets.flatMap((set, i) =>
    set.packets.map((packets, j) => ({ packets, path: ["sets", i, "packets", j] })),
  );
}
