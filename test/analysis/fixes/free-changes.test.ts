import { expect, test } from "vitest";
import { settingChanges } from "../../../src/analysis/changes/settings/changes.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { asked } from "../ask/asked.ts";
import { type MadeUp, madeUpTrials } from "../ask/made-up.ts";

const SHOP = `
defaults: neutral
run: {to: 60s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 20
    threads: 10
    cores: 2
    scaling: {min: 5, max: 80}
    health: {answeredBy: threads}
    does: [logic: 10ms]
budgets: [{id: core, figure: availability, min: 99%}]
`;

async function cured(
  happened: Pick<TimelineEntry, "kind" | "text" | "servers">,
  options: Omit<MadeUp, "text" | "result">,
) {
  const { totals } = sampleResult();
  const shake = { ...totals.shake, offered: 100_000, failed: { timeout: 30_000 } };
  const result = sampleResult({
    timeline: [{ atMs: 0, part: "web", ...happened }],
    totals: { ...totals, shake },
  });
  const { trials, scenario } = madeUpTrials({ text: SHOP, result, ...options });
  return asked("cure", { trials, scenario });
}

test("If autoscaling stopped servers that were needed, the cure is a higher minimum.", async () => {
  const { cures } = await cured(
    { kind: "scale", servers: -15, text: "stops 15 of 20 servers: 10 % of its cores in use" },
    { answered: ({ services }) => ({ core: Number(services?.web?.scaling?.min) >= 18 ? 1 : 0.9 }) },
  );
  expect(cures).toEqual([{ goals: ["core"], set: ["services.web.scaling.min=18"], more: [], cost: null }]);
});

test("A change that meets a goal but leaves more requests unanswered is no cure.", async () => {
  const isChanged = ({ services }: Parameters<MadeUp["answered"]>[0]) =>
    Number(services?.web?.scaling?.min) >= 18;
  const { search, cures } = await cured(
    { kind: "scale", servers: -15, text: "stops 15 of 20 servers: 10 % of its cores in use" },
    {
      answered: (scenario) => ({ core: isChanged(scenario) ? 1 : 0.9 }),
      lostAt: (scenario) => (isChanged(scenario) ? 90_000 : 30_000),
    },
  );
  expect(search?.tried?.[0]).toMatchObject({
    set: ["services.web.scaling.min=20"],
    meets: ["core"],
    drawback: { kind: "moreUnanswered" },
  });
  expect(cures).toEqual([]);
});

test("If a CPU limit throttled servers, the cure is whole cores.", () => {
  const { series } = sampleResult();
  const limited = scenarioOf(`version: 1\nname: shop\n${SHOP.replace("cores: 2", "cores: 1200m")}`);
  const changes = (throttledShare: number) => {
    const parts = { services: { web: { throttledShare: [0, throttledShare] } } };
    return settingChanges(limited, sampleResult({ series: { ...series, parts } })).filter(({ overrides }) =>
      overrides[0]?.includes("cores"),
    );
  };
  expect(changes(0.5)).toEqual([
    {
      what: "2 cores for each server of web instead of a CPU limit of 1.2",
      overrides: ["services.web.cores=2"],
    },
  ]);
  expect(changes(0.02)).toEqual([]);
});

test("If health checks took servers out, the cure is a limit on their share, or a check that busy servers pass.", async () => {
  const happened = { kind: "mask", text: "a server fails, and gets no requests" } as const;
  const outMaxOf: (options: Parameters<MadeUp["answered"]>[0]) => number = ({ services }) =>
    services?.web?.health.outMax ?? 1;
  const kept = await cured(happened, {
    answered: (scenario) => ({ core: outMaxOf(scenario) <= 0.3 ? 1 : 0.9 }),
  });
  expect(kept.cures?.[0]?.set).toEqual(["services.web.health.outMax=30%"]);
  const spared = await cured(happened, {
    answered: () => ({ core: 0.9 }),
    lostAt: ({ services }) => (services?.web?.health.answeredBy === "others" ? 2_000 : 30_000),
  });
  expect(spared.findings?.find(({ kind }) => kind === "remedy")?.set).toEqual([
    "services.web.health.answeredBy=others",
  ]);
  expect(spared.search?.tried?.[0]).toMatchObject({ set: ["services.web.health.outMax=30%"], meets: [] });
});

test("Saturated access servers get an overload control as a cure, and saturated database reads get single flight.", () => {
  const full = (family: string, metric: string) => {
    const { series } = sampleResult();
    return sampleResult({ series: { ...series, parts: { [family]: { one: { [metric]: [1] } } } } });
  };
  const scenario = withGoals(
    scenarioOf("version: 1\nname: full\ntraffic: {shake: {}, send: {}}\naccess: {overload: {kind: none}}\n"),
  );
  const overridesFor = (result: ReturnType<typeof full>) =>
    settingChanges(scenario, result).map(({ overrides }) => overrides);
  expect(overridesFor(full("clusters", "utilisation"))).toContainEqual(["access.overload={kind: codel}"]);
  expect(overridesFor(full("sets", "readsUtilisation"))).toContainEqual(["sets.cache.singleFlight=true"]);
  expect(overridesFor(full("sets", "commitsUtilisation"))).not.toContainEqual([
    "sets.cache.singleFlight=true",
  ]);
});
