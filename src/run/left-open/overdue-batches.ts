import { measuredIn, queuesBehind } from "../queues-behind.ts";
import type { Source } from "./doubt.ts";

/** Kafka delivers all of a batch again that took too long, and so may never get past it. The simulation repeats only the overdue messages, and gives them up after `retries`. */
export const overdueBatches: Source = (budget, _, run) => {
  const queue = queuesBehind(budget, run).find(
    ({ name, spec, isOfMessages }) =>
      isOfMessages &&
      spec.consumersMax !== undefined &&
      measuredIn(run, name).some(({ overdueSkipped }) => overdueSkipped > 0),
  );
  return (
    queue && {
      why: `a batch of ${queue.name} took longer than \`visibilityTimeout\`, and Kafka would deliver all of it again, perhaps forever: lower \`queues.${queue.name}.batch.size\`, or raise that timeout`,
      about: [queue.name],
    }
  );
};
