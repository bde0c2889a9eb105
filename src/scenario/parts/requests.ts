import { z } from "zod";
import { addProblem } from "../problem.ts";
import { type CustomNames, calledNames, customName, mapOf, unknownName } from "../schema/custom-names.ts";
import { distribution } from "../schema/distribution.ts";
import { enumLeaf, flag, leaf, type Meta, positive, quantity, read, role, text } from "../schema/leaf.ts";
import { count, duration, durationOrNone, quantityOfMany, rate, share, size } from "../units/unit.ts";
import { backOff } from "./client.ts";
import { partKind } from "./part-kind.ts";

/** Maximum number of pages that a step of the work may read or write. */
const PAGES_MAX = 100;

/** The requests that a scenario defines: the work for each, in order, and the requests that follow. */
export function requestsSchema(custom: CustomNames | undefined) {
  return mapOf(custom?.requests, request(custom)).optional();
}

function request(custom: CustomNames | undefined) {
  const { part, ...verbs } = verbsOf(custom);
  const work = z.strictObject(verbs);
  return z.strictObject({
    home: enumLeaf(
      ["user", "new"],
      "Which set of the user's region serves the request: the set with the user's data (user), or a set that is not masked, because the request creates new data (new). A hash of the user chooses that set, for retries too. The requests in its `then`, and theirs, use the same set. If `does` names an item, the set with the item's row serves it, in any region",
    ).prefault("user"),
    does: z
      .array(
        z.strictObject({
          ...verbs,
          part,
          share: quantity(
            share,
            "Share of the requests that use this feature; [[all]] by default",
          ).optional(),
          does: z.array(work).min(1).optional(),
        }),
      )
      .min(1),
    // biome-ignore lint/suspicious/noThenProperty: a key of scenario files
    then: z
      .array(
        z.strictObject({
          request: customName(
            custom?.requests,
            "a request type",
            "The request type that the same user sends next, after a successful response",
          ),
          share: quantity(share, "Share of the users who send the next request").prefault("100%"),
          after: distribution(duration, "Time between the response and the next request").prefault("0s"),
        }),
      )
      .prefault([]),
    admit: quantity(
      share,
      role("decision", {
        description:
          "Share of this request type's attempts that access servers admit; the rest are refused at once",
        assumed: "all requests are admitted",
      }),
    ).prefault("100%"),
    spread: enumLeaf(
      ["unknown"],
      "`hongbao import` writes this key if only mean times were measured. Budgets on latency quantiles then get no verdict",
    ).optional(),
    core: flag(
      "Whether this is a core request type: one that the system exists for. In most budgets, `steps` defaults to all core request types",
    ).prefault(true),
    priority: quantity(
      count,
      "Business priority for the overload controls queueWait and dagor, 0 being the most important",
      {
        max: 15,
      },
    ).optional(),
    bytes: z
      .strictObject({
        up: quantity(
          size,
          "Size of the request. It uses bandwidth on the carriers' links, and on the line to a service in another region that the request calls directly. The upload itself takes no time and no thread: to model that, add a `wait` to the service that reads it",
        ),
        down: quantity(size, "Size of the response"),
      })
      .optional(),
    timeout: positive(
      duration,
      role(
        "wait",
        "How long a client waits for the response to each attempt; `client.timeout` by default, but longer if the work alone takes long",
      ),
    ).optional(),
    retries: quantity(
      count,
      role("retry", "Maximum number of retries after a failed attempt; [[`client.retries`]] by default"),
      { max: 100 },
    ).optional(),
    retryPause: quantity(
      duration,
      role(
        "retry",
        "Pause before the first retry, `client.retryPause` by default; `backOff` makes further pauses longer",
      ),
    ).optional(),
    backOff: backOff("[[`client.backOff`]] by default"),
    unrecognised: quantity(share, {
      description: "Share of the retries that are mistaken for new requests, so that the work is done twice",
      assumed: "requests are idempotent",
    }).prefault("0%"),
  });
}

/** Kinds of work for a request; each element of `does` has one of them. */
function verbsOf(custom: CustomNames | undefined) {
  return {
    logic: distribution(duration, "Time that a logic server works on the request").optional(),
    ...setVerbsOf(custom),
    call: customName(
      custom && [...custom.partners, ...calledNames(custom)],
      "a service or external service",
      "The service or external service that the access server calls and waits for",
    ).optional(),
    times: distribution(quantityOfMany, "Number of messages to publish; [[one]] by default").optional(),
    part: text(
      "Name of a feature: work that only some requests may need, and that a degradation rule can turn off",
    ).optional(),
  };
}

/** Kinds of work that sets do for requests and services. */
export function setVerbsOf(custom: CustomNames | undefined) {
  return {
    read: pagesOr(
      custom,
      "Number of database pages to read, or the item whose row is read. Reads try the set's caches first, then its database replicas",
    ).optional(),
    hit: quantity(
      share,
      "Highest cache hit rate for the pages or the row in `read`; by default [[as in `sets.cache`]]. With `call`, the hit rate of the caller's cache for this call",
    ).optional(),
    write: pagesOr(
      custom,
      "Number of new rows to commit, or the item whose row is changed. A change waits for the row's lock",
    ).optional(),
    take: item(custom, "The item of which the request reserves one unit, unless it is sold out"),
    keep: item(
      custom,
      "The item whose reserved unit becomes permanent. The previous request must have taken the unit, and its `hold` must not have expired. It does not wait for the row's lock",
    ),
    publish: customName(
      custom?.queues,
      "a queue",
      "The queue to publish a message to, after the commit",
    ).optional(),
  };
}

function item(custom: CustomNames | undefined, description: string) {
  return customName(custom?.items, "an item", description).optional();
}

/** A number of pages, or the name of an item. */
function pagesOr(custom: CustomNames | undefined, meta: Meta) {
  const items = custom?.items ?? [];
  const parse = (input: unknown, sink: z.core.ParsePayload): number | string => {
    if (typeof input === "string" && (custom === undefined || items.includes(input))) return input;
    if (typeof input === "number" && Number.isInteger(input) && input >= 1 && input <= PAGES_MAX)
      return input;
    addProblem(
      sink,
      input,
      typeof input === "string"
        ? unknownName(input, items, "an item")
        : { kind: "bad-value", expected: `a number of pages up to ${PAGES_MAX}, or the name of an item` },
    );
    return z.NEVER;
  };
  return leaf(read(parse), meta, {
    unit: "pages",
    example: 1,
    expected: "a number of pages, or the name of an item",
    type: ["integer", "string"],
  });
}

/** A limit because sets store the state of each row. */
const ROWS_MAX = 1e8;

/** Rows of the sets' databases that many requests compete for, and units in them that requests take. */
export function itemsSchema(custom: CustomNames | undefined) {
  return mapOf(custom?.items, rowsOfItem).optional();
}

const rowsOfItem = z.strictObject({
  count: positive(
    count,
    role("size", "Number of rows of this item. They are assigned to the sets in turn, and stay there"),
    {
      max: ROWS_MAX,
    },
  ).prefault(1),
  stock: positive(count, "Units in stock in each row; [[no limit]] by default").optional(),
  hold: positive(
    duration,
    "Time after which a reservation (`take`) expires unless it is confirmed (`keep`); by default, [[a reservation never expires]]",
  ).optional(),
  turn: distribution(
    duration,
    "How long each request locks the row; by default, [[until its commit is acknowledged]]",
  ).optional(),
  hot: z
    .strictObject({
      count: positive(count, role("size", "Number of hot rows")),
      share: quantity(share, "Share of the requests that go to the hot rows"),
    })
    .optional(),
});

/** External systems that requests wait for. */
export function partnersSchema(custom: CustomNames | undefined) {
  return mapOf(custom?.partners, partner).optional();
}

/** The share of all calls to a service or partner that are made. */
export const madeOfAll = (called: string) =>
  quantity(
    share,
    role("decision", {
      description: `Share of all calls to the ${called} that are made; the rest fail at once`,
      assumed: "all calls are made",
    }),
  ).prefault("100%");

const partner = z.strictObject({
  is: partKind.optional(),
  serviceTime: distribution(duration, role("size", "Response time of the external service")),
  connections: positive(
    count,
    role("room", "Maximum number of concurrent calls; further calls wait; [[no limit]] by default"),
    { max: 1_000_000 },
  ).optional(),
  limit: positive(rate, "Maximum rate of calls; further calls wait; [[no limit]] by default").optional(),
  whenFull: enumLeaf(
    ["wait", "refuse"],
    "What happens to calls beyond `connections` or `limit`: they wait for their turn, or the external service refuses them at once, as with HTTP status 429",
  ).prefault("wait"),
  burst: positive(
    count,
    "Calls that the external service accepts at once after a pause, such as 1000 for a limit of 1000/h that is counted per whole hour; by default [[one second's calls with `whenFull: refuse`, and otherwise one call]]",
  ).optional(),
  timeout: positive(
    durationOrNone,
    role("wait", {
      description: "How long a call waits for the response, queueing included, before it fails",
      assumed: "as most clients of payment providers",
    }),
  ).prefault("5s"),
  made: madeOfAll("external service"),
});

/** The calls that an external service with `whenFull: refuse` accepts at once: by default, those of one second. */
export const bucketSize = ({ burst, limit }: Pick<z.output<typeof partner>, "burst" | "limit">): number =>
  burst ?? limit ?? 1;
