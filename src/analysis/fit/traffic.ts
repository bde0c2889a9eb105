import { max, mean, min } from "d3-array";
import type { Span } from "../../result/span.ts";
import { curvesOf, customTraffic } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Dashboard, Row } from "./dashboard.ts";
import type { Stretch } from "./stretches.ts";

/**
 * The scenario with the traffic of the export. If a row is missing, the traffic of the row before continues. Requests that follow others
 * are still created by these.
 */
export function asMeasured(scenario: Scenario, { rows }: Pick<Dashboard, "rows">): Scenario {
  const { requests = {}, traffic } = scenario;
  const later = new Set(Object.values(requests).flatMap(({ then }) => then.map(({ request }) => request)));
  const names = new Set(rows.flatMap(({ rates }) => [...rates.keys()]));
  const isBegun = (name: string) => {
    const { background = [], measured = [] } = customTraffic(traffic, name) ?? {};
    return !later.has(name) || background.length + measured.length > 0;
  };
  const curves = [...names].filter(isBegun).map((name) => {
    const measured = rows.flatMap(({ fromMs, toMs, rates }, i) => {
      const rate = rates.get(name);
      return rate === undefined ? [] : [{ from: fromMs, to: rows[i + 1]?.fromMs ?? toMs, rate }];
    });
    const { batch } = customTraffic(traffic, name) ?? {};
    return [
      name,
      { background: [], rounds: [], measured, ...(batch === undefined ? {} : { batch }) },
    ] as const;
  });
  return { ...scenario, traffic: { ...traffic, ...Object.fromEntries(curves), load: 1 }, budgets: [] };
}

/** The same rates at the same times of day, for a run that starts `laterMs` later. */
export function trafficFrom({ traffic }: Scenario, laterMs: number): Scenario["traffic"] {
  const moved = <Period extends { from: number; to: number }>(periods: readonly Period[]) =>
    periods
      .filter(({ to }) => to > laterMs)
      .map((period) => ({ ...period, from: Math.max(0, period.from - laterMs), to: period.to - laterMs }));
  const curves = curvesOf(traffic).map(([name, curve]) => [
    name,
    {
      ...curve,
      background: moved(curve.background),
      ...(curve.measured && { measured: moved(curve.measured) }),
    },
  ]);
  return { ...traffic, ...Object.fromEntries(curves) };
}

/** Warm-up before the measured time [ms]. */
const WARM_UP = 60_000;
const SHORTEST = 10_000;
/** Maximum number of simulated requests, even if a kind of request is rare. */
const REQUESTS_MAX = 50_000;

/**
 * The scenario with the mean traffic of a quiet period, and the measured time, long enough for `requests` requests of the rarest kind.
 */
export function withSteadyTraffic(scenario: Scenario, { rows }: Stretch, requests: number): [Scenario, Span] {
  const names = new Set(rows.flatMap(({ rates }) => [...rates.keys()]));
  const rates = new Map([...names].map((name) => [name, mean(rows, (row) => row.rates.get(name) ?? 0) ?? 0]));
  const load = mean(rows, (row) => row.load) ?? 0;
  const rarest = min([...rates.values()].filter((rate) => rate > 0)) ?? load;
  const seconds = scenario.run.scale * Math.min(requests / rarest, REQUESTS_MAX / load);
  const span = { fromMs: WARM_UP, toMs: WARM_UP + (max([SHORTEST, Math.ceil(seconds) * 1000]) ?? 0) };
  const even: Row = { fromMs: 0, toMs: span.toMs, rates, load };
  const run = { ...scenario.run, begin: 0, to: span.toMs };
  return [{ ...asMeasured(scenario, { rows: [even] }), run, faults: [], actions: [] }, span];
}
