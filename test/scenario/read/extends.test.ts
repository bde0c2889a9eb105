import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { givenFiles } from "../../../src/web/editor/given-files.ts";
import { inheritedValue } from "../../../src/web/editor/page/changes/inherited.ts";
import { OtherFiles } from "../../../src/web/editor/server/other-files.ts";
import { SMALL } from "../small.ts";

const folder = mkdtempSync(join(tmpdir(), "extends-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

function extending(base: string, own: string, set: string[] = []): Scenario {
  write("base.yaml", `${SMALL}${base}\n`);
  const loaded = loadScenario(
    { file: write("own.yaml", `version: 1\nextends: base.yaml\n${own}\n`) },
    { set },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

function failures(base: string, own: string): string[] {
  write("base.yaml", base);
  const loaded = loadScenario({ file: write("own.yaml", own) });
  return loaded.ok
    ? []
    : loaded.problems.map((problem) => formatProblem(problem).replaceAll(`${folder}/`, ""));
}

test("a description is inherited only together with its name", () => {
  const descriptionWith = (own: string) => extending("description: The gala.", own).description;
  expect(descriptionWith("")).toBe("The gala.");
  expect(descriptionWith("name: Mine")).toBe("");
  expect(descriptionWith("name: Mine\ndescription: null")).toBe("");
  expect(descriptionWith("name: Mine\nreplace: [description]")).toBe("");
  expect(descriptionWith("name: Mine\ndescription: My festival.")).toBe("My festival.");
});

test("maps are merged key by key, and the extending file has priority", () => {
  const { access, name } = extending("access: {servers: 700, workers: 2}", "access: {servers: 500}");
  expect([name, access.servers, access.workers]).toEqual(["small", 500, 2]);
});

test("both files may have merge keys and x- members", () => {
  const { access } = extending(
    "x-few: &few {servers: 700}\naccess: {<<: *few, workers: 2}",
    "x-few: &few {servers: 500}\naccess: {<<: *few}",
  );
  expect([access.servers, access.workers]).toEqual([500, 2]);
});

test("a file that extends a study is not a study, unless it sets that itself", () => {
  expect(extending("run: {study: true}", "").run.study).toBe(false);
  expect(extending("run: {study: true}", "run: {study: true}").run.study).toBe(true);
  expect(extending("run: {study: true, scale: 1/7}", "").run.scale).toBe(7);
});

test("lists whose elements have an id are merged by id", () => {
  const lines = `lines:
  - {id: a, between: [sz, sh], bandwidth: 10Gbps, delay: 1ms}
  - {id: b, between: [sz, sh], bandwidth: 10Gbps, delay: 2ms}
routes: [{id: r, between: [sz, sh], lines: [a, b]}]`;
  const own =
    "lines: [{id: b, bandwidth: 1Gbps}, {id: c, between: [sh, sz], bandwidth: 2Gbps, delay: 3ms}]\nroutes: [{id: r, lines: [a, b, c]}]";
  const scenario = extending(lines, own);
  expect(scenario.lines.map(({ id, bandwidth, delay }) => [id, bandwidth, delay])).toEqual([
    ["a", 10e9, 1],
    ["b", 1e9, 2],
    ["c", 2e9, 3],
  ]);
  expect(scenario.routes[0]?.lines).toEqual(["a", "b", "c"]);
});

test("all other lists are replaced completely", () => {
  const fault = "{kind: loseIdc, idc: sz-1, at: 1min}";
  const { faults } = extending(
    `faults: [${fault}, ${fault}]`,
    "faults: [{kind: loseIdc, idc: sh-1, at: 2min}]",
  );
  expect(faults).toEqual([{ kind: "loseIdc", idc: "sh-1", at: 120_000 }]);
});

test("null removes a value of the base, so that the default applies again", () => {
  expect(extending("access: {servers: 700}", "access: {servers: null}").access.servers).toBe(638);
});

test("a distribution is a single value, which is replaced completely", () => {
  const { access } = extending(
    "access: {serviceTime: {lognormal: {median: 1ms, p99: 2ms}}}",
    "access: {serviceTime: {constant: 3ms}}",
  );
  expect(access.serviceTime).toEqual({ kind: "constant", value: 3 });
});

test("an overload control is merged with the base's if both are of the same kind, and replaces it otherwise", () => {
  const base = "access: {overload: {kind: queueWait, threshold: 30ms}}";
  expect(extending(base, "access: {overload: {kind: none}}").access.overload).toEqual({ kind: "none" });
  expect(extending(base, "access: {overload: {step: 1%}}").access.overload).toMatchObject({
    threshold: 30,
    step: 0.01,
  });
});

test("a chain of files is merged from its end, so the first file has priority", () => {
  write("first.yaml", `${SMALL}access: {servers: 700, workers: 2}\nsets: {count: 10}\n`);
  write("second.yaml", "version: 1\nextends: first.yaml\naccess: {servers: 600}\n");
  const loaded = loadScenario({
    file: write("third.yaml", "version: 1\nextends: ./second.yaml\nsets: {count: 12}\n"),
  });
  expect(
    loaded.ok && [loaded.scenario.access.servers, loaded.scenario.access.workers, loaded.scenario.sets.count],
  ).toEqual([600, 2, 12]);
  expect(loaded.ok && loaded.source.files).toHaveLength(3);
});

test("a problem is reported in the file with the wrong text", () => {
  expect(
    failures(`${SMALL}access: {servers: many}\n`, "version: 1\nextends: base.yaml\nsets: {cuont: 3}\n"),
  ).toEqual([
    'own.yaml:3:8: sets: unknown key "cuont" (did you mean "count"?)',
    'base.yaml:6:19: access.servers: found "many", expected a whole number such as 12 or 350M: it does not start with a number',
  ]);
});

test("references between the files are checked", () => {
  const own = "version: 1\nextends: base.yaml\nfaults: [{kind: cutLine, line: sz-sh-mian, at: 1min}]\n";
  expect(failures(SMALL, own)).toEqual([
    'own.yaml:3:32: faults.0.line: found "sz-sh-mian", expected the id of a line: sz-sh-main, sz-sh-backup (did you mean "sz-sh-main"?)',
  ]);
});

test("files that extend each other in a cycle are refused", () => {
  expect(failures("version: 1\nextends: own.yaml\n", "version: 1\nextends: base.yaml\n")).toEqual([
    'base.yaml:2:10: extends: found "own.yaml", expected a scenario file, relative to this one or to the shipped examples: it extends this file in turn',
  ]);
  expect(failures("", "version: 1\nextends: own.yaml\n")).toHaveLength(1);
});

test("a missing base file is reported at its line, with the most similar name", () => {
  expect(failures(SMALL, "version: 1\nextends: bsae.yaml\n")).toEqual([
    'own.yaml:2:10: extends: found "bsae.yaml", expected a scenario file, relative to this one or to the shipped examples: it does not exist (did you mean "base.yaml"?)',
  ]);
  expect(failures(SMALL, "version: 1\nextends: [base.yaml]\n")).toEqual([
    "own.yaml:2:10: extends: found a list, expected a scenario file, relative to this one or to the shipped examples",
  ]);
});

test("each file has to set the version of its language", () => {
  expect(failures("name: x\n", "version: 1\nextends: base.yaml\n")).toEqual([
    'base.yaml:1:1: version: "version" is missing, expected version: 1, the only one that this hongbao reads',
  ]);
});

test("a file may set the base's default kind without replacing the base", () => {
  const { access, kind } = extending("access: {servers: 700}", "kind: architecture");
  expect([kind, access.servers]).toEqual(["architecture", 700]);
  const base = "access: {overload: {threshold: 30ms}}";
  expect(extending(base, "access: {overload: {kind: queueWait, window: 2s}}").access.overload).toMatchObject({
    threshold: 30,
    window: 2000,
  });
});

function loadedIn(name: string, text: string): Scenario {
  const loaded = loadScenario({ file: write(name, `version: 1\n${text}\n`) });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

test.each(["night.yaml", "ticket-sale.yaml", "rehearsals/gala-round.yaml"])(
  "%s is found in the gallery from any folder, with the files that it reads",
  (name) => {
    const scenario = loadedIn("own.yaml", `extends: ${name}`);
    const { study: _, ...run } = scenario.run;
    expect(loadScenario({ file: `scenarios/${name}` })).toMatchObject({ scenario: { ...scenario, run } });
  },
);

test("a file beside the scenario comes before the gallery's, and may itself extend the gallery's file of its name", () => {
  write("line-cut.yaml", "version: 1\nextends: line-cut.yaml\nname: mine\n");
  expect(loadedIn("own.yaml", "extends: line-cut.yaml")).toMatchObject({
    name: "mine",
    faults: [{ kind: "cutLine" }],
  });
});

test.each([
  ["extends: ./night.yaml", "it does not exist"],
  ["extends: night", 'did you mean "night.yaml"'],
  ["extends: night.yaml\nreplace: [regoins]", 'did you mean "regions"'],
  ["extends: night.yaml\nreplace: regions", "expected a list"],
  ["extends: night.yaml\nreplace: [regions.sz]", "as a whole"],
  ["replace: [regions]", "extends no other"],
])("%j is refused with one message", (text, message) => {
  expect(failures(SMALL, `version: 1\n${text}\n`)).toEqual([expect.stringContaining(message)]);
});

const CITIES = `extends: spring-festival-2015.yaml
regions: [{id: bj, users: 60%, campuses: [bj-1]}, {id: gz, users: 40%, campuses: [gz-1]}]`;

test("a replaced list has only the file's own elements, or its default if the file has none", () => {
  const { regions, lines, budgets } = loadedIn("own.yaml", `${CITIES}\nreplace: [regions, lines, routes]`);
  expect([...regions, ...lines].map(({ id }) => id)).toEqual(["bj", "gz", "bj-gz-main", "bj-gz-backup"]);
  expect(budgets).not.toEqual([]);
});

test("replacing a key within a map keeps the map's other keys", () => {
  const { access } = extending("access: {servers: 700, workers: 2}", "replace: [access.workers]");
  expect([access.servers, access.workers]).toEqual([700, 4]);
});

test.each(["", "replace: [regions]"])(
  "regions that clash with inherited lists get one message, which names replace: %j",
  (more) => {
    expect(failures(SMALL, `version: 1\n${CITIES}\n${more}`)).toEqual([
      expect.stringContaining("replace: [regions, lines, routes]"),
    ]);
  },
);

test("the page of `open` gets the gallery's files, and reads the same scenario from them", () => {
  const own = `${CITIES}\nreplace: [regions, lines, routes]`;
  const scenario = loadedIn("own.yaml", own);
  const others = new OtherFiles(join(folder, "own.yaml")).list();
  const files = Object.fromEntries(
    others.map(({ name, path, why }) => [name, why ?? readFileSync(path, "utf8")]),
  );
  const text = `version: 1\n${own}\n`;
  expect(loadScenario({ text, name: "own.yaml", filesRead: new FilesRead(givenFiles(files)) })).toMatchObject(
    { scenario },
  );
  expect(new EditedText(text, inheritedValue(text, files)).value()).toMatchObject({
    regions: [{ id: "bj" }, { id: "gz" }],
    access: { servers: 638 },
  });
});
