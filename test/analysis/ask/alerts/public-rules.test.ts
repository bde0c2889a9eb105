import { expect, test } from "vitest";
import { candidatesOf } from "../../../../src/analysis/ask/alerts/candidates.ts";
import { Metrics } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { readRules } from "../../../../src/analysis/ask/alerts/rules.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { rulesFor } from "./judged.ts";

/**
 * Public alerts about requests and queues, by their repository on GitHub: what each reads and groups by. Thanks to their authors. Alerts about servers,
 * disks, certificates and the monitoring itself are left out.
 */
const PUBLIC: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "samber/awesome-prometheus-alerts, Istio": {
    IstioHighTotalRequestRate: 'sum(rate(istio_requests_total{reporter="destination"}[5m]))',
    IstioLowTotalRequestRate: 'sum(rate(istio_requests_total{reporter="destination"}[5m]))',
    IstioHigh4xxErrorRate: 'sum(rate(istio_requests_total{response_code=~"4.*"}[5m]))',
    IstioHigh5xxErrorRate: 'sum(rate(istio_requests_total{response_code=~"5.*"}[5m]))',
    IstioHighRequestLatency: "istio_request_duration_milliseconds_sum[1m]",
    IstioLatency99Percentile:
      "sum by (destination_canonical_service, le) (rate(istio_request_duration_milliseconds_bucket[1m]))",
  },
  "samber/awesome-prometheus-alerts, nginx": {
    NginxHighHttp4xxErrorRate: 'sum(rate(nginx_http_requests_total{status=~"^4.."}[1m]))',
    NginxHighHttp5xxErrorRate: 'sum(rate(nginx_http_requests_total{status=~"^5.."}[1m]))',
    NginxLatencyHigh: "sum by (host, node, le) (rate(nginx_http_request_duration_seconds_bucket[2m]))",
  },
  "samber/awesome-prometheus-alerts, HAProxy 1": {
    HaproxyHighHttp4xxErrorRateBackend:
      'sum by (backend) (rate(haproxy_server_http_responses_total{code="4xx"}[1m]))',
    HaproxyHighHttp5xxErrorRateBackend:
      'sum by (backend) (rate(haproxy_server_http_responses_total{code="5xx"}[1m]))',
    HaproxyHighHttp4xxErrorRateServer:
      'sum by (server) (rate(haproxy_server_http_responses_total{code="4xx"}[1m]))',
    HaproxyHighHttp5xxErrorRateServer:
      'sum by (server) (rate(haproxy_server_http_responses_total{code="5xx"}[1m]))',
    HaproxyServerResponseErrors: "sum by (server) (rate(haproxy_server_response_errors_total[1m]))",
    HaproxyPendingRequests: "haproxy_backend_current_queue",
  },
  "samber/awesome-prometheus-alerts, HAProxy 2": {
    HaproxyHighHttp4xxErrorRateBackend:
      'sum by (backend) (rate(haproxy_server_http_responses_total{code="4xx"}[1m]))',
    HaproxyHighHttp5xxErrorRateBackend:
      'sum by (backend) (rate(haproxy_server_http_responses_total{code="5xx"}[1m]))',
    HaproxyHighHttp4xxErrorRateServer:
      'sum by (server) (rate(haproxy_server_http_responses_total{code="4xx"}[1m]))',
    HaproxyHighHttp5xxErrorRateServer:
      'sum by (server) (rate(haproxy_server_http_responses_total{code="5xx"}[1m]))',
  },
  "samber/awesome-prometheus-alerts, Traefik": {
    TraefikHighHttp4xxErrorRateBackend:
      'sum by (backend) (rate(traefik_backend_requests_total{code=~"4.*"}[3m]))',
    TraefikHighHttp5xxErrorRateBackend:
      'sum by (backend) (rate(traefik_backend_requests_total{code=~"5.*"}[3m]))',
    TraefikHighHttp4xxErrorRateService:
      'sum by (service) (rate(traefik_service_requests_total{code=~"4.*"}[3m]))',
    TraefikHighHttp5xxErrorRateService:
      'sum by (service) (rate(traefik_service_requests_total{code=~"5.*"}[3m]))',
  },
  "samber/awesome-prometheus-alerts, Envoy": {
    EnvoyHighDownstreamHttp4xxErrorRate:
      'sum by (instance) (rate(envoy_http_downstream_rq_xx{envoy_response_code_class="4"}[5m]))',
    EnvoyHighDownstreamHttp5xxErrorRate:
      'sum by (instance) (rate(envoy_http_downstream_rq_xx{envoy_response_code_class="5"}[5m]))',
    EnvoyHighClusterUpstream5xxErrorRate: 'envoy_cluster_upstream_rq_xx{envoy_response_code_class="5"}[5m]',
    EnvoyHighClusterUpstreamRequestTimeoutRate: "envoy_cluster_upstream_rq_timeout[5m]",
    EnvoyHighDownstreamRequestTimeoutRate: "envoy_http_downstream_rq_timeout[5m]",
  },
  "samber/awesome-prometheus-alerts, others": {
    LinkerdHighErrorRate: "sum by (deployment) (rate(request_errors_total[1m]))",
    CaddyHighHttp4xxErrorRateService:
      'sum by (instance) (rate(caddy_http_request_duration_seconds_count{code=~"4.."}[3m]))',
    CaddyHighHttp5xxErrorRateService:
      'sum by (instance) (rate(caddy_http_request_duration_seconds_count{code=~"5.."}[3m]))',
    KafkaConsumersGroup: "sum by (consumergroup) (kafka_consumergroup_lag)",
    RabbitmqTooManyReadyMessages: "sum by (queue) (rabbitmq_queue_messages_ready)",
    RabbitmqTooManyMessagesInQueue: 'rabbitmq_queue_messages_ready{queue="my-queue"}',
  },
  "kubernetes/ingress-nginx": {
    NGINXTooMany400s: 'nginx_ingress_controller_requests{status=~"4.+"}',
    NGINXTooMany500s: 'nginx_ingress_controller_requests{status=~"5.+"}',
  },
  "adinhodovic/ingress-nginx-mixin": {
    NginxHighHttp4xxErrorRate:
      'sum by (ingress) (rate(nginx_ingress_controller_requests{status=~"^4.*",ingress!~""}[5m]))',
    NginxHighHttp5xxErrorRate:
      'sum by (ingress) (rate(nginx_ingress_controller_requests{status=~"^5.*",ingress!~""}[5m]))',
  },
  "adinhodovic/envoy-mixin": {
    EnvoyUpstreamHighHttp4xxErrorRate:
      'sum by (namespace, envoy_cluster_name) (rate(envoy_cluster_upstream_rq_xx{envoy_response_code_class="4"}[5m]))',
    EnvoyUpstreamHighHttp5xxErrorRate:
      'sum by (namespace, envoy_cluster_name) (rate(envoy_cluster_upstream_rq_xx{envoy_response_code_class="5"}[5m]))',
  },
  "adinhodovic/django-mixin": {
    DjangoHighHttp4xxErrorRate:
      'sum by (namespace, job, view) (rate(django_http_responses_total_by_status_view_method_total{status=~"4.*"}[5m]))',
    DjangoHighHttp5xxErrorRate:
      'sum by (namespace, job, view) (rate(django_http_responses_total_by_status_view_method_total{status=~"5.*"}[5m]))',
  },
  "jlepiscopo1994/my-springboot-app": {
    "HTTP 5xx Error Rate": 'sum(rate(http_server_requests_seconds_count{status=~"5.."}[1m]))',
  },
  "rht-labs/sre-enablement-content, Spring Boot": {
    ErrorBudgetBurn: 'sum(rate(http_server_requests_seconds_count{job="pet-battle-api",status=~"5.."}[1h]))',
  },
  "slok/sloth, burn rates": {
    "MyServiceAvailabilitySLO, page": 'sum(rate(http_request_duration_seconds_count{code=~"(5..|429)"}[6h]))',
    "MyServiceAvailabilitySLO, ticket":
      'sum(rate(http_request_duration_seconds_count{code=~"(5..|429)"}[3d]))',
  },
  "metalmatze/slo-libsonnet, burn rates": {
    "ErrorBudgetBurn of latency, critical":
      'sum(rate(http_request_duration_seconds_bucket{le="1",code!~"5.."}[6h]))',
    "ErrorBudgetBurn of latency, warning":
      'sum(rate(http_request_duration_seconds_bucket{le="1",code!~"5.."}[3d]))',
  },
};

/** A system with two routes, two servers and a queue with two partitions. */
const SYSTEM = `
version: 1
name: a shop with mails
defaults: neutral
run: {to: 10s}
traffic:
  browse: {background: [{from: 0s, to: 10s, rate: 5/s}]}
  buy: {background: [{from: 0s, to: 10s, rate: 5/s}]}
requests: {browse: {does: [call: shop]}, buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: none, does: [wait: 10ms, publish: mails]}}
queues: {mails: {partitions: 2, consumers: {all: 1}, serviceTime: 10ms}}
`;

test("28 of 48 public alerts about requests and queues can be judged for a system that has them", async () => {
  const result = await run(scenarioOf(SYSTEM), { attemptLimitsMs: [1000] });
  const alerts = Object.entries(PUBLIC).flatMap(([source, reads]) => {
    const named = Object.entries(reads).map(([name, expr]) => [name, { expr }] as const);
    const rules = readRules([{ file: source, text: rulesFor(Object.fromEntries(named)) }]);
    return candidatesOf({ rules, metrics: new Metrics(), saved: undefined, everyS: [15] }, result);
  });
  expect(alerts).toHaveLength(48);
  const reasons = alerts.flatMap(({ reason }) =>
    reason === undefined ? [] : `${reason.kind} ${reason.what}`,
  );
  // No simulated request is wrong by itself, so none ends with a 4xx.
  const isOf4xx = (reason: string) => /^status \S+"\^?4/.test(reason);
  expect(reasons.filter(isOf4xx)).toHaveLength(13);
  expect(reasons.filter((reason) => !isOf4xx(reason)).sort()).toEqual([
    ...Array(2).fill("counter nginx_ingress_controller_requests"),
    ...Array(2).fill("label server"),
    "label view",
    "metric haproxy_backend_current_queue",
    "metric haproxy_server_response_errors_total",
  ]);
  expect(alerts.flatMap(({ never }) => never ?? [])).toEqual([]);
});
