import { expect, test } from "vitest";
import { runOf } from "./systems.ts";

const WEB = "services.web";
const QUIET = "traffic.page.background=[{rate: 5/s}]";

async function verdicts(...set: string[]) {
  const { goals = [] } = await runOf("zone-spread", ...set);
  return goals.map(({ isKept }) => isKept);
}

test("more pods than a hard spread allows keep only the budgets on their service from passing", async () => {
  const { goals } = await runOf("zone-spread");
  expect(goals).toMatchObject([
    { isKept: null, unsettled: expect.stringContaining(`${WEB}.pod.maxSkew`) },
    { isKept: true },
  ]);
});

test.each([
  ["without the spread", [`${WEB}.pod=null`]],
  ["if the skew is large enough", [`${WEB}.pod.maxSkew=10`]],
  ["without a lost zone", ["faults=[]"]],
  ["if the zone is back before the budget's period", ["faults.0.for=35s"]],
  ["if the pods grew before the loss", ["faults.0.at=55s", `${WEB}.scaling.max=9`]],
  ["if the other zones grow only by the skew", [`${WEB}.scaling.max=8`]],
  ["without growth", [QUIET]],
])("a service with a hard spread passes %s", async (_, set) => {
  expect(await verdicts(...set)).toEqual([true, true]);
});

test.each([
  ["one pod beyond the skew", [`${WEB}.scaling.max=9`]],
  ["the replacement of evicted pods", [QUIET, `${WEB}.scaling.replaceAfter=20s`]],
  ["the loss of the smallest zone", [`${WEB}.scaling.max=8`, `${WEB}.servers={a: 3, b: 2, c: 1}`]],
])("a hard spread forbids %s", async (_, set) => {
  expect(await verdicts(...set)).toEqual([null, true]);
});

test("the pods of a lost zone stop counting when Kubernetes evicts them", async () => {
  const late = [
    "run.to=450s",
    "traffic.page.background=[{rate: 1/s}, {from: 380s, rate: 18/s}]",
    "traffic.help.background=[{from: 420s, rate: 5/s}]",
    "budgets.pages.when={from: 420s, to: 450s}",
    "budgets.help.when={from: 420s, to: 450s}",
  ];
  expect(await verdicts(...late, `${WEB}.scaling.max=8`)).toEqual([null, true]);
});
