import { spawnSync } from "node:child_process";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { RUN_TABLE_FILES } from "../../../src/result/csv/table-files.ts";
import { ROOT } from "../../house/sources.ts";
import { IS_UNIX } from "../../platform.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { hongbao, inSmallProject, LAB, MEASURED, SHOP, save, textOf } from "../small-project.ts";

inSmallProject();

const RUN = "run shop.yaml --no-why --no-what-if";
const CAPACITY = "capacity shop.yaml --vary services.web.servers=1..2 --workers 1";
const SWEEP = "sweep shop.yaml --vary services.web.servers=1,2 --seeds 1 --workers 1";
const SURVEY = "ask shop.yaml failures --only server --no-why --workers 1";
const WHY = "ask shop.yaml why --workers 1";
const TARGETS = "--workers 1 --junit out/ --html out/ --markdown out/";

const filesIn = (folder: string) => readdirSync(folder).filter((name) => /^\w.*\./.test(name));

test.each([
  `${RUN} --measured m.csv --out out --markdown out/`,
  "run lab.yaml --out out --requests out/",
  "report r --measured m.csv --no-what-if --out out/",
  "report --compare r r --no-what-if --out out/",
  `check shop.yaml ${TARGETS}`,
  `compare shop.yaml shop.yaml ${TARGETS}`,
  "baseline write shop.yaml --workers 1 --out out/",
  "trace shop.yaml --perfetto out/",
  ...[CAPACITY, SWEEP, SURVEY, WHY].map((line) => `${line} --out out`),
])("a command replaces its own files, and refuses to start if one is the user's: %s", async (line) => {
  save("lab.yaml", LAB);
  save("m.csv", MEASURED);
  if (line.startsWith("report")) await hongbao(`${RUN} --no-report --out r`);
  save("out/mine.csv", "a,b\n");
  const { code } = await hongbao(line);
  expect([0, 3]).toContain(code);
  expect(await hongbao(line)).toMatchObject({ code });
  const outputs = filesIn("out").filter((name) => name !== "mine.csv");
  expect(outputs).not.toEqual([]);
  for (const name of outputs) {
    rmSync("out", { recursive: true });
    save(`out/${name}`, "name,owner\n");
    expect(await hongbao(line), name).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(name) });
    expect(textOf(`out/${name}`)).toBe("name,owner\n");
  }
});

test.each([
  [CAPACITY, RUN, 2],
  [RUN, CAPACITY, 2],
  [CAPACITY, SWEEP, 2],
  [RUN, WHY, 2],
  [WHY, RUN, 2],
  [CAPACITY, SURVEY, 0],
  [CAPACITY, `${RUN} --no-report`, 0],
])("the page of `%s` stays if `%s` gets its folder", async (first, second, code) => {
  await hongbao(`${first} --out out`);
  const page = textOf("out/report.html");
  expect([(await hongbao(`${second} --out out`)).code, textOf("out/report.html") === page]).toEqual([
    code,
    true,
  ]);
});

test.each(["night.yaml --scale 1/50000 --attempts", "start/web-shop.yaml"])(
  "all tables of a run are known before it starts, and recognised afterwards: %s",
  async (example) => {
    const line = `run ${join(ROOT, "scenarios", example)} --no-why --no-report --out out`;
    await hongbao(line);
    expect(filesIn("out").filter((name) => !RUN_TABLE_FILES.includes(name))).toEqual(["result.json"]);
    expect((await hongbao(line)).stderr).not.toContain("cannot write");
  },
);

test("a file that the user names is replaced", async () => {
  save("notes.md", "# Notes\n");
  expect((await hongbao("check shop.yaml --workers 1 --markdown=notes.md")).code).toBe(0);
  expect(textOf("notes.md")).toContain("shop.yaml");
});

test("the default baseline is renewed only by its own scenario, unless the user names the file", async () => {
  const write = async (words: string) =>
    (await hongbao(`baseline write ${words} --seeds 5 --workers 1`)).code;
  save("variant.yaml", "version: 1\nextends: shop.yaml\n");
  await write("shop.yaml");
  const baseline = textOf("baseline.json");
  expect([await write("variant.yaml"), textOf("baseline.json")]).toEqual([2, baseline]);
  save("shop.yaml", SHOP.replace("name: shop", "name: store"));
  expect(await write("./shop.yaml")).toBe(0);
  expect(await write("variant.yaml --out baseline.json")).toBe(0);

  // Baselines of earlier versions name no file.
  save("baseline.json", baseline.replace(/"file": ?"shop.yaml",/, ""));
  expect(await write("shop.yaml")).toBe(2);
  expect(await write("shop.yaml --set name=shop")).toBe(0);
});

test("the default folder keeps the result of another file with the same name, while that file exists", async () => {
  save("stage/shop.yaml", SHOP);
  const run = async (file: string) => (await hongbao(`run ${file} --no-why --no-report`)).code;
  expect([await run("stage/shop.yaml"), await run("./stage/shop.yaml"), await run("shop.yaml")]).toEqual([
    0, 0, 2,
  ]);
  rmSync("stage", { recursive: true });
  expect(await run("shop.yaml")).toBe(0);
});

test.each([
  ["met", SHOP],
  ["only a warning", SHOP.replace("max: 1s", "max: 1ms, severity: warn")],
])("earlier verdicts are gone before a check reads its scenario: %s", async (_, scenario) => {
  const options = "--workers 1 --junit j --html h --markdown m".split(" ");
  const texts = () => ["j", "h", "m"].map(textOf);
  save("shop.yaml", scenario);
  expect(await main(["check", "shop.yaml", ...options], fakeTerminal())).toBe(0);
  expect(texts().filter((text) => text.includes("fast"))).toHaveLength(3);

  let meanwhile = texts();
  const read = async () => {
    meanwhile = texts();
    return Buffer.from(scenario);
  };
  expect(
    await main(["check", "-", ...options], { ...fakeTerminal(), stdin: { isTerminal: false, read } }),
  ).toBe(0);
  expect(meanwhile.map((text) => text.includes("fast"))).toEqual([false, false, false]);
  expect(meanwhile[0]).toContain("<error");
  expect(texts().filter((text) => text.includes("fast"))).toHaveLength(3);
});

test.runIf(IS_UNIX)(
  "a check that cannot write a byte leaves no earlier pass, and keeps other files",
  async () => {
    const line = "check shop.yaml --workers 1 --junit j --html h --markdown m";
    expect((await hongbao(line)).code).toBe(0);
    save("mine", "my notes");
    // With this limit on the size of files, each write fails as on a full disk.
    const words = [process.execPath, join(ROOT, "bin/hongbao.js"), ...`${line} --markdown mine`.split(" ")];
    const { status } = spawnSync("sh", ["-c", 'ulimit -f 0 && exec "$@"', "sh", ...words]);
    expect([status, ...["j", "h", "m", "mine"].map(textOf)]).toEqual([2, "", "", "", "my notes"]);
  },
);

test.each([
  [CAPACITY, "capacity.json", "capacity plan", "report.html"],
  [SURVEY, "failures.json", "survey", "failures.html"],
  [SWEEP, "sweep.json", "sweep", "report.html"],
])("report names the kind and the page of what `%s` wrote", async (line, document, kind, page) => {
  await hongbao(`${line} --out out`);
  for (const path of ["out", `out/${document}`]) {
    const { code, stderr } = await hongbao(`report ${path}`);
    expect([code, stderr.includes(kind), stderr.includes(join("out", page))]).toEqual([2, true, true]);
  }
  rmSync(`out/${page}`);
  expect((await hongbao("report out")).stderr).not.toContain(page);
});
