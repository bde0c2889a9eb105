import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { countText, durationText, rateText } from "../../../result/number-text.ts";
import { customTraffic } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf, type WorkStep } from "../../services/operations.ts";
import { serverCount, serviceOf } from "../../services/work.ts";
import { accessTimeOf } from "../../steps.ts";
import { busyPlaces, type LoadEstimate } from "../flow/flow.ts";

/** Proposed `think`, long enough that refused clients cause little load. */
const PAUSE = "1s";

/**
 * Notes on services that refuse some closed clients. A refused client sends its next request after `think`. If that is short, most
 * requests of the run are refused.
 */
export function notesOnClosedClients(scenario: Scenario, flow: LoadEstimate): string[] {
  const { requests = {}, services = {}, traffic } = scenario;
  return Object.entries(requests).flatMap(([name, { does }]) => {
    const closed = customTraffic(traffic, name)?.closed;
    if (closed === undefined) return [];
    const clients = (traffic.load ?? 1) * closed.clients;
    const pauseMs = compileDistribution(closed.think).mean;
    const cycleMs = pauseMs + compileDistribution(accessTimeOf(name, scenario)).mean;
    for (const called of callsOf(does as readonly WorkStep[]).map(({ to }) => serviceOf(to))) {
      const service = services[called];
      if (service === undefined || service.threads === "none" || service.whenFull === "drop") continue;
      const { threads, queue } = service;
      const servers = serverCount(service, scenario);
      const refused = clients - servers * (threads + queue);
      const loads = flow.services.get(called)?.loads ?? [];
      const heldMs = (1000 * busyPlaces({ loads })) / loads.reduce((sum, { rateRps }) => sum + rateRps, 0);
      if (!(refused / cycleMs > (servers * threads) / heldMs)) continue;
      const again = rateText((1000 * refused) / cycleMs);
      return [
        `traffic.${name}.closed.think: ${called} can serve or queue only ${countText(servers * (threads + queue))} of ${countText(clients)} clients. The rest are refused and send their next request after ${durationText(pauseMs)}, ${again} in total: set traffic.${name}.closed.think=${PAUSE}`,
      ];
    }
    return [];
  });
}
