import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { filesOf, textOf } from "../manual/pages.ts";

const PAGE = "docs/how-to/services.md";

test("Every key in the table of settings can be set in the product page.", () => {
  const text = filesOf(PAGE)["product-page.yaml"] ?? "";
  const settings = [...textOf(PAGE).matchAll(/`(services\.[\w.]+)(?:=(\w+))?`/g)];
  expect(settings.length).toBeGreaterThan(8);
  for (const [, key = "", value = /timeout|rest|every|takes/i.test(key) ? "2s" : "7"] of settings) {
    // The keys of a pool are valid only together.
    const pool = key.includes(".pool") ? ["services.web.calls.prices={pool: 5, whenFull: wait}"] : [];
    const loaded = loadScenario({ text, name: "scenarios/page.yaml" }, { set: [...pool, `${key}=${value}`] });
    expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  }
});
