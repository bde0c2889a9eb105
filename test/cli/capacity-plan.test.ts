import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { plannedLoad } from "../../src/scenario/parts/plan.ts";
import { passes } from "../analysis/capacity/order/repeat.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s, scale: 1/1}
client: {retries: 0}
regions: [{id: eu, name: Europe, users: 100%, campuses: [eu-1, eu-2]}]
traffic: {page: {background: [{from: 0s, to: 20s, rate: 100/s}]}}
words: {page: pages, web: web servers}
requests: {page: {does: [call: web]}}
services: {web: {servers: 10, threads: 4, queue: 0, does: [wait: 250ms]}}
budgets: [{id: answered, figure: availability, min: 98%}]
`;

let folder = "";
let file = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-plan-"));
  file = join(folder, "shop.yaml");
  writeFileSync(file, SHOP);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function hongbao(command: string, ...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main([command, file, "--quiet", ...words], terminal);
  return { code, ...terminal.printed };
}

const search = async (...words: string[]) => {
  const out = join(folder, words.join("-").replaceAll("/", "") || "none");
  const terminal = fakeTerminal();
  // Each update of the progress is due.
  terminal.now = () => (terminal.nowMs += 10_000);
  const code = await main(
    ["capacity", file, "--workers", "1", "--runs", "24", "--out", out, ...words],
    terminal,
  );
  const found = { code, ...terminal.printed };
  const { system, limit, order, runs } = capacityResultSchema.parse(
    JSON.parse(readFileSync(join(out, "capacity.json"), "utf8")),
  );
  if (system === undefined || limit === null) throw new Error(found.stdout);
  const stored = new Set(readdirSync(join(out, "runs")).map((name) => name.split(".")[0]));
  expect(runs + (order?.runs ?? 0), "the reported number of runs").toBe(stored.size);
  return { ...found, order, system, limit, page: readFileSync(join(out, "report.html"), "utf8") };
};

test("If the system cannot handle the planned load, the answer names a size that can, with other seeds, too.", async () => {
  const { stdout, stderr, system, limit, page, order } = await search(
    "--plan",
    "200/s",
    "--set",
    "costs.serviceServer=50 EUR/month",
  );
  expect(limit.at.number).toBeLessThan(1.6);
  expect(system).toMatchObject({ own: { load: 1, perSecond: 100 }, plan: { load: 2, perSecond: 200 } });
  expect(system.parts[0]).toMatchObject({ name: "web servers", size: { count: 10, each: 50 } });
  const { larger } = system;
  const count = larger?.to[0]?.count ?? 0;
  expect(larger).toMatchObject({ load: 2, holds: true, cost: 50 * (count - 10) });
  expect(system.lost).toMatchObject({ campus: "eu-1", load: 2, holds: false });
  const { items: [item] = [], cells = [], sets: sizes = [] } = order?.choices[order.recommended ?? -1] ?? {};
  expect(item?.to).toBeGreaterThan(count);
  for (const text of [stdout, page])
    expect(text.replace(/\s/g, " ")).toMatch(new RegExp(`Web servers.{0,40}10 → ${item?.to}`));
  expect(page.match(/(?<=<tr class="good"><th scope="row"><b>)./g)).toEqual(["C"]);
  expect(cells.map(({ verdict }) => verdict)).toEqual(["met", "met", "missed"]);
  for (const { command, verdict } of cells) expect(await passes(command), command).toBe(verdict === "met");
  expect(page).not.toMatch(/<script/);
  const parts = stderr.split(String(sizes[0]));
  const [before = "", after = ""] = [parts[0], parts.at(-1)];
  const stagesIn = (text: string) => new Set(text.match(/^.+?(?=: \d+ runs? so far)/gm));
  expect(
    [stagesIn(before).size, stagesIn(after).size > 1],
    "the stages before and after the recommendation",
  ).toEqual([1, true]);

  const overrides = [...sizes, "traffic.load=2"].flatMap((set) => ["--set", set]);
  const out = join(folder, "larger");
  await hongbao("run", "--seed", "another", "--no-report", "--out", out, ...overrides);
  const { goals } = decodeResult(readFileSync(join(out, "result.json"), "utf8"));
  expect(goals?.map(({ isKept }) => isKept)).toEqual([true]);
});

test("Without a plan and prices, the answer names the maximum request rate and the first bottleneck.", async () => {
  const { stdout, system } = await search();
  expect(stdout).toMatch(/\n\nToday’s system may handle \d+ requests\/s; today’s peak is 100\./);
  expect(stdout).toMatch(/Web servers +10 → 1\d/);
  expect(stdout).toMatch(/\nBottleneck +Web servers/);
  expect(system).toMatchObject({ plan: null, bill: null, larger: { holds: true } });
  // Half of the servers are in each data centre.
  expect(system.lost).toMatchObject({ load: 1, holds: false });
  expect(system.lost?.answered).toBeLessThan(0.95);
});

test("The search uses the scenario's plan; an invalid plan exits with 2 and its position.", async () => {
  const scenario = (plan: string) => scenarioOf(`${SHOP}plan: ${plan}\n`);
  expect(scenario("1.5").plan).toBe("1.5");
  expect(plannedLoad(scenario("300/s").plan ?? "")?.({ load: 2, perSecond: 200 })).toBe(3);
  writeFileSync(join(folder, "much.yaml"), `${SHOP}plan: much\n`);
  const terminal = fakeTerminal();
  expect(await main(["validate", join(folder, "much.yaml")], terminal)).toBe(2);
  expect(terminal.printed.stderr + terminal.printed.stdout).toMatch(
    /much\.yaml:\d+:7: plan: found "?much"?, expected a factor for today's traffic/,
  );
  const { code, stderr } = await hongbao("capacity", "--plan", "much");
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: expect.stringMatching(/--plan: found "much", expected /),
  });
});
