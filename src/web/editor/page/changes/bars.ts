import type { Scenario } from "../../../../scenario/scenario.ts";
import type { TimelineBar } from "../../messages.ts";
import type { Edit } from "../draft.ts";
import { clockOf, lengthText, type RunClock } from "../run-clock.ts";

/** Bars move in whole steps, so that the file has round numbers. This is the number of steps in a run. */
const STEPS = 60;

export const stepMs = ({ lengthMs }: RunClock): number =>
  Math.max(1000, Math.round(lengthMs / STEPS / 1000) * 1000);

export const isSpike = ({ path }: TimelineBar): boolean => path[0] === "traffic";

const snapped = (clock: RunClock, ms: number): number => Math.round(ms / stepMs(clock)) * stepMs(clock);

/** Moves a fault or a spike, and keeps its length. */
export function moveBar(scenario: Scenario, bar: TimelineBar, byMs: number): Edit {
  const clock = clockOf(scenario);
  const lengthMs = bar.toMs - bar.fromMs;
  const fromMs = clock.within(snapped(clock, bar.fromMs + byMs), isSpike(bar) ? lengthMs : stepMs(clock));
  return (file) => {
    file.set([...bar.path, isSpike(bar) ? "from" : "at"], clock.text(fromMs));
    if (isSpike(bar)) file.set([...bar.path, "to"], clock.text(clock.within(fromMs + lengthMs)));
  };
}

/** Moves the end of a fault or a spike, and keeps its start. */
export function stretchBar(scenario: Scenario, bar: TimelineBar, byMs: number): Edit {
  const clock = clockOf(scenario);
  const oldMs = bar.toMs - bar.fromMs;
  const lengthMs = Math.max(Math.min(oldMs, stepMs(clock)), snapped(clock, oldMs + byMs));
  return (file) => {
    if (isSpike(bar)) file.set([...bar.path, "to"], clock.text(clock.within(bar.fromMs + lengthMs)));
    else if (lengthMs !== oldMs) file.set([...bar.path, "for"], lengthText(lengthMs));
  };
}
