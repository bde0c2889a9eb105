import { mean } from "d3-array";
import { compileDistribution } from "../../src/kernel/compile-distribution.ts";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { importFiles } from "./import-files.ts";
import type { RandomCluster, TrueService } from "./random-cluster.ts";

export const COMPARED = ["servers", "cores", "calls", "CPU time", "latency"] as const;
type Compared = (typeof COMPARED)[number];

/** How far a model may be from the truth, as a share: rounded figures, and times that a run of a minute shows. */
const NEAR = { exact: 0.01, simulated: 0.15 };
const RUN_MS = 60_000;

/** Imports a cluster, and lists the values of its model that differ from the truth. */
export async function wrongValues({ truth, files }: RandomCluster): Promise<(readonly [Compared, string])[]> {
  const { text, stderr } = await importFiles(files);
  const loaded = loadScenario({ text, name: "shop.measured.yaml" });
  if (!loaded.ok) throw new Error(stderr);
  const { scenario } = loaded;
  const { services = {} } = scenario;
  // The metrics show the servers of that time, without an autoscaler at work.
  const steady = Object.entries(services).map(([name, service]) => [
    name,
    { ...service, scaling: undefined },
  ]);
  const { series } = await run(
    { ...scenario, services: Object.fromEntries(steady), budgets: [] },
    { toMs: RUN_MS },
  );
  const latencyOf = ({ name, servers }: TrueService): number => {
    const { threadsUtilisation = [], callsRps = [] } = series.parts.services?.[name] ?? {};
    const threads = Number(services[name]?.threads);
    return (
      (1000 * threads * servers * (mean(threadsUtilisation, Number) ?? 0)) / (mean(callsRps, Number) ?? 1)
    );
  };
  return truth.flatMap((service) => {
    const { name, servers, cores, calls, workMs, latencyMs } = service;
    const found = services[name];
    const steps = Array.isArray(found?.does) ? found.does : [];
    const [work] = steps.flatMap(({ logic }) => (logic === undefined ? [] : compileDistribution(logic).mean));
    const called = steps.flatMap(({ call, times = 1 }) =>
      call === undefined ? [] : [[call, times] as const],
    );
    const isNear = (value: number | undefined, right: number | undefined, share = NEAR.exact) =>
      value === right || Math.abs((value ?? Infinity) - (right ?? 0)) <= share * (right ?? 0);
    const checks: readonly (readonly [Compared, boolean, unknown, unknown])[] = [
      ["servers", found?.servers === servers, found?.servers, servers],
      [
        "cores",
        isNear(found?.cores, cores) && (cores !== undefined || stderr.includes(name)),
        found?.cores,
        cores,
      ],
      [
        "calls",
        called.length === calls.size && called.every(([to, times]) => isNear(times, calls.get(to))),
        called,
        [...calls],
      ],
      ["CPU time", isNear(work, workMs), work, workMs],
      ["latency", isNear(latencyOf(service), latencyMs, NEAR.simulated), latencyOf(service), latencyMs],
    ];
    return checks.flatMap(([what, isRight, value, right]) =>
      isRight
        ? []
        : [[what, `${name}: ${what} ${JSON.stringify(value)}, in truth ${JSON.stringify(right)}`] as const],
    );
  });
}
