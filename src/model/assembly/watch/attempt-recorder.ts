import { range } from "d3-array";
import { memberId } from "../../../result/component-id.ts";
import type { Attempts } from "../../../result/schema/attempts.ts";
import type { CallEnding, RequestSlot, SetStatus } from "../../base/numbers.ts";
import { History } from "../../databases/history.ts";
import { ownLagOf } from "../../databases/measures.ts";
import { around } from "../../measure/around.ts";
import {
  FAILED_ACCESS,
  FAILED_CALL,
  FAILED_CARRIER,
  FAILED_LAPSED,
  FAILED_TIMEOUT,
  FAILURES,
  REFUSERS,
} from "../../measure/step-counts.ts";
import {
  ENDING_FAILED,
  ENDING_LOST,
  ENDING_OK,
  ENDING_REFUSED,
  ENDING_TIMED_OUT,
} from "../../services/link.ts";
import { CALLER_CHECK } from "../../services/tasks.ts";
import type { World } from "../../world.ts";
import type { RegionEdge } from "../region-edge.ts";
import { type Process, RunningServers } from "./running-servers.ts";

const SECOND_MS = 1000;
/** The part that counts what users get: the access servers. */
const GATEWAY = "gateway";

/** HTTP status of a failed attempt by its cause; any other cause is an error of the server, 500. */
const FAILED_WITH: Readonly<Record<number, number>> = {
  [FAILED_TIMEOUT]: 504,
  [FAILED_CALL]: 504,
  [FAILED_LAPSED]: 409,
};
/** How a service answers an attempt, by its ending. A client that has given up counts as 499, as in nginx. */
const SERVICE_ENDINGS: Readonly<Record<number, readonly [status: SetStatus, cause: string]>> = {
  [ENDING_OK]: [200, "answered"],
  [ENDING_REFUSED]: [503, "refused"],
  [ENDING_FAILED]: [500, "failed"],
  [ENDING_TIMED_OUT]: [499, "cancelled"],
};

/** How a caller's proxy counts an attempt, by its ending. Attempts that never leave the caller have no status. */
const CALLER_ENDINGS: Readonly<Record<number, readonly [status: SetStatus, cause: string]>> = {
  ...SERVICE_ENDINGS,
  [ENDING_TIMED_OUT]: [504, "timeout"],
  [ENDING_LOST]: [503, "lost"],
};

/** Upper limits on the servers of a run, and on the ways in which a call can end. */
const SERVERS = 2 ** 24;
const ENDINGS = 8;

type EndedAttempts = Attempts["ended"][number];
type Call = NonNullable<Attempts["calls"]>[number];
type Counts = Omit<EndedAttempts, "part">;

/**
 * Records how attempts end, at the gateway and in each service. It replaces methods of a world's parts, as traces do, so a run without it is
 * not slowed down. It changes no random number and no event. The world must run on one thread, and must not have run yet.
 */
export class AttemptRecorder {
  private readonly limitsMs: readonly number[];
  private readonly world: World;
  private readonly ended = new Map<string, EndedAttempts>();
  private readonly calls: Call[] = [];
  private readonly servers: RunningServers[] = [];

  /** @param limitsMs upper limits of the buckets of durations, rising [ms] */
  constructor(world: World, limitsMs: readonly number[]) {
    this.world = world;
    this.limitsMs = limitsMs;
    for (const edge of world.edges) {
      this.watchGateway(edge);
      this.watchServices(edge);
    }
  }

  /** The attempts so far, in real-world units. */
  get attempts(): Attempts {
    const { k } = this.world.params;
    const scaled = (counts: readonly number[]) => counts.map((count) => k * count);
    const scaledGroup = <Group extends Counts>(group: Group): Group => ({
      ...group,
      attempts: scaled(group.attempts),
      tookMs: scaled(group.tookMs),
      longer: group.longer.map(scaled),
    });
    const order = ({ part, status, cause }: EndedAttempts) =>
      `${part === GATEWAY ? "" : part} ${status} ${cause}`;
    return {
      limitsMs: [...this.limitsMs],
      ended: [...this.ended.values()].sort((a, b) => (order(a) < order(b) ? -1 : 1)).map(scaledGroup),
      ...(this.servers.length === 0
        ? {}
        : {
            calls: this.calls.toSorted(byNames).map(scaledGroup),
            servers: this.servers.flatMap(({ periods }) => periods),
          }),
      ...(this.world.params.databases.length > 0 && { replicas: this.replicas }),
    };
  }

  /** The lag that each instance of a database with replicas reports of itself, second by second. */
  private get replicas(): NonNullable<Attempts["replicas"]> {
    const { params, edges } = this.world;
    const timesMs = range(params.fromMs, params.toMs, SECOND_MS);
    const lags = params.databases.flatMap((topology, number) => {
      if (topology.instances.length < 2) return [];
      const journals = edges.flatMap(
        ({ users }) => users.services?.databases.flatMap((one) => one?.journal ?? [])[number] ?? [],
      );
      const history = new History(topology, journals, params.toMs, params.k);
      return topology.instances.map(({ name }, i) => [
        memberId(topology.name, name),
        ownLagOf(history, i, timesMs),
      ]);
    });
    return Object.fromEntries(lags);
  }

  private add(part: string, status: SetStatus, cause: string, fromMs: number, toMs: number): void {
    const key = `${part} ${status} ${cause}`;
    const group = this.ended.get(key) ?? { part, ...this.noCounts(status, cause) };
    this.ended.set(key, group);
    this.count(group, fromMs, toMs);
  }

  private noCounts(status: SetStatus, cause: string): Counts {
    return { status, cause, attempts: [], tookMs: [], longer: this.limitsMs.map(() => []) };
  }

  private count({ attempts, tookMs: sums, longer }: Counts, fromMs: number, toMs: number): void {
    const second = this.secondOf(toMs);
    if (second < 0) return;
    const tookMs = Math.max(0, toMs - fromMs);
    increase(attempts, second, 1);
    increase(sums, second, tookMs);
    for (let i = 0; i < this.limitsMs.length && tookMs > (this.limitsMs[i] ?? 0); i++)
      increase(longer[i] ?? [], second, 1);
  }

  private secondOf(ms: number): number {
    return Math.floor((ms - this.world.params.fromMs) / SECOND_MS);
  }

  private watchGateway({ access, requests, journey, tallies, sim }: RegionEdge): void {
    /** When each attempt under way reached its access server, by its place in the request table [ms]. */
    const entered = new Map<number, number>();
    const end = (slot: RequestSlot, status: SetStatus, cause: string | undefined, atMs: number): void => {
      const fromMs = entered.get(slot);
      if (fromMs === undefined) return;
      entered.delete(slot);
      if (atMs < access.crashMs(slot, fromMs)) this.add(GATEWAY, status, cause ?? "", fromMs, atMs);
    };
    around(requests, "setEnteredMs", (go, slot, ms) => {
      go();
      entered.set(slot, ms);
    });
    around(requests, "free", (go, slot) => {
      go();
      entered.delete(slot);
    });
    // The user gives up, while servers still work on the attempt.
    around(requests, "leave", (go, slot) => {
      end(slot, 504, FAILURES[FAILED_TIMEOUT], sim.now);
      return go();
    });
    let isOnJourney = false;
    around(journey.responses, "answer", (go, slot, _nowMs, leaveMs) => {
      end(slot, 200, "answered", leaveMs);
      isOnJourney = true;
      go();
      isOnJourney = false;
    });
    around(journey.responses, "refuse", (go, slot, _nowMs, leaveMs, by) => {
      end(slot, 503, REFUSERS[by], leaveMs);
      go();
    });
    around(journey.responses, "fail", (go, slot, _nowMs, leaveMs, why) => {
      end(slot, FAILED_WITH[why] ?? 500, FAILURES[why], leaveMs);
      go();
    });
    around(journey.attempts, "unanswered", (go, slot, why) => {
      // No access server has seen an attempt that was lost on its way there.
      if (why === FAILED_CARRIER || why === FAILED_ACCESS) entered.delete(slot);
      else {
        const deadlineMs = journey.attempts.deadlineMs(slot);
        end(slot, 504, FAILURES[why], deadlineMs < Number.POSITIVE_INFINITY ? deadlineMs : sim.now);
      }
      go();
    });
    // Most shakes are answered without a record in the request table.
    for (const answers of new Set(tallies.answers.flat()))
      around(answers, "answered", (go, _column, _outcome, _firstMs, readMs, serviceMs) => {
        if (!isOnJourney) this.add(GATEWAY, 200, "answered", readMs - serviceMs, readMs);
        go();
      });
  }

  /** Counts each call between services twice, as real metrics do: at the server that answers it, and at its caller. */
  private watchServices({ name: region, users, sim }: RegionEdge): void {
    const { services } = users;
    if (services === undefined) return;
    const { tasks, calls, graph } = services;
    const nameOf = (service: number) => graph.services[service]?.name ?? GATEWAY;
    const servers = new RunningServers(services, this.world.edges.length > 1 ? `${region}-` : "", (ms) =>
      this.secondOf(ms),
    );
    this.servers.push(servers);
    const groups = new Map<number, Call>();
    /** Without a server, it counts the end that the caller sees. */
    const countCall = (
      link: number,
      server: Process | undefined,
      ending: CallEnding,
      fromMs: number,
    ): void => {
      const [status, cause] = (server === undefined ? CALLER_ENDINGS : SERVICE_ENDINGS)[ending] ?? [0, ""];
      const { from, to } = calls.links[link].plan;
      // All callers that are no services have the same name, so they share the access layer's link, which has the callee's number.
      const countedLink = from < 0 ? to : link;
      // One number for the link, the server and the ending.
      const key = ((countedLink + 1) * SERVERS + (server?.number ?? -1)) * ENDINGS + ending;
      let group = groups.get(key);
      if (group === undefined) {
        const names = { from: nameOf(from), to: nameOf(to), server: server?.name ?? null };
        group = { ...names, ...this.noCounts(status, cause) };
        groups.set(key, group);
        this.calls.push(group);
      }
      this.count(group, fromMs, sim.now);
    };
    around(calls, "reply", (go, task, ending) => {
      const answer = SERVICE_ENDINGS[ending];
      // A lost server counts nothing, and health checks are no requests.
      if (answer !== undefined && ending !== ENDING_LOST && tasks.caller[task] !== CALLER_CHECK) {
        const arrivedMs = tasks.arrivedMs[task];
        this.add(nameOf(graph.serviceOf[tasks.kind[task]]), ...answer, arrivedMs, sim.now);
        const server = servers.processOf(tasks.server[task]);
        if (server !== undefined) countCall(tasks.link[task], server, ending, arrivedMs);
      }
      go();
    });
    around(calls, "close", (go, task, { plan }, caller, ending) => {
      const isCounted = caller !== CALLER_CHECK && graph.services[plan.to].partner === undefined;
      if (isCounted && ending in CALLER_ENDINGS)
        countCall(tasks.link[task], undefined, ending, tasks.calledMs[task]);
      go();
    });
  }
}

const textOf = ({ from, to, server, status, cause }: Call) =>
  `${from} ${to} ${server ?? ""} ${status} ${cause}`;
const byNames = (a: Call, b: Call): number => (textOf(a) < textOf(b) ? -1 : 1);

/** Adds to the value of a second. Earlier seconds without a value get 0. */
function increase(values: number[], second: number, by: number): void {
  while (values.length <= second) values.push(0);
  values[second] = (values[second] ?? 0) + by;
}
