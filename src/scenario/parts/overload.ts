import { z } from "zod";
import { addProblem } from "../problem.ts";
import {
  assumed,
  choice,
  enumLeaf,
  type LeafMeta,
  leaf,
  positive,
  quantity,
  read,
  role,
} from "../schema/leaf.ts";
import { count, duration, rate, share } from "../units/unit.ts";

const published = (source: string) => (description: string) =>
  ({ description, mark: "published", source }) satisfies LeafMeta;
const phxrpc = published("PhxRPC's defaults (WeChat's RPC layer)");
const dagor = published("DAGOR paper (SoCC 2018)");
const rfc8289 = published("RFC 8289's defaults, made for packets");
const envoy = published("defaults of Envoy's gradient controller");
/** Envoy has no default for these values. */
const ENVOYS_EXAMPLE = "as in the example of Envoy's documentation";
const aimd = published("defaults of Netflix's concurrency-limits");

const queueWait = z.strictObject({
  kind: enumLeaf(
    ["queueWait"],
    phxrpc(
      "Kind of overload control: refuses a share of the requests, which rises while their wait in the queue is too long",
    ),
  ),
  threshold: quantity(
    duration,
    phxrpc("Mean wait in the queue above which the server refuses more requests"),
  ).prefault("20ms"),
  window: positive(
    duration,
    phxrpc("Time over which the wait is averaged. The share of refused requests changes once per window"),
  ).prefault("1s"),
  step: positive(
    share,
    phxrpc("Step by which the share of refused requests rises or falls after each window"),
  ).prefault("5%"),
  max: quantity(share, phxrpc("Largest share of the requests that is refused")).prefault("99%"),
});

const dagorControl = z.strictObject({
  kind: enumLeaf(
    ["dagor"],
    dagor("Kind of overload control: refuses the requests with the lowest priority first (DAGOR)"),
  ),
  threshold: quantity(duration, dagor("Mean wait in the queue above which a server is overloaded")).prefault(
    "20ms",
  ),
  window: positive(duration, dagor("Longest duration of a window over which the wait is averaged")).prefault(
    "1s",
  ),
  requests: positive(count, dagor("Number of requests after which a window ends early")).prefault("2k"),
  decrease: positive(share, dagor("Reduction of the admitted requests after an overloaded window"), {
    max: 0.99,
  }).prefault("5%"),
  increase: positive(
    share,
    dagor(
      "Increase of the admitted requests after a window without overload, as a share of the incoming requests",
    ),
  ).prefault("1%"),
  users: positive(count, dagor("Number of user priorities within each business priority"), {
    max: 4096,
  }).prefault(128),
});

const codel = z.strictObject({
  kind: enumLeaf(
    ["codel"],
    rfc8289(
      "Kind of overload control: controlled delay (CoDel), which drops requests at the head of the queue",
    ),
  ),
  target: quantity(duration, rfc8289("Wait in the queue that is acceptable in the long run")).prefault("5ms"),
  interval: positive(
    duration,
    rfc8289("How long the wait may exceed the target before the first drop"),
  ).prefault("100ms"),
});

const tokenBucket = z.strictObject({
  kind: enumLeaf(
    ["tokenBucket"],
    "Kind of overload control: a token bucket, which limits the rate and allows bursts",
  ),
  rate: positive(
    rate,
    role(
      "size",
      "Sustained rate of requests that each server admits: the limit is per server, not in total. In `sets.logic`, it is per set",
    ),
  ),
  burst: positive(
    count,
    assumed(
      "Size of the bucket: requests that each server admits at once after a pause. In `sets.logic`, it is per set",
      "a tenth of a second at 1 k/s",
    ),
  ).prefault(100),
});

const concurrencyLimit = z.strictObject({
  kind: enumLeaf(["concurrencyLimit"], "Kind of overload control: limits concurrent requests"),
  limit: positive(
    count,
    "Maximum number of concurrent requests per server, waiting or being processed. In `sets.logic`, it is per set",
  ),
});

const adaptiveLimit = z.strictObject({
  kind: enumLeaf(
    ["adaptiveLimit"],
    "Kind of overload control: limits concurrent requests, and adapts the limit to a target response time",
  ),
  target: positive(
    duration,
    assumed("Mean response time above which the concurrency limit is lowered", "the queue wait of PhxRPC"),
  ).prefault("20ms"),
  window: positive(
    duration,
    assumed("Time between two changes of the concurrency limit", "about a second is usual"),
  ).prefault("1s"),
  initial: positive(
    count,
    aimd("Concurrency limit at the start, per server. In `sets.logic`, it is per set"),
  ).prefault(20),
  min: positive(
    count,
    aimd("Smallest concurrency limit, per server. In `sets.logic`, it is per set"),
  ).prefault(20),
  max: positive(
    count,
    aimd("Largest concurrency limit, per server. In `sets.logic`, it is per set"),
  ).prefault(200),
  backOff: positive(
    share,
    aimd("Factor by which the concurrency limit is multiplied after a window above the target"),
    {
      max: 0.99,
    },
  ).prefault("90%"),
});

const gradient = z.strictObject({
  kind: enumLeaf(
    ["gradient"],
    envoy(
      "Kind of overload control: limits concurrent requests, and adapts the limit to keep the response time near its value without queueing",
    ),
  ),
  buffer: quantity(
    share,
    envoy("Tolerated increase of the response time over its value without queueing"),
  ).prefault("25%"),
  window: positive(
    duration,
    assumed("Time between two changes of the concurrency limit", ENVOYS_EXAMPLE),
  ).prefault("100ms"),
  every: positive(
    duration,
    assumed("Time between two measurements of the response time without queueing", ENVOYS_EXAMPLE),
  ).prefault("1min"),
  requests: positive(
    count,
    envoy("Requests in each measurement of the response time without queueing"),
  ).prefault(50),
  max: positive(
    count,
    envoy("Largest concurrency limit, per server. In `sets.logic`, it is per set"),
  ).prefault("1k"),
});

/** Accepts only "fifo". The key exists to explain why: a part computes each request's turn on its arrival, so no other order is possible. */
const fifo = leaf(
  read((input, sink): "fifo" => {
    if (input === "fifo") return input;
    const why = "these servers only support fifo; for lifo, set discipline: lifo at a station of a lab";
    addProblem(sink, input, { kind: "bad-value", expected: "fifo", why });
    return z.NEVER;
  }),
  "Order in which waiting requests are served: first in, first out",
  { unit: "word", example: "fifo", expected: "fifo", enum: ["fifo"] },
);

const boundedQueue = z.strictObject({
  kind: enumLeaf(["boundedQueue"], "Kind of overload control: limits the queue length"),
  length: positive(
    count,
    "Requests that may wait at each server; further requests are refused. In `sets.logic`, the limit is per set",
  ),
  order: fifo.optional(),
});

const none = z.strictObject({
  kind: enumLeaf(["none"], "Kind of overload control: none, all requests are admitted"),
});

/** How a server refuses requests under overload. */
export const overloadSchema = choice("kind", "queueWait", [
  queueWait,
  dagorControl,
  codel,
  tokenBucket,
  concurrencyLimit,
  adaptiveLimit,
  gradient,
  boundedQueue,
  none,
]);

/** An overload control of a scenario. */
export type Overload = z.output<typeof overloadSchema>;

/** Controls that measure how long requests wait in the queue. */
export const WAIT_CONTROLS: readonly string[] = ["queueWait", "dagor", "codel", "boundedQueue"];

const WHY = "the later a request comes in a packet's life, the more work has been done for it";

/** Business priorities of the steps, for overload controls that use them. */
export const prioritiesSchema = z
  .strictObject({
    shake: priority("Business priority of shakes, 0 being the most important", 4),
    send: priority("Business priority of sends", 3),
    grab: priority("Business priority of grabs", 1),
    open: priority("Business priority of opens", 0),
    share: priority("Business priority of shares", 2),
  })
  .prefault({});

function priority(description: string, fallback: number) {
  return quantity(count, assumed(description, WHY), { max: 15 }).prefault(fallback);
}
