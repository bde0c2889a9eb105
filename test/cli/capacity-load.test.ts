import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-load-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function search(name: string, services: string, rate = "50/s", load = 1) {
  const file = join(folder, `${name}.yaml`);
  const out = join(folder, name);
  writeFileSync(
    file,
    `version: 1
name: ${name}
defaults: neutral
run: {to: 10s, drain: 2s, scale: 1/1}
client: {retries: 0}
traffic: {load: ${load}, ask: {background: [{from: 0s, to: 10s, rate: ${rate}}]}}
requests: {ask: {does: [call: web]}}
services: ${services}
budgets: [{id: answered, figure: availability, min: 95%}]
`,
  );
  const terminal = fakeTerminal();
  const code = await main(["capacity", file, "--quiet", "--workers", "1", "--out", out], terminal);
  const found = capacityResultSchema.parse(JSON.parse(readFileSync(join(out, "capacity.json"), "utf8")));
  return { code, stdout: terminal.printed.stdout.replace(/\s+/g, " "), found };
}

test("Without a limit in the file, the load is doubled up to 100 times today's, and the missing limits are named.", async () => {
  const { code, stdout, found } = await search("endless", "{web: {threads: none, does: [wait: 20ms]}}");
  expect(code).toBe(3);
  expect(found).toMatchObject({ status: "all hold", to: { number: 100 } });
  expect(found.system?.unlimited).toEqual([{ name: "web", limits: ["cores", "threads"] }]);
  expect(stdout).toMatch(/^No limit found up to 5,000 requests\/s; .* neither cores nor threads of web\./);
});

test("The search begins at the file's own load, however small it is, and finds a limit far beyond it.", async () => {
  // 4 threads that a request holds for 20 ms answer 200 requests a second; 95 % are answered at slightly more, without a queue at less.
  const { found } = await search(
    "small",
    "{web: {threads: 4, queue: 50, does: [wait: 20ms]}}",
    "50k/s",
    0.0002,
  );
  expect(found.values?.includes(0.0002)).toBe(true);
  const perSecond = 50_000 * (found.limit?.at.number ?? 0);
  expect(perSecond).toBeGreaterThan(190);
  expect(perSecond).toBeLessThan(240);
});

test("No more servers are recommended than a database has connections for; without that limit, the answer says what it assumes.", async () => {
  const services = (limit: string) =>
    `{web: {servers: 5, threads: 5, queue: 0, does: [wait: 80ms, call: db], calls: {db: {pool: 30, whenFull: wait}}}, db: {threads: none, ${limit} does: [wait: 20ms]}}`;
  const limited = await search("limited", services("maxConnections: 200,"), "300/s");
  const [web] = limited.found.system?.parts ?? [];
  expect(web).toMatchObject({ name: "service web", size: { count: 5, most: { count: 6 } } });
  expect(limited.found.system?.larger).toBeNull();
  expect(limited.found.assumes).toBeUndefined();
  const open = await search("open", services(""), "300/s");
  const servers = open.found.system?.larger?.to[0]?.count ?? 0;
  expect(servers).toBeGreaterThan(6);
  expect(open.found.assumes).toContain(`db accepts ${30 * servers} connections`);
});
