/**
 * Finds the simulated metric that a column of a user's measurements names, such as "shake p99" or "utilisation of set-07". A name has two
 * halves: its *subject* (a request type or a component), and the words for the metric.
 */
import { isSelfOrPlaced, withoutPlace, withoutSetZeros } from "../component-id.ts";
import { unitOf } from "../csv/header.ts";
import { attemptSeries } from "../derived/attempt-series.ts";
import { lastPartWindow } from "../derived/last-window.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result, Step } from "../result.ts";
import { serversOf } from "../servers.ts";
import { stepsOf } from "../steps.ts";
import { nearest } from "../text/nearest.ts";
import { type KnownQuantiles, mergedQuantile } from "./merged-quantile.ts";

/** A simulated figure over time, by the name that a measurement uses. */
export interface SimulatedFigure {
  readonly name: string;
  /** The request or part; "" for all requests together. */
  readonly whose: string;
  /** The name of the figure in the result: "offered", "refused+failed", "clientP99Ms", "coresUtilisation". */
  readonly what: string;
  /** Its path within `series` of the result: "latency.grab.clientP99Ms"; null if it is computed from several series. */
  readonly path: string | null;
  /** "1/s", "ms", "0..1", or a unit of the result's tables. */
  readonly unit: string;
  /** The start and length of its windows. */
  readonly windows: Windows;
  /** The longest period of a value, because a quantile over 10 s cannot be computed from quantiles of single seconds. */
  readonly stretchMs: { readonly min: number; readonly max: number };
  /** Its value over a period; null if there are too few simulated requests. */
  over(fromMs: number, toMs: number): number | null;
  /** Number of cores of a service's servers, if this is the use of its processors and the number never changes. */
  readonly cores?: number | undefined;
  /** The figure as a share of the offered requests, if it counts a part of them. */
  readonly share?: SimulatedFigure;
}

/** Number of simulated answers that a quantile over time needs, so that five are beyond it. */
export function answersMin(metric: string): number {
  const [, share] = SHARES.find(([name]) => name === metric) ?? [];
  return share === undefined ? 0 : Math.round(5 / (1 - share));
}

interface Windows {
  readonly fromMs: number;
  readonly windowMs: number;
}

/** The `stretchMs` of a figure that has a value for a period of any length. */
const ANY_LENGTH = { min: 0, max: Number.POSITIVE_INFINITY };

type CountName = Exclude<keyof NonNullable<Result["series"]["steps"][Step]>, "inFlight">;

/** Common names for the results of requests. */
const COUNTS: Readonly<Record<string, readonly CountName[]>> = {
  offered: ["offered"],
  rate: ["offered"],
  requests: ["offered"],
  rps: ["offered"],
  attempts: ["attempts"],
  full: ["full"],
  degraded: ["degraded"],
  refused: ["refused"],
  failed: ["failed"],
  errors: ["refused", "failed"],
};

/** Attempts without an answer, of which a server's log has each. */
const FAILED_ATTEMPTS = "failed attempts";

/** Common names for figures of a latency. */
const LATENCIES: Readonly<Record<string, string>> = {
  p99: "P99Ms",
  "p99.9": "P999Ms",
  p999: "P999Ms",
  p95: "P95Ms",
  p90: "P90Ms",
  p50: "P50Ms",
  median: "P50Ms",
  mean: "MeanMs",
  average: "MeanMs",
  avg: "MeanMs",
};
const SHARES = Object.entries({ P50Ms: 0.5, P90Ms: 0.9, P95Ms: 0.95, P99Ms: 0.99, P999Ms: 0.999 });

/** The quantile in the name of a figure: 0.99 for "service p99 [s]"; undefined if the name has none. */
export function quantileIn(name: string): number | undefined {
  const word = Object.keys(LATENCIES).find((word) =>
    name
      .toLowerCase()
      .split(/[\s=]+/)
      .includes(word),
  );
  return quantileOf({ what: LATENCIES[word ?? ""] ?? "" });
}

/** The quantile of a latency: 0.99 for "serviceP99Ms"; undefined for a mean, and for other figures. */
export function quantileOf({ what }: Pick<SimulatedFigure, "what">): number | undefined {
  return SHARES.find(([metric]) => what.endsWith(metric))?.[1];
}

/** Whether a word names a figure of requests, as "refused", "p99" and "service p99" do. */
export function isFigureWord(text: string): boolean {
  const word = text.toLowerCase().replace(/^(?:client|service) /, "");
  return (
    word in COUNTS ||
    word === FAILED_ATTEMPTS ||
    word in LATENCIES ||
    word === "inflight" ||
    word === "answered"
  );
}

/** The names that a measurement may use, for an error message. */
export const VOCABULARY =
  '"shake rate", "shake refused" or "shake p99", with the scenario\'s own requests, "utilisation of set-07", or a column of the tables that hongbao writes';

/**
 * The figure with a name: "shake rate", "rate of shake", "refused" (of all steps), "grab service p99",
 * "utilisation of set-07", "set-07 waitMeanMs"; undefined if the run has no such figure.
 */
export function simulatedFigure(result: Result, name: string): SimulatedFigure | undefined {
  const words = name.trim().replace(/\s+/g, " ");
  const [, metric, subject] = /^(.+) of (.+)$/i.exec(words) ?? [];
  if (metric !== undefined && subject !== undefined) return figureOf(result, subject, metric, words);
  // The subject comes first, and may end at any space or underscore, or with the name.
  for (const { index } of words.matchAll(/[ _]|$/g)) {
    const figure = figureOf(result, words.slice(0, index), words.slice(index + 1), words);
    if (figure !== undefined) return figure;
  }
  return figureOf(result, "", words, words);
}

/** Why the run has no figure with this name. */
export function whyNoFigure(result: Result, name: string): string {
  const service = Object.keys(result.series.parts.services ?? {})
    .map(withoutPlace)
    .find((word) => name.toLowerCase().includes(word.toLowerCase()));
  if (service !== undefined && /\bcpu\b/i.test(name))
    return `the scenario does not say how many "cores" a server of ${service} has, so its CPU is not simulated`;
  if (result.attempts === undefined && /\b[1-5]\d\d\b/.test(name))
    return "this run did not count attempts by their status: run it again with --attempts";
  const ofRequest = stepsOf(result)
    .map((step) => `${step} ${name}`)
    .find((named) => simulatedFigure(result, named) !== undefined);
  if (ofRequest !== undefined)
    return `the run has this metric for each request type, but not for all together: name one, as in "${ofRequest}"`;
  const meant = figureLike(result, name);
  return `this run has no metric of that name${meant === undefined ? "" : ` (did you mean "${meant}"?)`}`;
}

/** The figure with the most similar name: "shake p99" for "shaek p99". */
function figureLike(result: Result, name: string): string | undefined {
  const isOf = / of /i.test(name);
  const called = (whose: string, what: string) => (isOf ? `${what} of ${whose}` : `${whose} ${what}`);
  const counts = Object.keys(COUNTS);
  const latencies = Object.keys(LATENCIES);
  const ofRequests = [...counts, ...latencies, ...latencies.map((latency) => `service ${latency}`)];
  const loaded = Object.entries(result.series.parts).flatMap(([family, parts]) => {
    const busy = Object.keys(parts).filter((part) => parts[part]?.utilisation !== undefined);
    const common = Object.keys(FAMILIES).find((words) => FAMILIES[words] === family);
    return busy.length === 0 ? [] : [common ?? family, ...busy];
  });
  return nearest(name, [
    ...stepsOf(result).flatMap((step) => ofRequests.map((what) => called(step, what))),
    ...loaded.map((part) => called(part, "utilisation")),
    ...counts,
  ]);
}

/** @param subject "" for all requests together */
function figureOf(
  result: Result,
  subject: string,
  metric: string,
  name: string,
): SimulatedFigure | undefined {
  const steps = stepsOf(result);
  const lowerSubject = subject.toLowerCase();
  const step = steps.find((word) => word === lowerSubject || `${word}s` === lowerSubject);
  if (step !== undefined)
    return countFigure(result, [step], metric || "rate", name) ?? latencyFigure(result, step, metric, name);
  if (subject !== "") return partFigure(result, subject, metric, name);

  const count = countFigure(result, steps, metric, name);
  // Latencies exist only for each request type.
  if (count !== undefined || steps.length !== 1) return count;
  return latencyFigure(result, steps[0] as Step, metric, name);
}

/** Requests per second, by the window in which they began or ended; or the number of requests in flight. */
function countFigure(
  { series }: Result,
  steps: readonly Step[],
  metric: string,
  name: string,
): SimulatedFigure | undefined {
  const word = metric.toLowerCase();
  const windows = { fromMs: series.fromMs, windowMs: series.stepWindowMs };
  const stepSeries = steps.flatMap((step) => series.steps[step] ?? []);
  const whose = steps.length === 1 ? (steps[0] ?? "") : "";

  if (word === "inflight") {
    const [onlySeries] = stepSeries;
    if (onlySeries === undefined || stepSeries.length > 1) return undefined;
    const path = `steps.${steps[0]}.inFlight`;
    return levelFigure(
      { name, whose, what: "inFlight", path, unit: "requests", windows },
      onlySeries.inFlight,
    );
  }

  const counterOf =
    (countNames: readonly CountName[]): Counter =>
    (fromMs, toMs) => {
      let total = 0;
      eachWindow(windows, fromMs, toMs, (window, overlap) => {
        for (const counts of stepSeries)
          for (const countName of countNames) total += overlap * (counts[countName][window] ?? 0);
      });
      return total;
    };
  const offered = counterOf(["offered"]);

  if (word === FAILED_ATTEMPTS) {
    // Each retry follows a failed attempt, and so does a failed request. The retries are the attempts minus the offered requests.
    const attemptsAndErrors = counterOf(["attempts", "refused", "failed"]);
    const failedAttempts: Counter = (fromMs, toMs) => attemptsAndErrors(fromMs, toMs) - offered(fromMs, toMs);
    const description = { name, whose, what: "failedAttempts", windows, path: null };
    return rateFigure(description, failedAttempts, counterOf(["attempts"]));
  }

  const countNames = COUNTS[word];
  if (countNames === undefined) return undefined;
  const isOneSeries = stepSeries.length <= 1 && countNames.length === 1;
  const path = isOneSeries ? `steps.${steps[0]}.${countNames[0]}` : null;
  return rateFigure(
    { name, whose, what: countNames.join("+"), windows, path },
    counterOf(countNames),
    offered,
  );
}

/** Returns a number of requests in a period. */
type Counter = (fromMs: number, toMs: number) => number;

/** A count per second, and as a share of another count. */
function rateFigure(
  description: Pick<SimulatedFigure, "name" | "whose" | "what" | "windows" | "path">,
  countIn: Counter,
  wholeIn: Counter,
): SimulatedFigure {
  const common = { ...description, stretchMs: ANY_LENGTH };
  const shareIn = (fromMs: number, toMs: number) => {
    const whole = wholeIn(fromMs, toMs);
    return whole === 0 ? null : countIn(fromMs, toMs) / whole;
  };
  return {
    ...common,
    unit: "1/s",
    over: (fromMs, toMs) => (1000 * countIn(fromMs, toMs)) / (toMs - fromMs),
    share: { ...common, path: null, unit: "0..1", over: shareIn },
  };
}

type Values = readonly (number | null)[];

/** Latency at the client, or inside the service if the name has "service", by the start of requests; or the rate of the timed responses. */
function latencyFigure(
  { series, scale }: Result,
  step: Step,
  metric: string,
  name: string,
): SimulatedFigure | undefined {
  const windows = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const latencySeries = series.latency[step] ?? {};
  const { answered } = latencySeries;
  const describe = (what: string) => ({ name, whose: step, what, path: `latency.${step}.${what}`, windows });
  if (metric.toLowerCase() === "answered" && answered !== undefined) {
    const rates = answered.map((count) => (count === null ? null : (1000 * count) / windows.windowMs));
    return levelFigure({ ...describe("answered"), unit: "1/s" }, rates);
  }

  const { clock, statistic } = parseLatency(metric);
  const quantile = SHARES.find(([quantileName]) => quantileName === statistic)?.[1];
  const isMean = statistic === "MeanMs";
  const values = latencySeries[`${clock}${statistic}`];
  // Results of earlier versions have fewer quantiles, and no means.
  if (values === undefined || (quantile === undefined && !isMean)) return undefined;
  const responsesMin = answersMin(isMean ? "P50Ms" : statistic) * scale.k;
  return {
    ...describe(`${clock}${statistic}`),
    unit: "ms",
    stretchMs: { ...ANY_LENGTH, min: windows.windowMs },
    over(fromMs, toMs) {
      const quantilesByWindow: KnownQuantiles[] = [];
      let responses = 0;
      let totalMs = 0;
      eachWindow(windows, fromMs, toMs, (window, overlap) => {
        // Results of earlier versions have no counts, so their windows weigh the same.
        const weight = overlap * (answered?.[window] ?? 1);
        responses += weight;
        totalMs += weight * (values[window] ?? 0);
        quantilesByWindow.push({ answers: weight, known: quantilesIn(latencySeries, clock, window) });
      });
      if (answered !== undefined && responses < responsesMin) return null;
      return quantile === undefined ? totalMs / responses : mergedQuantile(quantilesByWindow, quantile);
    },
  };
}

/** "service p99" has the clock "service" and the statistic "P99Ms". */
function parseLatency(metric: string): { clock: string; statistic: string } {
  const [, clock = "client", word = ""] = /^(?:(client|service) ?)?(.*)$/i.exec(metric) ?? [];
  return { clock: clock.toLowerCase(), statistic: LATENCIES[word.toLowerCase()] ?? word };
}

/** The quantiles that a result has for one window. */
function quantilesIn(latencySeries: Readonly<Record<string, Values>>, clock: string, window: number) {
  const quantiles: [quantile: number, valueMs: number][] = [];
  for (const [statistic, quantile] of SHARES) {
    const valueMs = latencySeries[`${clock}${statistic}`]?.[window] ?? null;
    if (valueMs !== null) quantiles.push([quantile, valueMs]);
  }
  return quantiles;
}

/** Families whose parts have generated names. Error messages do not list them. */
const FAMILIES: Readonly<Record<string, string>> = { "access servers": "clusters" };

/** Names that monitoring tools use for the resources of services. */
const USED: Readonly<Record<string, string>> = {
  cpu: "coresutilisation",
  "cpu utilisation": "coresutilisation",
  threads: "threadsutilisation",
  "threads utilisation": "threadsutilisation",
};

/** An HTTP status: "503", "status 503". */
const STATUS = /^(?:status )?(\d{3})$/;

/** A metric of one component, or its mean over a whole family of components, such as "sets". */
function partFigure(
  result: Result,
  subject: string,
  metricWords: string,
  name: string,
): SimulatedFigure | undefined {
  const { series } = result;
  const lowerSubject = subject.toLowerCase();
  const words = metricWords.toLowerCase().replace("utilization", "utilisation");
  const lowerMetric = USED[words] ?? words.replace(STATUS, "status$1rps");
  const windows = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const attempts = attemptSeries(result);
  const families = attempts === undefined ? series.parts : { ...series.parts, attempts };
  for (const [family, components] of Object.entries(families)) {
    const isWholeFamily = family === (FAMILIES[lowerSubject] ?? lowerSubject);
    // A service has servers in each region: "shop" means "shop:east" and "shop:west".
    const ids = Object.keys(components).filter(
      (id) =>
        isWholeFamily || isSelfOrPlaced(withoutSetZeros(id.toLowerCase()), withoutSetZeros(lowerSubject)),
    );
    const tables = ids.map((id) => components[id] ?? {});
    const metric = Object.keys(tables[0] ?? {}).find((key) => key.toLowerCase() === lowerMetric);
    if (metric === undefined) continue;

    const allValues = tables.map((table) => table[metric]).filter((values) => values !== undefined);
    const values = allValues.length > 1 ? meanOf(allValues) : (allValues[0] ?? []);
    const path = isWholeFamily || ids.length > 1 ? null : `parts.${family}.${ids[0]}.${metric}`;
    const figure = levelFigure(
      { name, whose: subject, what: metric, path, unit: unitOf(metric), windows },
      withoutDiluted(result, metric, values),
    );
    return metric === "coresUtilisation" ? { ...figure, cores: coresOf(result, lowerSubject) } : figure;
  }
  return undefined;
}

/** If the traffic ends within a window, its loads and rates are those of a partly idle system. A run may have no other window. */
function withoutDiluted(result: Result, metric: string, values: Values): Values {
  const { clock, series } = result;
  const next = lastPartWindow(result) + 1;
  const isCut = next > 0 && series.fromMs + next * series.partWindowMs < clock.toMs;
  return isCut && /(utilisation|rps)$/i.test(metric)
    ? values.map((value, w) => (w === next ? null : value))
    : values;
}

/** Number of cores of all servers of a service; undefined if it has an autoscaler. */
function coresOf(result: Result, name: string): number | undefined {
  const services = Object.keys(scenarioValue(result, "services") ?? {});
  const service = services.find((id) => id.toLowerCase() === name) ?? name;
  const cores = scenarioValue(result, "services", service, "cores");
  const { count, isDefault, scaling } = serversOf(result, service);
  return typeof cores !== "number" || isDefault || scaling !== undefined ? undefined : cores * count;
}

function meanOf(allValues: readonly Values[]): Values {
  return (allValues[0] ?? []).map((_, window) => {
    const present = allValues.flatMap((values) => values[window] ?? []);
    return present.length === 0 ? null : present.reduce((sum, value) => sum + value, 0) / present.length;
  });
}

/** The figure of a level, such as a utilisation, with its mean over a period. Counts without a unit have no mean. */
function levelFigure(
  described: Pick<SimulatedFigure, "name" | "whose" | "what" | "path" | "unit" | "windows">,
  values: Values,
): SimulatedFigure {
  const { unit, windows } = described;
  const { windowMs } = windows;
  return {
    ...described,
    stretchMs: unit === "count" ? { min: windowMs, max: windowMs } : ANY_LENGTH,
    over(fromMs, toMs) {
      let total = 0;
      let weight = 0;
      eachWindow(windows, fromMs, toMs, (window, overlap) => {
        const value = values[window] ?? null;
        if (value === null) return;
        total += overlap * value;
        weight += overlap;
      });
      return weight === 0 ? null : total / weight;
    },
  };
}

/** The windows that overlap a period, each with the share of its length that lies in the period. */
function eachWindow(
  { fromMs: start, windowMs }: Windows,
  fromMs: number,
  toMs: number,
  visit: (window: number, overlap: number) => void,
): void {
  for (let w = Math.max(0, Math.floor((fromMs - start) / windowMs)); start + w * windowMs < toMs; w++) {
    const from = start + w * windowMs;
    visit(w, (Math.min(from + windowMs, toMs) - Math.max(from, fromMs)) / windowMs);
  }
}
