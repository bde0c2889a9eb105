import type { CallEnding, ServerIndex, TaskSlot } from "../../base/numbers.ts";
import { callsBefore, type Hearing, UnseenCalls } from "../../overload/unseen-calls.ts";
import type { FaultEffect } from "../fault-effect.ts";
import type { HealthChecks } from "../health-checks.ts";
import { SINGLE_CALLS_MAX } from "./single-calls.ts";
import { failsInBurst, type UnseenHost } from "./unseen-host.ts";

/** What decides the outcomes of the calls to a server. */
interface Condition {
  readonly effects: readonly FaultEffect[];
  readonly isDown: boolean;
  readonly location: number;
  /** Its latest faults as a text, also after their end: the calls that they have held up fail later. */
  readonly lastFaults: string;
  /** Servers in the same condition share these calls. */
  readonly unseen: UnseenCalls;
}

/** The unseen calls of a service's passive health checks. */
export class UnseenCheckedCalls implements Hearing<ServerIndex> {
  readonly thresholds = undefined;
  private readonly host: UnseenHost;
  private readonly checks: HealthChecks;
  /** The real calls that a server would get for each simulated one. */
  private readonly callsEach: number;
  private readonly conditions: Condition[] = [];
  private readonly byCondition = new Map<string, UnseenCalls>();
  /** Servers that are back from their rest, or that a fault has just hit. Too few simulated calls have gone to servers like them since. */
  private readonly onTrial = new Set<ServerIndex>();
  /** The number of the next beginning or end of a fault. */
  private turn = 0;
  /** The latest result of `serversWith`. */
  private readonly alike: ServerIndex[] = [];

  constructor(host: UnseenHost, checks: HealthChecks, callsEach: number) {
    this.host = host;
    this.checks = checks;
    this.callsEach = callsEach;
    checks.onReturn = (server) => {
      this.onTrial.add(server);
      this.unseenOf(server).doubt();
    };
  }

  /** The unseen calls that arrive before a simulated one try the servers that are on trial. */
  arrive(task: TaskSlot): void {
    const { host, checks, onTrial } = this;
    const { servers, tasks, random } = host;
    this.noticeFaults();
    if (onTrial.size === 0) return;
    const group = tasks.group[task];
    const simulatedShare = 1 / (1 + (this.callsEach - 1) / Math.max(1, servers.open[group].length));
    let left = SINGLE_CALLS_MAX;
    for (const server of onTrial) {
      if (!servers.isMember(server) || checks.isOut(server)) onTrial.delete(server);
      if (servers.group[server] !== group) continue;
      for (let calls = callsBefore(simulatedShare, random); calls > 0 && left > 0; calls--, left--) {
        if (!servers.open[group].includes(server) || checks.isOut(server)) break;
        this.tryServer(task, server);
      }
    }
  }

  private noticeFaults(): void {
    const { servers, sim, turnsMs } = this.host;
    for (; this.turn < turnsMs.length && turnsMs[this.turn] < sim.now; this.turn++)
      for (const server of this.checks.groups.flatMap((group) => servers.members[group])) {
        // The condition remembers a fault that ends before any call does.
        this.unseenOf(server);
        if (servers.isDown(server) || servers.effectsOn(server).length > 0) this.onTrial.add(server);
      }
  }

  private tryServer(like: TaskSlot, server: ServerIndex): void {
    const { checks } = this;
    const { sim, tasks, singles } = this.host;
    const calledMs = sim.now;
    const caller = tasks.caller[like];
    const abandonedMs = caller < 0 ? Number.POSITIVE_INFINITY : tasks.abandonedAtMs(caller);
    checks.chosen(server);
    singles.make(like, server, (ending, task) => {
      const outcome = checks.outcomeOf(ending, tasks.flags[task], sim.now >= abandonedMs);
      this.unseenOf(server).learn(outcome, calledMs, sim.now, 0);
      checks.called(server, outcome);
    });
  }

  /** A simulated call to a server has ended. */
  ended(server: ServerIndex, outcome: CallEnding, calledMs: number): void {
    const { host, onTrial } = this;
    const unseen = this.unseenOf(server);
    const group = host.servers.group[server];
    const calls = this.callsEach - 1;
    if (failsInBurst(host, outcome, calledMs))
      unseen.tellBurst(this.serversWith(unseen, group), this, outcome, calls);
    else if (unseen.learn(outcome, calledMs, host.sim.now, calls)) {
      const alike = this.serversWith(unseen, group);
      for (let i = 0; i < alike.length && onTrial.size > 0; i++) onTrial.delete(alike[i]);
      unseen.tell(alike, this);
    }
  }

  /** Several successes in a row count like one. */
  hear(server: ServerIndex, outcome: CallEnding): boolean {
    const { checks } = this;
    if (!checks.isOut(server)) checks.chosen(server);
    checks.called(server, outcome);
    return !checks.isOut(server);
  }

  /** The servers of a group that get these unseen calls. */
  private serversWith(unseen: UnseenCalls, group: number): readonly ServerIndex[] {
    const { alike } = this;
    const open = this.host.servers.open[group];
    alike.length = 0;
    for (let i = 0; i < open.length; i++) if (this.unseenOf(open[i]) === unseen) alike.push(open[i]);
    return alike;
  }

  private unseenOf(server: ServerIndex): UnseenCalls {
    const { servers, hasPaths } = this.host;
    const known: Condition | undefined = this.conditions[server];
    const effects = servers.effectsOn(server);
    const isDown = servers.isDown(server);
    const location = hasPaths ? servers.location[server] : 0;
    if (known?.effects === effects && known.isDown === isDown && known.location === location)
      return known.unseen;
    const faults = isDown ? "down" : effects.map((effect) => JSON.stringify(effect)).join();
    const lastFaults = faults || (known?.lastFaults ?? "");
    const text = `${servers.group[server]} ${location} ${faults === ""} ${lastFaults}`;
    const unseen = this.byCondition.getOrInsertComputed(text, () => new UnseenCalls(this.host));
    this.conditions[server] = { effects, isDown, location, lastFaults, unseen };
    return unseen;
  }
}
