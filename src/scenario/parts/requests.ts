import { z } from "zod";
import { type CustomNames, calledNames, customName, mapOf, unknownName } from "../custom-names.ts";
import { distribution } from "../distribution.ts";
import { enumLeaf, flag, leaf, type Meta, positive, quantity, read, role, text } from "../leaf.ts";
import { addProblem } from "../problem.ts";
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
      "Which set of the user's region serves the request: the set with the user's data (user), or for new data any set that works (new). If `does` names an item, the set of the item's row serves it, in any region",
    ).prefault("user"),
    does: z
      .array(
        z.strictObject({
          ...verbs,
          part,
          share: quantity(share, "Share of the requests that need this part; all by default").optional(),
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
            "a request",
            "The next request of the same user after a success",
          ),
          share: quantity(share, "Share of the users who send it").prefault("100%"),
          after: distribution(duration, "Time between the answer and the next request").prefault("0s"),
        }),
      )
      .prefault([]),
    admit: quantity(
      share,
      role("decision", {
        description:
          "Share of the request's attempts that access servers admit; the rest get a busy page at once",
        assumed: "all requests are admitted",
      }),
    ).prefault("100%"),
    spread: enumLeaf(
      ["unknown"],
      "Written by hongbao import if only mean times were measured. Then budgets on quantiles of the latency have no verdict",
    ).optional(),
    core: flag(
      "Whether the request belongs to the system's purpose; budgets cover core requests by default",
    ).prefault(true),
    priority: quantity(
      count,
      "Business priority for overload controls, 0 being the most important; 0 for core, 4 for others",
      { max: 15 },
    ).optional(),
    bytes: z
      .strictObject({
        up: quantity(
          size,
          "Size of the request. It fills the carriers' links, and the line to a service in another region that the request calls itself. But its upload takes no time and no thread: add a `wait` to the service that reads it",
        ),
        down: quantity(size, "Size of the answer"),
      })
      .optional(),
    timeout: positive(
      duration,
      role(
        "wait",
        "How long a user waits for the answer to each attempt; `client.timeout` by default, but longer if the work alone takes long",
      ),
    ).optional(),
    retries: quantity(
      count,
      role("retry", "Retries after an attempt without a good answer; `client.retries` by default"),
      { max: 100 },
    ).optional(),
    retryPause: quantity(
      duration,
      role(
        "retry",
        "Pause before the first retry, `client.retryPause` by default; `backOff` makes further pauses longer",
      ),
    ).optional(),
    backOff: backOff("`client.backOff` by default"),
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
      "a partner or service",
      "The partner or service that the access layer calls and waits for",
    ).optional(),
    times: distribution(quantityOfMany, "Number of messages to publish; one by default").optional(),
    part: text(
      "Name of a part of the work that only a share of the requests needs, and that a rung can disable",
    ).optional(),
  };
}

/** Kinds of work that sets do for requests and services. */
export function setVerbsOf(custom: CustomNames | undefined) {
  return {
    read: pagesOr(
      custom,
      "Number of pages to read, or the item whose row to read: from caches, otherwise from database replicas",
    ).optional(),
    hit: quantity(
      share,
      "Largest share of the pages in `read` that the caches hold; by default as in `sets.cache`. With `call`, the share of these calls that the caller's cache answers",
    ).optional(),
    write: pagesOr(
      custom,
      "Number of new rows to commit, or the item whose row to change, after waiting for the row's lock",
    ).optional(),
    take: item(custom, "The item to take one unit of, unless it is sold out"),
    keep: item(
      custom,
      "The item whose unit to keep for good, after the previous request took it and before its hold expires",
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
    role("size", "Number of rows; they are assigned to the sets in turn, and stay there"),
    {
      max: ROWS_MAX,
    },
  ).prefault(1),
  stock: positive(count, "Number of units in each row; no limit by default").optional(),
  hold: positive(
    duration,
    "Time after which a unit that was taken, but not kept, is free again; by default, a taken unit is never freed",
  ).optional(),
  turn: distribution(
    duration,
    "How long each request locks the row; by default, until its commit is acknowledged",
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
      description: `Share of the calls to the ${called} that callers make; the rest fail at once`,
      assumed: "all calls are made",
    }),
  ).prefault("100%");

const partner = z.strictObject({
  is: partKind.optional(),
  serviceTime: distribution(duration, role("size", "Time between a call and its answer")),
  connections: positive(
    count,
    role("room", "Maximum number of concurrent calls; further calls wait; no limit by default"),
    { max: 1_000_000 },
  ).optional(),
  limit: positive(rate, "Maximum rate of calls; further calls wait; no limit by default").optional(),
  whenFull: enumLeaf(
    ["wait", "refuse"],
    "What happens to calls beyond `connections` or `limit`: they wait for their turn, or the partner refuses them at once, as with HTTP status 429",
  ).prefault("wait"),
  burst: positive(
    count,
    "Calls that the partner accepts at once after a pause, 1000 for a limit of 1000/h that counts whole hours; by default those of one second with `whenFull: refuse`, and otherwise one",
  ).optional(),
  timeout: positive(
    durationOrNone,
    role("wait", {
      description: "How long a call waits for the answer, queueing included, before it fails",
      assumed: "as most clients of payment providers",
    }),
  ).prefault("5s"),
  made: madeOfAll("partner"),
});
