import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const TWO_LINES = `version: 1
name: confirms from another region
defaults: neutral
client: {retries: 0}
run: {to: 20s}
regions: [{id: north, users: 50%, campuses: [n1, n2, n3]}, {id: south, users: 50%, campuses: [s1, s2, s3]}]
lines:
  - {id: main, between: [north, south], bandwidth: 1Gbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 1Gbps, delay: 40ms}
routes: [{id: ns, between: [north, south], lines: [main, backup]}]
traffic: {order: {background: [{rate: 60/s}]}, view: {background: [{rate: 60/s}]}}
requests: {order: {does: [publish: events]}, view: {does: [logic: 1ms]}}
queues: {events: {in: [n1, n2, n3], confirms: true}}
budgets:
  - {id: order, figure: latency, step: order, quantile: 99%, max: 5s}
  - {id: view, figure: latency, step: view, quantile: 99%, max: 5s}
`;

test.each([
  ["backup", { order: true, view: true }],
  ["main", { order: null, view: true }],
])(
  "packet loss on the %s line withholds a pass only from requests whose confirmations cross it",
  async (line, expected) => {
    const { goals = [] } = await run(scenarioOf(TWO_LINES, [`lines.${line}.loss=2%`]));
    expect(Object.fromEntries(goals.map(({ id, isKept }) => [id, isKept]))).toEqual(expected);
  },
);

test("packet loss also withholds the pass of a run that is too short for the series of its lines", async () => {
  const short = ["run={to: 8s, drain: 1s}", "traffic.order.background=[{rate: 300/s}]"];
  const { goals = [] } = await run(scenarioOf(TWO_LINES, ["lines.main.loss=5%", ...short]));
  expect(goals[0]?.isKept).toBe(null);
});
