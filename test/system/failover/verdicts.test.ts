import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { verdictsOf } from "../laws/verdicts-of.ts";
import { textOf } from "./systems.ts";

const ONLY_SYNC = "databases.db.promotion.candidates=sync";
const BY_CHECKS = ["sets.health.byCalls=false", "services.web.health={every: 1s}", "budgets.masked.max=5s"];

test.each<[system: string, set: string[], verdict: string]>([
  ["frozen-server", [], "fail"],
  ["frozen-server", ["services.web.health={every: 1s, timeout: 200ms}"], "pass"],
  ["lost-node", [], "fail"],
  ["lost-node", ["budgets.back.max=65s", "run.to=2min"], "pass"],
  ["all-out", [], "fail"],
  ["all-out", ["services.web.health.needs=null", "traffic.page.background.0.rate=100/s"], "pass"],
  ["frozen-cell", [], "pass"],
  ["frozen-cell", BY_CHECKS, "pass"],
  ["frozen-cell", ["sets.health.byCalls=false"], "fail"],
  ["cold-cache", ["run.to=100s", "budgets.after-move.when.to=100s"], "fail"],
  ["far-standby", ["run.to=100s", "budgets.playable.when.to=100s"], "fail"],
  ["far-standby", ["run.to=100s", "budgets.playable.when.to=100s", "lines.0.delay=10ms"], "pass"],
  ["retry-after-region", ["run.to=90s"], "pass"],
  ["pilot-light", ["budgets.rpo=null"], "fail"],
  ["pilot-light", ["budgets.rpo=null", "services.app.scaling.max={east: 12, west: 12}"], "pass"],
  ["replica-behind", ["databases.db.promotion.lagMax=1MB"], "fail"],
  ["replica-behind", ["databases.db.promotion.lagMax=20MB"], "pass"],
  ["crash", [], "fail"],
  ["crash", ["databases.db.start.takes=20s"], "pass"],
  ["crash", ["databases.db.primaryStartTimeout=0s"], "pass"],
  ["lag-max-of-zero", [], "pass"],
  ["region-returns", [], "pass"],
  ["region-returns", ["access.elsewhere=none"], "fail"],
  ["standby-lost-too", [ONLY_SYNC], "fail"],
  ["standby-lost-too", [ONLY_SYNC, "faults=[{kind: loseIdc, idc: a, at: 1min}]"], "pass"],
  ["primary-cut-off", [], "fail"],
  ["primary-cut-off", [ONLY_SYNC], "pass"],
])("check of %s with %j says %s", async (system, set, verdict) => {
  expect(Object.values(await verdictsOf(textOf(system), ...set))).toEqual([verdict]);
});

test("the gallery's standby region fails for its cold cache, unless its calls fail fast", async () => {
  const text = readFileSync("scenarios/cold-standby.yaml", "utf8");
  expect(await verdictsOf(text)).toEqual({ "shop-back": "fail" });
  expect(await verdictsOf(text, "services.web.calls.db.whenFull=fail")).toEqual({ "shop-back": "pass" });
});
