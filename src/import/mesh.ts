import { min, sort } from "d3-array";
import { Fields, type LeftOut } from "./fields.ts";
import { durationIn } from "./kubernetes-units.ts";
import { type Manifest, partAt, partsIn, wordsIn } from "./manifests.ts";

/** What Istio does with calls to a service. */
export interface CallLimits {
  /** "reviews.default.svc.cluster.local"; just "reviews" if the namespace is unknown. */
  readonly host: string;
  readonly timeoutMs?: number;
  readonly retries?: number;
  /** Concurrent calls from each server of a caller. */
  readonly pool?: number;
  /** Whether further calls wait or fail. */
  readonly whenFull?: "wait" | "fail";
  readonly file: string;
  /** The rule, if it has a route for calls or a traffic policy. Istio follows only one such rule of each kind for a service. */
  readonly rule?: Pick<Manifest, "kind" | "name">;
  /** Settings that the model cannot express, in words. */
  readonly unused: readonly string[];
}

/** The name of a service, from the host that Istio routes to. */
export const serviceOfHost = (host: string): string => host.split(".")[0] ?? host;

/** Istio looks for a short name in the namespace of the rule. */
const fullHost = (host: string, namespace: string | undefined): string =>
  namespace !== undefined && /^[\w-]+$/.test(host) ? `${host}.${namespace}.svc.cluster.local` : host;

/** Whether a host leads to a service, rather than to one of the same name in another namespace or outside the cluster. */
export function isHostOf(host: string, name: string, namespace: string | undefined): boolean {
  const [service, space = namespace, domain = "svc"] = host.split(".");
  return host === name || (service === name && domain === "svc" && space === (namespace ?? space));
}

/** A rule without a date has yet to be applied. */
const oldestFirst = (manifests: readonly Manifest[]): Manifest[] =>
  sort(manifests, ({ createdAt = "~" }) => createdAt);

/** Timeouts, retries and pools of the calls to each service, from VirtualService and DestinationRule, the oldest rule first. */
export function callLimitsIn(manifests: readonly Manifest[]): { limits: CallLimits[]; leftOut: LeftOut[] } {
  const limits: CallLimits[] = [];
  const leftOut: LeftOut[] = [];
  for (const manifest of oldestFirst(manifests)) {
    const { kind, name, namespace, spec } = manifest;
    if (kind !== "VirtualService" && kind !== "DestinationRule") continue;
    const fields = new Fields(spec);
    const ofHosts =
      kind === "VirtualService" ? routesOf(fields, manifest) : [poolOf(fields, manifest, manifests)];
    for (const ofHost of ofHosts) limits.push({ ...ofHost, host: fullHost(ofHost.host, namespace) });
    leftOut.push(...fields.leftOut(`${kind} ${name}`));
  }
  return { limits, leftOut };
}

/** Joins the settings for one service. Of each kind of rule only the first counts, and `unused` names the others. */
export function joinedLimits(all: readonly CallLimits[]): CallLimits | undefined {
  const followed: CallLimits[] = [];
  const unused: string[] = [];
  for (const limits of all) {
    const { rule } = limits;
    const firstRule = all.find((other) => other.rule?.kind === rule?.kind)?.rule;
    if (rule === undefined || rule === firstRule) followed.push(limits);
    else unused.push(`${rule.kind} ${rule.name}: Istio follows only ${firstRule?.name} for this host`);
  }
  const [first] = followed;
  if (first === undefined) return undefined;
  return { ...Object.assign({}, ...followed), host: first.host, unused };
}

/** The timeout and retries of a VirtualService for each host: those of the route for all requests, or else of the last route. */
function routesOf(spec: Fields, { kind, name, file }: Manifest): CallLimits[] {
  const routes = spec.skip("hosts").parts("http");
  const destinations = routes.flatMap((route) => hostsOf(route).map((host) => ({ route, host })));
  const byHost = Map.groupBy(destinations, ({ host }) => host);
  // A VirtualService that only lists gateways does not apply to calls between services.
  const isForCalls =
    spec.read("gateways", (all) => (Array.isArray(all) ? all.includes("mesh") : undefined)) ?? true;
  return [...byHost].map(([host, ofHost]): CallLimits => {
    const hostRoutes = ofHost.map(({ route }) => route);
    const forAllRequests = hostRoutes.find((route) => route.read("match", matchesAll) ?? !route.has("match"));
    if (!isForCalls) return { host, file, unused: [] };
    return { host, file, rule: { kind, name }, ...limitsOf(forAllRequests ?? (hostRoutes.at(-1) as Fields)) };
  });
}

function hostsOf(route: Fields): string[] {
  const hosts: string[] = [];
  for (const target of route.skip("name", "headers", "rewrite", "corsPolicy").parts("route")) {
    // All servers of a service get the same load, so other weights are left out.
    target.skip("headers").oneOf("weight", 0, 100);
    const host = target.part("destination").skip("subset", "port").text("host");
    if (host) hosts.push(host);
  }
  return hosts;
}

/** True if every request meets one of a route's conditions. */
const matchesAll = (match: unknown): true | undefined =>
  partsIn(match).some(
    (part) =>
      partAt(part, "uri").prefix === "/" && Object.keys(part).every((key) => key === "uri" || key === "name"),
  ) || undefined;

/** The model tries every failed call again, so it takes only retries that follow errors of the server. Istio's default has none of them. */
const SERVER_ERRORS = /(?:^|,)\s*(?:5xx|gateway-error|5\d\d)/;

/** The timeout of one attempt of a route, and the retries that the model can follow. */
function limitsOf(route: Fields): Omit<CallLimits, "host" | "file"> {
  // "0s" turns the timeout off, and so is not left out.
  route.oneOf("timeout", "0s");
  const totalMs = route.read("timeout", durationIn);
  const policy = route.part("retries");
  const attempts = policy.number("attempts");
  // Without attempts, Istio drops the whole policy.
  if (!attempts) return totalMs === undefined ? { unused: [] } : { timeoutMs: totalMs, unused: [] };
  const retryOn = policy.text("retryOn") ?? "connection errors, unavailable and cancelled";
  // The model's timeout covers one try. So does perTryTimeout, even the first, whatever retryOn says.
  const timeoutMs = min([totalMs, policy.read("perTryTimeout", durationIn)], (ms) => ms);
  const timeout = timeoutMs === undefined ? {} : { timeoutMs };
  if (!SERVER_ERRORS.test(retryOn))
    return { ...timeout, unused: [`${attempts} retries, which apply only to ${retryOn}`] };

  // The model also retries after a timeout. Envoy does so only until the timeout of all tries has passed.
  const retriesInTime = totalMs === undefined ? attempts : Math.ceil(totalMs / (timeoutMs ?? totalMs)) - 1;
  const retries = Math.min(attempts, retriesInTime);
  const isLastTryCutShort = totalMs !== undefined && (retries + 1) * (timeoutMs ?? 0) > totalMs;
  const unused: string[] = [];
  if (retries < attempts)
    unused.push(
      `${attempts - retries} of ${attempts} retries, which fit into the timeout of ${totalMs} ms only after quick errors`,
    );
  if (isLastTryCutShort) unused.push(`the timeout of ${totalMs} ms for all attempts together`);
  if (!retryOn.includes("5xx")) unused.push(`the restriction of retries to ${retryOn}`);
  if (retries === 0) return { ...timeout, unused };
  return { ...timeout, retries: Math.min(RETRIES_MAX, retries), unused };
}

/** More retries than anyone waits for. */
const RETRIES_MAX = 20;
/** Istio's largest number stands for no limit. */
const UNLIMITED = 2 ** 31 - 1;

/** The protocols of a port that Istio speaks as HTTP/2: its `appProtocol`, or else the beginning of its name. */
const HTTP2 = /^(?:grpc|http2|kubernetes\.io\/h2c)(?:-|$)/i;

const HTTP1 = /^http(?:-|$)/i;
/** The name of a port that takes no calls. */
const MONITORING = /metrics|prom|health|monitor/i;

const protocolsOf = (host: string, manifests: readonly Manifest[]): string[] =>
  manifests
    .filter(({ kind, name, namespace }) => kind === "Service" && isHostOf(host, name, namespace))
    .flatMap(({ spec }) => partsIn(spec.ports))
    .filter(({ name }) => !MONITORING.test(String(name)))
    .map((port) => String(port.appProtocol ?? port.name));

/** The limit of a DestinationRule on concurrent calls: that on requests or, for HTTP/1, that on connections. */
function poolOf(
  spec: Fields,
  { kind, name, namespace, file }: Manifest,
  manifests: readonly Manifest[],
): CallLimits {
  const host = spec.text("host") ?? "";
  // `isRouted` reads these.
  for (const subset of spec.parts("subsets")) subset.skip("name", "labels");
  const settings = spec.part("trafficPolicy").skip("tls").part("connectionPool");
  const http = settings.part("http");
  const maxConnections = limitIn(settings.part("tcp").skip("tcpKeepalive"), "maxConnections");
  const maxRequests = limitIn(http, "http2MaxRequests");

  const protocols = protocolsOf(fullHost(host, namespace), manifests);
  const hasHttp1 = protocols.some((protocol) => HTTP1.test(protocol));
  const hasHttp2 = protocols.some((protocol) => HTTP2.test(protocol));
  const isUpgraded = http.oneOf("h2UpgradePolicy", "UPGRADE") !== undefined;
  const usesHttp2 = isUpgraded || (hasHttp2 && !hasHttp1);
  const callsOnConnections = usesHttp2 ? Number.POSITIVE_INFINITY : maxConnections;
  const unused: string[] = [];
  if (callsOnConnections !== maxConnections)
    unused.push("maxConnections, because one connection of HTTP/2 carries many calls");
  if (hasHttp2 && callsOnConnections < maxRequests)
    unused.push(
      "its port for HTTP/2, where maxConnections does not limit calls; the model calls the one for HTTP/1",
    );

  let limits: CallLimits = { host, file, unused };
  if (spec.has("trafficPolicy")) limits = { ...limits, rule: { kind, name } };
  const pool = Math.min(callsOnConnections, maxRequests);
  if (pool === Number.POSITIVE_INFINITY) return limits;
  // In the model, all further calls wait, or none. Neither is exact, so this field stays among those left out.
  const maxWaiting = Number(http.peek("http1MaxPendingRequests"));
  const isQueueShort = maxWaiting > 0 && maxWaiting <= callsOnConnections;
  // Calls wait for a connection, unless Istio lets only a few wait, or limits the number of all calls.
  const whenFull = callsOnConnections <= maxRequests && !isQueueShort ? "wait" : "fail";
  return { ...limits, pool, whenFull };
}

/** The number in a field; Infinity if it sets no limit. */
function limitIn(fields: Fields, key: string): number {
  const limit = fields.read(key, (value) => (typeof value === "number" ? value : undefined));
  return limit !== undefined && limit > 0 && limit < UNLIMITED ? limit : Number.POSITIVE_INFINITY;
}

/** The VirtualServices, without those whose hosts all have an older one. Only a gateway joins the routes of several. */
function followedRoutes(manifests: readonly Manifest[]): Manifest[] {
  const taken = new Set<string>();
  return oldestFirst(manifests).filter(({ kind, spec, namespace }) => {
    if (kind !== "VirtualService") return false;
    const gateways = [spec.gateways ?? "mesh"].flat();
    const hosts = [spec.hosts ?? []].flat().map((host) => fullHost(String(host), namespace));
    const isOverruled = hosts.length > 0 && hosts.every((host) => taken.has(host));
    if (gateways.includes("mesh") && spec.http !== undefined) for (const host of hosts) taken.add(host);
    return !isOverruled || gateways.some((gateway) => gateway !== "mesh");
  });
}

/**
 * Whether Istio sends requests to a version of a service. A route may name some versions, and the rest get none.
 *
 * @param labels those of the version's pods
 */
export function isRouted(
  manifests: readonly Manifest[],
  service: Pick<Manifest, "name" | "namespace">,
  labels: Readonly<Record<string, string>>,
): boolean {
  const isThisService = (host: unknown, namespace: string | undefined) =>
    isHostOf(fullHost(String(host), namespace), service.name, service.namespace);
  const destinations = followedRoutes(manifests).flatMap(({ spec, namespace }) =>
    partsIn(spec.http)
      .flatMap(({ route }) => partsIn(route))
      .filter(({ weight }) => weight !== 0)
      .map((to) => partAt(to, "destination"))
      .filter(({ host }) => isThisService(host, namespace)),
  );
  const rules = manifests.filter(
    ({ kind, spec, namespace }) => kind === "DestinationRule" && isThisService(spec.host, namespace),
  );
  const subsets = rules.flatMap(({ spec }) => partsIn(spec.subsets));
  if (destinations.length === 0) return true;
  return destinations.some(({ subset }) => {
    if (subset === undefined) return true;
    const definition = subsets.find(({ name }) => name === subset);
    const wanted = definition === undefined ? { version: String(subset) } : wordsIn(definition.labels);
    return Object.entries(wanted).every(([label, word]) => labels[label] === word);
  });
}
