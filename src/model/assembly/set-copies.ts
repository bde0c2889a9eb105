import type { Federation } from "../../kernel/federation.ts";
import { ackTimeoutMs } from "../../scenario/databases/ack-timeout.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { CopyStream } from "../lines/copy-stream.ts";
import { USE_COPIES } from "../lines/line.ts";
import { CUT, Path, type Paths } from "../network/paths.ts";
import { turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { locationsOfReplicas } from "../places/set-places.ts";
import type { IdcDistrict } from "./idc-district.ts";
import type { RegionEdge } from "./region-edge.ts";

/** Fields of the mail about a copy. Its time is the duration of its commit on the way to an edge, and its arrival on the way back. */
const M_REPLICA = 0;
const M_VERSION = 1;
const M_TIME = 2;
const M_IS_REGION_AWAITED = 3;

/** Connects the sets that have replicas in other regions to the lines. */
export function streamCopiesOfSets(
  edges: readonly RegionEdge[],
  idcs: readonly IdcDistrict[],
  federation: Federation,
  { scenario, paths, regionsApartMs }: WorldParams,
): void {
  const { regionOf, campusDelayMs } = paths;
  const sets = idcs.flatMap(({ district, door, cells }) => {
    if (cells.length === 0) return [];
    const regions = locationsOfReplicas(scenario, district).map((location) => regionOf[location]);
    if (regions.every((region) => region === regionOf[district])) return [];
    return cells.map(({ parts }) => ({ district, door, regions, group: parts.replicas }));
  });
  if (sets.length === 0) return;
  const mailMs = (district: number, region: RegionIndex) =>
    regionOf[district] === region ? campusDelayMs : Math.max(campusDelayMs, regionsApartMs);

  const setHandlers = sets.map(({ district, group }) => {
    const inbox = federation.inbox(district);
    const delay = (slot: number) =>
      group.delayCopy(inbox.get(slot, M_VERSION), inbox.get(slot, M_REPLICA), inbox.get(slot, M_TIME));
    return federation.onMessage(district, delay, "a line delays a copy");
  });

  const edgeHandlers = edges.map(({ sim, streams, copyStreams }, from) => {
    const report = (set: number, replica: number, version: number, arrivalMs: number) => {
      const { district } = sets[set];
      const atMs = sim.now + mailMs(district, from);
      federation.send(from, district, atMs, setHandlers[set], set, replica, version, arrivalMs);
    };
    const lines = streams.linesFor(USE_COPIES);
    const common = {
      sim,
      lines,
      report,
      bytes: scenario.bytes.service,
      ackTimeoutMs: ackTimeoutMs(scenario.sets.storage),
    };
    for (const to of edges.keys())
      copyStreams.push(new CopyStream({ ...common, to, path: pathBetween(paths, from, to) }));
    const inbox = federation.inbox(from);
    const add = (slot: number) => {
      const set = inbox.arg[slot];
      const replica = inbox.get(slot, M_REPLICA);
      const stream = copyStreams[sets[set].regions[replica]];
      const isRegionAwaited = inbox.get(slot, M_IS_REGION_AWAITED) === 1;
      stream.add(set, replica, inbox.get(slot, M_VERSION), inbox.get(slot, M_TIME), isRegionAwaited);
    };
    return federation.onMessage(from, add, "copy for another region");
  });

  for (const [set, { district, door, regions, group }] of sets.entries()) {
    const sim = federation.district(district);
    group.useLines({
      regions,
      callersRegion: () => door.region,
      send: (from, replica, version, writtenMs, commitMs, isRegionAwaited) => {
        const atMs = Math.max(sim.now, writtenMs) + mailMs(district, from);
        federation.send(
          district,
          from,
          atMs,
          edgeHandlers[from],
          set,
          replica,
          version,
          commitMs,
          +isRegionAwaited,
        );
      },
    });
  }
}

/** The path between two regions, which needs both. */
function pathBetween(paths: Paths, from: RegionIndex, to: RegionIndex): Path {
  const route = paths.between(from, to);
  return new Path(turnsOf([route, paths.gone[from], paths.gone[to]]), (atMs) =>
    paths.isPresent(from, atMs) && paths.isPresent(to, atMs) ? route.at(atMs) : CUT,
  );
}
