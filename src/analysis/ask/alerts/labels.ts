import { type Matcher, passes } from "./promql.ts";

export type Labels = Readonly<Record<string, string>>;

/**
 * What a label of simulated series says: the service, its server, the calling service, or which side reports, as Istio and Linkerd write it.
 * A label of the whole system has a single value.
 */
export type Role = "service" | "server" | "caller" | "reporter" | "direction" | "system";

const ROLES: readonly (readonly [names: RegExp, role: Role])[] = [
  [
    /^(?:exported_)?(?:instance|pod|pod_name|node|host|hostname|task|container_id)$|_pod(?:_name)?$/,
    "server",
  ],
  [/^source_(?:workload|service|app|canonical_service)$/, "caller"],
  [/^reporter$/, "reporter"],
  [/^direction$/, "direction"],
  [
    /^(?:exported_)?(?:job|app|application|service|service_name|deployment|workload|container|component)$/,
    "service",
  ],
  [/^(?:destination|dst)_(?:workload|service|service_name|app|canonical_service|deployment)$/, "service"],
  [/^(?:app_kubernetes_io_(?:name|instance)|kubernetes_name|statefulset|daemonset)$/, "service"],
];

export const roleOf = (label: string): Role | undefined => ROLES.find(([names]) => names.test(label))?.[1];

/** Labels with which a gateway names the service behind it. */
const BACKEND =
  /^(?:exported_)?(?:service|backend|ingress|proxy|upstream)$|^(?:envoy_cluster|upstream)_name$/;
export const isBackend = (label: string): boolean => BACKEND.test(label) || isBackendServer(label);
export const isBackendServer = (label: string): boolean => label === "server" || label === "upstream_addr";

/** Labels that tell kinds of requests apart. */
const ROUTE =
  /^(?:http_(?:request_)?)?(?:handler|uri|url|path|route|endpoint|view|method|verb|operation|controller|action)$/;
export const isRoute = (label: string): boolean => ROUTE.test(label);

const PROBE = /health|actuator|metrics|prometheus|\b(?:readyz?|readiness|livez|liveness|ping)\b/i;

/** Whether a matcher leaves out only health checks and scrapes, which are not simulated as requests. */
export const excludesOnlyProbes = ({ operator, value }: Matcher): boolean =>
  operator.startsWith("!") && value.split("|").every((route) => PROBE.test(route));

export const isQueue = (label: string): boolean =>
  /^(?:topic|queue|queue_name|name|consumergroup|group)$/.test(label);

/** Labels that say where a process runs. Unless they name a service or a server, the whole system has one value. */
const PLACE =
  /^(?:job|app|application|service|instance|pod|container|namespace|cluster|env|environment|host|node|vhost|stage|tier|team|prometheus|monitor|tenant|release|source|project|kubernetes_.*|k8s_.*|exported_(?:namespace|job|instance)|destination_.*_namespace|source_.*_namespace)$/;
export const isPlace = (label: string): boolean => PLACE.test(label);

/** Writes a status as a label has it. */
export type StatusFormat = (status: number) => string;

const classOf = (status: number) => String(status).charAt(0);
const OUTCOMES: Readonly<Record<string, string>> = { 2: "SUCCESS", 4: "CLIENT_ERROR" };
const FORMATS: readonly StatusFormat[] = [
  String,
  (status) => `${classOf(status)}xx`,
  (status) => `${classOf(status)}XX`,
  classOf,
];
const STATUS = /(?:^|_)(?:https?_?)?(?:status|code)(?:_?(?:code|class|range|group|family))?$/i;
const ALL = Array.from({ length: 500 }, (_, i) => 100 + i);

export const isStatusLabel = (label: string): boolean =>
  label === "outcome" || label === "classification" || (STATUS.test(label) && !/grpc/i.test(label));

/**
 * How a label writes the status of a request, so that the conditions select some statuses. Undefined if the label's text does not follow from
 * the status.
 */
export function statusFormat(label: string, matchers: readonly Matcher[]): StatusFormat | undefined {
  if (label === "outcome") return (status) => OUTCOMES[classOf(status)] ?? "SERVER_ERROR";
  if (label === "classification") return (status) => (status >= 500 ? "failure" : "success");
  if (!isStatusLabel(label)) return undefined;
  return FORMATS.find((format) =>
    matchers.every((matcher) => {
      const isPositive = matcher.operator.startsWith("=");
      return matcher.value === "" || ALL.some((status) => passes(matcher, format(status)) === isPositive);
    }),
  );
}

/** Labels that select requests by how they ended, with texts that do not follow from the status. */
const ENDING = /exception|error|flag|fail|reason|grpc|cause|success|result|timeout/i;
export const selectsEndings = (label: string): boolean => ENDING.test(label);

/** The names that pass all conditions, however a rule writes a service: "orders", or "orders.shop.svc.cluster.local". */
export const namesThatPass = (names: readonly string[], matchers: readonly Matcher[]): string[] =>
  names.filter((name) => matchers.every((matcher) => passesAs(name, matcher)));

function passesAs(name: string, matcher: Matcher): boolean {
  if (!matcher.operator.startsWith("=")) return passes(matcher, name);
  const written = matcher.value
    .split("|")
    .map((text) => text.replace(/\.[*+]|\[\.\]|[\^$()\\]/g, (sign) => (sign === "[.]" ? "." : "")));
  const texts = [name, `${name}:8080`, `${name}.default.svc.cluster.local`, ...written];
  return texts.some((text) => text.split(/[./@:]/).includes(name) && passes(matcher, text));
}
