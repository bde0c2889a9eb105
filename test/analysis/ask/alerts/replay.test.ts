import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Attempts } from "../../../../src/result/schema/attempts.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { judged, rulesFor } from "./judged.ts";

/** From 60 s on, the provider is slow for a minute, and the threads of both servers run out. */
const SHOP = `
version: 1
name: a shop whose requests are replayed
defaults: neutral
run: {to: 4min}
traffic: {buy: {background: [{from: 0s, to: 4min, rate: 30/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 20, does: [logic: 10ms, call: provider], calls: {provider: {timeout: 4s}}}}
partners: {provider: {serviceTime: 300ms}}
faults: [{kind: grayPartner, partner: provider, delay: 20s, at: 60s, for: 60s}]
`;
const BEGAN_S = 60;
const RUN_S = 240;

const share = (name: string, bad: string, range: string, by = "") =>
  `sum ${by} (rate(${name}{${bad}}[${range}])) / sum ${by} (rate(${name}[${range}]))`;

/** Ten rules in the styles of ten kinds of metrics. */
const ALERTS = {
  nginx: { expr: `${share("nginx_http_requests_total", 'status=~"^5.."', "1m")} * 100 > 5`, for: "1m" },
  HAProxy: {
    expr: `${share("haproxy_server_http_responses_total", 'code="5xx"', "1m", "by (backend)")} > 0.05`,
    for: "1m",
  },
  Traefik: {
    expr: `${share("traefik_service_requests_total", 'code=~"5.*"', "3m", "by (service)")} > 0.05`,
    for: "1m",
  },
  Envoy: {
    expr: 'sum(rate(envoy_http_downstream_rq_xx{envoy_response_code_class="5"}[5m])) / sum(rate(envoy_http_downstream_rq_completed[5m])) > 0.1',
  },
  Istio: { expr: `${share("istio_requests_total", 'response_code=~"5.*"', "2m")} > 0.2` },
  Linkerd: {
    expr: "sum by (deployment) (rate(request_errors_total[1m])) / sum by (deployment) (rate(request_total[1m])) > 0.1",
    for: "30s",
  },
  Spring: {
    expr: `${share("http_server_requests_seconds_count", 'status=~"5.."', "1m", "by (instance)")} > 0.5`,
    for: "15s",
  },
  latency: {
    expr: "histogram_quantile(0.9, sum by (le) (rate(http_request_duration_seconds_bucket[2m]))) > 1",
    for: "30s",
  },
  "burn rate": { expr: "errors:share5m > 14.4 * 0.005 and errors:share1h > 0.01" },
  usual: { expr: `${share("http_requests_total", 'code=~"5.."', "5m")} > 0.05`, for: "3m" },
};
const RECORDS = {
  "errors:share5m": share("http_requests_total", 'code=~"5.."', "5m"),
  "errors:share1h": share("http_requests_total", 'code=~"5.."', "1h"),
};

const folder = mkdtempSync(join(tmpdir(), "hongbao-replay-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Counted = Pick<Attempts["ended"][number], "status" | "attempts" | "longer">;

/** The requests as counters of ten exporters, each written by hand. The first half minute repeats for more than an hour before the run. */
function seriesFrom({ ended, calls = [], limitsMs }: Attempts): { series: string; values: string }[] {
  const pastS = 30 * 130;
  const series: { series: string; values: string }[] = [];
  const add = (name: string, labels: string, counts: (second: number) => number) => {
    const values: string[] = [];
    let sum = 0;
    for (let second = 0; second < pastS + RUN_S + 600; second++) {
      if (second % 15 === 10) values.push("_", "_", sum.toFixed(3));
      const ofRun = second - pastS;
      sum += counts(ofRun < 0 || ofRun >= RUN_S ? second % 30 : ofRun);
    }
    series.push({ series: `${name}{${labels}}`, values: values.join(" ") });
  };
  const total = (groups: readonly Counted[], second: number) =>
    groups.reduce((sum, { attempts }) => sum + (attempts[second] ?? 0), 0);
  /** A counter for each status. On any day, 1 in 10,000 answers is an error. */
  const byStatus = (name: string, groups: readonly Counted[], labelsOf: (status: number) => string) => {
    for (const status of new Set([200, 500, ...groups.map((group) => group.status)])) {
      const own = groups.filter((group) => group.status === status);
      const good = groups.filter((group) => group.status === 200);
      add(
        name,
        labelsOf(status),
        (second) => total(own, second) + (status === 500 ? 1e-4 * total(good, second) : 0),
      );
    }
  };
  const gateway = ended.filter(({ part }) => part === "gateway");
  const errors = gateway.filter(({ status }) => status >= 500);
  const answers = gateway.filter(({ status }) => status < 500);
  byStatus("nginx_http_requests_total", gateway, (status) => `status="${status}"`);
  byStatus("http_requests_total", gateway, (status) => `code="${status}"`);
  byStatus("traefik_service_requests_total", gateway, (status) => `service="shop@docker",code="${status}"`);
  const asClass = [
    { status: 200, groups: answers },
    { status: 500, groups: errors },
  ];
  for (const { status, groups } of asClass) {
    const count = (second: number) =>
      total(groups, second) + (status === 500 ? 1e-4 * total(answers, second) : 0);
    add("haproxy_server_http_responses_total", `backend="shop",code="${status / 100}xx"`, count);
    add("envoy_http_downstream_rq_xx", `envoy_response_code_class="${status / 100}"`, count);
  }
  add("envoy_http_downstream_rq_completed", "", (second) => total(gateway, second));
  for (const [i, limitMs] of limitsMs.entries())
    add("http_request_duration_seconds_bucket", `le="${limitMs / 1000}"`, (second) =>
      gateway.reduce(
        (sum, { attempts, longer }) => sum + (attempts[second] ?? 0) - (longer[i]?.[second] ?? 0),
        0,
      ),
    );
  add("http_request_duration_seconds_bucket", 'le="+Inf"', (second) => total(gateway, second));
  // Both sides of each call report to the mesh. A service counts the attempts that reached a thread.
  for (const server of [null, "shop-0", "shop-1"]) {
    const own = calls.filter((call) => call.server === server);
    const side = server === null ? "source" : "destination";
    byStatus(
      "istio_requests_total",
      own,
      (status) => `reporter="${side}",pod="${server}",response_code="${status}"`,
    );
    add("request_total", `deployment="shop",side="${side}",pod="${server}"`, (second) => total(own, second));
    add(
      "request_errors_total",
      `deployment="shop",side="${side}",pod="${server}"`,
      (second) =>
        total(
          own.filter(({ status }) => status >= 500),
          second,
        ) +
        1e-4 * total(own, second),
    );
    const taken = own.filter(({ cause }) => cause !== "refused" && cause !== "cancelled");
    if (server !== null)
      byStatus(
        "http_server_requests_seconds_count",
        taken,
        (status) => `instance="${server}",status="${status}"`,
      );
  }
  return series;
}

test("Ten rules fire within a scrape of the time at which promtool fires them for the replayed requests", async () => {
  const { by } = await judged(SHOP, rulesFor(ALERTS, RECORDS));
  const { attempts } = await run(scenarioOf(SHOP), { attemptLimitsMs: [250, 500, 1000, 2500, 5000] });
  const beganS = 30 * 130 + BEGAN_S;
  const times = Array.from({ length: 50 }, (_, i) => beganS + 15 * i);
  writeFileSync(join(folder, "rules.yml"), rulesFor(ALERTS, RECORDS));
  const tests = {
    rule_files: ["rules.yml"],
    evaluation_interval: "15s",
    tests: [
      {
        interval: "5s",
        input_series: seriesFrom(attempts as Attempts),
        promql_expr_test: times.map((atS) => ({ expr: 'ALERTS{alertstate="firing"}', eval_time: `${atS}s` })),
      },
    ],
  };
  writeFileSync(join(folder, "tests.yml"), JSON.stringify(tests));
  let printed = "";
  try {
    execFileSync("promtool", ["test", "rules", "tests.yml"], { cwd: folder, stdio: "pipe" });
  } catch (error) {
    // Nothing is expected, so promtool prints the alerts as failures.
    printed = String((error as { stderr: Buffer }).stderr) + String((error as { stdout: Buffer }).stdout);
  }
  const firing = [...printed.matchAll(/time: (\w+),\s+exp: ?(?:nil)?\s+got: ?(.+)/g)].map(
    ([, time = "", got = ""]) => {
      const [, hours = 0, minutes = 0, seconds = 0] = /(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?/.exec(time) ?? [];
      return { atS: 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds), got };
    },
  );
  const rows = Object.keys(ALERTS).map((name) => {
    const measured = firing.find(({ got }) => got.includes(`alertname="${name}"`));
    const [earliest = -1, latest = -1] = (by[name]?.firesAfterMs ?? []).map((ms) => ms / 1000);
    return { name, earliest, latest, promtool: measured === undefined ? -1 : measured.atS - beganS };
  });
  const differing = rows.filter(
    ({ earliest, latest, promtool }) => promtool < earliest - 15 || promtool > latest + 15 || promtool < 0,
  );
  expect(differing).toEqual([]);
  expect(rows).toHaveLength(10);
});
