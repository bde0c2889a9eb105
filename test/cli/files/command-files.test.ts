import { linkSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { IS_UNIX } from "../../platform.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { hongbao, inSmallProject, LAB, MEASURED, SHOP, save, textOf } from "../small-project.ts";

inSmallProject();

const RUN = "--no-why --no-what-if";
const TARGETS = "--junit out/j --html out/h --markdown out/m";

/** Words that begin with @ are inputs. The outputs are found by running the command, unless it needs more than these small files. */
const COMMANDS: [line: string, outputs?: string[]][] = [
  [`run @shop.yaml ${RUN} --beside @other.yaml --measured @m.csv --out out --markdown out/m`],
  ["run @lab.yaml --out out --requests out/r"],
  [`check @shop.yaml @other.yaml --workers 1 ${TARGETS}`],
  [`compare @shop.yaml @other.yaml --workers 1 ${TARGETS}`],
  ["baseline write @shop.yaml --workers 1 --out out/b"],
  [`baseline check @shop.yaml --baseline @baseline.json --workers 1 ${TARGETS}`],
  ["report @r/result.json --measured @m.csv --check @check.json --no-what-if --out out/page"],
  ["trace @shop.yaml --perfetto out/p"],
  ["sweep @shop.yaml --vary services.web.servers=1,2 --seeds 1 --workers 1 --out out"],
  ["capacity @shop.yaml --vary services.web.servers=1..2 --workers 1 --out out"],
  ["ask @shop.yaml why --workers 1 --out out"],
  ["ask @shop.yaml alerts @rules.yml --workers 1 --out out", ["alerts.json", "alerts.html"]],
  ["fit @shop.yaml @m.csv --workers 1 --out out", ["fit.html"]],
];

for (const [line, known] of COMMANDS)
  test(`each input with each output's name is refused before any work: ${line}`, async () => {
    save("other.yaml", SHOP);
    save("lab.yaml", LAB);
    save("m.csv", MEASURED);
    save("rules.yml", "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]\n");
    if (line.includes("@baseline")) await hongbao("baseline write shop.yaml --workers 1");
    if (line.startsWith("report")) {
      await hongbao("run shop.yaml --no-why --no-report --out r");
      save("check.json", (await hongbao("check shop.yaml --json --workers 1")).stdout);
    }
    if (known === undefined) {
      const { code, stderr } = await hongbao(line.replaceAll("@", ""));
      expect([0, 3], stderr).toContain(code);
    }
    const outputs = known ?? readdirSync("out").filter((name) => name !== "runs");
    expect(outputs).not.toEqual([]);
    for (const input of line.match(/(?<=@)\S+/g) ?? [])
      for (const output of outputs.map((name) => `out/${name}`)) {
        rmSync("out", { recursive: true, force: true });
        save(output, textOf(input));
        const ended = await hongbao(line.replace(`@${input}`, output).replaceAll("@", ""));
        expect(ended, `${input} as ${output}`).toEqual({
          code: 2,
          stdout: "",
          stderr: expect.stringContaining("an input"),
        });
        expect(textOf(output)).toBe(textOf(input));
      }
  });

test("a file that the scenario of --beside reads is an input, too", async () => {
  save("out/latency.csv", "10ms\n20ms\n");
  save("other.yaml", SHOP.replace("20ms", "{file: out/latency.csv}"));
  expect((await hongbao(`run shop.yaml ${RUN} --beside other.yaml --out out`)).stderr).toContain("an input");
  expect(readdirSync("out")).toEqual(["latency.csv"]);
});

test.runIf(IS_UNIX)("an input is recognised under any other name", async () => {
  await hongbao("baseline write shop.yaml --workers 1");
  const baseline = textOf("baseline.json");
  symlinkSync(".", "link");
  // As on a disk that ignores case, two names lead to one file without a symbolic link.
  linkSync("baseline.json", "second.json");
  for (const name of ["link/baseline.json", "second.json"]) {
    expect((await hongbao(`baseline check shop.yaml --workers 1 --markdown ${name}`)).code).toBe(2);
    expect(textOf(name)).toBe(baseline);
  }
  save("latency.csv", MEASURED);
  expect((await hongbao("run shop.yaml --measured latency.csv --out link")).stderr).toContain("an input");
});

test.each([
  "run shop.yaml --out out --markdown out/result.json",
  "run shop.yaml --out out --markdown out/latency.csv",
  "init .github/workflows/hongbao.yml --ci github",
])("two outputs may not share a file: %s", async (line) => {
  expect([(await hongbao(line)).code, readdirSync(".")]).toEqual([2, ["shop.yaml"]]);
});

test.each([
  [
    "check shop.yaml --workers 1 --html out/ --junit out/ --markdown out/",
    ["check.html", "check.md", "check.xml"],
  ],
  ["check absent.yaml --junit out/", ["check.xml"]],
  ["baseline write shop.yaml --workers 1 --out out/", ["baseline.json"]],
  ["report r --no-what-if --out out/", ["report.html"]],
  ["trace shop.yaml --perfetto out/", ["trace.json"]],
  ["run lab.yaml --no-report --requests out/", ["requests.csv"]],
  ["init out/", ["scenario.yaml"]],
])("an output path that ends in a slash is a folder: %s", async (line, names) => {
  save("lab.yaml", LAB);
  if (line.startsWith("report")) await hongbao("run shop.yaml --no-why --no-report --out r");
  await hongbao(line);
  expect(readdirSync("out").sort()).toEqual(names);
});

test("a JUnit case has the line of its budget only on GitHub, because strict readers refuse it", async () => {
  const placeWith = async (env: Record<string, string>) => {
    await hongbao("check shop.yaml --workers 1 --junit check.xml", env);
    return / file="(.*?)" line="(\d+)"/.exec(textOf("check.xml"))?.slice(1);
  };
  expect([await placeWith({ GITHUB_ACTIONS: "true" }), await placeWith({})]).toEqual([
    ["shop.yaml", "8"],
    undefined,
  ]);
});

test.each([
  "check shop.yaml",
  "check shop.yaml ./shop.yaml",
  "compare shop.yaml shop.yaml",
  "compare shop.yaml --b services.web.servers=2",
  "baseline check shop.yaml",
])(
  "an error replaces the earlier verdicts, and then the earlier error, in all formats: %s",
  async (command) => {
    await hongbao("baseline write shop.yaml --workers 1");
    const line = `${command} --workers 1 ${TARGETS}`;
    expect((await hongbao(line)).code).toBe(0);
    for (const [mistake, word] of [
      ["--set wrongkey=1", "wrongkey"],
      ["--wrongoption", "wrongoption"],
    ] as const) {
      expect((await hongbao(`${line} ${mistake}`)).code).toBe(2);
      expect(readdirSync("out").filter((name) => textOf(`out/${name}`).includes(word))).toEqual([
        "h",
        "j",
        "m",
      ]);
    }
  },
);

test("an error is appended to a step's summary, and replaces no results, baseline or notes", async () => {
  await hongbao("run shop.yaml --no-why --out r --markdown summary.md");
  await hongbao("baseline write shop.yaml --workers 1");
  save("notes.md", "# Notes\n");
  for (const file of ["r/report.html", "r/result.json", "summary.md", "baseline.json", "notes.md"]) {
    const before = textOf(file);
    for (const format of ["junit", "html", "markdown"]) await hongbao(`check absent --${format} ${file}`);
    expect(textOf(file) === before, file).toBe(true);
  }
  await hongbao("check absent --markdown notes.md", { GITHUB_STEP_SUMMARY: "notes.md" });
  expect(textOf("notes.md")).toMatch(/^# Notes\n.*absent/s);
});

test("an interrupted comparison leaves no earlier pass", async () => {
  const line = "compare shop.yaml shop.yaml --workers 1 --junit j";
  await hongbao(line);
  const onInterrupt = (stop: () => void) => {
    stop();
    return () => {};
  };
  expect(await main(line.split(" "), { ...fakeTerminal(), onInterrupt })).toBe(130);
  expect(textOf("j")).toContain("<error");
});

test("a run names the measurements of an earlier run", async () => {
  save("out/measured.json", "{}");
  expect((await hongbao("run shop.yaml --no-why --no-report --out out")).stderr).toContain(
    "earlier run: measured.json",
  );
});
