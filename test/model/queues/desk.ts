import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../../src/kernel/distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { MessageCentre } from "../../../src/model/queues/message-centre.ts";
import { MessageQueue } from "../../../src/model/queues/queue.ts";
import type { MessageQueueOptions } from "../../../src/model/queues/queue-options.ts";
import { Reconciliation, type ReconciliationOptions } from "../../../src/model/queues/reconciliation.ts";

/** A message centre, its queue and its reconciliation, with a publisher of Poisson openings. */
export function desk(
  options: Partial<Omit<MessageQueueOptions, "serviceMs">> & {
    service?: DistributionSpec;
    seed?: string;
    /** Whether the openings belong to seven users in turn, or each to a user of its own. */
    keyed?: boolean | "each";
    /** Share of repeated records that are written again. */
    unrecognised?: number;
  } = {},
) {
  const {
    seed = "desk",
    service = { kind: "exponential", mean: 3 },
    keyed = false,
    unrecognised,
    ...rest
  } = options;
  const simulation = new Simulation();
  const centre = new MessageCentre({
    name: "wallets",
    allowedLag: 5000,
    windowMs: 1000,
    ...(unrecognised === undefined
      ? {}
      : { unrecognised: { share: unrecognised, stream: openStream(seed, "again") } }),
  });
  const queue = new MessageQueue({
    name: "wallet",
    simulation,
    k: 1,
    partitions: 4,
    consumers: 8,
    batchSize: 16,
    batchWait: 20,
    pollIdle: 200,
    retries: 5,
    retryPause: 1000,
    loss: 0,
    failure: 0,
    serviceMs: compileDistribution(service),
    stream: openStream(seed, "queue"),
    consume: (claim, atMs) => centre.credit(claim, atMs),
    ...rest,
  });
  const arrivals = openStream(seed, "arrivals");
  let gapMs = 1;
  let untilMs = 0;
  const open = simulation.register(() => {
    const claim = centre.owe(simulation.now, simulation.now, 100);
    queue.publish(simulation.now, claim, keyed === "each" ? claim : keyed ? claim % 7 : 0);
    const nextMs = simulation.now + arrivals.exponential(gapMs);
    if (nextMs < untilMs) simulation.at(nextMs, open);
  });
  return {
    simulation,
    centre,
    queue,
    /** Publishes openings at `rate` [1/s] until toMs. */
    openUntil(toMs: number, rate: number): void {
      untilMs = toMs;
      gapMs = 1000 / rate;
      simulation.after(arrivals.exponential(gapMs), open);
    },
    reconcile(
      toMs: number,
      rate = 2000,
      more: Partial<Pick<ReconciliationOptions, "every" | "reach" | "scan">> = {},
    ): Reconciliation {
      const job = new Reconciliation({
        name: "reconciliation",
        simulation,
        centre,
        queue,
        k: queue.k,
        every: 10_000,
        lag: 30_000,
        rate,
        ...more,
      });
      job.start(toMs);
      return job;
    },
  };
}
