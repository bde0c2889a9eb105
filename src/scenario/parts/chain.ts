import { z } from "zod";
import { type CustomNames, calledNames, customName } from "../schema/custom-names.ts";
import { assumed, choice, enumLeaf, type LeafMeta, type Meta, positive, quantity } from "../schema/leaf.ts";
import { count, duration, size } from "../units/unit.ts";

const shake: LeafMeta = {
  description:
    "Where the system decides whether a shake wins: in the access server, or in the set that takes the user's orders",
  mark: "published",
  source: "Tencent lecture (2015): shake logic was moved into the access server",
};

const logic: LeafMeta = {
  description:
    "Where the logic of a request type runs: in the order's set (owner), in a data centre of the user's region (near), or in the access server (access). With near and access, each operation on the order's data takes a round trip",
  mark: "published",
  source: "2016 architecture article: requests from the other side are carried across to the owning side",
};

const operations = () =>
  positive(
    count,
    {
      description: "Number of operations on an order's data in one request",
      assumed: "to open is to read the order, write the claim and update the order",
    },
    { max: 20 },
  ).prefault(3);

/** Where logic runs. */
const place = () =>
  choice("logic", "owner", [
    z.strictObject({ logic: enumLeaf(["owner"], logic) }),
    z.strictObject({ logic: enumLeaf(["near"], logic), operations: operations() }),
    z.strictObject({ logic: enumLeaf(["access"], logic), operations: operations() }),
  ]);

const idle: Meta = {
  description:
    "What happens to an idle connection: it stays open, is kept alive by messages, or is closed and set up again by the next call",
  assumed: "it stays open and costs nothing",
};

/** The service that access servers call before a step. */
const needed = (custom: CustomNames | undefined, step: string) =>
  customName(
    custom && calledNames(custom),
    "a service",
    `The service that access servers call and wait for before ${step}, for example to load names and pictures`,
  ).optional();

/** The call chain: where each step's logic runs (`orders`, or `steps` for single steps), and the overhead of calls between layers. */
export const chainSchema = (custom: CustomNames | undefined) =>
  z
    .strictObject({
      shake: enumLeaf(["access", "owner"], shake).prefault("access"),
      orders: place().prefault({}),
      steps: z
        .strictObject({
          shake: place().optional(),
          send: place().optional(),
          grab: place().optional(),
          open: place().optional(),
          share: place().optional(),
        })
        .prefault({}),
      calls: z
        .strictObject({
          shake: needed(custom, "they respond to a shake"),
          send: needed(custom, "a packet is paid for"),
          grab: needed(custom, "a share is grabbed"),
          open: needed(custom, "a share is opened"),
          share: needed(custom, "a packet is shared"),
        })
        .optional(),
      connections: enumLeaf(["kept", "new"], {
        description:
          "Whether connections between layers stay open, or each call begins with a handshake, which takes one more round trip",
        assumed: "long connections between services",
      }).prefault("kept"),
      idle: choice("kind", "open", [
        z.strictObject({ kind: enumLeaf(["open"], idle) }),
        z.strictObject({
          kind: enumLeaf(["keepAlive"], idle),
          every: positive(
            duration,
            assumed("Time between two messages that keep a connection alive", "RabbitMQ's heartbeat"),
          ).prefault("60s"),
          bytes: quantity(
            size,
            assumed("Size of a keep-alive message, and of its response", "headers of Ethernet, IP and TCP"),
          ).prefault("66B"),
        }),
        z.strictObject({
          kind: enumLeaf(["closed"], idle),
          after: positive(
            duration,
            assumed("Idle time after which a connection is closed", "a proxy's idle timeout of a minute"),
          ).prefault("60s"),
        }),
      ]).prefault({}),
      batching: choice("kind", "none", [
        z.strictObject({
          kind: enumLeaf(["none"], assumed("How messages on a line are batched", "each is sent by itself")),
        }),
        z.strictObject({
          kind: enumLeaf(
            ["ticks"],
            assumed("How messages on a line are batched", "messages of one interval are sent together"),
          ),
          every: positive(duration, assumed("Time between two batches", "a broker's batch: 20 ms")).prefault(
            "20ms",
          ),
          headers: quantity(
            size,
            assumed("Bytes of each message that a batch sends only once", "headers of Ethernet, IP and TCP"),
          ).prefault("66B"),
        }),
      ]).prefault({}),
    })
    .prefault({});
