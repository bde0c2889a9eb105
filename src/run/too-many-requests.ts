import { greatest } from "d3-array";
import { SLOTS_MAX } from "../model/base/request-table.ts";
import type { WorldOptions } from "../model/world.ts";
import { countText, rateText } from "../result/number-text.ts";
import { curvesOf } from "../scenario/parts/traffic.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { peakRps } from "../scenario/traffic-outline.ts";
import { ScenarioFault } from "./scenario-fault.ts";

/** The scale in the advice leaves about this many simulated requests a second. */
const ADVISED_RPS = 100_000;

/**
 * A run checks once a simulated second whether too many requests are in flight, so those of one second must fit into memory. So must all
 * closed-loop clients, which it builds before that.
 *
 * @throws ScenarioFault if they may not
 */
export function refuseAbsurdRates({ traffic, regions }: Scenario, { k, fromMs, toMs }: WorldOptions): void {
  // A burst that is shorter than a second brings fewer requests than its rate says.
  const inRun = <Piece extends { from: number; to: number; rate: number }>(piece: Piece): Piece => {
    const lengthMs = Math.min(1000, Math.min(piece.to, toMs) - Math.max(piece.from, fromMs));
    return { ...piece, rate: (piece.rate * Math.max(0, lengthMs)) / 1000 };
  };
  const { load = 1 } = traffic;
  const demands = curvesOf(traffic).flatMap(([name, { background, rounds, measured = [], closed }]) => {
    const during = rounds.filter(({ at, frames }) => at < toMs && at + (frames.at(-1)?.after ?? 0) > fromMs);
    const curve = { background: background.map(inRun), measured: measured.map(inRun), rounds: during };
    return [
      { name, isClosed: false, count: load * peakRps(curve) },
      { name, isClosed: true, count: load * (closed?.clients ?? 0) },
    ];
  });
  const largest = greatest(demands, ({ count }) => count);
  if (largest === undefined || largest.count / k <= SLOTS_MAX * regions.length) return;
  const { name, isClosed, count } = largest;
  const [size, fewer] = isClosed
    ? [`has ${countText(count)} closed-loop clients`, "fewer clients"]
    : [`reaches ${rateText(count)}`, "a lower rate"];
  const coarser = Number((count / ADVISED_RPS).toPrecision(1));
  throw new ScenarioFault(
    `${name} ${size}, and at scale 1/${k} its requests do not fit into memory; use ${fewer}, or a coarser scale such as --scale 1/${coarser}`,
    ["traffic", name],
  );
}
