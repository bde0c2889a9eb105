import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import type { Figure } from "../../src/result/figures/figure.ts";
import { unsettledIn } from "../../src/result/figures/unsettled.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-withheld-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** It keeps two cores busy. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 4, cores: 2, threads: 20, does: [logic: 100ms]}}`;
const UP = "budgets: [{id: up, figure: availability, min: 70%}]";

async function hongbao(command: string, lines: readonly string[], ...flags: string[]) {
  const file = join(folder, "shop.yaml");
  writeFileSync(file, [SHOP, ...lines].join("\n"));
  const terminal = fakeTerminal();
  const code = await main([...command.split(" "), file, "--workers", "1", ...flags], terminal);
  return { code, stdout: terminal.printed.stdout };
}

describe.each([
  ["cluster: {cores: 8}", 0],
  ["cluster: {cores: 1}", 3],
  ["doubts: [unclear]", 3],
])("%s", (line, code) => {
  test("the failure gate passes only on clear input that fits its cluster", async () => {
    expect(await hongbao("check", [line, "failures: {contain: [server/web/down]}"])).toMatchObject({ code });
  });

  test("so does a limit on an increase", async () => {
    const lines = [line, "budgets: [{id: fast, figure: meanLatency, step: get, maxIncrease: 50%}]"];
    const baseline = join(mkdtempSync(join(folder, "baseline-")), "baseline.json");
    await hongbao("baseline write", lines, "--out", baseline);
    expect(await hongbao("baseline check", lines, "--baseline", baseline)).toMatchObject({ code });
  });

  test("so do the points of a sweep", async () => {
    const flags = [
      "--vary",
      "services.web.servers=4,5",
      "--seeds",
      "1",
      "--out",
      mkdtempSync(join(folder, "sweep-")),
    ];
    const { stdout } = await hongbao("sweep", [line, UP], ...flags);
    expect([/meets? all/.test(stdout), /unclear|cluster\.cores/.test(stdout)]).toEqual([
      code === 0,
      code !== 0,
    ]);
  });
});

test.each([
  [3.5, 3],
  [8, 0],
])("the gate counts the nodes of a lost data centre: %d cores give exit code %d", async (cores, code) => {
  const lines = [
    "regions: [{id: eu, users: 100%, campuses: [a, b]}]",
    `cluster: {cores: ${cores}}`,
    "failures: {survive: [campus]}",
    UP,
  ];
  expect(await hongbao("check", lines, "--set", "services.web.health.every=1s")).toMatchObject({ code });
});

test("one run that exceeds its cluster withholds the pass of all seeds", () => {
  const unsettled = { why: "full", endless: false, isOfCluster: true };
  expect(unsettledIn([{}, {}, { unsettled }] as Figure[])).toEqual(unsettled);
});

test("capacity stops at the cores of the nodes, says so once, and blames no budget", async () => {
  const out = join(folder, "capacity");
  const { stdout } = await hongbao("capacity", ["cluster: {cores: 4}", UP], "--out", out);
  const { proven, first, isGrowing } = JSON.parse(readFileSync(join(out, "capacity.json"), "utf8"));
  expect(proven.at.number).toBeGreaterThan(1.6);
  expect(proven.at.number).toBeLessThan(2);
  expect([first, isGrowing, stdout.match(/cluster\.cores/g)?.length]).toEqual([null, undefined, 1]);
  expect(stdout).not.toContain("was missed");
});

test.each([
  ["the load", []],
  ["a plan", ["--plan", "1.5"]],
  ["a size", ["--vary", "services.web.servers=3..4"]],
])("a search for %s is undecided on ambiguous input", async (_, flags) => {
  const out = ["--out", join(folder, "ambiguous")];
  expect(await hongbao("capacity", ["doubts: [unclear]", UP], ...flags, ...out)).toMatchObject({ code: 3 });
});

test("a search fails on ambiguous input if a metric is beyond its limit, as a check does", async () => {
  const lines = ["doubts: [unclear]", "budgets: [{id: fast, figure: meanLatency, step: get, max: 10ms}]"];
  const flags = ["--vary", "services.web.servers=3..4", "--out", join(folder, "ambiguous")];
  expect(await hongbao("capacity", lines, ...flags)).toMatchObject({ code: 1 });
  expect(await hongbao("check", lines)).toMatchObject({ code: 1 });
});

test.each([
  [2, true],
  [4, false],
])(
  "a search for servers, of which %d were measured, assumes that more fit: %s",
  async (measured, isAssumed) => {
    const out = join(folder, `measured-${measured}`);
    const flags = [
      "--vary",
      "services.web.servers=3..4",
      "--set",
      `services.web.measuredServers=${measured}`,
    ];
    await hongbao("capacity", [UP], ...flags, "--out", out);
    expect("assumes" in JSON.parse(readFileSync(join(out, "capacity.json"), "utf8"))).toBe(isAssumed);
  },
);

test("capacity blames no budget if the pods do not fit at any load", async () => {
  const flags = ["--set", "services.web.pod.request=1", "--out", join(folder, "full")];
  const { stdout } = await hongbao("capacity", ["cluster: {cores: 3}", UP], ...flags);
  expect(stdout).toContain("cluster.cores");
  expect(stdout).not.toContain("missed");
});
