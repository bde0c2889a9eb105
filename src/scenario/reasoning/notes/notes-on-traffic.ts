import { countText, rateText } from "../../../result/number-text.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import type { Scenario, TrafficCurve } from "../../scenario.ts";
import { type MeasuredTraffic, measuredSize, peakRps } from "../../traffic-outline.ts";

/** Notes on traffic: how much was read from a file, so that users can check it, or that there is none. */
export function notesOnTraffic({ traffic, run }: Scenario): string[] {
  const curves = Object.entries(traffic as Readonly<Record<string, number | TrafficCurve | undefined>>);
  if (curves.every(([, curve]) => typeof curve !== "object" || peakRps(curve) === 0))
    return ["traffic is empty: there are no requests"];
  return curves.flatMap(([name, curve]) => {
    if (typeof curve !== "object" || curve.measured === undefined) return [];
    const { requests, peakRps, peakAtMs } = measuredSize(curve.measured);
    const load = traffic.load ?? 1;
    const peak = `at most ${rateText(load * peakRps)} from ${timeOfDay(run.from, peakAtMs)} on`;
    return [
      `traffic.${name}: ${countText(load * requests)} requests measured, ${peak}${coverageText(curve.measured, run)}`,
    ];
  });
}

/** The period that the file covers, if more than 1 % of the run is missing at its start or end. */
function coverageText(measured: MeasuredTraffic, run: Scenario["run"]): string {
  const from = measured.reduce((first, { from }) => Math.min(first, from), Number.POSITIVE_INFINITY);
  const to = measured.reduce((last, { to }) => Math.max(last, to), 0);
  const missing = Math.max(from, run.to - to);
  if (missing <= run.to / 100) return "";
  const [start, end] = [from, to].map((ms) => timeOfDay(run.from, ms));
  return `; the file has data from ${start} to ${end}, not for the whole run`;
}
