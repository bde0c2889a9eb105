import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { importedShop, SHOP_BUDGET } from "./small-cluster.ts";

const POD = { resources: "requests: {cpu: 1}, limits: {cpu: 1}", readyAfterS: 20 };

/** Loads a file that extends the imported file. */
function extending(measured: string, own: string, ...set: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-stateful-"));
  try {
    writeFileSync(join(folder, "measured.yaml"), measured);
    const text = `version: 1\nextends: measured.yaml\n${SHOP_BUDGET}${own}`;
    const loaded = loadScenario({ name: join(folder, "shop.yaml"), text }, { set });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return loaded.scenario;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each([
  ["StatefulSet", "", false],
  ["StatefulSet", "podManagementPolicy: Parallel", true],
  ["Deployment", "", true],
])("the autoscaler of a %s with {%s} keeps up with a spike: %s", async (kind, fields, isKept) => {
  // Without a probe, the start time is the user's.
  for (const readyAfterS of [20, 0]) {
    const { text, stdout } = await importedShop({ ...POD, readyAfterS, kind, fields, hasAutoscaler: true });
    const set = ["run.to=70s", "traffic.load=6", "budgets.up.when={from: 60s}"];
    const { goals } = await run(extending(text, "services: {web: {start: {takes: 20s}}}", ...set));
    expect(goals?.[0]?.isKept).toBe(isKept);
    expect(stdout).not.toContain("podManagementPolicy");
  }
});

test("a StatefulSet without an autoscaler is ordered, too", async () => {
  const { text } = await importedShop({ ...POD, kind: "StatefulSet" });
  expect(scenarioOf(text, []).services?.web?.start).toMatchObject({ takes: 20_000, ordered: true });
});

test("the update of a StatefulSet has no surge, and an update that may have one does not pass", async () => {
  const imported = (kind: string) => importedShop({ ...POD, kind, used: 1.6 });
  const verdict = async (measured: string, own: string, ...set: string[]) =>
    (
      await run(
        extending(measured, own, "run.to=80s", "services.web.threads=20", "services.web.queue=20", ...set),
      )
    ).goals?.[0]?.isKept;
  const own = "faults: [{kind: restartServers, service: web, at: 10s}]";
  const { text } = await imported("StatefulSet");
  expect(await verdict(text, "")).toBe(true);
  expect(await verdict(text, "", "faults.update-web.off=false")).toBe(false);
  expect(await verdict(text, own)).toBeNull();
  expect(await verdict(text, own, "faults.0.maxSurge=0", "faults.0.maxUnavailable=1")).toBe(false);
  expect(await verdict(text, own, "faults.0.maxSurge=25%")).toBe(true);
  expect(await verdict((await imported("Deployment")).text, own)).toBe(true);
});

test.each([
  ["{type: RollingUpdate, rollingUpdate: {partition: 0}}", false],
  ["{type: OnDelete}", true],
  ["{rollingUpdate: {maxUnavailable: 2}}", true],
])("updateStrategy %s is named as not used: %s", async (strategy, isNamed) => {
  const { stdout } = await importedShop({
    ...POD,
    kind: "StatefulSet",
    fields: `updateStrategy: ${strategy}`,
  });
  expect(stdout.includes("updateStrategy")).toBe(isNamed);
});
