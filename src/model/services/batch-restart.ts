import type { ServerIndex } from "../base/numbers.ts";
import type { LateRestart, Services } from "./services.ts";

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
 * If old processes have not ended when their servers are due to start, all later steps are postponed by that wait.
 *
 * @param schedule gets all steps in advance, so that a fault which begins together with a batch finds that batch stopped
 */
export function restartInBatches(
  services: Services,
  service: number,
  { batches, atMs, untilMs, drainMs }: BatchTerms,
  schedule: { callAt: (atMs: number, step: () => void) => void },
): void {
  const { sim } = services;
  const { takesMs, spreadMs } = services.graph.services[service].start;
  const batchMs = (untilMs - atMs) / batches;
  let servers: ServerIndex[] = [];
  schedule.callAt(atMs, () => {
    servers = services.someServers(service);
  });
  const serversOf = (batch: number) =>
    servers.filter((_, i) => Math.floor((i * batches) / servers.length) === batch);
  const stopMsOf = (batch: number) => atMs + batchMs * batch;
  const startMsOf = (batch: number) => Math.max(stopMsOf(batch), stopMsOf(batch + 1) - takesMs - spreadMs);
  /** Once the restart has had to wait, it schedules each batch anew, and ignores its planned steps. */
  let late: LateRestart | undefined;

  function stop(batch: number): void {
    // A batch that was planned before the start of the run has drained since then.
    const drainedMs = late === undefined ? Math.min(drainMs, sim.now - stopMsOf(batch)) : 0;
    for (const server of serversOf(batch)) services.fleetOf(server).stop(server, drainMs - drainedMs);
  }

  function start(batch: number): void {
    const awaited = new Set(serversOf(batch));
    if (awaited.size === 0) continueAfter(batch);
    for (const server of [...awaited])
      services.fleetOf(server).start(server, () => {
        awaited.delete(server);
        if (awaited.size === 0) continueAfter(batch);
      });
    if (late !== undefined || awaited.size === 0) return;
    late = { service: services.graph.services[service].name, atMs, untilMs: null };
    services.lateRestarts.push(late);
  }

  function continueAfter(batch: number): void {
    if (late === undefined) return;
    const next = batch + 1;
    const postponed = (plannedMs: number) => sim.now + (plannedMs - startMsOf(batch));
    if (next === batches) late.untilMs = postponed(untilMs);
    else {
      sim.callAt(postponed(stopMsOf(next)), () => stop(next));
      sim.callAt(postponed(startMsOf(next)), () => start(next));
    }
  }

  const plan = (stepMs: number, step: () => void) =>
    schedule.callAt(stepMs, () => {
      if (late === undefined) step();
    });
  for (let batch = 0; batch < batches; batch++) {
    plan(stopMsOf(batch), () => stop(batch));
    plan(startMsOf(batch), () => start(batch));
  }
}
