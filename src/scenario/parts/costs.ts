import { z } from "zod";
import { type Meta, parsed } from "../schema/leaf.ts";
import { bandwidthPrice, isPrice, type Price, type PriceNotation, price } from "../units/price.ts";
import type { NotAQuantity } from "../units/unit.ts";

/** A price with its currency and period. */
export function priceOf(meta: Meta, notation: PriceNotation = price) {
  const { expected, example, pattern } = notation;
  return parsed(
    meta,
    { unit: notation.name, example, expected, type: "string", pattern },
    (input): Price | NotAQuantity | undefined => {
      if (typeof input !== "string") return typeof input === "number" ? { why: "it has no unit" } : undefined;
      const price = notation.parse(input);
      return isPrice(price) || price.why !== "" ? price : undefined;
    },
  );
}

/** Prices of the system's parts, in one currency and for one period. A part without a price costs nothing. */
export const costsSchema = z
  .strictObject({
    accessServer: priceOf("Price of an access server").optional(),
    logicServer: priceOf("Price of a logic server").optional(),
    serviceServer: priceOf("Price of a server of a service that has no `price` of its own").optional(),
    databaseInstance: priceOf("Price of a primary or a replica in `databases`").optional(),
    databaseCore: priceOf(
      "Price of one of the `cores` of a database, in each of its instances or servers. It is added to their own price",
    ).optional(),
    set: priceOf(
      "Price of a set without its logic servers: its database replicas, caches and queues",
    ).optional(),
    bandwidth: priceOf("Price of the bandwidth of lines between regions", bandwidthPrice).optional(),
    carrierBandwidth: priceOf(
      "Price of carrier bandwidth. The uplink and the downlink of each carrier are paid for in each region",
      bandwidthPrice,
    ).optional(),
    consumer: priceOf("Price of a consumer of any queue. `consumers: none` costs nothing").optional(),
  })
  .optional();
