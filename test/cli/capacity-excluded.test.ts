import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { mixResultSchema } from "../../src/result/capacity/mix-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-excluded-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Searches with the same name share their stored runs. */
async function search(name: string, text: string, ...ranges: string[]) {
  const file = join(folder, `${name}.yaml`);
  writeFileSync(file, text);
  const terminal = fakeTerminal();
  const flags = ["--quiet", "--workers", "1", "--json", "--out", join(folder, name)];
  const code = await main(
    ["capacity", file, ...flags, ...ranges.flatMap((range) => ["--vary", range])],
    terminal,
  );
  return { code, json: JSON.parse(terminal.printed.stdout) as unknown };
}

/** The traffic keeps 1.2 servers busy. So two are enough, and three survive the loss of one. */
const GATED = `version: 1
name: portal
defaults: neutral
run: {to: 30s, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 6/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, cores: 1, threads: 20, health: {every: 1s, failures: 1}, does: [logic: 200ms, call: api]}
  api: {servers: 1, threads: 5, does: [logic: 1ms]}
budgets: [{id: up, figure: availability, min: 95%}]
failures: {survive: [server/web/down], within: 10s}
costs: {serviceServer: 120 EUR/month}
`;
const BY_GATE = { cause: "gate", names: ["server/web/down"] };

test("The smallest size passes the file's failure gate.", async () => {
  const { code, json } = await search("gate", GATED, "services.web.servers=2..3");
  expect(capacityResultSchema.parse(json)).toMatchObject({
    proven: { at: { number: 3 } },
    excluded: [{ ...BY_GATE, point: 0 }],
  });
  expect(code).toBe(0);
});

test("A search fails if every size that meets the budgets fails the gate.", async () => {
  const { code, json } = await search("gate", GATED, "services.web.servers=1..2");
  expect(capacityResultSchema.parse(json)).toMatchObject({ status: "none holds", excluded: [BY_GATE] });
  expect(code).toBe(1);
});

test("The cheapest mix passes the file's failure gate.", async () => {
  const { json } = await search("gate", GATED, "services.web.servers=2..3", "services.api.servers=1..2");
  const { mixes, cheapest, proven } = mixResultSchema.parse(json);
  expect(mixes[cheapest ?? -1]?.values).toEqual(["3", "1"]);
  // These runs are too short for the ten seeds of the search, so this needs the further seeds of the whole check.
  expect(proven?.mix).toBe(cheapest);
});
