import { queuesByName } from "../../scenario/parts/queues.ts";
import { timeoutOf } from "../../scenario/patience.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { BrokerCluster } from "../queues/broker-cluster.ts";
import { Confirmations } from "../queues/confirmations.ts";
import type { Outbox } from "../queues/outbox.ts";
import type { SetCell } from "../sets/set-cell.ts";
import { queueBrokers } from "./queue-brokers.ts";
import { FIRST_SET } from "./shared-queues.ts";

/**
 * The confirmations for the publishers of a district; undefined if no queue has `confirms`.
 *
 * @param outbox undefined if the district publishes nothing itself, and only waits
 * @param cells the sets of the district, by number
 */
export function makeConfirmations(
  params: WorldParams,
  outbox: Outbox | undefined,
  cells: readonly (SetCell | undefined)[] = [],
): Confirmations | undefined {
  const { scenario, plan } = params;
  const queues = [...queuesByName(scenario.queues)];
  const confirms = queues.map(([, spec]) => spec.confirms === true);
  if (!confirms.includes(true)) return undefined;
  const home = scenario.regions.length + plan.sets[FIRST_SET].idc;
  const places = queues.map(([name, { isShared }]) =>
    isShared ? params.queuePlaces(name, home) : undefined,
  );
  const clusters = queues.map(([name, { isShared }], queue): (BrokerCluster | undefined)[] => {
    const sets = isShared ? [FIRST_SET] : cells.map((cell, set) => cell && set);
    return sets.map((set) =>
      set === undefined || !confirms[queue] ? undefined : queueBrokers(params, name, set)?.cluster,
    );
  });
  return new Confirmations({
    confirms,
    timeoutsMs: params.steps.map((step) => Math.max(...Object.values(timeoutOf(scenario, step)))),
    clusterOf: (queue, set) => clusters[queue][places[queue] === undefined ? set : FIRST_SET],
    pathTo: (queue, publisher) => places[queue]?.pathFrom(publisher),
    giveUp: (queue, set, publisher, atMs, user) => {
      if (places[queue] === undefined) cells[set]?.parts.office.bookAt(queue).noteUnconfirmed(user, atMs);
      else outbox?.giveUp(queue, publisher, atMs, user);
    },
  });
}
