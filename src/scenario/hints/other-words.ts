import * as budgets from "./budgets.ts";
import { cellsAsSets, databaseInCells } from "./cells.ts";
import * as databases from "./databases.ts";
import * as faults from "./faults.ts";
import * as places from "./places.ts";
import * as services from "./services.ts";
import * as traffic from "./traffic.ts";
import { lengthAs, plainWord, removed, renamed, type Translate } from "./written.ts";

/** A word of other tools or of the field, and what hongbao has for it. */
export interface OtherWord {
  /** Where the word is wrong: as an unknown key, as a value, as a missing key, or as an unknown key or value anywhere. */
  readonly as: "key" | "value" | "missing" | "term";
  /** The path of the map with the key, or of the value. */
  readonly at: RegExp;
  /** Matches the word in lower case and without separators. Without it, any value fits. */
  readonly words?: RegExp;
  /** The keys that `hongbao keys WORD` shows. */
  readonly place?: string;
  /** What is true whatever the file says. Messages have it unless `translate` returns a note of its own. */
  readonly note?: string;
  readonly translate?: Translate;
}

/** Whether a row is about a word, however its case and separators are written. */
export const hasWord = ({ words }: OtherWord, word: string): boolean => words?.test(plainWord(word)) ?? false;

const whole = (words: string): RegExp => new RegExp(`^(?:${words.toLowerCase()})$`);

/** Paths, separated by |, with * for a name or an index, and ** for several. */
function paths(patterns: string): RegExp {
  const source = patterns.replaceAll(".", "\\.").replace(/\*+/g, (stars) => (stars === "*" ? "[^.]+" : ".+"));
  return new RegExp(`^(?:${source})$`);
}

const key = (at: string, words: string, place: string, translate: Translate, note?: string): OtherWord => ({
  as: "key",
  at: paths(at),
  words: whole(words),
  place,
  translate,
  ...(note === undefined ? {} : { note }),
});

/** Keys that only have other names. */
const renamedKeys = (at: string, section: string, names: Readonly<Record<string, string>>): OtherWord[] =>
  Object.entries(names).map(([word, ours]) => key(at, word, `${section}.${ours}`, renamed(ours)));

const kind = (words: string, ours: string, translate = faults.ofKind(ours)): OtherWord => ({
  ...key("faults.*.kind", words, `faults.${ours}`, translate),
  as: "value",
});

const figure = (words: string, ours: string, translate = budgets.ofFigure(ours)): OtherWord => ({
  ...key("budgets.*.figure", words, `budgets.${ours}`, translate),
  as: "value",
});

const value = (at: string, translate: Translate): OtherWord => ({ as: "value", at: paths(at), translate });

const missing = (at: string, word: string, translate: Translate): OtherWord => ({
  as: "missing",
  at: paths(at),
  words: whole(word),
  translate,
});

const NEW_CONNECTION =
  "the time for a new connection between services is not simulated. The closest substitute is `network`, the round trip of each call";

/** The keys of `traffic` are names of the writer's own, such as "upload". */
const ANYWHERE = /^(?!traffic$)/;

const term = (words: RegExp, note: string, place?: string): OtherWord => ({
  as: "term",
  at: ANYWHERE,
  words,
  note,
  ...(place === undefined ? {} : { place }),
});

const { ZONES } = places;
const ZONE = "data centres (availability zones) are listed in a region's `campuses`";
const RUN_LENGTH = "a run ends at `run.to`, which is a time of day or a length";
const STEP = "services.*.does.**";
const CALL = "services.*.calls.*";
const CACHE =
  "a cache belongs to the calls of a service, as in `calls: {db: {cache: {hit: 90%, entries: 10k}}}`";

/**
 * The words that people have written in place of hongbao's. Error messages and `hongbao keys` use them; no row makes a file valid. The first
 * row that fits gives the hint. Add a row only for a word that somebody wrote.
 */
export const OTHER_WORDS: readonly OtherWord[] = [
  key("run", "for|duration", "run.to", lengthAs(["to"]), RUN_LENGTH),
  key("", "duration", "run.to", lengthAs(["run", "to"]), RUN_LENGTH),
  key("", ZONES, "regions.campuses", places.zonesAsRegion, ZONE),
  key("regions.*", ZONES, "regions.campuses", places.zonesAsCampuses, ZONE),
  value("regions.*.campuses.*", places.campusesAsNames),
  missing("regions.*", "campuses", places.firstCampus),
  missing("regions.*", "users", places.allUsers),
  key("lines.*", "latency", "lines.delay", renamed("delay", "`delay` is the one-way delay")),
  key("lines.*", "backup", "lines", places.backupAsLine),
  key(
    "lines.*",
    "backup|failover",
    "routes",
    places.linesAsRoutes,
    "a route lists its lines, and fails over between them",
  ),
  key(
    "",
    "cells?",
    "sets",
    cellsAsSets,
    "a cell is called a set. `sets.count` is their number, and a service with `shards: sets` has servers in each. All sets share a named database",
  ),
  {
    as: "value",
    at: paths("sets.count"),
    // A map or a list has no word.
    words: /^$/,
    note: "`sets.count` is the number of all sets, and `sets.in` lists their data centres, as in `in: [a, b, a]`",
  },

  key("traffic.*", "rate", "traffic.background", traffic.rateAsBackground),
  {
    as: "key",
    at: paths("traffic|traffic.*"),
    words: whole("stages"),
    place: "traffic.rounds",
    note: "a changing rate is a spike of one request type, as in `traffic: {buy: {rounds: [{name: ramp, at: 0s, frames: [{after: 0s, rate: 0/s}, {after: 2min, rate: 100/s}]}]}}`. Each `after` counts from the start of the spike",
  },
  value("traffic.*.background", traffic.backgroundAsList),
  key(
    "traffic.*",
    "peaks?",
    "traffic.rounds",
    traffic.peaksAsRounds,
    "spikes are listed in `rounds`, and their rate is added to `background`",
  ),
  {
    as: "key",
    at: paths("**.logic|**.wait|**.serviceTime"),
    words: whole("p50|median|p99"),
    translate: traffic.quantilesAsLognormal,
  },
  { as: "key", at: paths("**.lognormal"), words: whole("p50"), translate: renamed("median") },

  key("services.*", `${ZONES}|regions`, "services.servers", places.serversByPlace),
  key(
    "services.*",
    "replicas",
    "services.servers",
    services.replicasAsServers,
    "`servers` is the number of a service's instances",
  ),
  key(
    "services.*",
    "dependsOn",
    "services.does",
    services.dependenciesAsSteps,
    "a service calls others in its `does`, one after another, as in `does: [logic: 5ms, call: db/order]`",
  ),
  key("services.*", "autoscale", "services.scaling", services.autoscaleAsScaling),
  ...renamedKeys("services.*.scaling", "services.scaling", services.SCALING_NAMES),
  key("services.*.scaling", "metric", "services.scaling.by", services.metricOfScaling),
  key("services.*.scaling", "startup", "services.start.takes", services.startupAsStart),
  key("services.*", "rateLimit", "services.overload.tokenBucket", services.rateLimitAsOverload),
  key("partners.*", "rateLimit", "partners.limit", services.rateLimitOfPartner),
  key("services.*|partners.*", "errorRate", "faults.grayPartner", services.errorsAsFault),
  key("partners.*", "latency", "partners.serviceTime", renamed("serviceTime")),
  key(STEP, "timeout|retries", "services.calls", services.termsOfStep),
  key(`${CALL}|requests.*|queues.*|client`, "backoff", "services.calls.retryPause", services.backOffAsPause),
  value(`${CALL}.backOff|requests.*.backOff|queues.*.backOff|client.backOff`, services.backOffAsPause),
  key(
    CALL,
    "connectionTimeout|timeoutQueue|queueTimeout",
    "services.calls.poolTimeout",
    renamed("poolTimeout"),
    "`poolTimeout` limits the wait for a connection of a `pool`, and `timeout` the whole attempt",
  ),
  // This is no typing slip for `connectTimeout`.
  key(CALL, "connectTime", "services.calls.network", renamed("network"), NEW_CONNECTION),
  key(CALL, "circuitBreaker", "services.calls.breaker", services.circuitBreakerAsBreaker),
  ...renamedKeys(`${CALL}.breaker`, "services.calls.breaker", services.BREAKER_NAMES),
  key("", "caches", "services.calls.cache", services.cachesOfCalls, CACHE),
  { as: "key", at: paths(STEP), words: whole("cache|onMiss"), place: "services.calls.cache", note: CACHE },
  ...renamedKeys(`${CALL}.cache|sets.cache`, "services.calls.cache", { hitRate: "hit" }),
  key(
    `${CALL}.cache`,
    "ttl",
    "services.calls.cache",
    removed,
    "the expiry of cached responses is not simulated. The closest substitute is a lower `hit`",
  ),

  key(
    "services.*",
    "database",
    "databases",
    databases.databaseInSteps,
    "a service uses the databases that it calls in `does`, as in `call: db/order`",
  ),
  value(`${STEP}.read|${STEP}.write|requests.**.read|requests.**.write`, databases.stepAsCall),
  value("databases.*.replicas|databases.*.replicas.*", databases.replicasAsMaps),
  key(
    "databases.*",
    "replication|lag|replicationLag",
    "databases.replicas",
    databases.replicasAsMaps,
    "each replica has its own `sync` and `lag`",
  ),
  key("databases.*", "readReplicas", "databases.replicas", databases.replicasAsMaps),
  value("databases.*.primary|databases.*.replicas.*.in", places.regionAsCampus),
  key(
    "databases.*",
    "readFrom",
    "services.does.from",
    databases.readFromInCalls,
    "each call of a read chooses its instance, with `from: replica` or `from: nearest`",
  ),
  ...renamedKeys("databases.*", "databases", { connections: "maxConnections" }),
  key("databases.*", "shards", "sets", databaseInCells),

  key(
    "services.*",
    "consumes",
    "queues.calls",
    services.consumerOfQueue,
    "a queue has its own `consumers`, and `calls` names the service that works for them",
  ),
  { as: "key", at: paths("queues"), note: "a file can name its own queues only if it has `requests`" },
  key("queues.*", "consumer", "queues.calls", services.serviceAsConsumer),
  value("queues.*.consumers", services.serviceAsConsumer),
  key("queues.*", "does", "queues.calls", services.workOfQueue),
  ...renamedKeys("queues.*", "queues", { maxLength: "depthMax" }),
  key(
    "queues.*",
    "deadLetter",
    "queues.retries",
    removed,
    "a message always becomes a dead letter after its retries",
  ),

  kind("zoneDown|loseZone", "loseIdc"),
  kind("lineCut", "cutLine"),
  kind("degradePartner", "grayPartner"),
  kind("errors|badDeploy", "grayService", faults.errorsOfPart),
  kind("flushCache", "loseCallCache", faults.cacheOfCalls),
  key("faults.*", "cache", "faults.loseCallCache", faults.cacheOfCalls),
  kind("slowConsumers", "stopConsumers", faults.slowConsumers),
  kind("brokerDown", "loseBroker", faults.brokerDown),
  missing("faults.*", "broker", faults.brokerDown),
  kind("serviceDown", "loseServers", faults.serviceDown),
  kind("crash", "loseServers", faults.crashOfTarget),
  kind("cellDown|loseCell|loseSet", "loseServers", faults.cellDown),
  key("faults.*", "target", "faults.loseServers", faults.crashOfTarget),
  key("faults.*", "zone", "faults.loseIdc", faults.renamedKey),
  key("faults.*", "errorRate|latency|rate", "faults.grayPartner", faults.renamedKey),
  key("faults.*", "rollbackAfter", "faults.grayService.for", renamed("for")),
  key("faults.*", "duration", "faults.grayService.for", lengthAs(["for"]), "the length of a fault is `for`"),
  key("faults.*", "set", "faults.loseServers.cell", faults.setAsCell),
  { ...value("faults.*.set|faults.*.cell", faults.numberAsSet), words: /^\d+$/ },
  value("faults.*.shards", faults.listedShard),

  figure("replicationLag", "lag"),
  figure("errorRate", "availability", budgets.errorsAsAvailability),
  figure("queueLag", "queueAge"),
  figure("backlog", "count", budgets.backlogAsCount),
  key("budgets.*", "queue", "budgets.queueAge", budgets.lagOfQueue),
  value("budgets.*.of", budgets.lagOfQueue),
  missing("budgets.*", "of", budgets.onlyDatabase),
  key("budgets.*", "percentile", "budgets.latency.quantile", budgets.percentileAsQuantile),
  key("budgets.*", "window", "budgets.availability.slices", budgets.windowAsSlices),
  key("budgets.*", "region", "budgets.availability.regions", budgets.regionAsList),
  value("budgets.*.regions", budgets.nameAsList),
  key("budgets.*", "cell|sets", "budgets.blastRadius", budgets.cellAsBlastRadius),

  term(whole(ZONES), ZONE, "regions.campuses"),
  term(
    whole("cells?"),
    "a cell is called a set, and a service with `shards: sets` has servers in each",
    "sets",
  ),
  term(whole("slos?|goals?"), "an SLO is written as a budget", "budgets"),
  term(whole("mask(?:s|ing)?"), "masking is decided by the health of sets", "sets.health"),
  term(whole("degradation"), "degradation rules are listed in `ladder.rungs`", "ladder"),
  term(whole("rung|degradationrules?"), "degradation rules are listed in `ladder.rungs`", "ladder.rungs"),
  term(whole("campus"), ZONE, "regions.campuses"),
  term(whole("spikes?|rush(?:es)?|surges?"), "spikes are listed in `traffic.NAME.rounds`", "traffic.rounds"),
  term(whole("handsets?"), "the settings of users' devices are in `client`", "client"),
  term(whole("externalservices?"), "external services are listed in `partners`", "partners"),
  term(whole("requesttypes?"), "request types are listed in `requests`", "requests"),
  term(whole("features?"), "a feature is a named `part` of the work in `does`", "services.does.part"),
  term(whole("metrics?|slis?"), "a budget names its metric in `figure`", "budgets"),
  term(whole("headroom"), "the headroom that a capacity plan must have is `reserve`", "reserve"),
  term(
    /hedge|speculative|backuprequest/,
    "to send a second call while the first is still waiting, set `hedge` in the service's `calls`",
    "services.calls.hedge",
  ),
  term(
    /fallback|otherwise/,
    "to fall back to another call when one fails, set `whenFailed: {call: NAME}` in the service's `calls`",
    "services.calls.whenFailed",
  ),
  term(
    /consecutive|failuresinarow/,
    "to open a circuit breaker after consecutive failures, set `inARow` in `breaker`",
    "services.calls.breaker.inARow",
  ),
  term(
    /connectiontimeout|timeoutqueue/,
    "to limit the wait for a connection of a pool, set `poolTimeout` in the service's `calls`",
    "services.calls.poolTimeout",
  ),
  term(
    /leastconn|leastrequest|leastload/,
    "to send each call to the least busy server, set `choose: leastBusy`",
    "services.choose",
  ),
  term(
    /replay(?!after)|applyrate|replicationrate/,
    "the writes that a replica can apply in a second are its `applyRate`",
    "databases.replicas.applyRate",
  ),
  term(
    /dropoldest|drophead|ringbuffer|overflow/,
    "only a message queue drops its oldest message (`queues.NAME.whenFull: dropOldest`). A full queue of requests that drops its oldest is not simulated. The closest substitute is `overload: {kind: codel}`",
  ),
  term(
    /connecttimeout|timeoutconnect/,
    "to limit the wait for a server that accepts no connection, set `connectTimeout` in the service's `calls`",
    "services.calls.connectTimeout",
  ),
  term(/handshake|connecttime|connectiontime|connectioncost|newconnection/, NEW_CONNECTION),
  term(
    /upload|transfertime|slowclient/,
    "the time of an upload is not simulated. The closest substitute is `wait` in the work of the service whose threads read it",
  ),
  term(
    /grpc|http2|multiplex|keepalive|sticky/,
    "calls that stick to one connection, and so to one server, are not simulated. The closest substitute is a service with as many `servers` as its callers",
  ),
  term(
    /rebuild|resync|reseed/,
    "replicas that are rebuilt after another one is promoted are not simulated. The closest substitute is the fault `crashReplica` with `disk: lost`",
  ),
  term(
    /saga|compensat|rollback/,
    "work that undoes earlier work after a failure is not simulated. The closest substitute is a request that follows another with `then`",
  ),
];
