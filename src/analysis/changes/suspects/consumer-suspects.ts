import { allDigitsText, durationText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { mostWorkingConsumers, queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { growingQueues, limitOverrides, roomFor } from "../settings/consumer-scaling.ts";

interface ConsumerSuspect {
  readonly name: string;
  readonly overrides: Overrides;
  readonly sinceMs: number;
}

/** What delays consumers while their number changes: the pause of a rebalance, and an autoscaler's maximum, start time and reaction. */
export function consumerSuspects(scenario: Scenario, result: Result): ConsumerSuspect[] {
  const pauses = [...queuesByName(scenario.queues)].flatMap(([queue, { rebalance = 0 }]) => {
    const first = result.timeline.find(({ kind, part }) => kind === "rebalance" && part === queue);
    const name = `the pause of ${durationText(rebalance)} for a rebalance of ${queue}`;
    return first === undefined
      ? []
      : { name, overrides: [`queues.${queue}.rebalance=0s`], sinceMs: first.atMs };
  });
  const ofRules = growingQueues(scenario, result).flatMap((queue) => {
    const { name, spec, rule, needed, grewAtMs } = queue;
    const most = mostWorkingConsumers(spec);
    const limit =
      rule.max <= most
        ? `the maximum of ${allDigitsText(most)} consumers`
        : `the ${allDigitsText(most)} partitions`;
    const startMs = spec.start?.takes ?? 0;
    const hasGrown = grewAtMs !== undefined;
    return [
      { is: needed > most, name: `${limit} of ${name}`, overrides: roomFor(queue, needed).overrides },
      {
        is: hasGrown && startMs > 0,
        name: `the ${durationText(startMs)} that new consumers of ${name} need to start`,
        overrides: [`queues.${name}.start.takes=0s`],
      },
      {
        is: hasGrown && rule.min < most,
        name: `the time that the autoscaler of ${name} takes to add consumers`,
        overrides: limitOverrides(name, spec, { min: Math.min(most, rule.max) }),
      },
    ].flatMap(({ is, ...suspect }) => (is ? { ...suspect, sinceMs: grewAtMs ?? 0 } : []));
  });
  return [...pauses, ...ofRules];
}
