import type { Figure } from "../result/figures/figure.ts";
import { countedSteps, limitedQueue } from "../result/figures/target.ts";
import type { Span } from "../result/span.ts";
import { isWithin } from "../scenario/names.ts";
import { isBuiltIn, type QueueSpec, queuesByName } from "../scenario/parts/queues.ts";
import { queueName, reachOfSteps } from "../scenario/reasoning/failures/reach.ts";
import type { Budget } from "../scenario/scenario.ts";
import type { ObservedRun } from "./observe/observed.ts";
import { stepName, stepNumbers } from "./observe/request-outcomes.ts";

/** A queue that the scenario defines, and on which a budget depends. */
export interface QueueBehind {
  readonly name: string;
  readonly spec: QueueSpec;
  /** Whether the budget limits the queue's messages. Otherwise it limits requests that wait for the queue's confirmations. */
  readonly isOfMessages: boolean;
}

/** The numbers of the request types that a budget covers; none for other budgets. */
export const stepsBehind = (budget: Budget, { world }: ObservedRun): number[] =>
  stepNumbers(countedSteps(budget) ?? [], world);

export function queuesBehind(budget: Budget, run: ObservedRun): QueueBehind[] {
  const { scenario } = run.world.params;
  const limited = limitedQueue(budget);
  const isAwaited = (queue: string) => {
    const reach = reachOfSteps(scenario);
    return stepsBehind(budget, run).some((step) =>
      reach.get(stepName(step, run.world))?.uses.has(queueName(queue)),
    );
  };
  return [...queuesByName(scenario.queues)].flatMap(([name, spec]) =>
    !isBuiltIn(name, spec) && (name === limited || (spec.confirms === true && isAwaited(name)))
      ? { name, spec, isOfMessages: name === limited }
      : [],
  );
}

/** A queue's measurements in each set. */
export const measuredIn = ({ world }: ObservedRun, queue: string) =>
  world.idcs
    .flatMap(({ cells }) => cells.flatMap(({ books }) => books))
    .flatMap((book) => (book.name === queue ? book.queue : []));

/** The periods of a queue's outages that can move a metric. An earlier outage leaves a backlog, but no waiting request. */
export const outagesBehind = (
  outages: readonly Span[],
  { isOfMessages }: QueueBehind,
  figure: Figure,
  { world }: ObservedRun,
): Span[] =>
  outages.filter(({ fromMs, toMs }) =>
    isWithin(fromMs, toMs, {
      fromMs: isOfMessages ? world.params.fromMs : figure.fromMs,
      toMs: Math.min(figure.toMs, world.nowMs),
    }),
  );
