import { callId, isCallId, splitCall } from "../component-id.ts";

export interface SizeWords {
  /** Words after "62 more" or "twice the": "connections to provider". */
  readonly what: string;
  /** Words after "1 more": "connection to provider"; default `what`. */
  readonly one?: string;
}

/** Both forms of a size's words, changed in the same way. */
export const mapWords = (
  { what, one = what }: SizeWords,
  change: (text: string) => string,
): Required<SizeWords> => ({ what: change(what), one: change(one) });

/** Both forms of a regular noun, and the words after it. */
export const units = (noun: string, after = ""): Required<SizeWords> => ({
  what: `${noun}s${after}`,
  one: `${noun}${after}`,
});

/** A setting that adds capacity to a part. In its words, `*` is the part's name. */
export interface Size extends SizeWords {
  /** Its key in the scenario, and keys that grow with it. `*` stands for a part's name. */
  readonly keys: readonly [string, ...string[]];
  /** Its words in a system that is not divided into sets, if they differ. */
  readonly undivided?: SizeWords;
  /** Its words on a slider, if they differ. */
  readonly alone?: string;
  /** The cause in words if there is too little of it, instead of "too few ...": "the rate limit of *". */
  readonly blamed?: string;
  /** Names of parts that it does not enlarge. */
  readonly except?: readonly string[];
  /** Key of an amount that each unit has, and that more units have to share. */
  readonly shared?: string;
  /** Whether it has whole units: "62 more" rather than "twice the". */
  readonly isCounted: boolean;
  /** Its price. Absent if it is free. */
  readonly price?: {
    /** Key of the unit price in the scenario's `costs`. */
    readonly key: string;
    /** Words on the bill, and how much of the setting's unit one price buys; default 1. */
    readonly of: string;
    readonly each?: number;
    /** Whether every set has this many. */
    readonly inEachSet?: boolean;
  };
}

/** A resource of a part that can be saturated. */
export interface PartKind {
  /** The family in `series.parts`, and the metric that says how busy the resource was in a window, 0..1. */
  readonly family: string;
  /** Another metric of the part. While that resource is saturated, this one only waits for it. */
  readonly behind?: string;
  readonly metric: string;
  /** Singular and plural of the part. */
  readonly one: string;
  readonly many: string;
  /** The resource. Absent if the part has only one. */
  readonly what?: string;
  /** Set if the metric is a level at the end of a window, not a mean over it. */
  readonly isLevel?: true;
  /**
   * The metric of rejected or dropped work, as a share of what arrived, and its words. `count` is the metric with absolute numbers, needed if
   * few requests may arrive; `except` is a share that was rejected for another reason.
   */
  readonly lost?: {
    readonly metric: string;
    readonly how: string;
    readonly howOfMany?: string;
    /** What happened to the lost work; default "refused". */
    readonly verb?: string;
    readonly count?: string;
    readonly except?: string;
  };
  /** Words for a saturated part and for a share in use; default "saturated" and "busy". */
  readonly how?: string;
  readonly used?: string;
  /** `how` for several parts, if it differs. */
  readonly howOfMany?: string;
  /** For background work, which may wait: metrics of work that arrives and is done [1/s]. The part is saturated when work is later than allowed. */
  readonly mayLag?: { readonly came: string; readonly done: readonly string[] };
  /** The cause in words, if the settings below do not name it: "too few cores of *". */
  readonly blamed?: string;
  /** Settings that add capacity, the usual one first. */
  readonly larger: readonly Size[];
}

/** "service, threads" */
export const kindText = ({ one, what }: PartKind): string => (what === undefined ? one : `${one}, ${what}`);

type SizeDetails = Pick<Size, "alone" | "blamed" | "price" | "except" | "shared" | "undivided">;

/** A setting with whole units, under one key or several that grow together. */
const counted = (keys: string | Size["keys"], words: string | SizeWords, beside: SizeDetails = {}): Size => ({
  keys: typeof keys === "string" ? [keys] : keys,
  ...(typeof words === "string" ? { what: words } : words),
  isCounted: true,
  ...beside,
});
/** A setting without whole units, which grows by a factor. */
const amount = (...size: Parameters<typeof counted>): Size => ({ ...counted(...size), isCounted: false });

const SETS = counted(["sets.count", "sets.joins.*.count"], units("set"), {
  price: { key: "set", of: "sets" },
});

const linkSizes = (link: string) => ({
  common: amount(`carriers.${link}.bandwidth`, `carrier ${link} bandwidth`, { alone: `carriers' ${link}s` }),
  single: amount(`carriers.entries.*.${link}.bandwidth`, `${link} bandwidth of carrier *`),
});
/** By direction: the bandwidth of all carriers, and that of a carrier with a link of its own. */
export const CARRIER_LINKS = { up: linkSizes("uplink"), down: linkSizes("downlink") };

const ACCESS_SERVERS = counted("access.servers", units("access server"), {
  price: { key: "accessServer", of: "access servers" },
});

const SERVERS = counted(
  // Scaling rules would otherwise remove the added servers.
  ["services.*.servers", "services.*.scaling.min", "services.*.scaling.max"],
  units("server", " of *"),
  { price: { key: "serviceServer", of: "servers of services" } },
);

const BUSY_ROWS = { blamed: "the busiest rows of *", shared: "items.*.stock" };

const CROWDED_OUT = {
  metric: "crowdedOutShare",
  how: "overloaded",
  verb: "not served",
  count: "crowdedOutCount",
};

const named = (family: string, one: string, many = `${one}s`) => ({ family, one, many });

const REJECTING = { metric: "rejectShare", how: "refusing requests" };
const CLUSTER = { ...named("clusters", "access cluster"), lost: REJECTING };
const SET = {
  ...named("sets", "set"),
  lost: { ...REJECTING, count: "rejectedCount", except: "queueFullShare" },
};
const CARRIER = {
  ...named("carriers", "carrier link", "carrier links"),
  lost: { metric: "dropShare", how: "losing messages" },
};
const PARTNER = { ...named("partners", "external service"), lost: CROWDED_OUT };
const BANK = { ...named("bank", "bank"), lost: CROWDED_OUT };
const SERVICE = {
  ...named("services", "service"),
  lost: { ...REJECTING, metric: "refusedShare", except: "limitedShare" },
};

/**
 * Every resource that can be saturated, in the order in which advice tries them. Headroom, the capacity table, the map, advice, the sliders of
 * "What if", budgets and the bill follow from this list.
 */
export const PART_KINDS: readonly PartKind[] = [
  { ...CARRIER, metric: "upUtilisation", what: "uplink", larger: Object.values(CARRIER_LINKS.up) },
  { ...CARRIER, metric: "downUtilisation", what: "downlink", larger: Object.values(CARRIER_LINKS.down) },
  { ...CLUSTER, metric: "utilisation", what: "servers", larger: [ACCESS_SERVERS] },
  {
    ...CLUSTER,
    metric: "workersUtilisation",
    what: "workers",
    larger: [ACCESS_SERVERS, counted("access.workers", units("worker", " of each access server"))],
  },
  {
    ...SET,
    metric: "logicUtilisation",
    what: "logic servers",
    larger: [
      SETS,
      counted("sets.logic.servers", units("logic server", " in each set"), {
        undivided: units("logic server"),
        price: { key: "logicServer", of: "logic servers", inEachSet: true },
      }),
    ],
  },
  {
    ...SET,
    metric: "commitsUtilisation",
    what: "commits",
    larger: [
      SETS,
      amount("sets.storage.commits", "commits a second of each set", {
        undivided: { what: "commits a second of the database" },
      }),
    ],
  },
  {
    ...SET,
    metric: "readsUtilisation",
    what: "reads of the database",
    larger: [
      SETS,
      amount("sets.storage.reads", "reads a second of each database", {
        undivided: { what: "reads a second of the database" },
      }),
    ],
  },
  {
    ...SET,
    metric: "workersUtilisation",
    what: "workers of the database",
    larger: [
      SETS,
      counted("sets.storage.workers.count", units("worker", " of each database"), {
        undivided: units("worker", " of the database"),
      }),
    ],
  },
  {
    ...named("lines", "line"),
    metric: "utilisation",
    larger: [
      amount("lines.*.bandwidth", "bandwidth of *", {
        price: { key: "bandwidth", of: "Gbps of lines", each: 1e9 },
      }),
    ],
  },
  {
    ...named("items", "item"),
    metric: "utilisation",
    what: "busiest rows",
    larger: [
      counted(
        ["items.*.hot.count", "items.*.count"],
        units("row", " that share the demand for *"),
        BUSY_ROWS,
      ),
      counted("items.*.count", units("row", " that share the stock of *"), BUSY_ROWS),
    ],
  },
  {
    ...named("calls", "pool"),
    metric: "poolUtilisation",
    what: "connections",
    used: "in use",
    lost: { metric: "poolRefusedShare", how: "out of connections, and refusing calls" },
    larger: [counted("services.*.calls.*.pool", units("connection", " from each server of * to *"))],
  },
  {
    ...SERVICE,
    metric: "threadsUtilisation",
    behind: "coresUtilisation",
    what: "threads",
    larger: [SERVERS, counted("services.*.threads", units("thread", " in each server of *"))],
  },
  {
    ...SERVICE,
    metric: "coresUtilisation",
    what: "cores",
    blamed: "too few cores for *",
    larger: [SERVERS, amount("services.*.cores", units("core", " in each server of *"))],
  },
  {
    ...SERVICE,
    metric: "limitUtilisation",
    what: "admission limit",
    how: "at its admission limit",
    howOfMany: "at their admission limits",
    used: "used",
    lost: {
      metric: "limitedShare",
      how: "refusing requests above its admission limit",
      howOfMany: "refusing requests above their admission limits",
    },
    larger: [
      counted("services.*.overload.rate", "requests a second admitted by each server of *", {
        blamed: "the rate limit of *",
      }),
      counted("services.*.overload.limit", "concurrent requests admitted by each server of *", {
        blamed: "the limit on concurrent requests of *",
      }),
    ],
  },
  {
    ...PARTNER,
    metric: "connectionsUtilisation",
    what: "connections",
    larger: [counted("partners.*.connections", units("connection", " to *"))],
  },
  {
    ...PARTNER,
    metric: "limitUtilisation",
    what: "calls a second",
    how: "at its rate limit",
    howOfMany: "at their rate limits",
    used: "used",
    lost: { ...CROWDED_OUT, how: "at its rate limit", howOfMany: "at their rate limits" },
    blamed: "the rate limit of *",
    larger: [amount("partners.*.limit", "rate limit of *", { blamed: "the rate limit of *" })],
  },
  {
    ...BANK,
    metric: "paymentsUtilisation",
    what: "payments a second",
    larger: [amount("bank.payments", "payments a second that the bank takes")],
  },
  {
    ...BANK,
    metric: "creditsUtilisation",
    what: "credits a second",
    larger: [amount("bank.credits", "credits a second that the bank takes")],
  },
  {
    ...named("queues", "queue"),
    metric: "placesUtilisation",
    what: "places",
    isLevel: true,
    how: "full",
    used: "taken",
    lost: { metric: "refusedShare", how: "full, and refusing messages" },
    larger: [
      counted("queues.*.depthMax", "slots in the queue * in each set", {
        undivided: { what: "slots in the queue *" },
        blamed: "the length limit of the queue *",
      }),
    ],
  },
  {
    ...named("queues", "queue"),
    metric: "utilisation",
    what: "consumers",
    how: "lagging",
    blamed: "too few consumers of *",
    mayLag: { came: "publishedRps", done: ["doneRps", "creditedRps"] },
    larger: [
      counted(
        ["queues.*.consumers", "queues.*.scaling.min", "queues.*.scaling.max"],
        units("consumer", " of * in each set"),
        {
          undivided: units("consumer", " of *"),
        },
      ),
      counted("queues.*.partitions", "partitions of * in each set", {
        undivided: { what: "partitions of *" },
        except: ["wallet", "lists", "orders", "avatars"],
      }),
    ],
  },
];

/** Replaces each `*` by a part's name; for "shop > provider" there are two. */
export function withName(text: string, name = "*", called = (part: string) => part): string {
  const names = splitCall(name);
  return text.replace(/\*/g, () => called(names.shift() ?? "*"));
}

/** @param isUndivided whether the system is not divided into sets, so that its users do not know that word */
export const wordsOfSize = (size: Size, isUndivided: boolean): SizeWords =>
  isUndivided ? (size.undivided ?? size) : size;

/** "from shop to provider" for "shop > provider". Other names stay as they are. */
export const pairText = (name: string): string =>
  isCallId(name) ? `from ${splitCall(name).join(" to ")}` : name;

/** The setting with this key, and the name in place of `*`. */
export function sizeAt(path: string): { size: Size; name: string } | undefined {
  for (const size of PART_KINDS.flatMap(({ larger }) => larger)) {
    const pattern = size.keys[0].split("*").map(RegExp.escape).join("(.+?)");
    const found = new RegExp(`^${pattern}$`).exec(path.replace(/^databases\./, "services."));
    if (found !== null) return { size, name: callId(...found.slice(1)) };
  }
  return undefined;
}
