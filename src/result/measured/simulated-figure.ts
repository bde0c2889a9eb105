import { isSelfOrPlaced, withoutPlace } from "../component-id.ts";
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

const ANY = { min: 0, max: Number.POSITIVE_INFINITY };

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
  const [, before = "", after = ""] = /^(.+) of (.+)$/i.exec(words) ?? [];
  if (after !== "") return figureOf(result, after, before, words);
  for (const split of [...words.matchAll(/[ _]|$/g)].map(({ index }) => index)) {
    const found = figureOf(result, words.slice(0, split), words.slice(split + 1), words);
    if (found !== undefined) return found;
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

function figureOf(result: Result, whose: string, what: string, name: string): SimulatedFigure | undefined {
  const all = stepsOf(result);
  const small = whose.toLowerCase();
  const step = all.find((word) => word === small || `${word}s` === small);
  if (step !== undefined)
    return countFigure(result, [step], what || "rate", name) ?? latencyFigure(result, step, what, name);
  if (whose !== "") return partFigure(result, whose, what, name);
  const [only, another] = all;
  return (
    countFigure(result, all, what, name) ??
    (only !== undefined && another === undefined ? latencyFigure(result, only, what, name) : undefined)
  );
}

/** Requests per second, by the window in which they began or ended. */
function countFigure(
  { series }: Result,
  steps: readonly Step[],
  what: string,
  name: string,
): SimulatedFigure | undefined {
  const word = what.toLowerCase();
  const isOfAttempts = word === FAILED_ATTEMPTS;
  const kinds = isOfAttempts ? [] : COUNTS[word];
  const windows = { fromMs: series.fromMs, windowMs: series.stepWindowMs };
  const stepSeries = steps.flatMap((step) => series.steps[step] ?? []);
  const [only, another] = stepSeries;
  const whose = steps.length === 1 ? (steps[0] ?? "") : "";
  const path = (kind?: string) =>
    another === undefined && kinds?.[1] === undefined ? `steps.${steps[0]}.${kind ?? kinds?.[0]}` : null;
  if (word === "inflight" && only !== undefined && another === undefined)
    return levelFigure(
      { name, whose, what: "inFlight", path: path("inFlight"), unit: "requests", windows },
      only.inFlight,
    );
  if (kinds === undefined) return undefined;
  const total = (counted: readonly CountName[], fromMs: number, toMs: number) => {
    let sum = 0;
    eachWindow(windows, fromMs, toMs, (w, part) => {
      for (const counts of stepSeries) for (const kind of counted) sum += part * (counts[kind][w] ?? 0);
    });
    return sum;
  };
  const common = {
    name,
    whose,
    what: isOfAttempts ? "failedAttempts" : kinds.join("+"),
    windows,
    stretchMs: ANY,
  };
  const counted = (fromMs: number, toMs: number) =>
    isOfAttempts
      ? // Each retry follows a failed attempt, and so does a failed request.
        total(["attempts", "refused", "failed"], fromMs, toMs) - total(["offered"], fromMs, toMs)
      : total(kinds, fromMs, toMs);
  return {
    ...common,
    path: isOfAttempts ? null : path(),
    unit: "1/s",
    over: (fromMs, toMs) => (1000 * counted(fromMs, toMs)) / (toMs - fromMs),
    share: {
      ...common,
      path: null,
      unit: "0..1",
      over: (fromMs, toMs) => {
        const whole = total([isOfAttempts ? "attempts" : "offered"], fromMs, toMs);
        return whole === 0 ? null : counted(fromMs, toMs) / whole;
      },
    },
  };
}

type Values = readonly (number | null)[];

/** Latency at the client, or inside the service if the name has "service", by the start of requests. */
function latencyFigure(
  { series, scale }: Result,
  step: Step,
  what: string,
  name: string,
): SimulatedFigure | undefined {
  const windows = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const [, said = "client", word = ""] = /^(?:(client|service) ?)?(.*)$/i.exec(what) ?? [];
  const side = said.toLowerCase();
  const metrics = series.latency[step] ?? {};
  const { answered } = metrics;
  const path = (metric: string) => `latency.${step}.${metric}`;
  if (what.toLowerCase() === "answered" && answered !== undefined) {
    const rates = answered.map((count) => (count === null ? null : (1000 * count) / windows.windowMs));
    const answeredAt = { name, whose: step, what: "answered", path: path("answered"), unit: "1/s", windows };
    return levelFigure(answeredAt, rates);
  }
  const metric = LATENCIES[word.toLowerCase()] ?? word;
  const quantile = SHARES.find(([of]) => of === metric)?.[1];
  const values = metrics[`${side}${metric}`];
  // Results of earlier versions have fewer quantiles, and no means.
  if (values === undefined || (quantile === undefined && metric !== "MeanMs")) return undefined;
  const least = answersMin(quantile === undefined ? "P50Ms" : metric) * scale.k;
  const kept = SHARES.map(([of, share]) => [share, metrics[`${side}${of}`] ?? []] as const);
  const knownIn = (w: number) =>
    kept.flatMap(([share, values]): [number, number][] => {
      const value = values[w] ?? null;
      return value === null ? [] : [[share, value]];
    });
  return {
    name,
    whose: step,
    what: `${side}${metric}`,
    path: path(`${side}${metric}`),
    unit: "ms",
    windows,
    stretchMs: { ...ANY, min: windows.windowMs },
    over(fromMs, toMs) {
      const touched: KnownQuantiles[] = [];
      let answers = 0;
      let totalMs = 0;
      eachWindow(windows, fromMs, toMs, (w, part) => {
        const own = part * (answered?.[w] ?? 1);
        answers += own;
        totalMs += own * (values[w] ?? 0);
        touched.push({ answers: own, known: knownIn(w) });
      });
      // Results of earlier versions have no counts.
      if (answered !== undefined && answers < least) return null;
      return quantile === undefined ? totalMs / answers : mergedQuantile(touched, quantile);
    },
  };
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

/** The tables of a family of parts: figures of one part, or the mean over all. */
function partFigure(result: Result, whose: string, what: string, name: string): SimulatedFigure | undefined {
  const { series } = result;
  const words = what.toLowerCase().replace("utilization", "utilisation");
  const small = USED[words] ?? words.replace(STATUS, "status$1rps");
  const windows = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const attempts = attemptSeries(result);
  const families = { ...series.parts, ...(attempts === undefined ? {} : { attempts }) };
  for (const [family, parts] of Object.entries(families)) {
    const own = whose.toLowerCase();
    const isWhole = family === (FAMILIES[own] ?? own);
    // A service has servers in each region: "shop" means "shop:east" and "shop:west".
    const named = Object.keys(parts).filter((part) => isSelfOrPlaced(part.toLowerCase(), own));
    const chosen = isWhole ? Object.values(parts) : named.map((part) => parts[part] ?? {});
    const metric = Object.keys(chosen[0] ?? {}).find((word) => word.toLowerCase() === small);
    if (metric === undefined) continue;
    const all = chosen.flatMap((metrics) => (metrics[metric] === undefined ? [] : [metrics[metric]]));
    const path = isWhole || named.length > 1 ? null : `parts.${family}.${named[0]}.${metric}`;
    const figure = levelFigure(
      { name, whose, what: metric, path, unit: unitOf(metric), windows },
      withoutDiluted(result, metric, all.length > 1 ? meanOf(all) : (all[0] ?? [])),
    );
    return metric === "coresUtilisation" ? { ...figure, cores: coresOf(result, own) } : figure;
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
  const service = services.find((one) => one.toLowerCase() === name) ?? name;
  const cores = scenarioValue(result, "services", service, "cores");
  const { count, isDefault, scaling } = serversOf(result, service);
  return typeof cores !== "number" || isDefault || scaling !== undefined ? undefined : cores * count;
}

function meanOf(all: readonly Values[]): Values {
  return (all[0] ?? []).map((_, w) => {
    const there = all.flatMap((values) => values[w] ?? []);
    return there.length === 0 ? null : there.reduce((sum, value) => sum + value, 0) / there.length;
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
    stretchMs: unit === "count" ? { min: windowMs, max: windowMs } : ANY,
    over(fromMs, toMs) {
      let sum = 0;
      let parts = 0;
      eachWindow(windows, fromMs, toMs, (w, part) => {
        const value = values[w] ?? null;
        if (value !== null) [sum, parts] = [sum + part * value, parts + part];
      });
      return parts === 0 ? null : sum / parts;
    },
  };
}

/** The windows that overlap a period, each with the length of the overlap. */
function eachWindow(
  { fromMs: start, windowMs }: Windows,
  fromMs: number,
  toMs: number,
  visit: (window: number, part: number) => void,
): void {
  for (let w = Math.max(0, Math.floor((fromMs - start) / windowMs)); start + w * windowMs < toMs; w++) {
    const from = start + w * windowMs;
    visit(w, (Math.min(from + windowMs, toMs) - Math.max(from, fromMs)) / windowMs);
  }
}
