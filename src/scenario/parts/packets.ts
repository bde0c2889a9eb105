import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import { assumed, choice, enumLeaf, type LeafMeta, positive, quantity, role } from "../schema/leaf.ts";
import { count, duration, money, quantityOfMany, rate, share } from "../units/unit.ts";
import { shareCounts } from "./share-counts.ts";

/** Handling of released packets for which no user shakes; `even` by default. */
const paceSchema = choice("kind", "even", [
  z.strictObject({
    kind: enumLeaf(["even"], "Pace of the release: a steady rate; unclaimed packets stay available"),
  }),
  z.strictObject({
    kind: enumLeaf(
      ["tokenBucket"],
      "Pace of the release: a steady rate with short bursts; further unclaimed packets are dropped",
    ),
    burst: positive(
      count,
      assumed("Unclaimed packets that an access server keeps", "a tenth of a second at 136/s"),
    ).prefault(14),
  }),
  z.strictObject({
    kind: enumLeaf(
      ["remaining"],
      "Pace of the release: the remaining packets, spread evenly over the remaining time of the rounds",
    ),
  }),
]);

const BALANCE = "chosen so that all packets sent and received add up to the published 1.01 bn";

/** Packets: their shares and money, and how the members of a group react to them. */
export const packetsSchema = z
  .strictObject({
    won: kind(
      {
        shares: {
          description: "Number of shares into which a packet won by shaking is divided",
          mark: "assumed",
          source:
            "a packet of one's own and several to share (Zhang Wenrui's article), here three; two winners in five share them",
        },
        kept: {
          description: "Shares that the winner keeps; the remaining shares go to a group",
          mark: "published",
          source: "Zhang Wenrui's article: one packet is the winner's own",
        },
        amount: assumed("Money in a packet won by shaking", "no source; only used for amounts of money"),
      },
      { shares: { 1: "60%", 4: "40%" }, kept: 1, amount: { lognormal: { median: "5 CNY", p99: "60 CNY" } } },
    ),
    personal: kind(
      {
        shares: {
          description: "Number of shares into which a personal packet is divided",
          mark: "derived",
          source: "derived: 2.6 opened for each one sent, in the peak minute of 31 December 2015",
        },
        kept: assumed("Shares of a personal packet that the sender keeps", "it goes to others"),
        amount: assumed("Money in a personal packet", "no source; only used for amounts of money"),
      },
      {
        shares: { 1: "45%", 3: "30%", 5: "25%" },
        kept: 0,
        amount: { lognormal: { median: "10 CNY", p99: "200 CNY" } },
      },
    ),
    release: z
      .strictObject({
        rate: quantity(
          rate,
          role("size", {
            description: "Rate at which packets are released to users who shake, regardless of demand",
            mark: "weak",
            source:
              "a copy of the system built after its engineers' talk: 50 k/s; the talk: tens of thousands a second pass the access servers",
          }),
        ).prefault("50k/s"),
        during: enumLeaf(["rounds", "always"], {
          description: "When packets are released: in the announced rounds, or all the time",
          mark: "published",
          source: "Zhang Wenrui's article: rounds follow the hosts' announcements",
        }).prefault("rounds"),
        pace: paceSchema.optional(),
      })
      .prefault({}),
    group: group(),
    reaction: distribution(
      duration,
      assumed("Time until a member of the group reacts to a packet", "opens must outlast the rounds"),
    ).prefault({ lognormal: { median: "8s", p99: "10min" } }),
    openDelay: distribution(
      duration,
      assumed("Time between grabbing a share and opening it", "a tap on the envelope"),
    ).prefault({ lognormal: { median: "1.2s", p99: "10s" } }),
    shareDelay: distribution(
      duration,
      assumed("Time between winning a packet and sharing it", "choosing a group"),
    ).prefault({ lognormal: { median: "4s", p99: "40s" } }),
    neverOpened: quantity(
      share,
      assumed("Share of the grabbed shares that are never opened", BALANCE),
    ).prefault("1.7%"),
    payment: distribution(
      duration,
      assumed("Time that the payment of a personal packet takes, by bank or balance", "300 to 1,500 ms"),
    ).prefault({ lognormal: { median: "600ms", p99: "1.5s" } }),
    expiry: positive(duration, {
      description: "Age at which unclaimed money of a packet returns to its sender",
      mark: "published",
      source: "red-packet transaction system article (2017): 24 h",
    }).prefault("24h"),
  })
  .prefault({});

interface KindMeta {
  shares: LeafMeta;
  kept: LeafMeta;
  amount: LeafMeta;
}

interface KindDefaults {
  shares: number | Record<number, string>;
  kept: number;
  amount: { lognormal: { median: string; p99: string } };
}

function kind(meta: KindMeta, defaults: KindDefaults) {
  return z
    .strictObject({
      shares: shareCounts(meta.shares).prefault(defaults.shares),
      kept: quantity(count, meta.kept).prefault(defaults.kept),
      amount: distribution(money, meta.amount).prefault(defaults.amount),
    })
    .prefault({});
}

function group() {
  return z
    .strictObject({
      members: distribution(quantityOfMany, {
        description: "Number of members in a group that a packet is shared with",
        assumed: "median 12; 1 % of the groups have more than 200",
      }).prefault({ lognormal: { median: 12, p99: 200 } }),
      max: positive(
        count,
        assumed("Maximum number of members in a group", "the product's limit, from memory"),
        {
          max: 10_000,
        },
      ).prefault(500),
      taking: quantity(
        share,
        assumed(
          "Share of the members who try to grab. Even in a small group, a packet gets a grab for each of its shares",
          "about three grabs for each open",
        ),
      ).prefault("48%"),
      elsewhere: quantity(
        share,
        assumed("Share of the members who are in another region than the sender", "home groups: 20 to 30 %"),
      ).prefault("25%"),
    })
    .prefault({});
}
