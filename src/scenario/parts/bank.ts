import { z } from "zod";
import { lifted, positive, quantity, role } from "../leaf.ts";
import { count, duration, rate, share } from "../units/unit.ts";

/** The bank's name in faults. */
export const BANK = "bank";

/** The bank behind the wallets: an external system that takes payments of senders and credits of sets, from all regions. */
export const bankSchema = z
  .strictObject({
    payments: positive(
      rate,
      lifted("1000M/s", {
        description: "Payments for personal packets that the bank processes; further payments wait",
        mark: "published",
        source: "payment system for 2016: above 20 k/s on ordinary days of late 2015",
      }),
    ).prefault("20k/s"),
    credits: positive(rate, {
      description: "Credits to wallets that the bank processes, from all sets together; unlimited by default",
      assumed: "the consumers of the wallet queues stand for the published rate",
    }).optional(),
    timeout: positive(
      duration,
      role("wait", {
        description:
          "How long a payment or credit waits for the bank's answer, queueing included, before it is retried",
        assumed: "as most clients of payment providers",
      }),
    ).prefault("5s"),
    retries: quantity(
      count,
      role("retry", {
        description: "How often an access server retries a payment before the sender gets an error",
        assumed: "twice the timeout is about what a handset waits",
      }),
      { max: 20 },
    ).prefault(1),
    unrecognised: quantity(share, {
      description:
        "Share of the retried payments that the bank mistakes for new payments, so that their senders pay twice",
      assumed: "each payment has a number",
    }).prefault("0%"),
  })
  .prefault({});
