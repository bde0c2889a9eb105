import { sum } from "d3-array";
import { expect, test } from "vitest";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import { customStep } from "../../src/result/steps.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";
import { smallNight } from "../system/laws/small-night.ts";

const shopWith = (type: string, ...set: string[]) =>
  run(
    load(
      `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {${type}: {background: [{rate: 40/s}]}}
requests: {${type}: {does: [call: web]}}
services: {web: {servers: 4, cores: 4, threads: 50, does: [logic: 2ms, {part: ranking, does: [logic: 2ms]}]}}
ladder: {rungs: [{name: ranking, gives: web/ranking, "on": 80%, "off": 30%}]}
`,
      set,
    ),
  );

test.each(["buy", "grab", "open", "share", "send", "web"])(
  "The errors of an own request type called %s count once.",
  async (type) => {
    const result = await shopWith(
      type,
      "faults=[{kind: grayService, service: web, failures: 50%, at: 5s, for: 5s}]",
    );
    const errors = unansweredRequests(result).value;
    expect(errors).toBeGreaterThan(50);
    expect(result.faultPeriods?.flatMap(({ counts }) => counts)).toMatchObject([{ of: type, count: errors }]);
    expect(result.incidents?.[0]?.harm).toMatchObject({ of: type, count: errors });
  },
);

const BY_HAND = "ladder.byHand=[{rung: ranking, at: 0s}]";
const SAMPLED = ["run.scale=1/20", "traffic.buy.background=[{rate: 800/s}]"];

test.each([
  ["one call", []],
  ["sample servers", SAMPLED],
  ["two calls", ["requests.buy.does=[call: web, call: web]"]],
  ["a warm-up", ["run.begin=10s"]],
])("A degradation rule counts each degraded request once, with %s.", async (_, set) => {
  const { ladder, totals } = await shopWith("buy", BY_HAND, ...set);
  expect(ladder?.[0]?.requests).toBeGreaterThan(0);
  expect(ladder?.[0]?.requests).toBe(totals[customStep("buy")].answered.degraded);
});

test("Sample servers save no time of real servers.", async () => {
  const [rule] = (await shopWith("buy", BY_HAND, ...SAMPLED)).ladder ?? [];
  expect((rule?.savedMs ?? 0) / (rule?.requests ?? 0)).toBeCloseTo(2, 1);
});

test("The gala's rules do not count the requests of the warm-up.", async () => {
  const { ladder, totals } = await run(
    smallNight('ladder.byHand=[{rung: avatars, at: "20:00:00"}]', 'run.begin="20:00:45"'),
  );
  const degraded = sum(Object.values(totals), ({ answered }) => answered.degraded);
  expect(sum(ladder ?? [], ({ requests }) => requests) / degraded).toBeCloseTo(1, 1);
});
