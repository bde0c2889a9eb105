import { locationOfCampus } from "../../scenario/places/locations.ts";
import type { IdcDistrict } from "../assembly/idc-district.ts";
import { queueBrokers } from "../assembly/queue-brokers.ts";
import type { RegionEdge } from "../assembly/region-edge.ts";
import { NOWHERE } from "../network/paths.ts";
import { turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { breakLines } from "../places/line-faults.ts";
import { reachOfReplicas } from "../places/replica-places.ts";
import type { Book } from "../queues/book.ts";
import { CRASHED, HUNG } from "../queues/broker-cluster.ts";
import type { SetCell } from "../sets/set-cell.ts";
import type { ReplicaFaults } from "./replica-faults.ts";

/** Lets the lines and carriers of a region follow their faults, and its access servers and services the losses of places. */
export function followPlacesAtEdge(edge: RegionEdge, { scenario, paths, lineFaults }: WorldParams): void {
  const { sim, schedule, access, journey, users } = edge;
  breakLines(lineFaults, edge, (change) => edge.disturb(change));
  for (const entry of edge.entries)
    for (const atMs of entry.turnsMs) schedule.callAt(atMs, () => edge.disturb(() => entry.update(atMs)));
  for (const campus of scenario.regions[edge.region].campuses) {
    const location = locationOfCampus(scenario, campus);
    const clusters = access.clusters.flatMap(({ idc }, i) => (idc === campus ? [i] : []));
    const tell = (change: (cluster: number) => void) => edge.disturb(() => clusters.forEach(change));
    const gone = paths.gone[location];
    gone.follow(schedule, (value) => {
      tell((cluster) => access.setLost(cluster, value === 1, sim.now));
      journey.workers?.resize();
      // Clients notice only a state that lasts longer than their failover.
      const noticedMs = sim.now + scenario.access.failover;
      if (noticedMs < gone.untilMs(sim.now))
        sim.callAt(noticedMs, () => tell((cluster) => access.setAvoided(cluster, value === 1)));
    });
    for (const { fromMs } of paths.lost[location].periodsOf(1))
      schedule.callAt(fromMs, () =>
        edge.disturb(() => {
          journey.workers?.dropCrashed();
          access.resetCrashed(fromMs);
        }),
      );
    paths.lost[location].follow(schedule, (lost) =>
      edge.disturb(() =>
        lost === 1 ? users.services?.loseCampus(location) : users.services?.restoreCampus(location),
      ),
    );
  }
}

/** Lets the sets of a campus, their replicas and their queues follow the places, paths and brokers. */
export function followPlacesAtCampus(
  idc: IdcDistrict,
  params: WorldParams,
  replicas: ReadonlyMap<SetCell, ReplicaFaults>,
): void {
  const { schedule, cells, district } = idc;
  if (cells.length === 0) return;
  for (const reach of reachOfReplicas(params, district))
    for (const cell of cells)
      schedule.add({
        atMs: reach.atMs,
        apply: () => replicas.get(cell)?.follow(reach),
        settle: (nowMs) => replicas.get(cell)?.settle(nowMs),
      });
  params.setPlaces[district].follow(schedule, (place) =>
    idc.serveIn(place === NOWHERE ? undefined : params.paths.regionOf[place]),
  );
  for (const cell of cells)
    for (const { name } of cell.parts.office.books) {
      const book = () => cell.book(name) as Book;
      const places = params.queuePlaces(name, district);
      for (const atMs of turnsOf(places.sites))
        schedule.callAt(atMs, () =>
          book().placeConsumers(places.sites.map((site) => site.at(atMs) !== NOWHERE)),
        );
      const { outages = [] } = queueBrokers(params, name, cell.parts.index) ?? {};
      for (const [broker, outage] of outages.entries())
        outage.follow(schedule, (state) => {
          const { queue } = book();
          if (state === CRASHED) queue.loseBroker(broker);
          else if (state === HUNG) queue.stallBroker(broker);
          else queue.replaceBroker(broker);
        });
    }
}
