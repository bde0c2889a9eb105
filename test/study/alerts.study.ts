import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { type AddressInfo, createServer as createSocket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, test } from "vitest";
import type { Attempts } from "../../src/result/schema/attempts.ts";
import { run } from "../../src/run/run.ts";
import { errorShare, judged, rulesFor } from "../analysis/ask/alerts/judged.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** A small shop whose provider is slow for 40 s. */
const SHOP = `
version: 1
name: a shop that a real Prometheus watches
defaults: neutral
run: {to: 90s}
traffic: {buy: {background: [{from: 0s, to: 90s, rate: 40/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 20, does: [logic: 10ms, call: provider]}}
partners: {provider: {serviceTime: 300ms}}
faults: [{kind: grayPartner, partner: provider, delay: 20s, at: 20s, for: 40s}]
`;
const BEGAN_S = 20;
/** Time between two scrapes, and between two evaluations. The ranges are as long in scrapes as a minute is at 15 s. */
const EVERY_S = 3;
const RULES = rulesFor({
  Soon: { expr: `${errorShare("12s")} > 0.05`, for: "12s" },
  Usual: { expr: `${errorShare("60s")} > 0.05`, for: "45s" },
  Budget: { expr: `${errorShare("60s")} > 0.25` },
  Rare: { expr: `${errorShare("60s")} > 0.95` },
  Without: {
    expr: 'rate(nginx_http_requests_total{status=~"5.."}[30s]) / rate(nginx_http_requests_total[30s]) > 0.05',
  },
});
/** Quiet time before the shop's run, and after it. */
const QUIET_S = { before: 75, after: 45 };
/** Share of requests that fail on any day, as the answer assumes. */
const ALWAYS_FAILING = 1e-4;

const folder = mkdtempSync(join(tmpdir(), "hongbao-prometheus-"));
const running: { server?: Server; prometheus?: ChildProcess } = {};
afterAll(async () => {
  const { server, prometheus } = running;
  server?.closeAllConnections();
  server?.close();
  if (prometheus !== undefined && prometheus.exitCode === null) {
    const ended = new Promise((resolve) => prometheus.once("exit", resolve));
    prometheus.kill("SIGTERM");
    await ended;
  }
  rmSync(folder, { recursive: true, force: true });
});

test("A real Prometheus, which scrapes the replayed run, fires the alerts when the answer says", async () => {
  const { by } = await judged(SHOP, RULES, { everyS: [EVERY_S] });
  const limits = { attemptLimitsMs: [1000] };
  const night = (await run(scenarioOf(SHOP), limits)).attempts as Attempts;
  const quiet = (await run(scenarioOf(SHOP, ["faults.0.off=true"]), limits)).attempts as Attempts;
  const { port, startMs } = await replay(quiet, night);
  const api = await startPrometheus(port);
  await sleep(1000 * (QUIET_S.before + 90 + QUIET_S.after));
  const began = startMs / 1000 + QUIET_S.before + BEGAN_S;
  const end = began - BEGAN_S + 90 + QUIET_S.after;
  const query = new URLSearchParams({
    query: 'ALERTS{alertstate="firing"}',
    step: "1",
    start: String(began - BEGAN_S),
    end: String(end),
  });
  const answer = (await (await fetch(`${api}/api/v1/query_range?${query}`)).json()) as {
    data: { result: { metric: { alertname: string }; values: [number, string][] }[] };
  };
  const firedS = (name: string, fromS: number) => {
    const times = answer.data.result
      .filter(({ metric }) => metric.alertname === name)
      .flatMap(({ values }) => values.map(([atS]) => atS - began));
    return times.filter((atS) => atS >= fromS).sort((a, b) => a - b)[0];
  };
  const rows = Object.entries(by).map(([name, rule]) => {
    const predicted = rule.firesAfterMs?.map((ms) => ms / 1000);
    return { name, verdict: rule.verdict, predicted, measured: firedS(name, 0) };
  });
  console.table(rows);
  for (const { verdict, predicted, measured } of rows) {
    if (verdict === "never") expect(measured).toBe(undefined);
    if (verdict !== "fires") continue;
    // Prometheus chooses the moments of scrapes and evaluations by chance.
    expect(measured).toBeGreaterThanOrEqual((predicted?.[0] ?? 0) - EVERY_S);
    expect(measured).toBeLessThanOrEqual((predicted?.[1] ?? 0) + EVERY_S);
  }
  expect(rows.map(({ verdict }) => verdict)).toEqual(
    expect.arrayContaining(["fires", "never", "falseAlarm"]),
  );
  expect(firedS("Without", -BEGAN_S)).toBeLessThan(0);
}, 400_000);

/** Serves the attempts as counters in real time: a quiet time, the night, and a quiet time again. */
async function replay(quiet: Attempts, night: Attempts): Promise<{ port: number; startMs: number }> {
  const startMs = Date.now();
  const counted = ({ ended }: Attempts, status: number, second: number) =>
    ended
      .filter((group) => group.part === "gateway" && group.status === status)
      .reduce((sum, { attempts }) => sum + (attempts[second] ?? 0), 0);
  const countersAt = (nowS: number) => {
    const counters = new Map([200, 500, 503, 504].map((status) => [status, 0]));
    const add = (status: number, count: number) => counters.set(status, (counters.get(status) ?? 0) + count);
    for (let second = 0; second < nowS; second++) {
      const ofNight = second - QUIET_S.before;
      const isNight = ofNight >= 0 && ofNight < 90;
      const [attempts, place] = isNight ? [night, ofNight] : [quiet, 10 + (second % 60)];
      for (const status of [200, 500, 503, 504]) add(status, counted(attempts, status, place));
      add(500, ALWAYS_FAILING * counted(attempts, 200, place));
    }
    return counters;
  };
  const server = createServer((_, response) => {
    const counters = countersAt((Date.now() - startMs) / 1000);
    const lines = [...counters].map(
      ([status, count]) => `nginx_http_requests_total{status="${status}"} ${count}`,
    );
    response.setHeader("content-type", "text/plain; version=0.0.4");
    response.end(`# TYPE nginx_http_requests_total counter\n${lines.join("\n")}\n`);
  });
  running.server = server;
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { port: (server.address() as AddressInfo).port, startMs };
}

/** Starts a Prometheus that only this machine can reach. It scrapes nothing but the replay. */
async function startPrometheus(scrapedPort: number): Promise<string> {
  const port = await freePort();
  writeFileSync(join(folder, "rules.yml"), RULES);
  const config = {
    global: { scrape_interval: `${EVERY_S}s`, scrape_timeout: "2s", evaluation_interval: `${EVERY_S}s` },
    rule_files: ["rules.yml"],
    scrape_configs: [{ job_name: "shop", static_configs: [{ targets: [`127.0.0.1:${scrapedPort}`] }] }],
  };
  writeFileSync(join(folder, "prometheus.yml"), JSON.stringify(config));
  running.prometheus = spawn(
    "prometheus",
    [
      `--config.file=${join(folder, "prometheus.yml")}`,
      `--storage.tsdb.path=${join(folder, "data")}`,
      `--web.listen-address=127.0.0.1:${port}`,
    ],
    { stdio: "ignore" },
  );
  const api = `http://127.0.0.1:${port}`;
  for (let tries = 0; tries < 60; tries++) {
    const isReady = await fetch(`${api}/-/ready`).then(
      ({ ok }) => ok,
      () => false,
    );
    if (isReady) return api;
    await sleep(500);
  }
  throw new Error("Prometheus does not start");
}

async function freePort(): Promise<number> {
  const socket = createSocket();
  await new Promise<void>((resolve) => socket.listen(0, "127.0.0.1", resolve));
  const { port } = socket.address() as AddressInfo;
  await new Promise((resolve) => socket.close(resolve));
  return port;
}
