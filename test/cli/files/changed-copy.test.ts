import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import iconv from "iconv-lite";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { changedCopy } from "../../../src/cli/files/changed-copy.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { inSmallProject, MEASURED, save } from "../small-project.ts";

inSmallProject();

const SHOP = `# Our shop.
version: 1
name: shop
defaults: neutral
run: {to: 30s}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers:   2   # since May
    threads: 20
    does: [logic: 20ms, call: api]
  api: {servers: {a: 1, b: 1}, threads: 20, does: [logic: 5ms]}
budgets:
  - {id: up, figure: availability, min: 99%}
`;

const TARGET = "reports/plan/copy.yaml";

function scenarioOf(file: string, set: readonly string[] = []) {
  const loaded = loadScenario({ file }, { set });
  expect(loaded.ok ? [] : loaded.problems).toEqual([]);
  return loaded.ok && loaded.scenario;
}

/** Writes the copy, and returns its text. It must load from its folder as the original does with the overrides. */
function copyOf(file: string, set: readonly string[], target = TARGET): string {
  save(target, "");
  writeFileSync(target, changedCopy({ file }, set, target));
  expect(scenarioOf(target)).toEqual(scenarioOf(file, set));
  return readFileSync(target, "utf8");
}

test("A copy differs from its original only in the changed values, in block and in flow style.", () => {
  save("shop.yaml", SHOP);
  expect(copyOf("shop.yaml", ["services.web.servers=5", "services.api.servers.b=3"])).toBe(
    SHOP.replace("  2 ", "  5 ").replace("b: 1", "b: 3"),
  );
});

test.each([
  ["a region replaces its data centres", "services.api.servers.eu=4"],
  ["a place replaces a total", "services.web.servers.a=4"],
  ["a text keeps its zeros", "run.seed=007"],
  ["a distribution gets another kind", "access.serviceTime.constant=2ms"],
  ["a default distribution keeps its other values", "carriers.access.4g.rtt.lognormal.mean=70ms"],
  ["a default list keeps its other elements", "carriers.entries.mobile.name=Cellular"],
  ["null removes an element", "services.web.does.1=null"],
  ["null removes a key", "budgets=null"],
  ["a budget gets another spelling", "budgets.up.min=95%"],
  ["other defaults are chosen", "defaults=gala"],
])("An override means the same in a copy as in --set: %s.", (_, override) => {
  save("shop.yaml", SHOP);
  save("variant.yaml", "version: 1\nextends: shop.yaml\n");
  copyOf("shop.yaml", [override]);
  copyOf("variant.yaml", [override]);
});

test("A value that equals its default is written, because a stated scale is not chosen anew.", () => {
  save("shop.yaml", SHOP);
  expect(parse(copyOf("shop.yaml", ["run.scale=1/1"])).run).toEqual({ to: "30s", scale: "1/1" });
});

test.each(["web", "api"])("Of two services that share values by an alias, only %s changes.", (name) => {
  const services = `services:\n  web: &usual {servers: 2, threads: 20, does: [logic: 5ms]}\n  api: *usual\n  mail: {<<: *usual, cores: 2}\n`;
  save("shop.yaml", SHOP.replace(/services:.*(?=budgets)/s, services));
  copyOf("shop.yaml", [`services.${name}.servers=3`, "services.mail.servers=4"]);
});

const WITH_DATA = SHOP.replace("{background: [{rate: 10/s}]}", "{file: data/rates.csv}")
  .replace("{to: 30s}", '{from: "2026-01-01 09:00", to: 30s}')
  .replace("logic: 20ms", "logic: {file: data/times.txt}");

function saveWithData(): void {
  save("systems/shop.yaml", WITH_DATA);
  save("systems/data/rates.csv", MEASURED);
  save("systems/data/times.txt", "10ms\n20ms\n");
}

test.each(["systems/shop.yaml", "absolute"])("The measured files of %s are found from the copy.", (file) => {
  saveWithData();
  const original = file === "absolute" ? resolve("systems/shop.yaml") : file;
  expect(copyOf(original, [])).toBe(WITH_DATA.replaceAll("data/", "../../systems/data/"));
});

test("A copy extends the same file, and finds the measured files of an inherited list and of --set.", () => {
  saveWithData();
  save("faster.txt", "1ms\n");
  save("systems/variants/sale.yaml", "version: 1\nextends: ../shop.yaml\n");
  const set = ["services.web.does.1=null", "services.api.does.0.logic={file: faster.txt}"];
  const copy = copyOf("systems/variants/sale.yaml", set);
  expect(parse(copy)).toMatchObject({
    extends: "../../systems/shop.yaml",
    services: {
      web: { does: [{ logic: { file: "../../systems/data/times.txt" } }] },
      api: { does: [{ logic: { file: "../../faster.txt" } }] },
    },
  });
});

test.each(["mine.yaml", "spring-festival-2015.yaml"])(
  "%s extends an example by its name, as does its copy.",
  (file) => {
    const text = "version: 1\nextends: spring-festival-2015.yaml\n";
    save(file, text);
    expect(copyOf(file, ["sets.count=60"])).toBe(`${text}sets:\n  count: 60\n`);
  },
);

test.skipIf(process.platform === "win32")("A copy in a linked folder loads by either path.", () => {
  save("variant.yaml", "version: 1\nextends: shop.yaml\n");
  mkdirSync("far/away", { recursive: true });
  symlinkSync("far/away", "reports");
  copyOf("variant.yaml", ["services.web.servers=3"]);
  expect(scenarioOf("far/away/plan/copy.yaml")).toEqual(scenarioOf(TARGET));
});

test.each([
  ["utf-8", true],
  ["utf-16le", true],
  ["utf-8", false],
  ["utf-16be", true],
])("A copy keeps CRLF and the encoding %s (byte-order mark: %s).", (encoding, addBOM) => {
  const bytesOf = (text: string) => iconv.encode(text.replaceAll("\n", "\r\n"), encoding, { addBOM });
  const copy = changedCopy({ text: bytesOf(SHOP), name: "<stdin>" }, ["services.web.cores=8"], TARGET);
  expect(copy).toEqual(bytesOf(SHOP.replace("call: api]\n", "call: api]\n    cores: 8\n")));
});

test("The copy of a JSON file is JSON.", () => {
  save("shop.json", JSON.stringify(parse(SHOP), null, 2));
  const copy = copyOf("shop.json", ["services.web.health={every: 2s}"], "reports/copy.json");
  expect(JSON.parse(copy).services.web.health).toEqual({ every: "2s" });
});

test("A copy has the text that was simulated, even if the file was edited since.", () => {
  save("shop.yaml", SHOP);
  const input = { file: "shop.yaml", filesRead: new FilesRead() };
  loadScenario(input);
  save("shop.yaml", "broken");
  expect(String(changedCopy(input, [], TARGET))).toBe(SHOP);
});

test("A copy that would be read as another scenario is refused.", () => {
  save("mine.yaml", "version: 1\nextends: spring-festival-2015.yaml\n");
  save("reports/plan/spring-festival-2015.yaml", SHOP);
  expect(() => changedCopy({ file: "mine.yaml" }, [], TARGET)).toThrow("same scenario");
});
