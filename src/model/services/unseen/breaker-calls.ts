import { sum } from "d3-array";
import { NOBODY } from "../../../kernel/waiting-lines.ts";
import type { CallEnding, ServerIndex, TaskSlot } from "../../base/numbers.ts";
import type { CircuitBreaker } from "../../overload/breaker.ts";
import { callsBefore, type Hearing, UnseenCalls } from "../../overload/unseen-calls.ts";
import type { CallBreakers } from "../call-breakers.ts";
import { ENDING_OK, ENDING_STOPPED } from "../link.ts";
import { SINGLE_CALLS_MAX } from "./single-calls.ts";
import { failsInBurst, type UnseenHost } from "./unseen-host.ts";

/** The callers whose calls to one target meet the same conditions. */
interface Callers {
  readonly unseen: UnseenCalls;
  /** The place of the breaker at which the next unseen call arrives. */
  turn: number;
}

/** A single call whose outcome several half-open breakers share. */
interface Trial {
  readonly breakers: readonly CircuitBreaker[];
  readonly calledMs: number;
}

/** The unseen calls of a link's circuit breakers. Each real server keeps its own breaker, so they open at different times. */
export class UnseenBreakerCalls implements Hearing<CircuitBreaker> {
  readonly thresholds: readonly number[] | undefined;
  private readonly host: UnseenHost;
  private readonly breakers: CallBreakers;
  /** By the callers' group, their location, and the target. */
  private readonly callers: Callers[][][] = [];
  private readonly trials = new Set<Trial>();
  /** The latest result of `breakersLike`. */
  private readonly alike: CircuitBreaker[] = [];

  constructor(host: UnseenHost, breakers: CallBreakers) {
    this.host = host;
    this.breakers = breakers;
    this.thresholds = breakers.thresholds;
  }

  /** The unseen calls that arrive before a simulated one take the turns of half-open breakers. */
  arrive(task: TaskSlot, server: ServerIndex, shard: number): void {
    const { host, breakers } = this;
    if (!breakers.isStopped(shard)) return;
    const { now } = host.sim;
    const callers = this.callersLike(server, shard);
    const alike = this.breakersLike(server, shard);
    const { length } = alike;
    const calls = callsBefore(1 / breakers.callsEach, host.random);
    const byTurn: CircuitBreaker[][] = [];
    for (let i = 0; i < Math.min(length, calls); i++) {
      const breaker = alike[(callers.turn + i) % length];
      for (let turn = 0; turn < (calls - i) / length && breaker.wantsProbe(now); turn++) {
        breaker.admits(now);
        byTurn[turn % SINGLE_CALLS_MAX] ??= [];
        byTurn[turn % SINGLE_CALLS_MAX].push(breaker);
      }
    }
    callers.turn = (callers.turn + calls) % length;
    for (const waiting of byTurn) {
      const trial = { breakers: waiting, calledMs: now };
      this.trials.add(trial);
      host.singles.make(task, NOBODY, (ending) => this.endTrial(trial, callers.unseen, ending));
    }
  }

  private endTrial(trial: Trial, unseen: UnseenCalls, ending: CallEnding): void {
    const { breakers, calledMs } = trial;
    const { now } = this.host.sim;
    this.trials.delete(trial);
    unseen.learn(ending, calledMs, now, 0);
    for (const breaker of breakers)
      if (ending === ENDING_STOPPED) breaker.withdraw(calledMs);
      else if (breaker.isProbe(calledMs)) breaker.report(ending === ENDING_OK, calledMs, now);
    if (breakers.some(({ isClosed }) => isClosed)) unseen.doubt();
  }

  /** A simulated call that a closed breaker has let through has ended. */
  ended(server: ServerIndex, shard: number, ending: CallEnding, calledMs: number): void {
    const { host } = this;
    const { unseen } = this.callersLike(server, shard);
    const calls = this.breakers.callsEach - 1;
    if (failsInBurst(host, ending, calledMs))
      unseen.tellBurst(this.breakersLike(server, shard, calledMs), this, ending, calls);
    else if (unseen.learn(ending, calledMs, host.sim.now, calls))
      unseen.tell(this.breakersLike(server, shard, calledMs), this);
  }

  hear(breaker: CircuitBreaker, outcome: CallEnding, calls: number): boolean {
    const { now } = this.host.sim;
    if (breaker.isClosed) breaker.report(outcome === ENDING_OK, now, now, calls);
    return breaker.isClosed;
  }

  /** Trial calls for whose outcome any breaker waits. */
  get openProbes(): number {
    return sum(this.trials, ({ breakers, calledMs }) =>
      sum(breakers, (breaker) => Number(this.breakers.has(breaker) && breaker.isProbe(calledMs))),
    );
  }

  private callersLike(server: ServerIndex, shard: number): Callers {
    const { callers, breakers, host } = this;
    const group = breakers.areInServers ? host.servers.group[server] : 0;
    const location = breakers.areInServers && host.hasPaths ? host.servers.location[server] : 0;
    const target = breakers.targetOf(shard);
    callers[group] ??= [];
    callers[group][location] ??= [];
    callers[group][location][target] ??= { unseen: new UnseenCalls(host), turn: 0 };
    return callers[group][location][target];
  }

  /** The breakers of a server and of the running servers like it. With `closedMs`, only those that were closed at that time. */
  private breakersLike(server: ServerIndex, shard: number, closedMs?: number): readonly CircuitBreaker[] {
    const { alike, breakers, host } = this;
    const { group, location, open, state } = host.servers;
    const others = open[group[server]];
    alike.length = 0;
    for (let i = 0; breakers.areInServers && i < others.length; i++) {
      const other = others[i];
      if (state[other] !== "running" || (host.hasPaths && location[other] !== location[server])) continue;
      const breaker = breakers.of(other, shard);
      if (closedMs === undefined || breaker.wasClosedAt(closedMs)) alike.push(breaker);
    }
    if (alike.length === 0) alike.push(breakers.of(server, shard));
    return alike;
  }
}
