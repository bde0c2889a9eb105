import { greatest } from "d3-array";
import { SLOTS_MAX } from "../model/base/request-table.ts";
import type { WorldOptions } from "../model/world.ts";
import { rateText } from "../result/number-text.ts";
import { peakRps } from "../scenario/checks/traffic.ts";
import { curvesOf } from "../scenario/parts/traffic.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { ScenarioFault } from "./scenario-fault.ts";

/** The scale in the advice leaves about this many simulated requests a second. */
const ADVISED_RPS = 100_000;

/**
 * A run checks once a simulated second whether too many requests are in flight, so those of one second must fit into memory.
 *
 * @throws ScenarioFault if they may not
 */
export function refuseAbsurdRates({ traffic, regions }: Scenario, { k, fromMs, toMs }: WorldOptions): void {
  // A burst that is shorter than a second brings fewer requests than its rate says.
  const inRun = <Piece extends { from: number; to: number; rate: number }>(piece: Piece): Piece => {
    const lengthMs = Math.min(1000, Math.min(piece.to, toMs) - Math.max(piece.from, fromMs));
    return { ...piece, rate: (piece.rate * Math.max(0, lengthMs)) / 1000 };
  };
  const peaks = curvesOf(traffic).map(([name, { background, rounds, measured = [] }]) => {
    const during = rounds.filter(({ at, frames }) => at < toMs && at + (frames.at(-1)?.after ?? 0) > fromMs);
    const curve = { background: background.map(inRun), measured: measured.map(inRun), rounds: during };
    return { name, rps: (traffic.load ?? 1) * peakRps(curve) };
  });
  const peak = greatest(peaks, ({ rps }) => rps);
  if (peak === undefined || peak.rps / k <= SLOTS_MAX * regions.length) return;
  const coarser = Number((peak.rps / ADVISED_RPS).toPrecision(1));
  throw new ScenarioFault(
    `${peak.name} reaches ${rateText(peak.rps)}, and at scale 1/${k} its requests do not fit into memory; use a lower rate, or a coarser scale such as --scale 1/${coarser}`,
    ["traffic", peak.name],
  );
}
