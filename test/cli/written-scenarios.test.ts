import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { askedSchema } from "../../src/result/ask/asked.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { hongbao, inSmallProject, save, textOf } from "./small-project.ts";

inSmallProject();

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 8/s}]}}
requests: {page: {does: [call: web]}}
services:
  # Ask before you change this.
  web: {servers: 1, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 100ms]}
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 500ms}]
plan: 1.5
`;

const OPTIONS = "--workers 1 --quiet --out out";
const scenariosIn = (folder: string) => readdirSync(folder).filter((name) => name.endsWith(".yaml"));

/** The words of a printed command. */
const printed = (stdout: string, verb: string): string =>
  new RegExp(`hongbao (${verb} .*)`).exec(stdout)?.[1] ?? "";

async function plan(options = "") {
  const output = await hongbao(`capacity shop.yaml ${OPTIONS} --runs 10 ${options}`.trim());
  return { ...output, ...capacityResultSchema.parse(JSON.parse(textOf("out/capacity.json"))) };
}

test("A plan writes the recommended and the surviving option, with the command's overrides but without the load.", async () => {
  save("shop.yaml", SHOP);
  const { order, written = [], stdout } = await plan("--set services.web.threads=30");
  const recommended = order?.choices[order.recommended ?? -1];
  const surviving = order?.choices.find(({ purposes }) => purposes.includes("survives"));
  const textWith = (option = recommended) =>
    SHOP.replace("servers: 1, threads: 20", `servers: ${option?.items[0]?.to}, threads: 30`);
  expect(written.map(({ file }) => textOf(`out/${file}`))).toEqual([textWith(), textWith(surviving)]);
  expect(textOf("shop.yaml")).toBe(SHOP);
  for (const { file } of written)
    expect([stdout, textOf("out/report.html")].every((text) => text.includes(file))).toBe(true);

  expect(printed(stdout, "check")).toBe("check out/shop-recommended.yaml --set traffic.load=1.5");
  expect(printed(stdout, "ask")).toBe("ask out/shop-survives.yaml failures --set traffic.load=1.5");
  const verdictsOf = async (command = "") => {
    const check = await hongbao(`${printed(command, "check")} --workers 1 --json`);
    // Only the names of the files differ.
    const withoutFiles = (key: string, value: unknown) =>
      ["place", "replay"].includes(key) ? undefined : value;
    return JSON.parse(check.stdout, withoutFiles).scenarios[0].verdicts;
  };
  const verdicts = await verdictsOf(stdout);
  expect(verdicts).toHaveLength(1);
  expect(verdicts).toEqual(await verdictsOf(recommended?.cells[0]?.command));
});

test("A stated scale and period are in the next commands of a plan, but not in its scenarios.", async () => {
  save("shop.yaml", SHOP);
  const { stdout } = await plan("--scale 1/1 --to 19s");
  for (const verb of ["check", "ask"]) expect(printed(stdout, verb)).toContain("--scale 1/1 --to 19s");
  expect(parse(textOf("out/shop-recommended.yaml")).run).toEqual(parse(SHOP).run);
});

test("A new plan deletes the scenarios of the earlier plan, but keeps an edited one, and takes another name.", async () => {
  save("shop.yaml", SHOP);
  await plan();
  save("out/shop-recommended.yaml", "# mine");
  const { written, stderr } = await plan();
  expect(written?.map(({ file }) => file)).toEqual(["shop-recommended-2.yaml", "shop-survives.yaml"]);
  expect(stderr).toContain("shop-recommended.yaml");

  const enough = await plan("--set plan=null");
  expect([enough.written, scenariosIn("out")]).toEqual([undefined, ["shop-recommended.yaml"]]);
  expect(textOf("out/shop-recommended.yaml")).toBe("# mine");
});

test("If a scenario cannot be written, the plan says so, and its commands have the purchase.", async () => {
  save("shop.yaml", SHOP);
  mkdirSync("out/.capacity-scenarios.json", { recursive: true });
  const { written, stdout, stderr } = await plan();
  expect([written, scenariosIn("out")]).toEqual([undefined, []]);
  expect(stderr).toContain("shop-recommended.yaml was not written");
  expect(printed(stdout, "check")).toMatch(/^check shop.yaml .*--set services.web.servers=/);
});

async function survey(command: string) {
  const output = await hongbao(`${command} ${OPTIONS} --only server/web/down`);
  return { ...output, ...askedSchema.parse(JSON.parse(textOf("out/failures.json"))) };
}

test("A survey writes its combined changes, and a second survey in the same folder keeps the file that it reads.", async () => {
  save("shop.yaml", SHOP);
  const first = await survey("ask shop.yaml failures --set services.web.servers=2 --set traffic.load=1.5");
  const text = textOf("out/shop-fixed.yaml");
  expect(parse(text).services.web.servers).toBeGreaterThan(2);
  expect(parse(text).traffic.load).toBeUndefined();
  expect(textOf("out/failures.html")).toContain("shop-fixed.yaml");
  expect(printed(first.stdout, "ask")).toBe("ask out/shop-fixed.yaml failures --set traffic.load=1.5");

  const second = await survey(printed(first.stdout, "ask"));
  expect([second.failures?.fixes, second.written]).toEqual([undefined, undefined]);
  expect(textOf("out/shop-fixed.yaml")).toBe(text);
});

test("A survey without changes deletes the scenario of the survey that it replaces.", async () => {
  save("shop.yaml", SHOP);
  await survey("ask shop.yaml failures --set services.web.servers=2 --set traffic.load=1.5");
  expect(existsSync("out/shop-fixed.yaml")).toBe(true);
  await survey("ask shop.yaml failures --set services.web.servers=2 --set traffic.load=1.5 --no-why");
  expect(scenariosIn("out")).toEqual([]);
});
