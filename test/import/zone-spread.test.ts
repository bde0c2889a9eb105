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

test.each([
  ["minDomains: 1", "minDomains: 3", true],
  ["minDomains: 3", "minDomains: 1", true],
  ["minDomains: 3", "minDomains: 3", false],
])(
  "beside a spread with %s, that of a canary with %s is named as not used: %s",
  async (first, second, isNamed) => {
    const spread = (domains: string) =>
      `topologySpreadConstraints: [{${HARD}, ${OF_ZONES}, ${OWN}, ${domains}}]`;
    const canary = `kind: Deployment
metadata: {name: web-canary, namespace: default}
spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web}], ${spread(second)}}}}
`;
    const { stdout } = await importedShop({ podFields: spread(first), rest: canary });
    expect(stdout.includes("topologySpreadConstraints of web-canary")).toBe(isNamed);
  },
);
