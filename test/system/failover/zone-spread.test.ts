import { expect, test } from "vitest";
import { serverCounts } from "../../../src/report/server-counts.ts";
import { fleetAtEnd } from "./fleet-sizes.ts";
import { runOf } from "./systems.ts";

const WEB = "services.web";
const QUIET = "traffic.page.background=[{rate: 1/s}]";
const FIXED = [QUIET, `${WEB}.scaling=null`, `${WEB}.servers=6`];
const growTo = (servers: number) => `actions=[{at: 20s, set: ${WEB}.servers, to: ${servers}}]`;
const RETURNS = "faults.0.for=60s";

async function verdicts(...set: string[]) {
  const { goals = [] } = await runOf("zone-spread", ...set);
  return goals.map(({ isKept }) => isKept);
}

test("a service misses its budget if it needs more pods than a hard spread allows", async () => {
  expect(await verdicts("traffic.page.background=[{rate: 5/s}, {from: 20s, rate: 35/s}]")).toEqual([
    false,
    true,
  ]);
});

test.each([
  ["if the allowed pods are enough", []],
  ["if nobody needs the replacements", [QUIET, `${WEB}.scaling.replaceAfter=20s`]],
])("a service with a hard spread passes %s", async (_, set) => {
  expect(await verdicts(...set)).toEqual([true, true]);
});

test.each([
  ["an autoscaler", [], [3, 3, 0]],
  ["an action", [...FIXED, growTo(12)], [3, 3, 0]],
  ["an action with a larger skew", [...FIXED, growTo(12), `${WEB}.pod.maxSkew=2`], [4, 4, 0]],
  ["an action without a spread", [...FIXED, growTo(12), `${WEB}.pod=null`], [5, 5, 0]],
  ["an action with a skew of 0", [...FIXED, growTo(12), `${WEB}.pod.maxSkew=0`], [2, 2, 0]],
  ["the replacement of evicted pods", [QUIET, `${WEB}.scaling.replaceAfter=20s`], [2, 2, 0]],
  ["growth in unequal zones", [`${WEB}.servers={a: 5, b: 1, c: 2}`, "traffic.load=3"], [5, 3, 0]],
  ["growth after the loss of the smallest zone", [`${WEB}.servers={a: 3, b: 2, c: 1}`], [3, 2, 0]],
  ["growth beside an isolated zone", ["faults=[{kind: isolateCampus, idc: c, at: 5s}]"], [3, 3, 2]],
  [
    "growth after six minutes, when the lost pods are evicted",
    [...FIXED, growTo(12), "actions.0.at=370s", "run.to=390s", "traffic.help.background=[{rate: 1/s}]"],
    [2, 2, 0],
  ],
])("a lost zone limits the pods of %s", (_, set, running) => {
  expect(fleetAtEnd("zone-spread", ...set).running).toEqual(running);
});

test.each([
  ["an action", [...FIXED, growTo(12), RETURNS], 12],
  ["an action with a skew of 0", [...FIXED, growTo(12), RETURNS, `${WEB}.pod.maxSkew=0`], 12],
  ["an isolation", [...FIXED, growTo(12), "faults=[{kind: isolateCampus, idc: c, at: 5s}]", RETURNS], 12],
  ["a replacement", [QUIET, `${WEB}.scaling.replaceAfter=20s`, RETURNS], 6],
])("the waiting pods of %s start when the zone is back", (_, set, total) => {
  expect(fleetAtEnd("zone-spread", ...set).total).toBe(total);
});

test("a rolling update stalls while a zone is lost", () => {
  const update = (loss: string) =>
    fleetAtEnd(
      "zone-spread",
      ...FIXED,
      `faults=[{kind: loseIdc, idc: c, at: 5s, ${loss}}, {kind: restartServers, service: web, at: 20s}]`,
    );
  expect(update("for: 10min").isUpdated).toBe(false);
  expect(update("for: 30s")).toMatchObject({ isUpdated: true, total: 6 });
});

test("at a coarse scale, a lost zone with a server more allows no growth", () => {
  const large = [...FIXED, `${WEB}.servers=100`, growTo(200), "run.scale=1/10"];
  for (const zone of ["a", "b", "c"])
    expect(fleetAtEnd("zone-spread", ...large, `faults.0.idc=${zone}`).total).toBeLessThanOrEqual(70);
});

test("the report counts a waiting pod only when it starts", () => {
  const { result } = fleetAtEnd("zone-spread", ...FIXED, growTo(12), RETURNS);
  expect(serverCounts(result, "web").map(({ count }) => count)).toEqual([6, 8, 12]);
});
