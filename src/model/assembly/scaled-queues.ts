/** Gives the queues of a set their autoscalers, and writes what these do into the timeline. */
import { allDigitsText } from "../../result/number-text.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { estimateLoad, rateOf } from "../../scenario/reasoning/flow/flow.ts";
import { withSteadyTraffic } from "../../scenario/reasoning/flow/steady.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { BackOffice } from "../queues/back-office.ts";
import { type ConsumersChange, scaleConsumers } from "../queues/consumer-scaling.ts";
import type { OfficeOptions } from "./books.ts";

export function scaleQueues(
  { params, set, sim }: OfficeOptions,
  office: BackOffice,
  sink: TimelineSink,
): void {
  for (const [name, { scaling, consumersMax, isShared }] of queuesByName(params.scenario.queues)) {
    const book = scaling && office.book(name);
    if (scaling === undefined || book === undefined) continue;
    const where = isShared || params.plan.sets.length === 1 ? {} : { set: set.name };
    const joinsLater = !isShared && set.joinsAtMs > 0;
    const changed = (change: ConsumersChange) =>
      sink({
        atMs: sim.now,
        kind: "scaleConsumers",
        part: name,
        text: `${changeText(change)}${where.set === undefined ? "" : ` in ${where.set}`}: ${causeText(change)}`,
        consumers: change.to - change.from,
        ...where,
      });
    const [from, to] = [book.fleet.size, Math.max(1, scaling.min)];
    if (joinsLater && from > to) {
      book.fleet.resize(to);
      changed({ from, to, cause: "min", backlog: 0 });
    }
    scaleConsumers({
      sim,
      fleet: book.fleet,
      rule: scaling,
      partitions: consumersMax,
      trafficFromMs: params.startMs,
      beginsIdle: scaling.min === 0 && (joinsLater || beginsIdle(params, name)),
      backlog: () => {
        office.catchUp();
        return book.backlog;
      },
      changed,
    });
  }
}

/** The first traffic is that of this time [ms]. */
const BEGINNING_MS = 1000;

function beginsIdle({ scenario, startMs }: WorldParams, queue: string): boolean {
  const first = withSteadyTraffic(scenario, { fromMs: startMs, toMs: startMs + BEGINNING_MS });
  return rateOf(estimateLoad(first).queues.get(queue) ?? { loads: [] }) === 0;
}

const counted = (count: number, one: string): string =>
  `${allDigitsText(count)} ${one}${count === 1 ? "" : "s"}`;

function changeText({ from, to }: ConsumersChange): string {
  if (to > from) return `starts ${counted(to - from, from === 0 ? "consumer" : "more consumer")}`;
  return from === 1
    ? "stops its only consumer"
    : `stops ${allDigitsText(from - to)} of ${counted(from, "consumer")}`;
}

function causeText({ cause, to, backlog }: ConsumersChange): string {
  if (cause === "idle") return "the queue is idle";
  if (cause === "earlier") return "an earlier backlog asked for them";
  if (cause === "backlog") return `a backlog of ${counted(Math.round(backlog), "message")}`;
  return `its ${cause === "min" ? "minimum" : "maximum"} is ${allDigitsText(to)}`;
}
