import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { applyOverrides } from "../../../src/scenario/edit/apply-overrides.ts";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { loadAny } from "../../../src/scenario/load.ts";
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
import { addRegion, removeRegion, removeZone } from "../../../src/web/editor/page/changes/places.ts";
import { renamePart } from "../../../src/web/editor/page/changes/rename-part.ts";
import { serversByPlace } from "../../../src/web/editor/page/changes/servers.ts";
import { Draft } from "../../../src/web/editor/page/draft.ts";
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
