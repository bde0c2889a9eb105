import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** Small systems without prices. What is full first, and at how many requests a second, follows from their numbers. */
const SYSTEMS: readonly [first: string, perSecond: number, next: string, text: string][] = [
  // 50 of 250 requests call cards, which takes 100 calls a second.
  [
    "external service cards",
    500,
    "rate limit of cards",
    `
traffic:
  browse: {background: [{from: 0s, to: 30s, rate: 200/s}]}
  buy: {background: [{from: 0s, to: 30s, rate: 50/s}]}
requests: {browse: {does: [call: shop/browse]}, buy: {does: [call: shop/buy]}}
services: {shop: {servers: 4, threads: 10, does: {browse: [wait: 20ms], buy: [wait: 20ms, call: cards]}}}
partners: {cards: {serviceTime: 50ms, limit: 100/s}}
budgets: [{id: fast, figure: latency, step: buy, max: 1s}]`,
  ],
  // 4 servers with 5 connections each, which a call holds for 50 ms.
  [
    "pool from app to store",
    400,
    "connections from each server of app to store",
    `
traffic: {page: {background: [{from: 0s, to: 30s, rate: 200/s}]}}
requests: {page: {does: [call: app]}}
services:
  app: {servers: 4, threads: 50, calls: {store: {pool: 5, whenFull: wait}}, does: [call: store]}
  store: {servers: 10, threads: 10, does: [wait: 50ms]}
budgets: [{id: fast, figure: latency, step: page, max: 500ms}]`,
  ],
  // While one of its two servers is lost, db does 100 calls of 10 ms a second, and web could do 150.
  [
    "service db",
    100,
    "servers of db",
    `
traffic: {read: {background: [{from: 0s, to: 30s, rate: 50/s}]}}
requests: {read: {does: [call: web]}}
services:
  web: {servers: 3, threads: 50, cores: 1, does: [logic: 20ms, call: db], calls: {db: {retries: 1, retryPause: 0s}}}
  db: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms]}
faults: [{kind: loseServers, service: db, servers: 1, at: 10s, for: 20s}]
budgets: [{id: fast, figure: latency, step: read, quantile: 90%, max: 700ms}]`,
  ],
  // 2 sets with 5 consumers each, which take 100 ms.
  [
    "queue mails",
    100,
    "consumers of mails in each set",
    `
sets: {count: 2}
traffic: {order: {background: [{from: 0s, to: 30s, rate: 60/s}]}}
requests: {order: {does: [write: 1, publish: mails]}}
queues: {mails: {consumers: 5, serviceTime: 100ms, allowedLag: 2s}}
budgets: [{id: soon, figure: lateRecords, of: mails, max: 1%}]`,
  ],
];

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-own-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each(SYSTEMS)(
  "%s is full first, at some %i requests a second: terminal, page and JSON say so, and the recommended size meets all budgets",
  async (first, perSecond, next, text) => {
    const file = join(folder, "system.yaml");
    const out = join(folder, first.replaceAll(" ", "-"));
    const head = "version: 1\nname: own\ndefaults: neutral\nclient: {retries: 0}\n";
    writeFileSync(file, `${head}run: {to: 30s, drain: 5s, scale: 1/1}${text}\n`);
    const terminal = fakeTerminal();
    const range = ["--vary", "traffic.load=0.5..3", "--runs", "28"];
    await main(["capacity", file, "--quiet", "--workers", "1", "--out", out, ...range], terminal);
    const said = terminal.printed.stdout.replace(/\s+/g, " ");
    const { system, limit, proven } = capacityResultSchema.parse(
      JSON.parse(readFileSync(join(out, "capacity.json"), "utf8")),
    );
    expect(system?.parts[0]?.name).toBe(first);
    const found = (limit?.at.number ?? 0) * (system?.own.perSecond ?? 0);
    expect(Math.abs(found / perSecond - 1)).toBeLessThan(0.08);
    const printedRate = Number(/handles? ([\d.]+) requests\/s/.exec(said)?.[1]);
    expect(
      printedRate / (system?.own.perSecond ?? 0) / ((proven?.at ?? limit?.low)?.number ?? 0),
    ).toBeCloseTo(1, 2);
    expect(said).toMatch(new RegExp(`OPTION B [^:]*${next} [^:]*→.* Bottleneck ${first}`, "i"));
    const page = readFileSync(join(out, "report.html"), "utf8").replace(/<[^>]*>/g, " ");
    expect(page.replace(/\s+/g, " ")).toMatch(
      new RegExp(`handles? ${printedRate} requests.* Bottleneck ${first}`, "i"),
    );

    const { sets = [], load = 0 } = system?.larger ?? {};
    const larger = [...sets, `traffic.load=${load}`].flatMap((set) => ["--set", set]);
    const ran = join(out, "larger");
    const words = ["run", file, "--quiet", "--no-report", "--seed", "another", "--out", ran, ...larger];
    await main(words, fakeTerminal());
    const { goals } = decodeResult(readFileSync(join(ran, "result.json"), "utf8"));
    expect(goals?.map(({ isKept }) => isKept)).toEqual([true]);
  },
);

test("The limit of closed clients is no rate, because more of them do not send as many more requests.", async () => {
  const file = join(folder, "closed.yaml");
  writeFileSync(
    file,
    `version: 1
name: load test
defaults: neutral
run: {to: 20s, scale: 1/1}
traffic: {job: {closed: {clients: 10, think: 100ms}}}
requests: {job: {does: [call: db]}}
services: {db: {threads: 100, cores: 1, does: [logic: 10ms]}}
budgets: [{id: fast, figure: latency, step: job, quantile: 90%, max: 200ms}]
`,
  );
  const terminal = fakeTerminal();
  await main(["capacity", file, "--quiet", "--workers", "1", "--out", join(folder, "closed")], terminal);
  expect(terminal.printed.stdout).toMatch(/All budgets are met up to [\d.]+ times the scenario’s traffic\./);
  expect(terminal.printed.stdout.split("All budgets")[1]).not.toContain("requests/s");
});
