import type { Services } from "./services.ts";

interface BatchTerms {
  batches: number;
  /** When the last batch is due to serve again [ms]. */
  untilMs: number;
  /** How long a stopped server keeps its connections after its last request [ms]. */
  drainMs: number;
}

/**
 * Restarts the servers that a service has now, one batch after the other. Each server stops taking requests, finishes its current requests,
 * and starts again. It serves requests before the next batch begins, unless a start takes longer than a batch.
 */
export function restartInBatches(
  services: Services,
  service: number,
  { batches, untilMs, drainMs }: BatchTerms,
): void {
  const { sim, graph } = services;
  const { takesMs, spreadMs } = graph.services[service].start;
  const batchMs = (untilMs - sim.now) / batches;
  const servers = services.someServers(service);
  for (const [i, server] of servers.entries()) {
    const fleet = services.fleetOf(server);
    const stopMs = sim.now + batchMs * Math.floor((i * batches) / servers.length);
    sim.callAt(stopMs, () => fleet.stop(server, drainMs));
    sim.callAt(stopMs + Math.max(1, batchMs - takesMs - spreadMs), () => fleet.start(server));
  }
}
