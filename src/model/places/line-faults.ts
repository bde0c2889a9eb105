import { range, sort } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { linesBetween } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import type { WayTo } from "../lines/region-lines.ts";
import type { Impairment } from "../network/impairments.ts";
import type { Steps } from "../network/step-function.ts";

/** A period in which one direction of a line is cut or degraded. */
export interface LineFault extends Span {
  readonly line: string;
  /** The region that sends in this direction. */
  readonly from: string;
  /** Absent for a cut. */
  readonly impairment?: Impairment;
}

type LineSpec = Scenario["lines"][number];

/** All that happens to the lines, in the order in which it begins. @param gone by location: 1 while it is lost or isolated */
export function lineFaultsOf(scenario: Scenario, gone: readonly Steps[], endMs: number): LineFault[] {
  const ofFaults = activeFaults(scenario).flatMap((fault) => effectsOnLines(fault, scenario, endMs));
  const ofRegions = scenario.regions.flatMap(({ id }, region) =>
    gone[region]
      .periodsOf(1)
      .flatMap((period) =>
        scenario.lines.flatMap(({ id: line, between }) =>
          between.includes(id) ? between.map((from) => ({ ...period, line, from })) : [],
        ),
      ),
  );
  return sort([...ofFaults, ...ofRegions], ({ fromMs }) => fromMs);
}

function effectsOnLines(fault: Fault, scenario: Scenario, endMs: number): LineFault[] {
  if (hasTrait(fault, "partitions region"))
    return linesBetween(fault.between, scenario).flatMap(({ id: line }) =>
      sendersOf(fault.between, fault.direction).map((from) => ({ ...periodOfFault(fault), line, from })),
    );
  if (!("line" in fault)) return [];
  const { id: line, between } = scenario.lines.find(({ id }) => id === fault.line) as LineSpec;
  const periods = fault.kind === "flapLine" ? flaps(fault, endMs) : [periodOfFault(fault)];
  const degraded = fault.kind === "degradeLine" && {
    impairment: {
      capacityShare: fault.bandwidth ?? 1,
      extraRttMs: 2 * (fault.extraDelay ?? 0),
      extraLoss: fault.loss ?? 0,
    },
  };
  return periods.flatMap((period) =>
    sendersOf(between, fault.direction).map((from) => ({ ...period, line, from, ...degraded })),
  );
}

const sendersOf = ([first, second]: readonly [string, string], direction: "forward" | "backward" | "both") =>
  ({ forward: [first], backward: [second], both: [first, second] })[direction];

/** The periods in which a flapping line is down. */
function flaps({ at, for: lasts, down, up }: Extract<Fault, { kind: "flapLine" }>, endMs: number): Span[] {
  const untilMs = lasts === undefined ? endMs : at + lasts;
  return range(at, untilMs, down + up).map((fromMs) => ({ fromMs, toMs: Math.min(fromMs + down, untilMs) }));
}

/**
 * Schedules the faults of a region's ends of lines. Each end breaks the direction in which it sends, and records what happens to the other.
 *
 * @param disturb makes a change of the region's edge
 */
export function breakLines(
  faults: readonly LineFault[],
  { name, sim, ways }: { name: string; sim: Simulation; ways: readonly (WayTo | undefined)[] },
  disturb: (change: () => void) => void = (change) => change(),
): void {
  for (const { line, from, impairment, fromMs, toMs } of faults) {
    const way = ways.find((way) => way?.names.includes(line));
    if (way === undefined) continue;
    const end = (from === name ? way.lines : way.back)[way.names.indexOf(line)];
    sim.callAt(fromMs, () => disturb(() => (impairment ? end.impair(impairment) : end.cut(fromMs))));
    if (toMs < Number.POSITIVE_INFINITY)
      sim.callAt(toMs, () => disturb(() => (impairment ? end.unimpair(impairment) : end.mend(toMs))));
  }
}
