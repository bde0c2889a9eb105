import { expect, test } from "vitest";
import { scenarioOf } from "../system/laws/small-night.ts";
import { importedShop, NODES } from "./small-cluster.ts";

const HARD = "maxSkew: 2, whenUnsatisfiable: DoNotSchedule";
const OF_ZONES = "topologyKey: topology.kubernetes.io/zone";
const OWN = "labelSelector: {matchLabels: {app: web}}";

test.each([
  [`${HARD}, ${OF_ZONES}, ${OWN}`, 2, false],
  [`maxSkew: 2, whenUnsatisfiable: ScheduleAnyway, ${OF_ZONES}, ${OWN}`, undefined, false],
  [`${HARD}, ${OF_ZONES}, ${OWN}, nodeTaintsPolicy: Honor`, undefined, false],
  [`${HARD}, ${OF_ZONES}, ${OWN}, nodeTaintsPolicy: Honor, minDomains: 3`, 0, false],
  [`${HARD}, ${OF_ZONES}, ${OWN}, minDomains: 3`, 0, false],
  [`${HARD}, ${OF_ZONES}, ${OWN}, minDomains: 1`, 2, false],
  [`${HARD}, ${OF_ZONES}, labelSelector: {matchLabels: {app: other}}`, undefined, true],
  [`${HARD}, topologyKey: kubernetes.io/hostname, ${OWN}`, undefined, true],
])("the spread {%s} gives maxSkew %s, and is named as not used: %s", async (spread, maxSkew, isNamed) => {
  for (const rest of ["", NODES]) {
    const { text, stdout } = await importedShop({
      podFields: `topologySpreadConstraints: [{${spread}}]`,
      rest,
    });
    expect(scenarioOf(text, []).services?.web?.pod?.maxSkew).toBe(maxSkew);
    expect(stdout.includes("topologySpreadConstraints")).toBe(isNamed);
  }
});

test("an affinity is named as not used even without nodes", async () => {
  const { stdout } = await importedShop({ podFields: "affinity: {podAntiAffinity: {}}" });
  expect(stdout).toContain("affinity");
});
