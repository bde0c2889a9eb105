import { pairs, sort } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import { NOBODY } from "../../kernel/waiting-lines.ts";
import { NEVER } from "../base/never.ts";
import type { CallEnding, RegionIndex, ServerIndex, TaskSlot } from "../base/numbers.ts";
import type { StreamLines } from "../lines/stream.ts";
import { turnsOf } from "../network/step-function.ts";
import type { Calls } from "./calls.ts";
import type { ServiceGraph } from "./graph.ts";
import { ENDING_LOST, ENDING_TIMED_OUT } from "./link.ts";
import type { Placement } from "./placement.ts";
import type { Servers } from "./servers.ts";
import { CALLER_CHECK, TASK_ADRIFT, TASK_SILENT, type Tasks } from "./tasks.ts";
import type { Work } from "./work.ts";

/** The lines to other regions, as calls use them. */
export interface WayAbroad {
  hasPathTo(region: RegionIndex): boolean;
  /** Sends a task's call to the services of a region. Its answer comes as `Crossings.answered`, or never. */
  send(task: TaskSlot, region: RegionIndex): void;
  /** Whether TCP sends lost calls and answers again. */
  readonly resends: boolean;
  /** The lines, as the logs of databases use them. */
  readonly logLines: StreamLines;
}

interface CrossingsOptions {
  sim: Simulation;
  graph: ServiceGraph;
  tasks: Tasks;
  servers: Servers;
  calls: Calls;
  work: Work;
  placement: Placement;
  /** First group of each service. */
  firstGroup: readonly number[];
}

/** Whether a path can lose or delay any call of a region. Otherwise calls need not ask. */
export const callsCrossPaths = ({ paths, region, services }: Placement, graph: ServiceGraph): boolean =>
  paths.campusTurnsMs.length > 0 ||
  services.some(({ instances }) => instances?.some((location) => paths.regionOf[location] !== region)) ||
  services.some(({ hosts }, service) => hosts.length > 0 || graph.services[service].routing !== undefined);

/**
 * Takes calls, answers and health checks over the paths between callers and servers. A caller learns of a loss by its timeout. Without one,
 * it waits until the path works again and its connection is reset, unless TCP sends the call again.
 */
export class Crossings {
  private readonly options: CrossingsOptions;
  private readonly arriveHandler: number;
  private abroad: WayAbroad | undefined;
  /** By service and shard. */
  private readonly hosts: readonly (readonly (readonly number[])[])[];

  constructor(options: CrossingsOptions) {
    const { sim, graph, tasks, work, placement } = options;
    const { paths, region, services } = placement;
    this.options = options;
    this.arriveHandler = sim.register(
      (task) => work.arriveAt(task, tasks.server[task], graph.serviceOf[tasks.kind[task]]),
      "call reaches another data centre",
    );
    this.hosts = services.map(
      ({ hosts, instances }, service) =>
        instances?.map((location) => [paths.regionOf[location]].filter((host) => host !== region)) ??
        graph.services[service].servers.map(() => hosts),
    );
    const routes = [...new Set(this.hosts.flat(2))].map((host) => paths.between(region, host));
    const turnsMs = sort(new Set([...paths.campusTurnsMs, ...turnsOf(routes)]));
    // The second event comes after those of the same instant in which lines and routes change.
    for (const [beforeMs, atMs] of pairs([-NEVER, ...turnsMs]))
      sim.callAt(atMs, () => sim.callAt(atMs, () => this.reset(beforeMs)));
  }

  /** Sets the lines, during set-up. */
  leaveBy(abroad: WayAbroad): void {
    this.abroad = abroad;
  }

  /** The other regions that serve a shard, the nearest first; empty if this region does. */
  hostsOf(service: number, shard: number): readonly number[] {
    return this.hosts[service][shard];
  }

  /** The nearest of these regions to which a route is alive. */
  hostOf(service: number, shard: number): number {
    const hosts = this.hostsOf(service, shard);
    let nearest = 0;
    while (nearest < hosts.length && !this.abroad?.hasPathTo(hosts[nearest])) nearest++;
    return hosts[nearest % hosts.length];
  }

  get logLines(): StreamLines {
    return (this.abroad as WayAbroad).logLines;
  }

  /** Sends a task to a server of this region, or to the nearest region that has servers. */
  send(task: TaskSlot): void {
    const { sim, graph, tasks, servers, calls, work, placement } = this.options;
    const service = graph.serviceOf[tasks.kind[task]];
    const shard = tasks.group[task] - this.options.firstGroup[service];
    if (this.hostsOf(service, shard).length > 0) {
      this.sendAbroad(task, this.hostOf(service, shard), this.abroad as WayAbroad);
      return;
    }
    const server = work.serverFor(task);
    if (server === NOBODY) {
      calls.reply(task, ENDING_LOST);
      return;
    }
    tasks.server[task] = server;
    tasks.target[task] = servers.location[server];
    const isCarried = placement.paths.carriesCall(tasks.origin[task], tasks.target[task], sim.now);
    if (!this.connects(tasks.origin[task], tasks.target[task], sim.now)) {
      // A server that nobody reaches has a sample server that answers no call. That one gets its share of the flow, but no SYN twice.
      const neverArrives = !isCarried || calls.connecting.hasTimeout(task);
      if (neverArrives && tasks.connectingMs[task] === 0 && !this.reaches(server)) work.countCall(task);
      if (calls.connecting.waits(task)) return;
    }
    const delayMs = this.delayMs(task);
    if (!isCarried) this.setAdrift(task);
    else if (delayMs > 0) sim.post(sim.now + delayMs, this.arriveHandler, task);
    else work.arriveAt(task, server, service);
  }

  /** Sends the answer of a server in this region. */
  sendBack(task: TaskSlot, ending: CallEnding): void {
    const { sim, tasks, calls, placement } = this.options;
    if (tasks.server[task] === NOBODY || tasks.caller[task] === CALLER_CHECK) calls.deliver(task, ending, 0);
    else if (placement.paths.carriesAnswer(tasks.origin[task], tasks.target[task], sim.now))
      calls.deliver(task, ending, this.delayMs(task));
    else this.setAdrift(task);
  }

  /** Passes the answer of another region to its caller. */
  answered(task: TaskSlot, ending: CallEnding, flags: number, about: number): void {
    const { sim, tasks, calls, placement } = this.options;
    if (!placement.paths.isPresent(tasks.origin[task], sim.now)) return;
    tasks.flags[task] = (tasks.flags[task] & ~(TASK_SILENT | TASK_ADRIFT)) | flags;
    tasks.about[task] = about;
    // Both ways between the caller's campus and the line.
    calls.deliver(task, ending, 2 * this.delayMs(task));
  }

  /** Another region tells that a server has not accepted the connection of a try: it is silent (a timeout), or its whole shard is down. */
  unaccepted(task: TaskSlot, ending: CallEnding, about: number): void {
    const { sim, tasks, calls, placement } = this.options;
    if (ending === ENDING_TIMED_OUT) calls.connecting.waitForTimeout(task);
    else if (placement.paths.isPresent(tasks.origin[task], sim.now) && !calls.waitsForShard(task))
      this.answered(task, ending, 0, about);
  }

  /** Whether a health check gets from the region's balancer to a server, and back. */
  reaches(server: ServerIndex): boolean {
    const { sim, servers, placement } = this.options;
    return this.connects(placement.region, servers.location[server], sim.now);
  }

  private sendAbroad(task: TaskSlot, host: number, abroad: WayAbroad): void {
    const { sim, tasks, calls, placement } = this.options;
    tasks.target[task] = host;
    const { connectTimeoutMs } = calls.links[tasks.link[task]].plan;
    const isTooFar = 2 * placement.paths.between(placement.region, host).at(sim.now) >= connectTimeoutMs;
    if ((isTooFar || !this.connects(tasks.origin[task], host, sim.now)) && calls.connecting.waits(task))
      return;
    if (placement.paths.isPresent(tasks.origin[task], sim.now)) abroad.send(task, host);
    this.setAdrift(task);
  }

  private delayMs(task: TaskSlot): number {
    const { graph, tasks, placement } = this.options;
    const { routing } = graph.services[graph.serviceOf[tasks.kind[task]]];
    return routing === undefined || tasks.origin[task] === tasks.target[task]
      ? 0
      : placement.paths.campusDelayMs;
  }

  private setAdrift(task: TaskSlot): void {
    const { tasks } = this.options;
    tasks.flags[task] |= TASK_ADRIFT;
    tasks.rest(task);
  }

  /** Whether a call gets from one location to another, and its answer back. */
  connects(origin: number, target: number, atMs: number): boolean {
    const { paths, region } = this.options.placement;
    return paths.regionOf[target] === region
      ? paths.carriesCall(origin, target, atMs) && paths.carriesAnswer(origin, target, atMs)
      : paths.isPresent(origin, atMs) && paths.between(region, target).works(atMs);
  }

  /** Whether TCP takes a call to another region, and its answer, through a cut: both ends have been there since the call began. */
  private isResent(task: TaskSlot): boolean {
    const { sim, tasks, placement } = this.options;
    const { paths, region } = placement;
    return (
      this.abroad?.resends === true &&
      paths.regionOf[tasks.target[task]] !== region &&
      paths.gone[tasks.origin[task]].sinceMs(sim.now) < tasks.calledMs[task] &&
      paths.lost[tasks.target[task]].sinceMs(sim.now) < tasks.calledMs[task]
    );
  }

  /** Ends the calls without a timeout whose path works again. */
  private reset(beforeMs: number): void {
    const { sim, tasks, calls } = this.options;
    const isReset = (task: TaskSlot) =>
      (tasks.flags[task] & TASK_ADRIFT) !== 0 &&
      tasks.dueMs[task] === NEVER &&
      tasks.calledMs[task] < sim.now &&
      !this.isResent(task) &&
      !this.connects(tasks.origin[task], tasks.target[task], beforeMs) &&
      this.connects(tasks.origin[task], tasks.target[task], sim.now);
    for (let task = 0; task < tasks.used; task++) if (isReset(task)) calls.leave(task, ENDING_LOST);
  }
}
