import { range } from "d3-array";
import { expect, test } from "vitest";
import { openStream, type RandomStream } from "../../../src/kernel/random.ts";
import { restartInBatches } from "../../../src/model/services/batch-restart.ts";
import type { Fleet } from "../../../src/model/services/fleet.ts";
import { ENDING_OK } from "../../../src/model/services/link.ts";
import type { ServerFault } from "../../../src/model/services/server-faults.ts";
import { type Served, served } from "./served.ts";

const HEALTHY = { slower: 1, delayMs: 0, failShare: 0, silentShare: 0 };
const GRAY = [{ slower: 30 }, { delayMs: 700 }, { failShare: 1 }, { silentShare: 1 }, { frozen: true }];
const BREAKER = "inARow: 2, open: 500ms, probes: 3";

/** Runs a command on one of two services, and checks its immediate effect. */
function command({ sim, services }: Served, draws: RandomStream): void {
  const { servers, faults } = services;
  const service = draws.integer(2);
  const fleet = services.fleets[service] as Fleet;
  const inState = (state: string) => fleet.all.filter((server) => servers.state[server] === state);
  const running = inState("running");
  const untilMs = sim.now + 500 * (1 + draws.integer(10));
  const begin = (effect: ServerFault["effect"], count: number | undefined) => {
    const fault = { effect, groups: [service], count, untilMs };
    faults.begin(fault);
    sim.callAt(untilMs, () => faults.end(fault));
  };
  const count = draws.integer(3) || undefined;
  const commands = [
    () => {
      begin("outage", count);
      expect(inState("running")).toHaveLength(Math.max(0, running.length - (count ?? running.length)));
    },
    () => begin({ ...HEALTHY, ...GRAY[draws.integer(GRAY.length)] }, count),
    () => {
      // An update replaces old servers whatever their health.
      const isUpdating = fleet.updates.some((update) => update.untilMs === null);
      fleet.resize(1 + draws.integer(6));
      if (!isUpdating && inState("down").length > 0)
        expect(fleet.all).toEqual(expect.arrayContaining(running));
    },
    () => {
      const surge = draws.integer(3);
      const unavailable = draws.integer(3);
      // A failed server may have held back the scale-down of an ordered fleet.
      const kept = services.graph.services[service]?.start.isOrdered ? fleet.all.length : 0;
      fleet.update({ surge: () => surge, unavailable: () => unavailable, drainMs: 300 });
      expect(fleet.all.length).toBeLessThanOrEqual(Math.max(kept, fleet.size + surge));
      const missingMax = Math.max(unavailable, surge === 0 ? 1 : 0);
      expect(inState("running").length).toBeGreaterThanOrEqual(
        Math.min(running.length, fleet.size - missingMax),
      );
    },
    () =>
      restartInBatches(
        services,
        service,
        { batches: 1 + draws.integer(3), atMs: services.sim.now, untilMs, drainMs: 0 },
        services.sim,
      ),
    () => fleet.replace(inState("down"), () => Number.POSITIVE_INFINITY),
    () => services.linkOf("web", "db")?.change({ pool: 1 + draws.integer(3) }),
  ];
  commands[draws.integer(commands.length)]?.();
}

test.each([
  ["concurrencyLimit, limit: 5", "takes: 0s", `hedge: 20ms, breaker: {${BREAKER}}`],
  [
    "boundedQueue, length: 3",
    "takes: 1s",
    `retries: 1, retryPause: 200ms, breaker: {${BREAKER}, location: server}`,
  ],
  ["adaptiveLimit", "takes: 1s, spread: 2s", `cancel: true, network: 20ms, breaker: {${BREAKER}}`],
  ["gradient", "takes: 2s", "hedge: 20ms, poolTo: server, network: 20ms"],
  ["gradient", "takes: 1s", `connectTimeout: 4s, retries: 1, hedge: 20ms, breaker: {${BREAKER}}`],
  ["codel", "takes: 0s", "connectTimeout: 1500ms, poolTo: server, network: 20ms, cancel: true"],
  ["codel", "takes: 1s, ordered: true", "retries: 1"],
  ["codel", "takes: 1s", `poolTimeout: 50ms, retries: 1, hedge: 20ms, breaker: {${BREAKER}}`],
])(
  "After random faults, restarts and resizes, a fleet with %s is as good as new.",
  (control, start, calls) => {
    const terms = `servers: 3, threads: 3, cores: 1, overload: {kind: ${control}}, start: {${start}, slower: 2, for: 3s}`;
    for (const seed of range(25).map(String)) {
      const system = served(
        `
web: {${terms}, does: [logic: 5ms, call: db], calls: {db: {timeout: 1s, pool: 2, whenFull: wait, ${calls}}}}
db: {${terms}, maxConnections: 100, does: [wait: 30ms]}`,
        seed,
      );
      const { sim, services, endings } = system;
      const draws = openStream(seed, "commands");
      system.flow("web", 20, 0, 20_000);
      while (sim.now < 15_000) {
        command(system, draws);
        sim.runUntil(sim.now + 500 * draws.integer(4));
        expect(services.audit(), seed).toEqual([]);
      }
      sim.runIdle();
      const { state, slower } = services.servers;
      for (const { all, size, updates } of services.fleets) {
        expect(
          all.map((server) => [state[server], slower[server]]),
          seed,
        ).toEqual(range(size).map(() => ["running", 1]));
        expect(
          updates.filter(({ untilMs }) => untilMs === null),
          seed,
        ).toEqual([]);
      }
      const [web = 0, db = 0] = services.fleets.map(({ size }) => size);
      const { max = 0, toEachServer } = services.linkOf("web", "db")?.pool ?? {};
      const connections = web * max * (toEachServer ? db : 1);
      expect(services.calls.limits[0]?.openTo(0), seed).toBeLessThanOrEqual(connections);
      endings.fill(0);
      for (const second of range(1, 21)) sim.callAt(sim.now + 1000 * second, () => system.call("web"));
      sim.runIdle();
      expect([endings[ENDING_OK], services.audit()], seed).toEqual([20, []]);
    }
  },
);
