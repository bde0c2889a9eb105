/** Divides a run into periods of steady traffic, faults and actions, so that an estimate can follow a load through time. */
import { bisectRight, pairs, range, sort } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import type { Span } from "../../../result/span.ts";
import { activeActions, activeFaults, periodOfFault } from "../../names.ts";
import { curvesOf } from "../../parts/traffic.ts";
import { remember } from "../../remember.ts";
import type { Scenario } from "../../scenario.ts";
import { outlineOf } from "../../traffic-outline.ts";

/** A ramp of the traffic is followed in this many steps. */
const RAMP_STEPS = 8;

/** A period in which neither the traffic nor the faults and actions change. */
interface Period extends Span {
  /** The rate of each traffic curve, as a share of its peak. */
  readonly levels: readonly number[];
  /** The scenario with the faults and actions that are in force. */
  readonly faulty: Scenario;
}

export const middleOf = ({ fromMs, toMs }: Span): number => (fromMs + toMs) / 2;
export const isIn = ({ fromMs, toMs }: Span, atMs: number): boolean => fromMs <= atMs && atMs < toMs;

export const timelineOf = oncePer((scenario: Scenario) => {
  const { traffic, run } = scenario;
  const faults = activeFaults(scenario);
  // `overloads.ts` follows the actions that resize a service, because they may also add servers.
  const actions = activeActions(scenario).filter(({ set }) => !set.startsWith("services."));
  const changesMs = [...faults, ...activeActions(scenario)].flatMap((change) =>
    Object.values(periodOfFault(change)),
  );
  const timesIn = (timesMs: readonly number[]) =>
    sort(new Set([0, run.to, ...timesMs.filter((ms) => ms > 0 && ms < run.to)]));
  const alike = remember<Scenario>();
  const situationsMs = timesIn(changesMs);
  const situations = situationsMs.map((atMs) => {
    const inForce = <Change extends { at: number; for?: number | undefined }>(changes: readonly Change[]) =>
      changes
        .filter((change) => isIn(periodOfFault(change), atMs))
        .map((change) => ({ ...change, at: 0, for: undefined }));
    const changes = { faults: inForce(faults), actions: inForce(actions) };
    return alike(JSON.stringify(changes), () => ({ ...scenario, ...changes }));
  });

  const curves = curvesOf(traffic).flatMap(([name, curve]) => {
    const { corners, rateAt, peakIn } = outlineOf(curve);
    const peakRps = peakIn(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    // Closed clients wait for their responses, so they cause no spike.
    if (curve.closed !== undefined) return { name, curve, corners: [], levelAt: () => 1 };
    const steps = curve.rounds.flatMap(({ at, frames }) =>
      pairs(frames).flatMap(([from, to]) =>
        range(RAMP_STEPS).map((step) => at + from.after + ((to.after - from.after) * step) / RAMP_STEPS),
      ),
    );
    return peakRps > 0
      ? { name, curve, corners: [...corners, ...steps], levelAt: (atMs: number) => rateAt(atMs) / peakRps }
      : [];
  });
  const silent = Object.fromEntries(
    curvesOf(traffic).map(([name]) => [name, { background: [], rounds: [] }]),
  );
  const cornersMs = [0, ...changesMs, ...curves.flatMap(({ corners }) => corners)];
  const known = remember<Period[]>();
  let singleCurves: Scenario[] | undefined;
  return {
    withAllFaults: { ...scenario, actions },
    situations: [...new Set(situations)],
    /** For each curve, the scenario without the others. */
    singleCurves: () =>
      (singleCurves ??= curves.map(({ name, curve }) => ({
        ...scenario,
        traffic: { ...traffic, ...silent, [name]: curve },
      }))),
    periodsWith: (lagMs: number): Period[] =>
      known(String(lagMs), () =>
        pairs(timesIn([...cornersMs, ...cornersMs.map((ms) => ms + lagMs)])).map(([fromMs, toMs]) => ({
          fromMs,
          toMs,
          levels: curves.map(({ levelAt }) => levelAt(middleOf({ fromMs, toMs }))),
          faulty: situations[bisectRight(situationsMs, fromMs) - 1] as Scenario,
        })),
      ),
  };
});
