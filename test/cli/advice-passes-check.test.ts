import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../src/analysis/check/check-report.ts";
import { main } from "../../src/cli/main.ts";
import { capacityAnswer } from "../../src/findings/capacity/capacity-answer.ts";
import type { CapacityResult } from "../../src/result/capacity/capacity-result.ts";
import type { MixResult } from "../../src/result/capacity/mix-result.ts";
import { acceptLines } from "../../src/result/text/accept-entry.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const HEAD = "version: 1\nname: shop\ndefaults: neutral\nrun: {to: 30s}\nclient: {retries: 0}\n";
const PAGES = "traffic: {page: {background: [{rate: 20/s}]}}";
const FAST = "{id: fast, figure: latency, step: page, quantile: 90%, max: 1s}";

const root = mkdtempSync(join(tmpdir(), "hongbao-advice-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function run<Json>(command: "check" | "capacity", text: string, ...flags: string[]) {
  const folder = mkdtempSync(join(root, command));
  const file = join(folder, "shop.yaml");
  writeFileSync(file, HEAD + text);
  const terminal = fakeTerminal();
  const own = command === "check" ? ["--no-why"] : ["--out", join(folder, "out")];
  const exitCode = await main([command, file, "--json", "--workers", "1", ...own, ...flags], terminal);
  expect(terminal.printed.stdout, terminal.printed.stderr).not.toBe("");
  return { exitCode, folder, json: JSON.parse(terminal.printed.stdout) as Json };
}

const exitOfCheck = async (text: string, ...sets: string[]) =>
  (await run("check", text, ...sets.flatMap((set) => ["--set", set]))).exitCode;

/** The traffic needs 1.65 cores as written, and 3.1 cores at one end of the range. */
const fitted = (budget: string) => `
traffic: {page: {background: [{rate: 30/s}]}, list: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web/page]}, list: {does: [call: web/list]}}
services:
  web:
    servers: 4
    cores: 1
    threads: 20
    does: {page: [logic: {lognormal: {median: 50ms, sigma: 0.1}}], list: [logic: {lognormal: {median: 15ms, sigma: 0.1}}]}
    workRange: [{list: 10ms, page: 100ms}, {list: 100ms, page: 10ms}]
budgets: [${budget}]`;

test("A size passes a check at both ends of a fitted range.", async () => {
  const text = fitted(FAST);
  const { json } = await run<CapacityResult>("capacity", text, "--vary", "services.web.servers=1..8");
  expect(json.proven?.at.number).toBe(4);
  expect(await exitOfCheck(text, "services.web.servers=4")).toBe(0);
});

test("No size is proven if a request type is too slow at the end with the least total work.", async () => {
  const text = fitted("{id: fast, figure: meanLatency, step: list, max: 90ms}");
  const found = await run<CapacityResult>("capacity", text, "--vary", "services.web.servers=1..8");
  expect(found).toMatchObject({ exitCode: 3, json: { status: "found", proven: null } });
});

test.each([
  ["1s", 3, "warn"],
  ["1ms", 1, "bad"],
])("Without a size for the most work, a search ends like a check: max %s", async (max, code, tone) => {
  const text = fitted(FAST.replace("1s", max));
  const { exitCode, json } = await run<CapacityResult>(
    "capacity",
    text,
    "--vary",
    "services.web.servers=1..2",
  );
  expect(await exitOfCheck(text, "services.web.servers=2")).toBe(code);
  expect([exitCode, capacityAnswer(json).tone]).toEqual([code, tone]);
});

test("A mix passes a check, even if two callers together open too many connections in larger mixes.", async () => {
  const service = `{servers: 2, cores: 1, threads: 20, does: [logic: 60ms, call: db/get], calls: {db: {pool: 20, whenFull: wait}}}`;
  const text = `${PAGES}
regions: [{id: eu, users: 100%, campuses: [a]}]
requests: {page: {does: [call: web, call: search]}}
services: {web: ${service}, search: ${service}}
databases: {db: {primary: a, cores: 4, maxConnections: 97, reads: {get: [logic: 1ms]}}}
budgets: [{id: up, figure: availability, min: 95%}, ${FAST}]
costs: {serviceServer: 120 EUR/month}`;
  const keys = ["services.web.servers", "services.search.servers"];
  const { json } = await run<MixResult>(
    "capacity",
    text,
    ...keys.flatMap((key) => ["--vary", `${key}=1..12`]),
  );
  expect(json.mixes[json.proven?.mix ?? -1]?.values).toEqual(["2", "2"]);
  expect(await exitOfCheck(text, ...keys.map((key) => `${key}=2`))).toBe(0);
});

test("A plan passes a check, and orders only the link and direction that it needs.", async () => {
  const text = `${PAGES}
requests: {page: {does: [call: web], bytes: {up: 500B, down: 50kB}}}
services: {web: {servers: 3, cores: 4, threads: 50, does: [logic: 2ms]}}
carriers:
  entries:
    - {id: thin, wifi: 50%, cellular: 50%, downlink: {bandwidth: 5Mbps}}
    - {id: wide, wifi: 50%, cellular: 50%}
budgets: [${FAST}]`;
  const { order } = (await run<CapacityResult>("capacity", text, "--plan", "2", "--runs", "10")).json;
  const { items = [], sets = [] } = order?.choices[order.recommended ?? -1] ?? {};
  expect(items.map(({ key }) => key)).toEqual(["carriers.entries.thin.downlink.bandwidth"]);
  expect(await exitOfCheck(text, "traffic.load=2", ...sets)).toBe(0);
  expect(await exitOfCheck(text, "traffic.load=2")).toBe(1);
});

/** A server carries 21.3 requests a second. The long queue and timeout hide a slight overload for the whole run. */
const PATIENT = `
traffic: {page: {background: [{to: 20s, rate: 5/s}, {from: 20s, rate: 20/s}]}}
requests: {page: {does: [call: web], timeout: 20s}}
network: {callTimeout: 20s}
services: {web: {servers: 1, cores: 1, threads: 20, queue: 10k, does: [logic: 47ms]}}
budgets: [{id: up, figure: availability, min: 95%}]`;

test("A limit passes a check, whose longer runs find an overload that the runs of the search hide.", async () => {
  const { json } = await run<CapacityResult>("capacity", PATIENT);
  const load = json.proven?.at.number ?? 0;
  expect(20 * load).toBeGreaterThan(0.7 * 21.3);
  expect(await exitOfCheck(PATIENT, `traffic.load=${load}`)).toBe(0);
});

test.each([
  ["[server]", 0, "shop-recommended.yaml"],
  ["[database]", 1, "shop-not-passed.yaml"],
])("Only an option that passes the gate %s is called recommended.", async (survive, code, name) => {
  const text = `${PAGES}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, health: {every: 1s}, does: [logic: 50ms, call: db/q]}}
databases: {db: {reads: {q: [wait: 2ms]}}}
budgets: [{id: up, figure: availability, min: 95%}]
failures: {survive: ${survive}}`;
  const { exitCode, folder } = await run<CapacityResult>("capacity", text, "--plan", "2.5");
  const written = readdirSync(join(folder, "out")).filter((file) => file.endsWith(".yaml"));
  expect([exitCode, written]).toEqual([code, [name]]);
});

test("A scale that the file states is kept.", async () => {
  const text = `traffic: {page: {background: [{rate: 2k/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 100, cores: 1, threads: 20, does: [logic: 10ms]}}
budgets: [${FAST}]`;
  const flagsWith = async (...more: string[]) =>
    (await run<CapacityResult>("capacity", text, "--vary", "traffic.load=1..1.1", "--runs", "10", ...more))
      .json.tested.plan.flags;
  expect(await flagsWith()).toContain("--scale");
  expect(await flagsWith("--set", "run.scale=1/1")).not.toContain("--scale");
});

test("The gate passes with the accepted risk that it suggests, even if the loss grows without a repair.", async () => {
  const text = `${PAGES}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, queue: 10000, does: [logic: 60ms]}}
budgets: [${FAST}]
failures:
  survive: [server/web/down]
  within: 30s`;
  const { exitCode, json } = await run<CheckReport>("check", text);
  expect(exitCode).toBe(1);
  const [line] = json.scenarios[0]?.failures?.verdicts.flatMap(acceptLines) ?? [];
  expect(await exitOfCheck(`${text}\n  accept:\n    ${line}`)).toBe(0);
});

test("A limit without the faults is proven without them in the whole fitted range.", async () => {
  const text = `${fitted(FAST)}\nfaults: [{kind: grayService, service: web, silent: 100%, at: 10s, for: 10s}]`;
  const { json } = await run<CapacityResult>("capacity", text, "--vary", "traffic.load=0.5..2:0.5");
  expect(json).toMatchObject({ system: { withoutFaults: ["fast"] }, proven: { at: { number: 1 } } });
});
