import { range } from "d3-array";
import { Steps } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";

type Evening = WorldParams["scenario"]["carriers"]["entries"][number]["evening"];

/** Length of the steps that approximate a slope, each with the value of its middle [ms]. */
const STEP_MS = 1000;

/** The share of a carrier's capacity that is available through the evening, from the start of the traffic on. */
export function eveningSteps(evening: Evening, { startMs, endMs }: WorldParams): Steps {
  const turnsMs = evening.length === 0 ? [] : range(startMs, endMs, STEP_MS);
  return new Steps(turnsMs, (atMs) => (atMs < startMs ? 1 : capacityAt(evening, atMs + STEP_MS / 2)));
}

/**
 * Share of the capacity available at a time: linear between keyframes, constant before the first and after the last.
 */
export function capacityAt(evening: Evening, atMs: number): number {
  const next = evening.findIndex((frame) => frame.at > atMs);
  const to = evening[next < 0 ? evening.length - 1 : next];
  const from = evening[next - 1];
  if (to === undefined) return 1;
  if (from === undefined) return to.capacity;
  return from.capacity + ((to.capacity - from.capacity) * (atMs - from.at)) / (to.at - from.at);
}
