import type { Simulation } from "../../kernel/simulation.ts";
import { Cores } from "./cores.ts";
import { LimitedCores } from "./cpu-limit.ts";
import { FrozenServers } from "./frozen.ts";
import type { ServiceGraph, ServicePlan } from "./graph.ts";
import type { Servers } from "./servers.ts";
import type { Tasks } from "./tasks.ts";
import type { Work } from "./work.ts";

interface ServerCoresOptions {
  sim: Simulation;
  graph: ServiceGraph;
  tasks: Tasks;
  servers: Servers;
  /** The services of these servers. */
  plans: readonly ServicePlan[];
  work: () => Work;
  /** Called when a server continues after a freeze. */
  thawed?: (server: number) => void;
}

/** Builds the cores of some servers, and lets faults slow and freeze them. */
export function coresOf(options: ServerCoresOptions): { cores: Cores; frozen: FrozenServers } {
  const { sim, graph, tasks, servers, plans, work, thawed } = options;
  // Checking limits costs time, so it is done only where there is one.
  const CoresOfServers = plans.some(({ cores, cpuLimit }) => cpuLimit < cores) ? LimitedCores : Cores;
  const goOn = (task: number) => work().step(task);
  const cores = new CoresOfServers({ sim, tasks, servers, done: goOn });
  const frozen = new FrozenServers({ tasks, cores, admit: (task) => work().admitKept(task), goOn });
  servers.freezes = (server, isFrozen) => {
    if (isFrozen) frozen.freeze(server);
    else {
      frozen.thaw(server);
      thawed?.(server);
    }
  };
  servers.changesPace = (server, factorOf) =>
    cores.changePace(server, (task) => factorOf(graph.part[tasks.place[task] - 1]));
  return { cores, frozen };
}
