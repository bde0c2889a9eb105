import { NOBODY } from "../../../kernel/waiting-lines.ts";
import type { ServerIndex, TaskSlot } from "../../base/numbers.ts";
import { SERVICE_VERB_ANSWER, type ServiceGraph } from "../graph.ts";
import { CALLER_GONE, TASK_CANCELS, TASK_FROZEN, TASK_HOLDS } from "../tasks.ts";
import { copyOf } from "./copy-of.ts";
import type { SampleServers } from "./sample-servers.ts";
import type { SampleWork } from "./sample-work.ts";

/** What the copy of a sample call takes over. */
const COPIED = ["caller", "kind", "step", "user", "call", "about", "tries", "dueMs", "arrivedMs"] as const;

/** A server of a sample. */
interface Side {
  readonly work: SampleWork;
  readonly samples: SampleServers;
  readonly slot: ServerIndex;
}

/** Gives a new sample server the calls and the overload control of another sample's server. Each call begins its present step anew. */
export function copyCalls(from: Side, to: Side, graph: ServiceGraph, nowMs: number): void {
  const { work, slot } = to;
  const { tasks } = work;
  const { servers } = to.samples;
  const { queue, controls } = from.samples.servers;
  const holding = from.work.tasks.heldBy(from.slot).map((old) => {
    const task = copyCall(from, old, to, nowMs);
    const place = from.work.tasks.place[old];
    tasks.place[task] = graph.verb[place] === SERVICE_VERB_ANSWER ? place : place - 1;
    tasks.flags[task] |= TASK_HOLDS | (servers.isFrozen(slot) ? TASK_FROZEN : 0);
    servers.takeThread(slot, 1, nowMs);
    return task;
  });
  servers.controls[slot] = copyOf(controls[from.slot]);
  for (let old = queue.first(from.slot); old !== NOBODY; old = queue.behind(old)) {
    const task = copyCall(from, old, to, nowMs);
    work.awaitThread(task);
    servers.join(slot, task, nowMs);
  }
  for (const task of holding) work.step(task);
  for (const old of from.work.frozen.keptBy(from.slot)) {
    if ((from.work.tasks.flags[old] & TASK_HOLDS) !== 0) continue;
    const task = copyCall(from, old, to, nowMs);
    work.arriveAt(task, slot, graph.serviceOf[tasks.kind[task]]);
  }
}

function copyCall(from: Side, old: TaskSlot, { work, samples, slot }: Side, nowMs: number): TaskSlot {
  const { tasks } = work;
  const task = work.take();
  const cancels = from.work.tasks.flags[old] & TASK_CANCELS;
  for (const column of COPIED) tasks[column][task] = from.work.tasks[column][old];
  tasks.group[task] = tasks.server[task] = slot;
  tasks.flags[task] = cancels;
  if (tasks.caller[task] === CALLER_GONE) return task;
  samples.servers.openCalls[slot]++;
  if ((cancels !== 0 || samples.countsOpenCalls) && tasks.dueMs[task] >= nowMs) work.setDeadline(task);
  return task;
}
