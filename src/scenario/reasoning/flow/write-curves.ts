import { sum } from "d3-array";
import { curvesOf } from "../../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../scenario.ts";
import { estimateLoad } from "./flow.ts";
import { begunIn, weightedCurves } from "./rates.ts";

/** Curves whose sum is the rate of writes to one of `databases`, or by default to the sets. Delays in queues are ignored. */
export const writeCurves = (scenario: Scenario, database?: string): TrafficCurve[] =>
  weightedCurves(scenario, (request) => {
    const alone = withOnly(scenario, request);
    const { storage, databases } = estimateLoad(alone);
    if (database !== undefined) return databases.get(database)?.writesRps ?? 0;
    const { send, open } = begunIn(alone, undefined).steps;
    return send + open + sum(storage.loads, ({ rateRps }) => rateRps);
  });

/** The scenario with one request of this type each second, and no requests that follow it. */
function withOnly(scenario: Scenario, request: string): Scenario {
  const { run, traffic, requests = {} } = scenario;
  const steady = (rate: number) => ({ background: [{ from: 0, to: run.to, rate }], rounds: [] });
  return {
    ...scenario,
    traffic: Object.fromEntries([
      ...curvesOf(traffic).map(([name]) => [name, steady(0)]),
      [request, steady(1)],
    ]),
    requests: Object.fromEntries(
      // biome-ignore lint/suspicious/noThenProperty: `then` is a key of scenario files.
      Object.entries(requests).map(([name, spec]) => [name, { ...spec, then: [] }]),
    ),
  };
}
