import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** It keeps three cores busy. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 40s}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {get: {background: [{rate: 30/s}]}}
requests: {get: {does: [call: web]}}
cluster: {cores: 5}
services: {web: {servers: 8, cores: 4, threads: 20, pod: {request: 0.5}, health: {every: 1s}, does: [logic: 100ms]}}
budgets: [{id: up, figure: availability, min: 1%}]`;

const budgetWith = async (...set: string[]) => (await run(scenarioOf(SHOP, set))).goals?.[0];

const LOSS = "faults=[{kind: loseIdc, idc: b, at: 13s}]";
const ISOLATION = LOSS.replace("loseIdc", "isolateCampus");
const CUT = LOSS.replace("loseIdc", "cutOffCampus");
const REGIONS = [
  "regions=[{id: eu, users: 90%, campuses: [a]}, {id: us, users: 10%, campuses: [b]}]",
  "faults=[{kind: loseRegion, region: us, at: 13s}]",
];

test.each([
  ["a lost data centre", [LOSS], [LOSS, "cluster.cores=8"]],
  ["a data centre that is cut off", [CUT], [CUT, "cluster.cores=8"]],
  ["an isolated data centre", [ISOLATION], [ISOLATION, "cluster.cores=8", "services.web.pod.request=1"]],
  [
    "the larger data centre",
    [LOSS, "cluster.cores=8", "services.web.servers={a: 2, b: 6}"],
    [LOSS, "services.web.servers={a: 7, b: 1}"],
  ],
  [
    "a lost region",
    [...REGIONS, "services.web.servers={eu: 2, us: 6}"],
    [...REGIONS, "services.web.servers={eu: 7, us: 1}"],
  ],
])("%s takes its share of the nodes along", async (_, tooFew, enough) => {
  expect(await budgetWith(...tooFew)).toMatchObject({
    isKept: null,
    unsettled: expect.stringContaining("cluster.cores"),
  });
  expect(await budgetWith(...enough)).toMatchObject({ isKept: true });
});

test.each([
  ["lost pods request no cores", ["cluster.cores=8", "services.web.pod.request=1"]],
  ["a quota stays whole", ["cluster={quotas: {shop: {pods: 8}}}"]],
  ["an earlier period has all nodes", ["cluster.cores=4", "budgets.up.when={to: 13s}"]],
])("if a data centre is lost, %s", async (_, set) => {
  expect(await budgetWith(LOSS, ...set)).toMatchObject({ isKept: true });
});

test("an autoscaler that exceeds a quota is given the maximum that fits all limits", async () => {
  const set = [
    "cluster={quotas: {shop: {pods: 12, limits: 42}}}",
    "services.web.scaling={min: 8, max: 20, target: 2%}",
  ];
  const fitting = "services.web.scaling.max=10";
  expect((await budgetWith(...set))?.unsettled).toContain(fitting);
  expect(await budgetWith(...set, fitting)).toMatchObject({ isKept: true });
});
