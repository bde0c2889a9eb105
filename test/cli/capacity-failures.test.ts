import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findLimit } from "../../src/analysis/capacity/find-limit.ts";
import { givenRange, loadsBetween } from "../../src/analysis/capacity/load-range.ts";
import { main } from "../../src/cli/main.ts";
import { capacityAnswer } from "../../src/findings/capacity/capacity-answer.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { caseResultOf } from "../../src/result/capacity/order.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { optionsOf, overridesInCommand } from "../../src/result/text/command-text.ts";
import { limitsOf } from "../../src/scenario/budgets/limits-of.ts";
import { shopTrials } from "../analysis/capacity/order/order-of.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** Each server carries 25 requests a second. Its long queue hides an overload in a short run. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 50s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 50s, rate: 80/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, cores: 1, threads: 10, queue: 1000, does: [logic: 40ms]}}
budgets: [{id: up, figure: availability, min: 97%}]
`;

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-failures-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function search(name: string, text: string, ...words: string[]) {
  const file = join(folder, `${name}.yaml`);
  const out = join(folder, name);
  writeFileSync(file, text);
  const terminal = fakeTerminal();
  const code = await main(
    ["capacity", file, "--quiet", "--workers", "1", "--json", "--out", out, ...words],
    terminal,
  );
  const found = capacityResultSchema.parse(JSON.parse(terminal.printed.stdout));
  return { code, file, found, page: readFileSync(join(out, "report.html"), "utf8") };
}

test("Each failure that must be survived has its limit, which overloads no server, and its command repeats it.", async () => {
  const { code, file, found, page } = await search(
    "survive",
    `${SHOP.replace("queue: 1000", "queue: 1000, health: {every: 5s}")}failures: {survive: [server/web/down, service/web/down]}`,
  );
  const [server, service] = found.afterFailures ?? [];
  expect(80 * (server?.met?.load ?? 0)).toBeGreaterThan(0.84 * 75);
  expect(80 * (server?.met?.load ?? 0)).toBeLessThan(75);
  expect(service).toMatchObject({ met: null, missed: { load: 0.5 } });
  expect([code, capacityAnswer(found).tone]).toEqual([0, "warn"]);
  expect(/<ul class="risks">.*?<\/ul>/s.exec(page.replace(/\s/g, " "))?.[0]).toContain(
    server?.label.slice(1),
  );
  for (const { command, met } of found.afterFailures ?? []) {
    const words = [
      ...overridesInCommand(command).flatMap((set) => ["--set", set]),
      ...optionsOf(command, ["scale", "from", "to", "seed"]).flatMap((option) => option.split(" ")),
    ];
    await main(
      ["run", file, "--quiet", "--no-report", "--no-why", "--out", join(folder, "run"), ...words],
      fakeTerminal(),
    );
    const { goals } = decodeResult(readFileSync(join(folder, "run", "result.json"), "utf8"));
    expect(goals).toMatchObject([{ isKept: met !== null }]);
  }
});

test("A failure for which --runs leaves no runs has no limit.", async () => {
  const { found } = await search("few", `${SHOP}failures: {survive: [server/web/down]}`, "--runs", "10");
  expect(found.afterFailures).toMatchObject([{ met: null, unknown: "too few runs" }]);
});

test("A size is searched for the file's plan.", async () => {
  const { found } = await search(
    "plan",
    `${SHOP}plan: 2`,
    "--vary",
    "services.web.servers=4..12",
    "--runs",
    "20",
  );
  expect([found.system?.own.perSecond, found.limit?.at.number]).toEqual([160, 7]);
  const again = await search(
    "plan",
    `${SHOP}plan: 2`,
    "--vary",
    "services.web.servers=4..12",
    "--runs",
    "20",
    ...found.tested.plan.flags,
  );
  expect(again.found.limit).toEqual(found.limit);
});

test("A plan between the proven load and the missed one is checked, too.", async () => {
  const trials = shopTrials([]);
  const limits = limitsOf(trials.scenarioAt([]));
  const limitFor = async (load: number) => {
    const searching = {
      trials,
      limits,
      runsMax: 39,
      spareRuns: 120,
      flags: [],
      command: "",
      plan: () => load,
    };
    const known = await givenRange(loadsBetween(1, 3), searching);
    await known.tested.test([3], 1);
    const guess = { good: 1, bad: 3, window: {} };
    return findLimit("traffic.load", known.range, searching, undefined, { ...known, guess });
  };
  // Two servers carry 1.67 times today's traffic.
  expect(await limitFor(1.3)).toMatchObject({ proven: { at: { number: 1.3 } } });
  expect(await limitFor(2.5)).toMatchObject({
    proven: { at: { number: 1 } },
    limit: { high: { number: 2.5 } },
  });
});

test("The limit of a steady system is below the load that fills it.", async () => {
  const text = SHOP.replaceAll("50s", "4min").replace(
    "cores: 1, threads: 10, queue: 1000",
    "cores: 8, threads: 10",
  );
  const { found } = await search("steady", text.replace("97%", "99%"));
  // Four servers with eight cores carry 800 requests a second.
  expect(80 * (found.proven?.at.number ?? 0)).toBeGreaterThan(0.8 * 800);
  expect(80 * (found.proven?.at.number ?? 0)).toBeLessThan(0.95 * 800);
  expect(80 * (found.missed?.number ?? 0)).toBeGreaterThan(800);
});

test("A slightly too coarse --scale is refined. A far too coarse one proves no limit, and a purchase is checked at a finer one.", async () => {
  const near = await search("near", SHOP, "--scale", "1/10", "--runs", "10");
  expect(near.found.tested.plan.flags).toEqual(["--scale", "1/8"]);
  const { found } = await search("far", SHOP.replace("97%", "80%"), "--scale", "1/40", "--plan", "2");
  const planned = caseResultOf(found.order?.choices[found.order.recommended ?? 0], "planned");
  expect([found.proven, planned?.verdict]).toEqual([null, "met"]);
  expect(Number(planned?.command.match(/--scale 1\/(\d+)/)?.[1])).toBeLessThan(20);
});

test("With long runs, only the proof has many seeds, and it lies just below the known limit.", async () => {
  // 40 threads that a request holds for 20 ms, without a queue, lose 3 % of 1,620 requests a second (Erlang B).
  const text = SHOP.replaceAll("50s", "100s").replace(
    /services: .*/,
    "services: {web: {servers: 1, threads: 40, queue: 0, does: [wait: 20ms]}}",
  );
  const { found } = await search("long", text);
  expect(80 * (found.proven?.at.number ?? 0)).toBeGreaterThan(0.92 * 1620);
  expect(80 * (found.proven?.at.number ?? 0)).toBeLessThan(1620);
  expect(80 * (found.limit?.high.number ?? 0)).toBeGreaterThan(1620);
  expect(found.tested.points.flatMap(({ runs }) => (runs.length > 3 ? runs.length : []))).toEqual([
    found.proven?.seeds,
  ]);
});
