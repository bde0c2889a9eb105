/** The rates of requests over time, for arithmetic. */
import { groups, max, range, sum } from "d3-array";
import { STEPS } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { curvesOf, customTraffic } from "../../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../scenario.ts";
import { packetSends } from "../../steps.ts";
import { followingRequests, outlineOf } from "../../traffic-outline.ts";
import { begunIn, packetRates, type StartRates, weightedCurves } from "../flow/rates.ts";

/** Maximum number of steps of a period, and the shortest step [ms]. */
const STEPS_MAX = 300;
const STEP_MS_MIN = 1000;

/** Request types whose rates rise and fall together, so that one estimate of the load serves all steps. */
interface Shape {
  /** The peak rates of these types. The others have none. */
  readonly rates: StartRates;
  /** By step: the share of these rates. */
  readonly shares: readonly number[];
}

export interface Traffic {
  readonly startsMs: readonly number[];
  readonly stepMs: number;
  /** Each request type at its own peak. */
  readonly peaks: StartRates;
  readonly shapes: readonly Shape[];
}

/** The highest rate of one request type in each step [1/s]. */
interface Series {
  readonly of: "request" | "step" | "won";
  readonly name: string;
  readonly rates: readonly number[];
}

export function trafficIn(scenario: Scenario, { fromMs, toMs }: Span): Traffic {
  const count = Math.max(1, Math.min(STEPS_MAX, Math.floor((toMs - fromMs) / STEP_MS_MIN)));
  const stepMs = (toMs - fromMs) / count;
  const startsMs = range(count).map((step) => fromMs + step * stepMs);
  const ratesOf = (...curves: TrafficCurve[]) => {
    const { peakIn } = outlineOf(...curves);
    return startsMs.map((atMs) => (scenario.traffic.load ?? 1) * peakIn(atMs, atMs + stepMs));
  };
  const all = [...ofRequests(scenario, ratesOf), ...ofPackets(scenario, ratesOf)].filter(
    (series) => peakOf(series) > 0,
  );
  const sharesOf = (series: Series, peak = peakOf(series)) => series.rates.map((rate) => rate / peak);
  const shapes = groups(all, (series) => sharesOf(series).map(Math.fround).join()).map(([, same]) => ({
    rates: startRatesOf(same),
    shares: sharesOf(same[0] as Series),
  }));
  return { startsMs, stepMs, peaks: startRatesOf(all), shapes };
}

type RatesOf = (...curves: TrafficCurve[]) => number[];

const peakOf = ({ rates }: Series): number => max(rates) ?? 0;

/** Closed clients always send at the highest rate that responses allow. */
function ofRequests(scenario: Scenario, ratesOf: RatesOf): Series[] {
  const { traffic, requests = {} } = scenario;
  const followers = followingRequests(scenario);
  const onlyClients = curvesOf(traffic).map(([name, { closed }]) => [
    name,
    { background: [], rounds: [], closed },
  ]);
  const ofClients = begunIn(
    { ...scenario, traffic: { ...traffic, ...Object.fromEntries(onlyClients) } },
    undefined,
  );
  return Object.keys(requests).map((name) => {
    const curves = followers.includes(name)
      ? weightedCurves(scenario, (other) => Number(other === name))
      : [customTraffic(traffic, name) ?? []].flat();
    const clientsRps = ofClients.requests.get(name) ?? 0;
    return { of: "request", name, rates: ratesOf(...curves).map((rate) => rate + clientsRps) };
  });
}

/** Packets are shared, grabbed and opened at once. In a run, that takes some seconds. */
function ofPackets(scenario: Scenario, ratesOf: RatesOf): Series[] {
  const { shake } = scenario.traffic;
  const sends = ratesOf(packetSends(scenario));
  const inRounds = ratesOf({ background: [], rounds: shake.rounds });
  const isAlways = scenario.packets.release.during === "always";
  const byStep = ratesOf(shake).map((shakeRps, step) =>
    packetRates(scenario, shakeRps, sends[step] ?? 0, isAlways || (inRounds[step] ?? 0) > 0),
  );
  return [
    { of: "won", name: "", rates: byStep.map(({ wonRps }) => wonRps) },
    ...STEPS.map((name): Series => ({ of: "step", name, rates: byStep.map(({ steps }) => steps[name]) })),
  ];
}

function startRatesOf(all: readonly Series[]): StartRates {
  const peakIn = (of: Series["of"], name: string) =>
    sum(all, (series) => (series.of === of && series.name === name ? peakOf(series) : 0));
  return {
    requests: new Map(
      all.flatMap((series) => (series.of === "request" ? [[series.name, peakOf(series)]] : [])),
    ),
    steps: Object.fromEntries(STEPS.map((name) => [name, peakIn("step", name)])) as StartRates["steps"],
    wonRps: peakIn("won", ""),
  };
}
