import { readFileSync } from "node:fs";
import { XMLParser } from "fast-xml-parser";
import { expect, test } from "vitest";
import { validateXML } from "xmllint-wasm";
import { checkJunit } from "../../../../src/analysis/check/output/junit.ts";
import {
  failing,
  HOSTILE,
  noData,
  sampleJudged,
  sampleReport,
  sampleScenario,
  undecided,
} from "./sample-report.ts";

const SCHEMA = readFileSync(new URL("junit.xsd", import.meta.url), "utf8");

async function complaints(xml: string): Promise<readonly string[]> {
  const { errors } = await validateXML({ xml: [{ fileName: "check.xml", contents: xml }], schema: [SCHEMA] });
  return errors.map(({ message }) => message);
}

interface Case {
  "@name": string;
  "@classname": string;
  failure?: { "@type": string; "@message": string; "#text": string };
  skipped?: { "@message": string };
  error?: { "@message": string };
  "system-out"?: string;
}

function parsed(xml: string): {
  "@tests": string;
  "@failures": string;
  "@errors": string;
  testsuite: { "@name": string; testcase: Case[] }[];
} {
  const parser = new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: "@",
    parseTagValue: false,
    parseAttributeValue: false,
    trimValues: false,
    isArray: (name) => name === "testsuite" || name === "testcase",
    htmlEntities: true,
  });
  return parser.parse(xml).testsuites;
}

test("libxml2 finds it valid by the schema", async () => {
  expect(await complaints(checkJunit(sampleReport()))).toEqual([]);
});

test("The schema can reject a document.", async () => {
  const broken = checkJunit(sampleReport()).replace(' name="A night"', "");
  expect(await complaints(broken)).toEqual([expect.stringContaining("The attribute 'name' is required")]);
});

test("a parser reads a suite a scenario, a case a budget, and one failure for each that ends the build", () => {
  const { testsuite, ...totals } = parsed(
    checkJunit(sampleReport([sampleScenario(), sampleScenario({ name: "B" })])),
  );
  expect(totals).toMatchObject({ "@tests": "8", "@failures": "6" });
  expect(testsuite.map((suite) => suite["@name"])).toEqual(["A night", "B"]);
  const cases = testsuite[0]?.testcase ?? [];
  expect(cases.map(({ failure }) => failure?.["@type"])).toEqual([undefined, "fail", "undecided", "no data"]);
  expect(cases[1]).toMatchObject({
    "@name": "core",
    "@classname": "scenarios/night.yaml",
    failure: { "@message": "fail: 98.9 %, expected at least 99.9 % (0.9 % beyond)" },
  });
  expect(cases[1]?.failure?.["#text"]).toContain("hongbao run scenarios/night.yaml --seed=gala/3");
});

test("every suite and case has a time, always the same one", () => {
  const xml = checkJunit(sampleReport([sampleScenario({ error: "no luck" })]));
  const heads = xml.match(/<test(?:suites|suite|case) [^>]*>/g) ?? [];
  expect(heads).toHaveLength(7);
  for (const head of heads) expect(head).toContain(' time="0"');
});

test("a run that ended with an error is a test case of its own, so that the number of cases is above zero", async () => {
  const xml = checkJunit(sampleReport([sampleScenario({ error: "seed a: <no> luck", verdicts: [] })]));
  const { testsuite, ...totals } = parsed(xml);
  expect(totals).toMatchObject({ "@tests": "1", "@errors": "1" });
  expect(testsuite[0]?.testcase).toMatchObject([
    { "@name": "runs", error: { "@message": "seed a: <no> luck" } },
  ]);
  expect(await complaints(xml)).toEqual([]);
});

test("An interrupted check is an error, not an empty success.", async () => {
  const xml = checkJunit(sampleReport([sampleScenario({ interrupted: true, verdicts: [] })]));
  expect(parsed(xml)).toMatchObject({ "@tests": "1", "@errors": "1" });
  expect(xml).toContain('<error message="interrupted before all seeds were run"/>');
  expect(await complaints(xml)).toEqual([]);
});

test("A budget that does not pass but fails no build is marked as skipped.", async () => {
  const lenient = [failing({ severity: "warn", level: "warning" }), undecided({ level: "none" }), noData()];
  const xml = checkJunit(sampleReport([sampleScenario({ verdicts: lenient })]));
  const cases = parsed(xml).testsuite[0]?.testcase ?? [];
  expect(
    cases.map((testcase) => Object.keys(testcase).filter((key) => /^(?:failure|skipped)$/.test(key))),
  ).toEqual([["skipped"], ["skipped"], ["failure"]]);
  expect(await complaints(xml)).toEqual([]);
});

test.each(HOSTILE)(
  "a name such as %j comes out as it went in, or with a mark where XML cannot hold it",
  async (name) => {
    const verdicts = [
      sampleJudged({ id: name, text: name }),
      failing({ text: name, why: name, replay: name }),
    ];
    const xml = checkJunit(sampleReport([sampleScenario({ name, file: name, error: name, verdicts })]));
    expect(await complaints(xml)).toEqual([]);
    const [suite] = parsed(xml).testsuite;
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what XML cannot hold
    const held = name.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]|[\ud800-\udfff]/g, "\ufffd");
    expect(suite?.["@name"]).toBe(held);
    expect(suite?.testcase[0]?.["@name"]).toBe(held);
  },
);

test("a case is named by its budget's id, and by the kind of change that it limits", () => {
  const verdicts = [
    sampleJudged({ id: "fast" }),
    sampleJudged({ id: "fast", change: "increase", text: "increase in p99 latency in sh from A to B" }),
    sampleJudged({ id: "fast", change: "increase", text: "relative increase in p99 latency from A to B" }),
  ];
  const cases = parsed(checkJunit(sampleReport([sampleScenario({ verdicts })]))).testsuite[0]?.testcase;
  expect(cases?.map((found) => found["@name"])).toEqual([
    "fast",
    "fast: increase",
    "fast: relative increase",
  ]);
});

test("checks of the same file with different --set have cases of different names", () => {
  const namesOf = (set?: string[]) =>
    parsed(
      checkJunit(sampleReport([sampleScenario(set === undefined ? {} : { set })])),
    ).testsuite[0]?.testcase.map((found) => found["@name"]) ?? [];
  expect(namesOf(["traffic.load=100"])[1]).toBe("core (traffic.load=100)");
  const all = [namesOf(), namesOf(["traffic.load=1"]), namesOf(["traffic.load=100"])].flat();
  expect(new Set(all).size).toBe(all.length);
});
