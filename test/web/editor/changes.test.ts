import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { applyOverrides } from "../../../src/scenario/edit/apply-overrides.ts";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { campusesOfSets } from "../../../src/scenario/places/locations.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { addCache, addPart } from "../../../src/web/editor/page/changes/add-part.ts";
import {
  cachedFor,
  connect,
  disconnect,
  needsOf,
  setCached,
  setNeed,
} from "../../../src/web/editor/page/changes/calls.ts";
import { collectLater } from "../../../src/web/editor/page/changes/fixes.ts";
import { addRegion, addZone, removeRegion, removeZone } from "../../../src/web/editor/page/changes/places.ts";
import { renamePart } from "../../../src/web/editor/page/changes/rename-part.ts";
import { serversByPlace } from "../../../src/web/editor/page/changes/servers.ts";
import { addSet } from "../../../src/web/editor/page/changes/sets.ts";
import { Draft, type ValidDraft } from "../../../src/web/editor/page/draft.ts";
import { ROOT } from "../../house/sources.ts";
import { fromGallery, SHOP, valid } from "./drafts.ts";

const FOLDER = join(ROOT, "scenarios");

const problemsIn = (text: string, name = "shop.yaml"): string[] => {
  const loaded = loadAny({ text, name: join(FOLDER, name) });
  return loaded.ok ? [] : loaded.problems.map(formatProblem);
};

function changed(text: string, ...changes: ((file: EditedText) => void)[]): EditedText {
  const file = new EditedText(text);
  for (const change of changes) change(file);
  expect(problemsIn(file.text)).toEqual([]);
  return file;
}

describe("what a click on the map writes into the file", () => {
  test("a queue is for the rarest requests", () => {
    const file = changed(SHOP, (file) => addPart(file, "queue", "mails", "shop"));
    expect(file.value(["services", "shop", "does"])).toEqual({
      browse: [{ logic: "10ms" }],
      buy: [{ logic: "10ms" }, { publish: "mails" }],
    });
    expect(file.text).toContain("# orders");
  });

  test("a call that a kind of request does not need can be needed again", () => {
    const shop = ["partners", "payments"] as const;
    const file = changed(SHOP, (file) => addPart(file, "partner", "payments", "shop"));
    expect(needsOf(file, "shop", "payments").map(({ isNeeded }) => isNeeded)).toEqual([false, true]);
    setNeed(file, "shop", shop, "buy", false);
    setNeed(file, "shop", shop, "browse", true);
    expect(needsOf(file, "shop", "payments").map(({ isNeeded }) => isNeeded)).toEqual([true, false]);
    expect(problemsIn(file.text)).toEqual([]);
  });

  test("a cache can answer only some requests", () => {
    const file = changed(
      SHOP,
      (file) => addCache(file, "shop", ["databases", "database"]),
      (file) => setCached(file, "shop", "database", "buy", false),
    );
    expect(file.value(["services", "shop", "does", "buy"])).toContainEqual({
      call: "database/read",
      hit: "0%",
    });
    const isCached = () => cachedFor(file, "shop", "database").map((request) => request.isCached);
    expect(isCached()).toEqual([true, false]);
    setCached(file, "shop", "database", "buy", true);
    expect(isCached()).toEqual([true, true]);
    expect(file.text).not.toContain("0%}");
  });

  test("a database gets a pool, which goes with the last call", () => {
    const file = changed(SHOP, (file) => addPart(file, "database", "data", "shop"));
    expect(file.value(["services", "shop", "calls", "data", "pool"])).toBe(10);
    disconnect(file, ["services", "shop"], ["databases", "data"]);
    expect(file.value(["services", "shop", "calls"])).toBeUndefined();
    connect(file, ["services", "shop"], ["databases", "data"]);
    expect(problemsIn(file.text)).toEqual([]);
  });

  test("a new name replaces the old one everywhere", () => {
    const file = changed(
      SHOP,
      (file) => addPart(file, "partner", "payments", "shop"),
      (file) => renamePart(file, ["requests", "buy"], "order"),
      (file) => renamePart(file, ["services", "shop"], "store"),
    );
    expect(file.text).not.toMatch(/\bbuy\b|\bshop\b/);
  });

  test("a fix is written as --set would read it, and a partner that was skipped is called later", () => {
    const file = changed(
      SHOP,
      (file) => addPart(file, "partner", "payments", "shop"),
      (file) => applyOverrides(file, ["services.shop.calls.payments.whenFailed=goOn", "budgets.all.min=95%"]),
      (file) => collectLater(file, "shop", "payments"),
    );
    expect(file.value(["budgets", 0, "min"])).toBe("95%");
    expect(file.value(["services", "shop", "calls", "payments"])).toEqual({
      whenFailed: { call: "payments-later" },
    });
  });

  test("a fix changes a route that the file has by default", () => {
    const line = (id: string) => `{id: ${id}, between: [n, s], bandwidth: 100Mbps, delay: 15ms}`;
    const text = `${SHOP}regions: [{id: n, users: 50%, campuses: [n1]}, {id: s, users: 50%, campuses: [s1]}]\nlines: [${line("main")}]\n`;
    const set = [`lines=[${line("main")}, ${line("spare")}]`, "routes.n-s.lines=[main, spare]"];
    const file = changed(text, (file) => applyOverrides(file, set));
    const overridden = loadAny({ text, name: "shop.yaml" }, { set });
    expect(new Draft(file.text).scenario).toEqual(overridden.ok && overridden.scenario);
  });
});

test.each([32, { east: 24, west: 8 }])(
  "the listed set of a new region takes no servers from others: %j",
  (servers) => {
    const edited = (text: string, edit: (file: EditedText) => void) =>
      valid(new Draft(changed(text, edit).text));
    const draft = edited(fromGallery("singles-day.yaml").text, (file) =>
      file.set(["services", "shop", "servers"], servers),
    );
    const { scenario } = edited(draft.text, (file) => addRegion(file, draft, "north"));
    const inRegions = serversByPlace(scenario, "shop");
    expect(["east", "west", "north"].map((id) => inRegions.get(id))).toEqual([24, 8, 4]);
  },
);

test("listed sets stay valid when a place is added or removed", () => {
  const draft = valid(fromGallery("singles-day.yaml"));
  const listAfter = (change: (file: EditedText) => void) =>
    changed(draft.text, (file) => file.remove(["faults"]), change)
      .items("sets", "in")
      .join(" ");
  expect(listAfter((file) => addRegion(file, draft, "north"))).toBe(
    "east-1 east-2 east-3 west-1 east-1 east-2 east-3 west-2 north-1",
  );
  expect(listAfter((file) => removeZone(file, draft, 1, "west-1"))).toBe(
    "east-1 east-2 east-3 west-2 east-1 east-2 east-3 west-2",
  );
  expect(listAfter((file) => removeRegion(file, draft, 1))).toBe(
    "east-1 east-2 east-3 east-1 east-1 east-2 east-3 east-1",
  );
});

describe("sets stay in their data centres", () => {
  const REGIONS = `regions: [{id: n, users: 70%, campuses: [n1, n2, n3]}, {id: s, users: 30%, campuses: [s1, s2]}]
lines: [{id: main, between: [n, s], bandwidth: 100Mbps, delay: 15ms}]`;
  const draftWith = (keys: string) => valid(new Draft(`${SHOP}${REGIONS}\n${keys}\n`));
  const scenarioAfter = (draft: ValidDraft, edit: (file: EditedText) => void) =>
    valid(new Draft(changed(draft.text, edit).text)).scenario;
  const SETS = [
    "",
    "sets: {count: 3}",
    "sets: {count: 4}",
    "sets: {count: 12}",
    "sets: {count: 3, in: [s1, n2]}",
  ];

  test.each([...SETS, "sets: {count: 4, joins: [{at: 10s, count: 3}]}"])(
    "when a data centre or a region is added to {%s}",
    (keys) => {
      const draft = draftWith(keys);
      const homes = campusesOfSets(draft.scenario);
      for (const region of [0, 1])
        expect(campusesOfSets(scenarioAfter(draft, (file) => addZone(file, draft, region, "new")))).toEqual(
          homes,
        );
      expect(campusesOfSets(scenarioAfter(draft, (file) => addRegion(file, draft, "east")))).toEqual(
        homes.toSpliced(draft.scenario.sets.count, 0, "east-1"),
      );
    },
  );

  test.each(SETS)("when a set is added to {%s}", (keys) => {
    const draft = draftWith(keys);
    const homes = campusesOfSets(scenarioAfter(draft, (file) => addSet(file, draft.scenario)));
    expect(homes.slice(0, -1)).toEqual(campusesOfSets(draft.scenario));
  });

  test.each([
    ["{count: 4}", "set-01", "set-01"],
    ["{count: 4, joins: [{at: 10s}]}", "set-04", "set-05"],
    ["{count: 100}", "set-07", "set-007"],
  ])("and a new region leaves a fault on its set, among %s", (sets, name, renamed) => {
    const draft = draftWith(`sets: ${sets}\nfaults: [{kind: graySet, set: ${name}, delay: 1s, at: 20s}]`);
    expect(scenarioAfter(draft, (file) => addRegion(file, draft, "east")).faults).toMatchObject([
      { set: renamed },
    ]);
  });

  test("and a file in which no set would move gets no `sets.in`", () => {
    const draft = draftWith("");
    expect(scenarioAfter(draft, (file) => addZone(file, draft, 0, "new")).sets.in).toBeUndefined();
    expect(scenarioAfter(draft, (file) => addRegion(file, draft, "east")).sets.in).toBeUndefined();
  });
});
