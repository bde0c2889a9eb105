import { allDigitsText, durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { rate } from "../../../scenario/units/unit.ts";
import { peakRateOf } from "../../experiment/traffic.ts";
import { onlyIf } from "../condition.ts";
import { actionsUnderSuspicion } from "../suspects/action-suspects.ts";
import { jobsIn, withOnlyTraffic } from "../suspects/traffic-suspects.ts";
import type { SettingChange } from "./change.ts";
import { gentlerRollouts } from "./rollouts.ts";
import { slowerStarts } from "./waiting-rooms.ts";

/** Of the clients that run a job without a pause, these shares are tried. */
const CLIENTS = [1 / 4, 1 / 8];

/** A time is quieter if it has less than this share of the traffic. */
const QUIETER = 0.8;

/** What operators did, undone or done more gently: their actions, restarts and jobs. */
export function operatorChanges(scenario: Scenario, result: Result): SettingChange[] {
  return [
    ...withoutActions(scenario, result),
    ...gentlerRollouts(scenario),
    ...gentlerJobs(scenario, result),
    ...slowerStarts(scenario, result),
    ...fewerClients(scenario, result),
  ];
}

/** The run without each action, and without all of them. */
function withoutActions(scenario: Scenario, result: Result): SettingChange[] {
  const each = actionsUnderSuspicion(scenario, result).map(({ name, overrides }) => ({
    what: `leaving out ${name}`,
    overrides,
  }));
  const all = {
    what: `leaving out ${each.length === 2 ? "both" : `all ${each.length}`} manual changes`,
    overrides: each.flatMap(({ overrides }) => overrides),
  };
  return each.length > 1 ? [...each, all] : each;
}

/** Gentler jobs: their requests spread evenly until the end of the run, sent in its last part, or moved to another time of day. */
function gentlerJobs(scenario: Scenario, result: Result): SettingChange[] {
  const { run } = scenario;
  const clock = (ms: number) => timeOfDay(run.from, ms);
  return jobsIn(scenario, result).flatMap(({ name, parts }): SettingChange[] => {
    const [part, ...others] = parts;
    // Several parts may have to follow each other.
    if (part === undefined || others.length > 0) return [];
    const key = `traffic.${name}.${part.path.slice(0, part.path.lastIndexOf("."))}`;
    const lasts = part.toMs - part.fromMs;
    const slower = inThreeDigits((part.rate * lasts) / (run.to - part.fromMs));
    const later = run.to - lasts;
    // With the same traffic beside it, a later job only has its impact after the end of the run.
    const isQuieterLater =
      peakRateOf(scenario, later, run.to - 1) <
      QUIETER * (peakRateOf(scenario, part.fromMs, part.toMs - 1) - (scenario.traffic.load ?? 1) * part.rate);
    return [
      ...(slower < part.rate / 2
        ? [
            {
              what: `spreading the “${name}” requests over ${durationText(run.to - part.fromMs)} instead of ${durationText(lasts)}`,
              overrides: [`${key}.rate=${rate.print(slower)}`, `${key}.to=${clock(run.to)}`],
            },
          ]
        : []),
      ...(later >= part.toMs && isQuieterLater
        ? [
            {
              what: `starting the “${name}” requests at ${clock(later)} instead of ${clock(part.fromMs)}`,
              overrides: [`${key}.from=${clock(later)}`, `${key}.to=${clock(run.to)}`],
            },
          ]
        : []),
      {
        what: `no “${name}” requests during the simulated period`,
        overrides: [`traffic.${name}.${part.path}`],
        jobAlone: withOnlyTraffic(scenario, name),
        condition: onlyIf("canBeMoved"),
      },
    ];
  });
}

/** A rate that prints with few digits in each of its units. */
function inThreeDigits(perSecond: number): number {
  return Number((perSecond < 1 ? 60 * perSecond : perSecond).toPrecision(3)) / (perSecond < 1 ? 60 : 1);
}

/** Fewer clients at a time for jobs that send their next request after the last answer. */
const fewerClients = ({ traffic, requests = {} }: Scenario, { totals }: Result): SettingChange[] =>
  curvesOf(traffic).flatMap(([name, { closed }]) => {
    if (closed === undefined || requests[name]?.core !== false || (totals[name]?.offered ?? 0) === 0)
      return [];
    const fewer = new Set(CLIENTS.map((share) => Math.ceil(share * closed.clients)));
    fewer.delete(closed.clients);
    return [...fewer].map((clients) => ({
      what: `${allDigitsText(clients)} “${name}” ${clients === 1 ? "request" : "requests"} at a time instead of ${allDigitsText(closed.clients)}`,
      overrides: [`traffic.${name}.closed.clients=${clients}`],
      condition: onlyIf("mayTakeLonger"),
    }));
  });
