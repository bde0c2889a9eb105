import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  choice,
  enumLeaf,
  type LeafMeta,
  lifted,
  positive,
  quantity,
  role,
} from "../schema/leaf.ts";
import { count, duration } from "../units/unit.ts";

/** The key of a grab engine, with its description and the source of that. */
function engine<const Word extends string>(name: Word, how: string, mark: LeafMeta["mark"], source: string) {
  return enumLeaf([name], {
    description: `How competing grabs of a packet are serialised: ${how}`,
    mark,
    source,
  });
}

const fifo = z.strictObject({
  engine: engine(
    "fifo",
    "one queue per packet, in one server",
    "published",
    "availability deck 2017 and red-packet transaction system article (2017)",
  ),
  serialTime: quantity(
    duration,
    lifted("0ms", assumed("How long a grab blocks its packet's queue", "one operation on the local cache")),
  ).prefault("0.1ms"),
  transactionsMax: positive(
    count,
    lifted("1000", {
      description: "Maximum number of concurrent database transactions for each packet",
      assumed: "the cap exists, its value is not published",
    }),
  ).prefault(4),
});

const db = z.strictObject({
  engine: engine(
    "db",
    "each grab locks the packet's row and commits",
    "weak",
    "blog on the architecture of 2014",
  ),
});

const cas = z.strictObject({
  engine: engine(
    "cas",
    "compare-and-swap on a counter in the cache; each opening is a transaction",
    "weak",
    "notes on the architecture of 2015: no queue, one record a packet",
  ),
  operation: distribution(
    duration,
    lifted("0ms", {
      description: "Time of one operation on the counter",
      mark: "published",
      source: "Redis documentation: 0.2 to 0.3 ms inside a data centre",
    }),
  ).prefault({ exponential: "0.25ms" }),
  retries: quantity(
    count,
    role("retry", assumed("Retries after another grab has changed the counter", "one operation each")),
    { max: 1000 },
  ).prefault(3),
  losers: enumLeaf(["pass", "refuse"], {
    description:
      "Whether a grab that failed all retries continues without a reserved share (pass), or is refused (refuse)",
    mark: "weak",
    source: "notes on the architecture of 2015: losers of the race may pass; a grab need not be exact",
  }).prefault("pass"),
});

/** How competing grabs of a packet are serialised. */
export const grabSchema = choice("engine", "fifo", [fifo, db, cas]).prefault({});
