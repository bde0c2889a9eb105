import { group, min, sort } from "d3-array";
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
  const read = oldestFirst(manifests).flatMap((manifest) => {
    const { kind, name, namespace, spec } = manifest;
    if (kind !== "VirtualService" && kind !== "DestinationRule") return [];
    const fields = new Fields(spec);
    const written =
      kind === "VirtualService" ? routesOf(fields, manifest) : [poolOf(fields, manifest, manifests)];
    const limits = written.map((one) => ({ ...one, host: fullHost(one.host, namespace) }));
    return [{ limits, leftOut: fields.leftOut(`${kind} ${name}`) }];
  });
  return { limits: read.flatMap(({ limits }) => limits), leftOut: read.flatMap(({ leftOut }) => leftOut) };
}

/** What Istio does with calls to a service that these rules are for. It names the rules that an older one overrules. */
export function joinedLimits(all: readonly CallLimits[]): CallLimits | undefined {
  const firstOf = (kind: string) => all.find(({ rule }) => rule?.kind === kind)?.rule;
  const overruled = all.filter(({ rule }) => rule !== undefined && rule !== firstOf(rule.kind));
  const used = all.filter((one) => !overruled.includes(one));
  const unused = overruled.flatMap(({ rule }) =>
    rule === undefined
      ? []
      : `${rule.kind} ${rule.name}: Istio follows only ${firstOf(rule.kind)?.name} for this host`,
  );
  return used[0] && { ...Object.assign({}, ...used), host: used[0].host, unused };
}

function routesOf(spec: Fields, { kind, name, file }: Manifest): CallLimits[] {
  const routes = spec
    .skip("hosts")
    .parts("http")
    .flatMap((route) =>
      route
        .skip("name", "headers", "rewrite", "corsPolicy")
        .parts("route")
        .map((to) => {
          // All servers of a service get the same load, so other weights are left out.
          to.skip("headers").oneOf("weight", 0, 100);
          return { route, host: to.part("destination").skip("subset", "port").text("host") ?? "" };
        }),
    );
  const byHost = group(routes, ({ host }) => host);
  byHost.delete("");
  const isForCalls =
    spec.read("gateways", (all) => (Array.isArray(all) ? all.includes("mesh") : undefined)) ?? true;
  return [...byHost].map(([host, own]): CallLimits => {
    const all = own.map(({ route }) => route);
    const usual =
      all.find((route) => route.read("match", matchesAll) ?? !route.has("match")) ?? (all.at(-1) as Fields);
    return { host, file, ...(isForCalls ? { rule: { kind, name }, ...limitsOf(usual) } : { unused: [] }) };
  });
}

/** True if every request meets one of a route's conditions. */
const matchesAll = (match: unknown): true | undefined =>
  partsIn(match).some(
    (part) =>
      partAt(part, "uri").prefix === "/" && Object.keys(part).every((key) => key === "uri" || key === "name"),
  ) || undefined;

/** The model tries every failed call again, so it takes only retries that follow errors of the server. Istio's default has none of them. */
const SERVER_ERRORS = /(?:^|,)\s*(?:5xx|gateway-error|5\d\d)/;

function limitsOf(route: Fields): Omit<CallLimits, "host" | "file"> {
  route.oneOf("timeout", "0s");
  const whole = route.read("timeout", durationIn);
  const policy = route.part("retries");
  const attempts = policy.number("attempts");
  // Without attempts, Istio drops the whole policy.
  if (!attempts) return { ...(whole === undefined ? {} : { timeoutMs: whole }), unused: [] };
  const retryOn = policy.text("retryOn") ?? "connection errors, unavailable and cancelled";
  // The model's timeout covers one try. So does perTryTimeout, even the first, whatever retryOn says.
  const timeoutMs = min([whole, policy.read("perTryTimeout", durationIn)], (ms) => ms);
  const timeout = timeoutMs === undefined ? {} : { timeoutMs };
  if (!SERVER_ERRORS.test(retryOn))
    return { ...timeout, unused: [`${attempts} retries, which apply only to ${retryOn}`] };
  // The model also retries after a timeout. Envoy does so only until the timeout of all tries has passed.
  const inTime = whole === undefined ? attempts : Math.ceil(whole / (timeoutMs ?? whole)) - 1;
  const retries = Math.min(attempts, inTime);
  const isCutShort = whole !== undefined && (retries + 1) * (timeoutMs ?? 0) > whole;
  return {
    ...timeout,
    ...(retries === 0 ? {} : { retries: Math.min(RETRIES_MAX, retries) }),
    unused: [
      ...(retries < attempts
        ? [
            `${attempts - retries} of ${attempts} retries, which fit into the timeout of ${whole} ms only after quick errors`,
          ]
        : []),
      ...(isCutShort ? [`the timeout of ${whole} ms for all attempts together`] : []),
      ...(retryOn.includes("5xx") ? [] : [`the restriction of retries to ${retryOn}`]),
    ],
  };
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

function poolOf(
  spec: Fields,
  { kind, name, namespace, file }: Manifest,
  manifests: readonly Manifest[],
): CallLimits {
  const host = spec.text("host") ?? "";
  // `isRouted` reads these.
  for (const subset of spec.parts("subsets")) subset.skip("name", "labels");
  const pool = spec.part("trafficPolicy").skip("tls").part("connectionPool");
  pool.part("tcp").skip("tcpKeepalive");
  const limitIn = (part: string, key: string): number => {
    const limit = pool.part(part).read(key, (value) => (typeof value === "number" ? value : undefined));
    return limit !== undefined && limit > 0 && limit < UNLIMITED ? limit : Number.POSITIVE_INFINITY;
  };
  const written = limitIn("tcp", "maxConnections");
  const requests = limitIn("http", "http2MaxRequests");
  const protocols = protocolsOf(fullHost(host, namespace), manifests);
  const [hasHttp1, hasHttp2] = [HTTP1, HTTP2].map((kind) => protocols.some((one) => kind.test(one)));
  const isHttp2 =
    pool.part("http").oneOf("h2UpgradePolicy", "UPGRADE") !== undefined || (hasHttp2 && !hasHttp1);
  const connections = isHttp2 ? Number.POSITIVE_INFINITY : written;
  // In the model, all further calls wait, or none. Neither is exact, so the field stays among those left out.
  const waiting = Number(pool.part("http").peek("http1MaxPendingRequests"));
  const isQueueShort = waiting > 0 && waiting <= connections;
  const most = Math.min(connections, requests);
  // Calls wait for a connection, unless Istio lets only a few wait, or limits the number of all calls.
  const whenFull = connections <= requests && !isQueueShort ? "wait" : "fail";
  return {
    host,
    file,
    ...(spec.has("trafficPolicy") && { rule: { kind, name } }),
    ...(most === Number.POSITIVE_INFINITY ? {} : { pool: most, whenFull }),
    unused: [
      ...(connections === written
        ? []
        : ["maxConnections, because one connection of HTTP/2 carries many calls"]),
      ...(hasHttp2 && connections < requests
        ? [
            "its port for HTTP/2, where maxConnections does not limit calls; the model calls the one for HTTP/1",
          ]
        : []),
    ],
  };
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
  const isOf = (host: unknown, namespace: string | undefined) =>
    isHostOf(fullHost(String(host), namespace), service.name, service.namespace);
  const goals = followedRoutes(manifests).flatMap(({ spec, namespace }) =>
    partsIn(spec.http)
      .flatMap(({ route }) => partsIn(route))
      .filter(({ weight }) => weight !== 0)
      .map((to) => partAt(to, "destination"))
      .filter(({ host }) => isOf(host, namespace)),
  );
  const rules = manifests.filter(
    ({ kind, spec, namespace }) => kind === "DestinationRule" && isOf(spec.host, namespace),
  );
  const subsets = rules.flatMap(({ spec }) => partsIn(spec.subsets));
  return (
    goals.length === 0 ||
    goals.some(({ subset }) => {
      if (subset === undefined) return true;
      const chosen = subsets.find(({ name }) => name === subset);
      const wanted = chosen === undefined ? { version: String(subset) } : wordsIn(chosen.labels);
      return Object.entries(wanted).every(([label, word]) => labels[label] === word);
    })
  );
}
