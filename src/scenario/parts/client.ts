import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import { assumed, choice, enumLeaf, flag, type LeafMeta, positive, quantity, role } from "../schema/leaf.ts";
import { count, duration, factor, share } from "../units/unit.ts";

function publishedByMars(description: string): LeafMeta {
  return { description, mark: "published", source: "Mars, WeChat's open client network library (2016)" };
}

const NAIVE = "no source; none unless a scenario asks what would happen";

/** Users who shake again after a shake without an answer. */
const again = z
  .strictObject({
    afterFailure: quantity(
      share,
      assumed("Share of the users who shake again after all attempts have failed", NAIVE),
    ).prefault("0%"),
    afterBusy: quantity(
      share,
      assumed("Share of the users who shake again after a shake was refused", NAIVE),
    ).prefault("0%"),
    pause: distribution(
      duration,
      assumed("Time until a user shakes again after an error", "about the gap between two shakes"),
    ).prefault({ uniform: { min: "1s", max: "4s" } }),
  })
  .prefault({});

/** Users who try again later to open a share whose set failed. */
const later = z
  .strictObject({
    share: quantity(share, {
      description:
        "Share of the users who try again each time that they are asked to open their packet later, because its set is down",
      assumed: "the page says that the share is theirs",
    }).prefault("90%"),
    pause: distribution(
      duration,
      assumed(
        "Time until a user who was asked to come back later tries again",
        "no source; longer than a retry, because the page asks for patience",
      ),
    ).prefault({ lognormal: { median: "30s", p99: "5min" } }),
  })
  .prefault({});

const finagle: LeafMeta = {
  description: "",
  mark: "published",
  role: "retry",
  source: "Finagle's default retry budget: 20 % and ten retries a second; here a tenth",
};

const retryBudget = choice("kind", "none", [
  z.strictObject({
    kind: enumLeaf(["none"], "No retry budget: only `retries` limits the retries of each request"),
  }),
  z.strictObject({
    kind: enumLeaf(
      ["shared"],
      "A retry budget: the retries of all clients in a region are limited to a share of the first attempts",
    ),
    share: quantity(share, {
      ...finagle,
      description: "Retries allowed, as a share of the first attempts",
    }).prefault("10%"),
    burst: positive(
      count,
      assumed("Unused retries that a region can save for a burst", "a tenth of a second of the peak"),
    ).prefault("100k"),
  }),
]).prefault({});

const deadlines = choice("kind", "kept", [
  z.strictObject({ kind: enumLeaf(["kept"], "Servers do not know a request's deadline") }),
  z.strictObject({
    kind: enumLeaf(
      ["travel"],
      "Each request carries its deadline; access servers and sets skip requests whose client has given up",
    ),
    reserve: quantity(
      duration,
      assumed(
        "Servers skip a request that has less than this time left until its deadline",
        "the response still has to travel back, even over 2G",
      ),
    ).prefault("1s"),
  }),
]).prefault({});

/** How much longer each pause between retries is than the last. */
export const backOff = (byDefault: string) =>
  positive(
    factor,
    role(
      "retry",
      `Exponential backoff: factor by which each pause before a retry is longer than the previous pause. With 1, all pauses are equal; ${byDefault}`,
    ),
    { min: 1, max: 100 },
  ).optional();

/** Timeouts and retries of clients. */
export const clientSchema = z
  .strictObject({
    timeout: z
      .strictObject({
        wifi: positive(
          duration,
          role("wait", publishedByMars("How long a client on WiFi waits for the response to each attempt")),
        ).prefault("12s"),
        cellular: positive(
          duration,
          role(
            "wait",
            publishedByMars("How long a client on 2G, 3G or 4G waits for the response to each attempt"),
          ),
        ).prefault("15s"),
      })
      .prefault({}),
    retries: quantity(
      count,
      role("retry", publishedByMars("Maximum number of retries after the first attempt")),
      {
        max: 100,
      },
    ).prefault(1),
    retryShare: quantity(
      share,
      assumed("Share of the clients that retry after each failed attempt; [[all]] by default", "no source"),
    ).optional(),
    retryPause: quantity(
      duration,
      role("retry", publishedByMars("Pause before the first retry; `backOff` makes further pauses longer")),
    ).prefault("1s"),
    backOff: backOff("[[2]] by default"),
    busyPause: quantity(duration, {
      description: "Pause before a refused request is retried; [[`retryPause`]] by default",
      assumed: "a refusal may ask users for a longer pause",
    }).optional(),
    retryPauseMax: quantity(duration, {
      description: "Longest pause between retries; by default, [[pauses double without a limit]]",
      assumed: "no source",
    }).optional(),
    jitter: quantity(
      share,
      assumed(
        "Random variation of the pause before a retry, up and down",
        "clients must not retry all at once",
      ),
    ).prefault("50%"),
    retryWhenBusy: flag(
      assumed(
        "Whether clients also retry requests that were refused, and not only those that failed",
        "the published error pages ask users to take a break",
      ),
    ).prefault(false),
    retryBudget,
    deadlines,
    again,
    later,
  })
  .prefault({});
