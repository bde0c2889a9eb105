import type { Federation } from "../../kernel/federation.ts";
import type { Inbox } from "../../kernel/inbox.ts";
import { fromRegion, kindOf, M_DUE, MAIL_SERVICE_CALL, MAIL_SERVICE_REPLY, stepOf } from "../base/mail.ts";
import type { CallEnding, RegionIndex, StepNumber, TaskSlot } from "../base/numbers.ts";
import type { LinePost } from "../lines/line-post.ts";
import type { StreamLines } from "../lines/stream.ts";
import type { Paths } from "../network/paths.ts";
import type { WayAbroad } from "../services/crossings.ts";
import type { LinkPlan } from "../services/graph.ts";
import { ENDING_TIMED_OUT } from "../services/link.ts";
import { callNumber } from "../services/scattered.ts";
import type { Services } from "../services/services.ts";
import { CALLER_OUTSIDE, TASK_CANCELS, TASK_DEGRADED } from "../services/tasks.ts";

/** Slots of requests are not negative, so those of calls from other districts cannot be mistaken for them. */
const slotOf = (number: number): number => -1 - number;
export const isRemoteCall = (slot: number): boolean => slot < 0;

/** Fields of `MAIL_SERVICE_CALL` and `MAIL_SERVICE_REPLY`. The ticket is the caller's task with its version. */
const M_TICKET = 0;
/** Call: link, kind of work, shard, whether it is for a message, and whether the caller cancels. Answer: its ending, and whether it is degraded. */
const M_WHAT = 1;
const M_ABOUT = 3;
const M_USER = 4;
const M_CALL = 6;
const VERSIONS = 2 ** 26;
const KINDS = 2 ** 20;
const SHARDS = 2 ** 10;

/** The kind of work that a consumer calls, and the step for which it counts, as one field of its mail. */
export const mailedWork = (kind: number, step: StepNumber): number => step * KINDS + kind;

/** A call that the region's services work on, and where its answer goes. */
class IncomingCall {
  /** The edge of another region, or the campus of a consumer. */
  district = 0;
  /** From another region: the ticket, the request's step, the size of the answer [bytes], and when the caller gives up [ms]. */
  ticket = -0;
  step = 0;
  bytes = -0;
  dueMs = -0;
  /** From a consumer: the mail handler of its campus, and its delivery. */
  handler = 0;
  set = 0;
  queue = 0;
  hand = 0;
}

interface RemoteCallsOptions {
  federation: Federation;
  region: RegionIndex;
  paths: Paths;
  post: LinePost;
  logLines: StreamLines;
  services: Services;
  /** Size of a message on a line, unless its call or request has its own [bytes]. */
  serviceBytes: number;
  /** By step: the sizes of a request and its answer, if the scenario gives them. */
  requestBytes: readonly LinkPlan["bytes"][];
}

/**
 * Calls of services that cross districts: those of queues' consumers, and those between regions, which are messages on the lines. Timeout,
 * retries, pool and breaker stay with the caller.
 */
export class RemoteCalls implements WayAbroad {
  /** Mail handler for the calls of consumers. */
  readonly consumerHandler: number;
  private readonly options: RemoteCallsOptions;
  private readonly inbox: Inbox;
  private readonly calls: IncomingCall[] = [];
  private readonly idle: number[] = [];

  constructor(options: RemoteCallsOptions) {
    const { federation, region, services } = options;
    this.options = options;
    this.inbox = federation.inbox(region);
    this.consumerHandler = federation.onMessage(
      region,
      (slot) => this.callForConsumer(slot),
      "consumer calls a service",
    );
    services.crossings?.leaveBy(this);
  }

  hasPathTo(region: RegionIndex): boolean {
    return this.options.post.hasPathTo(region);
  }

  get resends(): boolean {
    return this.options.post.resends !== undefined;
  }

  get logLines(): StreamLines {
    return this.options.logLines;
  }

  send(task: TaskSlot, to: number): void {
    const { post, region, services, serviceBytes } = this.options;
    const { tasks, sim, graph, firstGroup } = services;
    const kind = tasks.kind[task];
    // Consumers call from outside, like the access layer, but do not send the user's request.
    const isOfConsumer = tasks.caller[task] === CALLER_OUTSIDE && isRemoteCall(tasks.slot[task]);
    const link = isOfConsumer ? graph.links.length : tasks.link[task];
    const shard = tasks.group[task] - firstGroup[graph.serviceOf[kind]];
    post.send(
      sim.now,
      MAIL_SERVICE_CALL,
      region,
      to,
      tasks.step[task],
      this.ticketOf(task),
      4 * ((link * KINDS + kind) * SHARDS + shard) +
        2 * tasks.isOfMessage[task] +
        ((tasks.flags[task] & TASK_CANCELS) === 0 ? 0 : 1),
      this.bytesOf(link, tasks.step[task])?.up ?? serviceBytes,
      tasks.about[task],
      tasks.user[task],
      tasks.dueMs[task],
      tasks.call[task],
    );
  }

  /** Handles a call from another region, or its answer to a call from here. */
  arrived(slot: number): void {
    const { inbox } = this;
    if (kindOf(inbox.arg[slot]) === MAIL_SERVICE_CALL) {
      this.callForRegion(slot);
      return;
    }
    const ticket = inbox.get(slot, M_TICKET);
    const task = Math.floor(ticket / VERSIONS);
    // The caller has given up.
    if (ticket !== this.ticketOf(task)) return;
    const what = inbox.get(slot, M_WHAT);
    this.options.services.crossings?.answered(
      task,
      what >> 1,
      (what & 1) * TASK_DEGRADED,
      inbox.get(slot, M_ABOUT),
    );
  }

  /** Sends the answer to a call with a slot for which `isRemoteCall` is true. */
  ended(slot: number, ending: CallEnding, degraded: boolean, about: number): void {
    const { federation, region, paths, post, services } = this.options;
    const { district, ticket, step, bytes, dueMs, handler, set, queue, hand } = this.calls[slotOf(slot)];
    const nowMs = services.sim.now;
    this.idle.push(slotOf(slot));
    if (paths.regionOf[district] !== district)
      federation.send(region, district, nowMs + paths.campusDelayMs, handler, 0, set, queue, hand, ending);
    else if (ending !== ENDING_TIMED_OUT)
      post.send(
        nowMs,
        MAIL_SERVICE_REPLY,
        region,
        district,
        step,
        ticket,
        2 * ending + Number(degraded),
        bytes,
        about,
        0,
        dueMs,
      );
  }

  private callForRegion(slot: number): void {
    const { inbox } = this;
    const { services, serviceBytes } = this.options;
    const what = inbox.get(slot, M_WHAT);
    const work = Math.floor(what / (4 * SHARDS));
    const number = this.take();
    const call = this.calls[number];
    call.district = fromRegion(inbox.arg[slot]);
    call.ticket = inbox.get(slot, M_TICKET);
    call.dueMs = inbox.get(slot, M_DUE);
    call.step = stepOf(inbox.arg[slot]);
    call.bytes = this.bytesOf(Math.floor(work / KINDS), call.step)?.down ?? serviceBytes;
    services.call(
      work % KINDS,
      inbox.get(slot, M_USER),
      slotOf(number),
      0,
      Math.max(services.sim.now, call.dueMs),
      what % 2 === 1,
      inbox.get(slot, M_ABOUT),
      call.step,
      inbox.get(slot, M_CALL),
      call.district,
      Math.floor(what / 4) % SHARDS,
      what % 4 >= 2,
    );
  }

  private callForConsumer(slot: number): void {
    const { inbox } = this;
    const number = this.take();
    const call = this.calls[number];
    call.district = inbox.from[slot];
    call.handler = inbox.arg[slot];
    call.set = inbox.get(slot, 0);
    call.queue = inbox.get(slot, 1);
    call.hand = inbox.get(slot, 2);
    const kind = inbox.get(slot, 3) % KINDS;
    const step = Math.floor(inbox.get(slot, 3) / KINDS);
    const user = inbox.get(slot, 4);
    const about = inbox.get(slot, 5);
    const message = inbox.get(slot, 6);
    const location = inbox.get(slot, 7);
    const id = callNumber(message, call.queue);
    this.options.services.call(
      kind,
      user,
      slotOf(number),
      0,
      Number.POSITIVE_INFINITY,
      false,
      about,
      step,
      id,
      location,
      -1,
      true,
    );
  }

  private take(): number {
    return this.idle.pop() ?? this.calls.push(new IncomingCall()) - 1;
  }

  private ticketOf(task: TaskSlot): number {
    return task * VERSIONS + (this.options.services.tasks.version[task] & (VERSIONS - 1));
  }

  private bytesOf(link: number, step: StepNumber): LinkPlan["bytes"] {
    const plan = this.options.services.graph.links.at(link);
    return plan?.from === -1 ? this.options.requestBytes[step] : plan?.bytes;
  }
}
