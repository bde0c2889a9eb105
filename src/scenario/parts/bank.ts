import { z } from "zod";
import { lifted, positive, quantity, role } from "../schema/leaf.ts";
import { count, duration, rate, share } from "../units/unit.ts";

/** The bank's name in faults. */
export const BANK = "bank";

/** The bank behind the wallets: an external system that takes payments of senders and credits of sets, from all regions. */
export const bankSchema = z
  .strictObject({
    payments: positive(
      rate,
      lifted("1000M/s", {
        description: "Rate at which the bank processes payments for personal packets; further payments wait",
        mark: "published",
        source: "payment system for 2016: above 20 k/s on ordinary days of late 2015",
      }),
    ).prefault("20k/s"),
    credits: positive(rate, {
      description: "Rate at which the bank credits wallets, for all sets together; [[unlimited]] by default",
      assumed: "the consumers of the wallet queues already model the published rate",
    }).optional(),
    timeout: positive(
      duration,
      role("wait", {
        description:
          "How long a payment or credit waits for the bank's response, queueing included, before it is retried",
        assumed: "as most clients of payment providers",
      }),
    ).prefault("5s"),
    retries: quantity(
      count,
      role("retry", {
        description: "How many times an access server retries a payment before the sender gets an error",
        assumed: "twice the timeout is about as long as a client waits",
      }),
      { max: 20 },
    ).prefault(1),
    unrecognised: quantity(share, {
      description:
        "Share of the retried payments that the bank mistakes for new payments, so that their senders pay twice",
      assumed: "each payment has a unique id",
    }).prefault("0%"),
  })
  .prefault({});
