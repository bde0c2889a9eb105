import type { Simulation } from "../../../kernel/simulation.ts";
import { counterIncrease } from "../../measure/part-series.ts";
import type { CoreDemand } from "./core-demand.ts";
import type { Members } from "./members.ts";
import type { Pace } from "./pace.ts";
import type { SampleHost } from "./sample-host.ts";
import type { SampleServers } from "./sample-servers.ts";

interface ServerGaugesOptions {
  host: SampleHost;
  service: number;
  sim: Simulation;
  samples: SampleServers;
  members: Members;
  pace: Pace;
  demand: CoreDemand;
}

/**
 * Lets a sample's pace measure its cores and threads, and report them to the gauges of the real servers. Returns a test for the number of
 * simulated calls that hold a thread: whether they are far more than the load explains.
 */
export function watchServers(options: ServerGaugesOptions): (calls: number) => boolean {
  const { host, service, sim, samples, members, pace, demand } = options;
  const { graph, work, servers: real } = host;
  const { threads, threadsPerPeer, cores: allCores, cpuLimit, crowding, overload } = graph.services[service];
  const { servers, bundle } = samples;
  const workedMs = (slot: number) => servers.working.sumMs(slot, sim.now);
  const cores = members.resource(
    (group) => real.demandMs[group],
    (group, ms) => real.working.add(group, ms),
  );
  pace.watchCores(
    {
      places: () => cpuLimit,
      sampledMs: workedMs,
      simulatedMs: () => demand.totalMs(cores.simulatedMs()),
      report: cores.report,
    },
    crowding > 0 || work.rare.some((rare, kind) => rare && graph.serviceOf[kind] === service),
  );
  const admitted = overload?.kind === "concurrencyLimit" ? overload.limit : threads;
  const areManyThreads = pace.watch({
    places: () => Math.min(admitted, threads - samples.keptThreads),
    // The calls of a bundle wait together, but work one after another.
    sampledMs: (slot) => bundle * servers.held.sumMs(slot, sim.now) - (bundle - 1) * workedMs(slot),
    ...members.resource(
      (group) => real.held.unweightedMs(group, host.sim.now),
      (group, ms) => real.held.add(group, ms),
    ),
  });
  if (threadsPerPeer > 0) {
    const [group] = members.groups;
    const newServersMs = counterIncrease(() => real.serving.sumMs(group, host.sim.now));
    pace.watchTotal(
      () => 0,
      () => real.held.add(group, samples.keptThreads * newServersMs()),
    );
  }
  pace.watchTotal(
    (slot) => bundle * servers.waiting.sumMs(slot, sim.now),
    members.toEach((group, ms) => real.waiting.add(group, ms / host.k)),
  );
  for (const count of cpuLimit < allCores ? (["periods", "throttled"] as const) : [])
    pace.watchTotal(
      (slot) => servers[count][slot],
      members.toEach((group, periods) => {
        real[count][group] += periods;
      }),
    );
  return areManyThreads;
}
