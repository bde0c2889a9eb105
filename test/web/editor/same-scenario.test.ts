import { expect, test } from "vitest";
import { parse } from "yaml";
import { EditedText, type Path } from "../../../src/scenario/edit/edited-text.ts";
import { InputError } from "../../../src/scenario/input-error.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { duration } from "../../../src/scenario/units/unit.ts";
import { givenFiles } from "../../../src/web/editor/given-files.ts";
import { choiceOf } from "../../../src/web/editor/page/chosen-files.ts";
import { Draft, type Edit } from "../../../src/web/editor/page/draft.ts";
import { typedValue } from "../../../src/web/editor/page/fields/typed-values.ts";
import { panelIn, SHOP, valid } from "./drafts.ts";

const ANCHORS = `version: 1
name: anchors
defaults: neutral
x-usual: &usual
  threads: 10   # as deployed
  queue: 30
  calls: {pay: {timeout: 1s, retries: 3, breaker: {probes: 3}}}
x-shared: &shared
  tax: {serviceTime: &short {exponential: 5ms}}
  bank: {serviceTime: *short}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web, call: auth]}}
services:
  web: &web
    <<: *usual
    servers: {main-2: 2, main-1: 1}
    does: [
      wait: 2ms,   # parsing
      # charged at once
      call: pay,
      wait: 3ms   # rendering
      ]
  auth: *web
partners:
  <<: *shared
  pay:
    serviceTime:   # from the contract
      lognormal:
        median: 200ms   # measured in May
        p99: 2s   # SLA
faults:
  # Kept for later
  - {kind: loseServers, service: web, at: 10s}
budgets:
  - {id: up, figure: availability, min: 80%}   # agreed
  - id: fast   # proposed
    figure: p95
    step: get
    max: 1s
`;
const VARIANT = `version: 1
extends: base.yaml
x-calls: &calls {calls: {pay: {timeout: 1s}}}
services:
  auth:
    <<: *calls   # the same
budgets:
  # stricter soon
  - {id: fast, max: 1s}
`;
const FILES = { "base.yaml": ANCHORS };

/** The same system without anchors. The members of a merge key come after a map's own members. */
function plainFile() {
  const {
    "x-usual": _,
    "x-shared": __,
    ...file
  } = JSON.parse(JSON.stringify(parse(ANCHORS, { merge: true })));
  return { ...file, partners: { pay: file.partners.pay, ...file.partners } };
}

type Change = readonly [Path, unknown];

/** Changes each number, and removes each key and element. A removal is null, as in --set. */
function changesIn(value: unknown, path: Path): Change[] {
  if (typeof value !== "object" || value === null) {
    const next = String(value).replace(/^\d+/, (digits) => String(Number(digits) + 1));
    return next === value ? [] : [[path, parse(next)]];
  }
  return (Array.isArray(value) ? [...value.entries()] : Object.entries(value)).flatMap(([key, member]) => [
    [[...path, key], null],
    ...changesIn(member, [...path, key]),
  ]);
}

function scenarioOf(text: string, set: string[] = []) {
  const loaded = loadScenario({ text, name: "f.yaml", filesRead: new FilesRead(givenFiles(FILES)) }, { set });
  return loaded.ok ? loaded.scenario : undefined;
}

function editedByHand([path, value]: Change) {
  const file = plainFile();
  const parent = path.slice(0, -1).reduce((at, key) => at[key], file);
  const key = path.at(-1) ?? "";
  if (value !== null) parent[key] = value;
  else if (Array.isArray(parent)) parent.splice(Number(key), 1);
  else delete parent[key];
  return scenarioOf(JSON.stringify(file));
}

function after(draft: Draft, edit: Edit | undefined) {
  const outcome = draft.after(edit ?? expect.fail("there is no such edit"));
  return "refusal" in outcome ? expect.fail(outcome.refusal) : valid(outcome.draft);
}

const CHANGES: Change[] = [
  ...["services", "partners", "faults", "budgets"].flatMap((key) => changesIn(plainFile()[key], [key])),
  [["services", "web", "servers", "main-3"], 4],
  [["services", "auth", "calls", "pay", "pool"], 5],
  [["services", "auth", "calls", "pay"], { timeout: "3s" }],
  [["services", "web", "does"], [{ call: "pay" }]],
  [["partners", "pay", "serviceTime"], "7ms"],
  [["partners", "pay", "serviceTime"], { exponential: "7ms" }],
  [["budgets", 1, "figure"], "p99"],
];

test.each([
  ["anchors and merge keys", ANCHORS],
  ["CRLF", ANCHORS.replaceAll("\n", "\r\n")],
  ["extends", VARIANT],
  ["JSON", JSON.stringify(plainFile(), null, 2)],
])("an edit by hand, --set and the editor give the same scenario, and comments stay: %s", (form, text) => {
  const commentsIn = (file: string) => file.match(/#.*/g)?.sort();
  const draft = valid(new Draft(text, FILES));
  let compared = 0;
  for (const [path, value] of CHANGES) {
    const expected = editedByHand([path, value]);
    if (expected === undefined) continue;
    const set = `${path.join(".")}=${typeof value === "string" ? value : JSON.stringify(value)}`;
    expect(scenarioOf(text, [set]), set).toEqual(expected);
    const edited = after(draft, (file) => (value === null ? file.remove(path) : file.set(path, value)));
    expect(edited.scenario, `${set}\n${edited.text}`).toEqual(expected);
    expect(commentsIn(edited.text), set).toEqual(commentsIn(text));
    if (form === "JSON") JSON.parse(edited.text);
    compared++;
  }
  expect(compared).toBeGreaterThan(50);
});

test.each([ANCHORS, VARIANT])(
  "a quantile in the editor overrides the figure p95, as with --set (%#)",
  (text) => {
    const { scenario } = after(new Draft(text, FILES), (file) => file.set(["budgets", 1, "quantile"], "90%"));
    expect(scenario).toEqual(scenarioOf(text, ["budgets.fast.quantile=90%"]));
  },
);

test("an edit that the loader would not read is refused, and leaves the text", () => {
  const file = new EditedText(SHOP);
  expect(() => file.set(["services", "x-ray"], { threads: 1 })).toThrow(InputError);
  expect(file.text).toBe(SHOP);
});

test("the editor shows a variant's distribution without that of the extended file", () => {
  const { file } = new Draft(`${VARIANT}partners: {pay: {serviceTime: {exponential: 1s}}}`, FILES);
  expect(file.value(["partners", "pay", "serviceTime"])).toEqual({ exponential: "1s" });
});

test.each([
  ["120 aliases", `x-step: &step {logic: 1ms}\nx-all: [${Array(120).fill("*step")}]\n${SHOP}`],
  ["no-break spaces", SHOP.replaceAll("\n  ", "\n\u00a0\u00a0")],
])("the editor reads and edits a file with %s", (_, text) => {
  const draft = new Draft(text);
  expect(draft.file.keys("services")).toEqual(["shop"]);
  expect(
    after(draft, (file) => file.set(["services", "shop", "servers"], 5)).scenario.services?.shop?.servers,
  ).toBe(5);
});

test("a comma after a lone 0 is a decimal comma", () => {
  expect(["0,250", "10,250"].map((text) => typedValue(text, duration, "1s"))).toEqual(["0.250s", "10250s"]);
});

const renamed = (draft: Draft, name: string) =>
  after(draft, panelIn(valid(draft), "requests/buy").rename?.(name).edit);

test("a renamed request type keeps its measured traffic", () => {
  const text = SHOP.replace(/buy: \{background.*/, "buy: {file: t.csv, unit: /s}");
  const draft = valid(new Draft(text, { "t.csv": "time,buy,search\n20:00,6,60\n20:05,6,60\n" }));
  expect(Object.values(renamed(draft, "search").scenario.traffic)).toEqual(
    Object.values(draft.scenario.traffic),
  );
});

test("a name that begins with x does not remove its request type", () => {
  expect(Object.keys(renamed(new Draft(SHOP), "x ray").scenario.requests ?? {})).toHaveLength(2);
});

const MEASURED = SHOP.replace("[logic: 10ms]", "[logic: 10ms, wait: {file: data/l.csv}]");
const LATENCIES = "latency_ms\n7\n8\n";

test("inherited steps keep their measured file when an edit copies them from another folder", () => {
  const draft = new Draft("version: 1\nextends: sub/base.yaml\n", {
    "sub/base.yaml": MEASURED,
    "sub/data/l.csv": LATENCIES,
  });
  const { scenario } = after(draft, (file) => file.set(["services", "shop", "does", 0, "logic"], "5ms"));
  expect(scenario.services?.shop?.does).toMatchObject([
    { logic: { value: 5 } },
    { wait: { values: [7, 8] } },
  ]);
});

test.each(["./base.yaml", "sub/base.yaml"])(
  "of files that are chosen together, the variant of %s is the system",
  async (base) => {
    const chosen = {
      "rate.json": '{"status": "success"}',
      "base.yaml": MEASURED,
      "l.csv": LATENCIES,
      "mine.yaml": `version: 1\nname: mine\nextends: ${base}\n`,
    };
    const choice = await choiceOf(
      Object.entries(chosen).map(([name, text]) => new File([text], name)),
      {},
      { text: "", files: {} },
    );
    const system = "system" in choice ? choice.system : undefined;
    expect(valid(new Draft(system?.text ?? "", system?.files)).scenario.name).toBe("mine");
  },
);
