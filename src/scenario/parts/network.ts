import { z } from "zod";
import { assumed, enumLeaf, flag, type LeafMeta, lifted, positive, quantity, role } from "../schema/leaf.ts";
import { count, duration, share, size } from "../units/unit.ts";

const hystrix = (description: string): LeafMeta => ({
  description,
  mark: "published",
  source: "defaults of Netflix's Hystrix",
  role: "breaker",
});

/** When a circuit breaker opens and closes. */
export const breakerTerms = {
  window: positive(duration, hystrix("Time window over which the circuit breaker counts calls")).prefault(
    "10s",
  ),
  minCalls: positive(
    count,
    hystrix("Minimum number of calls in the window before the circuit breaker can open"),
  ).prefault(20),
  failures: positive(share, hystrix("Share of failed calls at which the circuit breaker opens")).prefault(
    "50%",
  ),
  inARow: positive(
    count,
    role(
      "breaker",
      "Consecutive failed calls after which the circuit breaker opens. Use it instead of `failures`, `minCalls` and `window`",
    ),
  ).optional(),
  open: positive(
    duration,
    hystrix("How long the circuit breaker stays open before it lets trial calls through"),
  ).prefault("5s"),
  probes: positive(
    count,
    hystrix("Number of trial calls, which must all succeed to close the circuit breaker"),
  ).prefault(1),
};

/** Circuit breakers for an access layer's calls about existing orders, to a set or another region that does not answer. */
const breakersSchema = z.strictObject({
  per: enumLeaf(["region", "set"], {
    description:
      "Whether there is a circuit breaker for each other region, or for each set. They cover calls to the sets themselves, not to services with `shards: sets`",
    assumed: "a cut line affects all calls to a region",
  }).prefault("region"),
  ...breakerTerms,
});

/** Network inside a region, timeouts and retries of calls between its layers, and whether TCP is modelled. */
export const networkSchema = z
  .strictObject({
    // Above zero, because campuses are simulated in parallel, ahead of each other by up to this delay.
    campusDelay: positive(duration, {
      description: "One-way delay between two data centres of a region",
      mark: "published",
      source: "PaxosStore paper (2017): a round trip of 1 to 3 ms",
    }).prefault("0.75ms"),
    callTimeout: positive(
      duration,
      lifted(
        "1h",
        role(
          "wait",
          assumed(
            "How long a caller waits for the response of a set. Calls between `services` have `services.NAME.calls.NAME.timeout` instead",
            "no source",
          ),
        ),
      ),
    ).prefault("1s"),
    callRetries: quantity(
      count,
      role("retry", {
        description: "Retries of a call about an order, to the same set, after a timeout",
        assumed: "none: the user gets an error",
      }),
      { max: 20 },
    ).prefault(0),
    showRetries: quantity(
      count,
      role("retry", {
        description:
          "Retries when a red packet is sent over a line to be shown to a group, and no receipt arrives within `callTimeout`",
        assumed: "none: receipts are not asked for",
      }),
      { max: 20 },
    ).prefault(0),
    resend: enumLeaf(["none", "tcp"], {
      description:
        "What happens to a message that is lost on a line or dropped by a carrier's full buffer. tcp: it is retransmitted until its caller gives up, losses slow down large messages, and after a cut, database replication waits for TCP's next retransmission; none: it stays lost",
      assumed: "with a timeout of 1 s, TCP saves hardly any call in a failover",
    }).prefault("none"),
    breakers: breakersSchema.optional(),
  })
  .prefault({});

const WHY = "a short protocol message with its headers";

/** Message sizes. */
export const bytesSchema = z
  .strictObject({
    shake: z
      .strictObject({
        up: quantity(size, assumed("Size of a shake's request", WHY)).prefault("300B"),
        down: quantity(size, assumed("Size of a shake's response", WHY)).prefault("600B"),
      })
      .prefault({}),
    other: z
      .strictObject({
        up: quantity(
          size,
          lifted("1B", assumed("Size of a request, unless its type has a size of its own", WHY)),
        ).prefault("500B"),
        down: quantity(
          size,
          lifted("1B", assumed("Size of a response, unless its request type has a size of its own", WHY)),
        ).prefault("1kB"),
      })
      .prefault({}),
    prepush: flag({
      description: "Whether pictures and sounds were pushed to clients in the days before the event",
      mark: "published",
      source: "Zhang Wenrui's talk: 65 items, 3.7 PB, pushed from 9 to 18 February",
    }).prefault(true),
    static: quantity(size, {
      description: "Bytes that each shake downloads in addition to its response if `prepush` is false",
      mark: "derived",
      source: "derived: 3 Tb/s of downloads were expected for the planned 10 M shakes/s",
    }).prefault("37.5kB"),
    service: quantity(
      size,
      lifted(
        "1B",
        assumed(
          "Size of a message on a line between two regions: a call, a read or a write, its response, a write to a replica, or a message for a queue",
          WHY,
        ),
      ),
    ).prefault("500B"),
  })
  .prefault({});
