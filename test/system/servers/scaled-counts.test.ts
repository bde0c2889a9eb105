import { expect, test } from "vitest";
import { scalesInSteps, serverCounts } from "../../../src/report/server-counts.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** The load asks for more than the maximum, so the autoscaler doubles the servers at its first check. */
async function doubled(servers: number, cores: number, scale: string) {
  const result = await run(
    scenarioOf(`
version: 1
name: small
defaults: neutral
run: {to: 40s, drain: 1s, scale: ${scale}}
traffic: {get: {background: [{rate: 2000/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 100, cores: ${cores}, scaling: {min: ${servers}, max: ${2 * servers}, target: 10%}, does: [logic: 20ms]}
`),
  );
  const { text = "", servers: added } = result.timeline.find(({ kind }) => kind === "scale") ?? {};
  return {
    inTimeline: [Number(/\d+/.exec(text)?.[0]), added],
    inReport: serverCounts(result, "web").map(({ count }) => count),
    isRounded: scalesInSteps(result, "web"),
  };
}

test.each([
  ["at 1/1", 50, 1, "1/1", false],
  ["with a k-th of the servers", 50, 1, "1/5", true],
  ["in a light service, which keeps its servers", 6, 20, "1/5", false],
])("an autoscaler's numbers are those of real servers %s", async (_, servers, cores, scale, isRounded) => {
  expect(await doubled(servers, cores, scale)).toEqual({
    inTimeline: [servers, servers],
    inReport: [servers, 2 * servers],
    isRounded,
  });
});
