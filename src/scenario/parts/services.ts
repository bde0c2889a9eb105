import { z } from "zod";
import { isJsonRecord } from "../../result/resolved.ts";
import { addProblem } from "../problem.ts";
import { remember } from "../remember.ts";
import {
  type CustomNames,
  calledNames,
  customName,
  mapOf,
  sparseMapOf,
  unknownName,
} from "../schema/custom-names.ts";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  choiceText,
  enumLeaf,
  flag,
  type LeafMeta,
  leaf,
  lifted,
  type Meta,
  parsed,
  positive,
  quantity,
  quantityJsonSchema,
  type Refusal,
  read,
  reference,
  refersTo,
  role,
  text,
} from "../schema/leaf.ts";
import { quoted } from "../text/located.ts";
import {
  type Count,
  cores,
  count,
  duration,
  factor,
  quantityOfMany,
  share,
  size,
  utilisation,
} from "../units/unit.ts";
import { SERVER_SIZE_MAX, serverCounts } from "./access.ts";
import { backOff } from "./client.ts";
import { podSchema } from "./cluster.ts";
import { priceOf } from "./costs.ts";
import { breakerTerms } from "./network.ts";
import { overloadSchema } from "./overload.ts";
import { partKind } from "./part-kind.ts";
import { madeOfAll, setVerbsOf } from "./requests.ts";
import { scaleDownSchema, scaleUpSchema } from "./scaling-policies.ts";

/** Maximum number of calls in a step of a service's work. */
const CALLS_MAX = 1000;

/** The instances of a database that a call can ask for. The first is the default. */
export const READ_SOURCES = ["primary", "replica", "nearest"] as const;
export type ReadSource = (typeof READ_SOURCES)[number];

/** The services of a scenario, which can call each other. A request keeps its thread until all its calls are answered. */
export function servicesSchema(custom: CustomNames | undefined) {
  const members = serviceMembers(custom);
  const list = z.array(work(custom)).min(1);
  if (custom === undefined) return mapOf(undefined, service(members, list, undefined)).optional();
  const schemas = remember<ReturnType<typeof service>>();
  const each = Object.entries(custom.services).map(
    ([name, kinds]) => [name, schemas(JSON.stringify(kinds), () => service(members, list, kinds))] as const,
  );
  const map = z.strictObject(Object.fromEntries(each));
  return (map as unknown as z.ZodType<Record<string, z.output<ReturnType<typeof service>>>>).optional();
}

/** @param kinds names of the service's kinds of work; undefined for editors, which do not know them */
function service(
  { made, calls, ...members }: ReturnType<typeof serviceMembers>,
  list: WorkList,
  kinds: readonly string[] | undefined,
) {
  return z.strictObject({ ...members, made, does: workOf(list, kinds), workRange: workRange(kinds), calls });
}

export const threadLimit = (description: string) => countOr("none", role("room", description));

/** Keys that all services share. Built only once, because `calls` has an entry for each pair of services. */
export function serviceMembers(custom: CustomNames | undefined) {
  return {
    is: partKind.optional(),
    servers: serverCounts(
      role(
        "size",
        "Number of servers (pods, instances): in total, or in each region or data centre, as in {us: 4, eu-a: 2}. Callers in a region without servers use the nearest region that has some. By default [[`scaling.min`, or one per shard]]",
      ),
    ).optional(),
    routing: enumLeaf(
      ["anyZone", "sameZone"],
      "Which servers of a region get a call. anyZone: all; sameZone: the servers in the caller's data centre, while any of them is healthy. With either value, a call to another data centre takes `network.campusDelay` each way. By default [[all servers, without that delay]]",
    ).optional(),
    shards: countOr(
      "sets",
      "Number of shards of the service's data, which is sharded by user. Each shard has its own servers in every region. With `sets`, each set (cell) gets its own share of the servers: a request stays in its set, and its failures count towards masking that set",
      1000,
    ).prefault(1),
    largest: positive(
      share,
      "Share of the users whose data is in the first shard (a hot shard); by default, [[all shards have the same share]]",
      { max: 0.99 },
    ).optional(),
    threads: threadLimit(
      "Maximum number of concurrent requests per server, including requests that wait for other services; none: no limit",
    ),
    threadsPerPeer: positive(
      quantityOfMany,
      "Number of threads that a server reserves for each other server of its shard and region; [[none]] by default",
      { max: 10_000 },
    ).optional(),
    maxConnections: positive(
      count,
      role(
        "room",
        "Maximum number of open connections to each server, from all callers together, including idle connections; further connections are refused. [[No limit]] by default",
      ),
      { max: 10_000_000 },
    ).optional(),
    cores: positive(
      cores,
      "Cores that a server's threads share; by default, [[each thread has its own core]]. A fraction such as 600m or 0.6 is a CPU limit: one core that may work for 60 ms of every 100 ms",
      { max: SERVER_SIZE_MAX },
    ).optional(),
    crowding: quantity(
      share,
      "How much more CPU time a request takes each time the number of requests that share the `cores` doubles, because of context switches, cold caches, locks and garbage collection; [[0%]] by default. Measured: 2% for most web frameworks and pooled databases, and over 10% for a tenth of them",
    ).optional(),
    measuredServers: quantity(
      count,
      "Number of servers that are known to fit into the cluster, such as the pods that `hongbao import` found. A pass with more servers says that they are assumed to fit; by default [[any number fits]]",
    ).optional(),
    measuredCores: positive(
      cores,
      "Cores that each server used when it was measured. If `cores` is omitted, a run in which a server needs more cores than this gets no verdict. If it is at most 1 and `cores` is more, a check must also pass with one core",
      { max: 10_000 },
    ).optional(),
    nodeCores: positive(
      count,
      "Cores of the node that the server runs on. As with a CPU limit in Kubernetes, the server may use all of them at once, until it has used up its quota of `cores` for the current 100 ms; by default [[no more than `cores` work at once]]",
      { max: 10_000 },
    ).optional(),
    queue: quantity(
      count,
      lifted(
        "1M",
        role("room", {
          description: "Requests that may wait for a thread of a server; further requests are refused",
          assumed: "a short queue; Apache Tomcat lets 8,092 requests wait",
        }),
      ),
    ).prefault(100),
    whenFull: enumLeaf(["refuse", "drop"], {
      description:
        "What happens to a request when the queue is full: it is refused at once (refuse), or never gets a response (drop), as with a full listen queue",
      assumed: "as most servers and balancers",
    }).prefault("refuse"),
    choose: enumLeaf(["inTurn", "random", "twoChoices", "leastBusy"], {
      description:
        "How the load balancer chooses a server for each request. inTurn: round robin, with one rotation for all callers and their retries; random; twoChoices: the less busy of two random servers; leastBusy: the least busy of all, as nginx's least_conn. Busy means the calls from that region's balancer whose callers still wait. It balances each request even if callers keep a single connection",
      assumed: "round robin, as in most load balancers",
    }).prefault("inTurn"),
    health: healthSchema(custom).prefault({}),
    start: startSchema.prefault({}),
    scaling: scalingSchema.optional(),
    pod: podSchema,
    overload: overloadSchema.optional(),
    price: priceOf("Price of a server of this service. By default [[`costs.serviceServer`]]").optional(),
    made: madeOfAll("service"),
    calls: sparseMapOf(
      custom && [...Object.keys({ ...custom.services, ...custom.databases }), ...custom.partners],
      callTerms.extend({ whenFailed: whenFailed(custom).prefault("fail") }).optional(),
    ).prefault({}),
  };
}

/** The service's work for each request, or several named kinds of work. */
function workOf(list: WorkList, kinds: readonly string[] | undefined) {
  const map = mapOf(kinds, list);
  const schema = kinds === undefined ? z.union([list, map]) : kinds.length === 0 ? list : map;
  return schema as unknown as z.ZodType<ServiceWork[] | Record<string, ServiceWork[]>>;
}

/** The times between which the real work lies. */
export const workRange = (kinds: readonly string[] | undefined) =>
  z
    .array(
      mapOf(
        kinds,
        quantity(
          duration,
          "Mean CPU time of each operation in `does`, written by `hongbao fit`. Each element of the list fits the measurements. For another mix of requests, there is a verdict only if the shortest and the longest times give the same verdict",
        ).optional(),
      ),
    )
    .min(2)
    .optional();

type WorkList = z.ZodArray<ReturnType<typeof work>>;

export type ServiceWork = z.output<ReturnType<typeof work>>;

function work(custom: CustomNames | undefined) {
  const { part, all, ...verbs } = verbsOf(custom);
  return z.strictObject({
    ...verbs,
    all,
    part,
    share: quantity(share, "Share of the requests that use this feature; [[all]] by default").optional(),
    optional: flag(
      "Whether a response is acceptable without this feature. Only the suggested fixes use this key. If it is omitted, a fix that drops the feature states this as a condition",
    ).optional(),
    does: z
      .array(z.strictObject({ ...verbs, all }))
      .min(1)
      .optional(),
  });
}

function verbsOf(custom: CustomNames | undefined) {
  const call = customName(
    custom && [...calledNames(custom), ...custom.partners],
    "a service or external service",
    "The service, database or external service to call and wait for. cards/visa calls the operation visa of the service cards",
  );
  const from = enumLeaf(
    READ_SOURCES,
    "The database instance that serves a read: the primary, the healthy replicas in turn (replica), or the healthy instance with the least delay (nearest); [[`primary`]] by default",
  ).optional();
  const times = positive(
    quantityOfMany,
    "Mean number of calls to make, one after another, or of messages to publish; [[one]] by default",
    { max: CALLS_MAX },
  ).optional();
  return {
    logic: distribution(duration, "CPU time, which needs a thread and a core").optional(),
    wait: distribution(duration, "Waiting time, which needs a thread, but no core").optional(),
    call: call.optional(),
    from,
    times,
    ...setVerbsOf(custom),
    all: z
      .array(
        z.strictObject({
          call,
          from,
          times,
          shards: enumLeaf(
            ["one", "all"],
            "Whether the call goes to the shard with the user's data (one), or fans out to every shard (all), as a search in a sharded index does. With all, `times` counts the calls to each shard; [[`one`]] by default",
          ).optional(),
        }),
      )
      .min(1)
      .optional(),
    part: text(
      "Name of a feature: work that only some requests may need, and that a degradation rule can turn off",
    ).optional(),
  };
}

const kubernetes = (description: string): LeafMeta => ({
  description,
  mark: "published",
  source: "defaults of Kubernetes' readiness probes",
});

const nginx = (description: string): LeafMeta => ({
  description,
  mark: "published",
  source: "nginx: max_fails=1 fail_timeout=10s",
});

const balancer = (description: string): LeafMeta => ({
  description,
  mark: "published",
  source:
    "AWS' Application Load Balancer: if all targets fail, all get requests; Envoy does this if half of them fail",
});

/** Health checks, by which a load balancer finds the servers that work. */
const healthSchema = (custom: CustomNames | undefined) =>
  z.strictObject({
    every: quantity(
      duration,
      lifted(
        "1s",
        kubernetes(
          "Time between the starts of two health checks of a server. A check never starts before the previous check has ended",
        ),
      ),
      { min: 100 },
    ).prefault("10s"),
    timeout: positive(
      duration,
      role(
        "wait",
        kubernetes(
          "How long a health check waits for a frozen, silent or unreachable server, or for a free thread",
        ),
      ),
    ).prefault("1s"),
    failures: positive(
      count,
      lifted("1", kubernetes("Consecutive failed health checks after which a server gets no more requests")),
    ).prefault(3),
    successes: positive(
      count,
      kubernetes("Consecutive successful health checks after which a server gets requests again"),
    ).prefault(1),
    needs: customName(
      custom && [...calledNames(custom), ...custom.partners],
      "a service or external service",
      "The service or external service that a server calls in each health check, on a thread that serves requests, and without its cache. If the call fails, the check fails, unless the call has a fallback in `whenFailed`",
    ).optional(),
    restart: flag({
      description:
        "Whether a server that fails its health checks is restarted, as by a liveness probe: as often as it fails them, but never during its start",
      assumed: "a readiness probe only keeps requests away",
    }).prefault(false),
    passive: z
      .strictObject({
        failures: quantity(
          count,
          nginx(
            "Failed calls, as `rule` counts them, after which a server is ejected from the load balancer for the time in `rest`; 0 ejects none",
          ),
        ).prefault(1),
        rest: positive(duration, nginx("How long an ejected server gets no calls")).prefault("10s"),
        rule: enumLeaf(
          ["consecutive", "nginx"],
          "Which failed calls count. consecutive: all of them, until a call succeeds; nginx: those without a response, such as a connection that a full `queue` refuses, until `rest` passes without one. nginx also retries no error response, and never ejects a shard's only server",
        ).optional(),
        timeouts: flag({
          description:
            "Whether timeouts of callers count as failures; false if the `timeout` is that of a caller in front of the load balancer",
          assumed: "a load balancer inside the caller sees them",
        }).prefault(true),
      })
      .optional(),
    answeredBy: enumLeaf(["others", "threads", "tcp", "nobody"], {
      description:
        "What responds to health checks. others: a separate thread; threads: the threads that serve requests, so that a server without a free thread fails its checks; tcp: the kernel, because a check only connects, so that a server that is frozen or returns errors passes; nobody: there are no health checks",
      assumed: "health checks are meant to find failed servers",
    }).prefault("others"),
    nodeMonitorGracePeriod: positive(
      duration,
      "For pods in Kubernetes: how long a silent or unreachable server, whose node is down, still gets requests, regardless of its health checks. With this key, a server whose process has ended is removed within a second. By default, [[only health checks remove servers]]",
    ).optional(),
    outMax: positive(
      share,
      balancer("Largest share of a shard's servers that health checks may remove from the load balancer"),
    ).prefault("100%"),
    whenMore: enumLeaf(
      ["askAll", "askNone"],
      balancer(
        "What happens if all servers, or more than `outMax`, fail their health checks. askAll: all servers get requests (fail open); askNone: no server does, as in Kubernetes, and calls fail at once",
      ),
    ).prefault("askAll"),
  });

/** How a server starts: after a failure or restart, or when the service scales up. */
const startSchema = z.strictObject({
  takes: quantity(duration, {
    description: "Time from the start of a server until it serves requests",
    assumed: "seconds for a process, minutes for a machine",
  }).prefault("0s"),
  spread: quantity(
    duration,
    "Random additional start time, from 0 to this value, so that servers do not all come back at once",
  ).optional(),
  slower: quantity(
    factor,
    {
      description: "Factor by which the work of a new server takes longer while it warms up",
      assumed: "caches are cold, code is not compiled",
    },
    { min: 1 },
  ).prefault(1),
  for: quantity(
    duration,
    assumed("Duration of the warm-up, during which a new server is slower", "no source"),
  ).prefault("0s"),
  ordered: flag(
    "Whether servers are added one at a time, as in a StatefulSet with `OrderedReady`. While a server is down or fails its health checks, none is added, removed or updated; by default [[servers start together]]",
  ).optional(),
});

const autoscaler = (description: string): LeafMeta => ({
  description,
  mark: "published",
  source: "defaults of Kubernetes' horizontal pod autoscaler (HPA)",
});

/** Autoscaling: adds and removes servers. */
const scalingSchema = z.strictObject({
  by: enumLeaf(
    ["cores", "threads"],
    assumed(
      "The utilisation that the autoscaler measures. Requests that wait for a call use threads, but no cores. By default [[threads if the service has neither `cores` nor `request`]]",
      "as most autoscalers",
    ),
  ).prefault("cores"),
  target: positive(utilisation, autoscaler("Utilisation that the autoscaler aims for")).prefault("80%"),
  request: positive(
    cores,
    "CPU request of each server, as in Kubernetes: `target` is a share of it; by default, [[`cores`]]. With this key, each evaluation at most doubles the servers, or raises them to 4, unless `scaling` has `add`, `up` or `down`",
    { max: 10_000 },
  ).optional(),
  min: serverCounts(
    "Minimum number of servers: in total, or in each region or data centre, as in {us: 4, eu: 1}. A service without `servers` starts with this number, and so does a set that joins later",
  ),
  max: serverCounts(
    "Maximum number of servers: in total, or in each region or data centre, as in {us: 12, eu: 12}. A total is split over the regions and sets in the same way as `servers`. Each region or set has its own autoscaler",
  ),
  replaceAfter: positive(
    duration,
    "Time after which a server that is down or in an isolated data centre, or a pod that is `silent` for all calls, is replaced in a working data centre: about 6 min in Kubernetes. By default [[the server is not replaced, and counts as idle until it is back]]",
  ).optional(),
  add: positive(
    count,
    "Servers added at each evaluation above the target, even if other servers are still starting; by default, [[as many as the target needs]]",
  ).optional(),
  every: quantity(duration, lifted("1s", autoscaler("Time between two evaluations by the autoscaler")), {
    min: 1000,
  }).prefault("15s"),
  calm: quantity(
    duration,
    autoscaler(
      "Stabilisation window: how long fewer servers must have been sufficient before servers are stopped",
    ),
  ).prefault("5min"),
  up: scaleUpSchema.optional(),
  down: scaleDownSchema.optional(),
});

const callTerms = z.strictObject({
  timeout: positive(
    duration,
    role(
      "wait",
      "How long a caller waits for the response to each attempt, including the wait for a connection; by default [[without a limit]]",
    ),
  ).optional(),
  connectTimeout: positive(
    duration,
    role(
      "wait",
      "How long each attempt waits for a server that accepts no connection: it is unreachable, `silent` for all calls, or has a full queue with `whenFull: drop`. That time does not count towards `timeout`. Each attempt opens a connection, even with a `pool`; by default [[`timeout` covers connecting]]",
    ),
  ).optional(),
  retries: quantity(count, role("retry", "Maximum number of retries after a failed attempt"), {
    max: 20,
  }).prefault(0),
  retryPause: quantity(
    duration,
    role(
      "retry",
      assumed("Pause before the first retry; `backOff` makes further pauses longer", "no source"),
    ),
  ).prefault("0s"),
  backOff: backOff("[[2]] by default"),
  retryBudget: quantity(
    share,
    role("retry", "Retries allowed in the long run, as a share of the calls; [[no limit]] by default"),
  ).optional(),
  made: quantity(
    share,
    role("decision", {
      description:
        "Share of the calls that are made; the rest fail at once, without a retry. The cache still answers",
      assumed: "all calls are made",
    }),
  ).prefault("100%"),
  pool: positive(
    count,
    role(
      "room",
      "Size of the connection pool that each calling server has for each shard. A request needs only one connection at a time; [[no limit]] by default",
    ),
  ).optional(),
  poolMin: quantity(
    count,
    "Idle connections that the pool keeps open, if the called service has `maxConnections`. More are opened when all are in use, and closed after 10 s without use. By default [[the whole pool stays open, as with HikariCP]]",
  ).optional(),
  poolTo: enumLeaf(
    ["shard", "server"],
    "Whether a caller has a pool for each shard, or for each server of a shard. With server, it calls a server with a free connection, even if that server fails, unless `health.whenMore` is askNone and the server is out",
  ).optional(),
  whenFull: enumLeaf(
    ["fail", "wait"],
    "What happens to a call when the pool has no free connection",
  ).optional(),
  whenDown: enumLeaf(
    ["fail", "wait"],
    "What happens to a call of a pool while its database, or a service with `maxConnections`, is down: it fails at once, as with node-postgres and PgBouncer, or waits for a connection, as with HikariCP; by default [[the same as `whenFull`]]",
  ).optional(),
  poolTimeout: positive(
    duration,
    role(
      "wait",
      "How long an attempt waits for a connection with `whenFull: wait` before it fails, like HikariCP's `connectionTimeout` and HAProxy's `timeout queue`. The wait also counts towards `timeout`; by default [[only `timeout` limits the wait]]",
    ),
  ).optional(),
  hedge: positive(
    duration,
    "Time without a response after which the call is also sent to another server (a hedged request). The first successful response counts. Unlike in gRPC, the slower call continues unless `cancel` is set, and `retries` still apply; [[never]] by default",
  ).optional(),
  breaker: z
    .strictObject({
      per: enumLeaf(["shard", "service"], {
        description:
          "Whether there is a circuit breaker for each shard of the called service (shard), or one for the whole service (service), as in most client libraries. With service, a failing shard stops the calls to all shards",
        assumed: "a failing shard should not stop the others",
      }).prefault("shard"),
      location: enumLeaf(
        ["server", "shared"],
        "Whether each calling server has its own breaker, as in Hystrix and resilience4j (server), or all servers of a region have one, as behind a proxy (shared). Unlike in Hystrix, a full pool does not count as a failure; [[`shared`]] by default",
      ).optional(),
      ...breakerTerms,
    })
    .optional(),
  cache: z
    .strictObject({
      hit: positive(share, "Hit rate of the cache when it is full"),
      entries: positive(count, "Number of responses that the cache stores. All are requested equally often", {
        max: 1e8,
      }),
      location: enumLeaf(
        ["apart", "server"],
        "Where responses are cached: in a separate cache, such as Redis, that outlives the caller's servers (apart); or in the memory of each calling server, where the cache is empty after a start (server)",
      ).optional(),
      in: refersTo(
        "campus",
        leaf(
          z.union([z.string(), z.array(reference("campus", "A data centre with a cache")).min(1)]),
          "Data centre of a separate cache. The cache goes down with that data centre, and comes back empty. Each region of the caller has its own cache, so with several regions this is a list. By default [[no fault of a data centre affects the cache]]",
          { unit: "names", example: "main-1", expected: "a data centre, or a list with one in each region" },
        ),
      ).optional(),
      lostByErrors: flag(
        assumed("Whether a failed call deletes the cached response", "errors are not cached"),
      ).prefault(false),
    })
    .optional(),
  network: quantity(
    duration,
    assumed("Network round-trip time", "within one data centre, it is far below a service time"),
  ).prefault("0ms"),
  bytes: z
    .strictObject({
      up: quantity(
        size,
        "Size of the call on a line between two regions; [[`bytes.service`]] by default",
      ).optional(),
      down: quantity(
        size,
        "Size of the response on a line between two regions; [[`bytes.service`]] by default",
      ).optional(),
    })
    .optional(),
  cancel: flag(
    "Deadline propagation: whether the called service knows its caller's deadline, and stops working and waiting after it",
  ).prefault(false),
  optional: flag(
    "Whether the caller's response is acceptable without this service. It is not simulated: only the suggested fixes use this key. If it is omitted, a fix that skips the call states this as a condition",
  ).optional(),
});

/** The keys of a call that are valid only beside `pool`. */
export const KEYS_OF_POOL = ["whenFull", "whenDown", "poolMin", "poolTimeout"] as const;

export type CacheSpec = NonNullable<z.output<typeof callTerms>["cache"]>;

const FAILED_WORDS = ["fail", "goOn"] as const;

/** A word, or `{call: copy}` for a fallback. */
function whenFailed(custom: CustomNames | undefined) {
  const names = custom && [...calledNames(custom), ...custom.partners];
  const known = names && new Set(names);
  const call = { type: "string", ...(names === undefined ? {} : { enum: names }) };
  const about = {
    unit: "word",
    example: "fail",
    expected: `${choiceText(FAILED_WORDS)}, or {call: NAME} with a service or external service`,
    anyOf: [
      { enum: FAILED_WORDS },
      { type: "object", properties: { call }, required: ["call"], additionalProperties: false },
    ],
  };
  const parse = (input: unknown, sink: z.core.ParsePayload) => {
    const word = FAILED_WORDS.find((word) => word === input);
    if (word !== undefined) return word;
    const { call, ...others } = isJsonRecord(input) ? input : {};
    const isCall = typeof call === "string" && Object.keys(others).length === 0;
    if (isCall && (known?.has(call) ?? true)) return { call };
    const { expected } = about;
    addProblem(
      sink,
      input,
      isCall
        ? { found: quoted(call), ...unknownName(call, names ?? [], "a service or external service") }
        : { kind: "bad-value", expected },
    );
    return z.NEVER;
  };
  return leaf(
    read(parse),
    "What the caller does when all attempts have failed: it fails, too (fail), continues without the response (goOn), or falls back to another service or external service ({call: NAME}). The fallback uses its own entry in `calls`",
    about,
  );
}

/** A count, or a word such as `none` for no limit. */
function countOr<const Word extends string>(word: Word, meta: Meta, max = Number.POSITIVE_INFINITY) {
  const expected = `${count.expected}, or ${word}`;
  const about = {
    unit: `count or ${word}`,
    example: word === "none" ? 100 : 4,
    expected,
    anyOf: [quantityJsonSchema(count), { const: word }],
  };
  return parsed<Count | Word>(meta, about, (input): Count | Word | Refusal | undefined => {
    if (input === word) return word;
    if (typeof input !== "number" && typeof input !== "string") return undefined;
    const value = count.parse(String(input));
    if (typeof value === "number" && value > max)
      return { expected: `at most ${count.print(max)}, or ${word}` };
    return value === 0 ? { why: "it may not be zero" } : value;
  });
}
