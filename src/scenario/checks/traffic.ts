import { contradiction, type Finding, type KeyPath } from "../finding.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../scenario.ts";
import { peakRps } from "../traffic-outline.ts";
import { count } from "../units/unit.ts";

/** Times of traffic must be in order, and the population must be large enough for the shakes. */
export function checkTraffic(scenario: Scenario): Finding[] {
  return [
    ...curvesOf(scenario.traffic).flatMap(([step, curve]) => checkCurve(curve, ["traffic", step])),
    ...checkShakers(scenario),
  ];
}

function checkCurve(curve: TrafficCurve, path: KeyPath): Finding[] {
  const { background, rounds } = curve;
  const backwards = background.flatMap(({ from, to }, i) => {
    const at = [...path, "background", i];
    return to > from ? [] : [contradiction([...at, "to"], "a time after from", [[...at, "from"]])];
  });
  return [
    ...backwards,
    ...rounds.flatMap((_, i) => checkRound(rounds, i, [...path, "rounds", i])),
    ...checkFileKeys(curve, path),
  ];
}

/** Keys that say how to read a file need `file`. They are removed once the file has been read. */
function checkFileKeys(curve: TrafficCurve, path: KeyPath): Finding[] {
  if (curve.file !== undefined) return [];
  return FILE_KEYS.flatMap((key) =>
    curve[key] === undefined
      ? []
      : [
          contradiction(
            [...path, key],
            '"file" with measured traffic, too; to multiply all traffic, set traffic.load',
          ),
        ],
  );
}

const FILE_KEYS = ["column", "rows", "time", "unit", "times", "at", "zone", "covers"] as const;

function checkRound(rounds: TrafficCurve["rounds"], index: number, path: KeyPath): Finding[] {
  const frames = rounds[index]?.frames ?? [];
  return frames.flatMap((frame, i): Finding[] => {
    const at = [...path, "frames", i];
    const previous = frames[i - 1];
    const findings: Finding[] = [];
    if (previous !== undefined && frame.after <= previous.after)
      findings.push(
        contradiction([...at, "after"], "a time after the previous keyframe", [
          [...path, "frames", i - 1, "after"],
        ]),
      );
    if (frame.approach === "exponential" && !(frame.rate > 0 && (previous?.rate ?? 0) > 0))
      findings.push(
        contradiction([...at, "approach"], "linear: an exponential change must start and end above 0/s", [
          [...at, "rate"],
          [...path, "frames", i - 1, "rate"],
        ]),
      );
    return findings;
  });
}

/** Rate x gap users shake at once. There must be enough users, or some would have to shake before their gap is over. */
function checkShakers({ traffic, population }: Scenario): Finding[] {
  const shakers = Math.ceil((traffic.load ?? 1) * peakRps(traffic.shake) * (population.shakeGap / 1000));
  if (shakers <= population.users) return [];
  const expected = `at least ${count.print(shakers)}: the peak of traffic.shake times population.shakeGap`;
  return [contradiction(["population", "users"], expected, [["traffic"], ["population", "shakeGap"]])];
}
