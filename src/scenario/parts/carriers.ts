import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  choice,
  enumLeaf,
  identifier,
  lifted,
  type Meta,
  positive,
  quantity,
  role,
  text,
} from "../schema/leaf.ts";
import { bandwidth, duration, share } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";

/** Losses in bursts (Gilbert-Elliott model): the channel is good or bad, and changes at random from message to message. */
export const burstsSchema = z.strictObject({
  toBad: positive(
    share,
    "Probability per message that a burst of losses begins: the channel turns bad (Gilbert-Elliott model)",
  ),
  toGood: positive(
    share,
    "Probability per message that a burst of losses ends: the channel turns good again",
  ),
  lossGood: quantity(
    share,
    assumed("Share of the messages lost while the channel is good", "Gilbert's model"),
  ).prefault("0%"),
  lossBad: quantity(
    share,
    assumed("Share of the messages lost while the channel is bad", "Gilbert's model"),
  ).prefault("100%"),
});

/** The default buffer of a carrier's link. */
export const LINK_BUFFER = "200ms";

const DIRECTIONS = { up: "from the clients", down: "to the clients" };

const WHY = "congestion of that evening is published, its size is not";

/** Share of a carrier's capacity that other traffic leaves free during the run: interpolated linearly between keyframes. */
const eveningSchema = z
  .array(
    z.strictObject({
      at: momentLeaf(assumed("Time of a point on the curve of the carrier's congestion", WHY)),
      capacity: positive(
        share,
        assumed(
          "Share of the carrier's bandwidth that other traffic leaves free at this time, in both directions. It changes linearly between points",
          WHY,
        ),
      ),
    }),
  )
  .prefault([]);

/** Defaults of an access technology's radio: the idle time before it sleeps, and the time that it takes to wake. */
interface RadioDefaults {
  after: string;
  wake: [from: string, to: string, meta: Meta];
}

const WAKE = "How long a message waits for a sleeping radio to wake up";

/** A client's radio: always awake, or asleep after an idle time. */
function radioSchema({ after, wake: [min, max, meta] }: RadioDefaults) {
  const kind = {
    description:
      "Whether a client's radio goes to sleep when it is idle, so that its next message has to wait",
    assumed: "a request every few seconds keeps the radio awake",
  };
  return choice("kind", "awake", [
    z.strictObject({ kind: enumLeaf(["awake"], kind) }),
    z.strictObject({
      kind: enumLeaf(["sleeps"], kind),
      after: positive(
        duration,
        assumed("Time without a message after which the radio sleeps", "an inactivity timer of the network"),
      ).prefault(after),
      wake: distribution(duration, lifted("0ms", meta)).prefault({ uniform: { min, max } }),
    }),
  ]).prefault({});
}

const WIFI_ENTRIES =
  "WiFi enters through the fixed-line carrier; with mobile traffic, each carrier gets a third of all traffic";
const MIX = "phones at home on a holiday evening, with early 2015's 4G and 3G subscribers";

const NO_SOURCE = "no source";
const HPBN = "High Performance Browser Networking, table 8-1";
const RTT = "Round-trip time between a client and its carrier's network";
const LOSS = "Share of the messages lost on the wireless link";
/** At a higher loss, the model of TCP's retransmissions is no longer valid. */
const LOSS_MAX = 0.5;

/** Carriers' networks between clients and the access clusters of a city. */
export const carriersSchema = z
  .strictObject({
    mix: z
      .strictObject({
        wifi: quantity(share, assumed("Share of the clients on WiFi", MIX)).prefault("55%"),
        "4g": quantity(share, assumed("Share of the clients on 4G", MIX)).prefault("15%"),
        "3g": quantity(share, assumed("Share of the clients on 3G", MIX)).prefault("20%"),
        "2g": quantity(share, assumed("Share of the clients on 2G", MIX)).prefault("10%"),
      })
      .prefault({}),
    entries: entries(),
    access: z
      .strictObject({
        wifi: access({
          rtt: ["20ms", "15ms", assumed(RTT, "home WiFi and fixed line")],
          loss: ["0.5%", { description: LOSS, mark: "weak", source: "a network handbook page: below 0.5 %" }],
          retransmit: "250ms",
          radio: { after: "1s", wake: ["0ms", "100ms", assumed(WAKE, "up to a beacon's interval")] },
        }),
        "4g": access({
          rtt: ["75ms", "25ms", { description: RTT, mark: "published", source: `${HPBN}: 50 to 100 ms` }],
          loss: ["2%", { description: LOSS, mark: "weak", source: "a network handbook page: 1 to 3 %" }],
          retransmit: "350ms",
          radio: {
            after: "10s",
            wake: [
              "50ms",
              "100ms",
              { description: WAKE, mark: "published", source: `${HPBN}: 50 to 100 ms more` },
            ],
          },
        }),
        "3g": access({
          rtt: ["200ms", "80ms", { description: RTT, mark: "published", source: `${HPBN}: about 200 ms` }],
          loss: ["3%", assumed(LOSS, "2 to 4 %, above 4G's")],
          retransmit: "800ms",
          radio: {
            after: "5s",
            wake: [
              "200ms",
              "2.5s",
              { description: WAKE, mark: "published", source: `${HPBN}: 0.2 to 2.5 s more` },
            ],
          },
        }),
        "2g": access({
          rtt: ["800ms", "150ms", assumed(RTT, "600 to 1,000 ms")],
          loss: ["5%", assumed(LOSS, "no measurement; above 3G's")],
          retransmit: "2s",
          radio: { after: "5s", wake: ["0.5s", "2s", assumed(WAKE, "no measurement; about 3G's")] },
        }),
      })
      .prefault({}),
    uplink: link("up", "8.4Gbps", "1.5 times the peak traffic of one carrier in one city"),
    downlink: link("down", "16.8Gbps", "1.5 times the peak traffic of one carrier in one city"),
    interconnect: interconnect(),
    cityRtt: quantity(
      duration,
      lifted("0ms", {
        description: "Round-trip time between a carrier's network and the access servers of the same region",
        mark: "weak",
        source: "latency measurements of 2023, same carrier and city: mean 8 ms",
      }),
    ).prefault("8ms"),
  })
  .prefault({});

/** The path of a carrier's users through another carrier, when their own entry is lost. */
function interconnect() {
  const tenth = "a tenth of a carrier's own capacity in a city; peering was scarce and saturated in 2015";
  const path = (which: "up" | "down", bandwidthText: string) =>
    positive(
      bandwidth,
      lifted("1000Gbps", {
        description: `Bandwidth between two carriers of a region, ${DIRECTIONS[which]}. It is used when a carrier's own entry is down`,
        assumed: tenth,
      }),
    ).prefault(bandwidthText);
  return z
    .strictObject({
      up: path("up", "0.84Gbps"),
      down: path("down", "1.68Gbps"),
      buffer: quantity(
        duration,
        lifted(
          "1min",
          assumed(
            "Longest queueing delay between two carriers; a message that would wait longer is lost",
            "a router's buffer of 200 ms",
          ),
        ),
      ).prefault("200ms"),
      extraRtt: quantity(
        duration,
        lifted(
          "0ms",
          assumed("Additional round-trip time through another carrier", "40 to 120 ms on that evening"),
        ),
      ).prefault("80ms"),
      loss: quantity(
        share,
        lifted(
          "0%",
          assumed("Additional share of the messages lost between two carriers", "2 to 8 % on that evening"),
        ),
        {
          max: LOSS_MAX,
        },
      ).prefault("5%"),
    })
    .prefault({});
}

function entries() {
  return z
    .array(
      z
        .strictObject({
          id: identifier("Identifier of the carrier: an operator of the users' networks"),
          name: text("Name of the carrier in reports").optional(),
          wifi: quantity(
            share,
            assumed("Share of the WiFi traffic that comes through this carrier", WIFI_ENTRIES),
          ),
          cellular: quantity(share, {
            description: "Share of the 2G, 3G and 4G traffic that comes through this carrier",
            assumed: "carriers' subscribers in early 2015",
          }),
          evening: eveningSchema,
          uplink: ownLink("up").optional(),
          downlink: ownLink("down").optional(),
        })
        .transform((carrier) => ({ ...carrier, name: carrier.name ?? carrier.id })),
    )
    .min(1)
    .prefault([
      { id: "telecom", name: "Telecom", wifi: "48.3%", cellular: "15%" },
      { id: "unicom", name: "Unicom", wifi: "41.8%", cellular: "23%" },
      { id: "mobile", name: "Mobile", wifi: "9.9%", cellular: "62%" },
    ]);
}

interface AccessDefaults {
  rtt: [mean: string, sd: string, meta: Meta];
  loss: [share: string, meta: Meta];
  retransmit: string;
  radio: RadioDefaults;
}

function access({ rtt: [mean, sd, rttMeta], loss: [loss, lossMeta], retransmit, radio }: AccessDefaults) {
  return z
    .strictObject({
      rtt: distribution(duration, lifted("0ms", rttMeta)).prefault({ lognormal: { mean, sd } }),
      loss: quantity(share, lifted("0%", lossMeta), { max: LOSS_MAX }).prefault(loss),
      bursts: burstsSchema.optional(),
      retransmit: quantity(
        duration,
        lifted("1ms", {
          description: "Time until TCP resends a lost message",
          assumed: "a round trip and its variation",
        }),
      ).prefault(retransmit),
      radio: radioSchema(radio),
    })
    .prefault({});
}

/** The link of a carrier that differs from the other carriers. */
function ownLink(way: "up" | "down") {
  return z.strictObject({
    bandwidth: positive(
      bandwidth,
      role(
        "size",
        assumed(
          `Bandwidth of this carrier in each region, ${DIRECTIONS[way]}, if it differs from the other carriers`,
          NO_SOURCE,
        ),
      ),
    ),
    buffer: buffer(way),
  });
}

function buffer(way: "up" | "down") {
  return quantity(
    duration,
    lifted(
      "1min",
      assumed(
        `Longest queueing delay ${DIRECTIONS[way]}; a message that would wait longer is lost`,
        "a router's buffer of 200 ms",
      ),
    ),
  ).prefault(LINK_BUFFER);
}

function link(way: "up" | "down", bandwidthText: string, why: string) {
  return z
    .strictObject({
      bandwidth: positive(
        bandwidth,
        lifted(
          "100000Gbps",
          role("size", assumed(`Bandwidth of each carrier in each region, ${DIRECTIONS[way]}`, why)),
        ),
      ).prefault(bandwidthText),
      buffer: buffer(way),
    })
    .prefault({});
}
