import type { ServerIndex } from "../base/numbers.ts";
import type { Services } from "./services.ts";

interface BatchTerms {
  batches: number;
  /** When the first batch stops, and when the last batch is due to serve again [ms]. */
  atMs: number;
  untilMs: number;
  /** How long a stopped server keeps its connections after its last request [ms]. */
  drainMs: number;
}

/**
 * Restarts the servers that a service has at `atMs`, one batch after the other. Each server stops taking requests, finishes its current
 * requests, and starts again. It serves requests before the next batch begins, unless a start takes longer than a batch.
 *
 * @param schedule gets all steps in advance, so that a fault which begins together with a batch finds that batch stopped
 */
export function restartInBatches(
  services: Services,
  service: number,
  { batches, atMs, untilMs, drainMs }: BatchTerms,
  schedule: { callAt: (atMs: number, step: () => void) => void },
): void {
  const { takesMs, spreadMs } = services.graph.services[service].start;
  const batchMs = (untilMs - atMs) / batches;
  let servers: ServerIndex[] = [];
  schedule.callAt(atMs, () => {
    servers = services.someServers(service);
  });
  const serversOf = (batch: number) =>
    servers.filter((_, i) => Math.floor((i * batches) / servers.length) === batch);
  for (let batch = 0; batch < batches; batch++) {
    const stopMs = atMs + batchMs * batch;
    schedule.callAt(stopMs, () => {
      for (const server of serversOf(batch)) services.fleetOf(server).stop(server, drainMs);
    });
    schedule.callAt(stopMs + Math.max(1, batchMs - takesMs - spreadMs), () => {
      for (const server of serversOf(batch)) services.fleetOf(server).start(server);
    });
  }
}
