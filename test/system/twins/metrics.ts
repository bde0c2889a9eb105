/** What is measured in a run, and by how much twins may differ. A metric's name begins with its period: "end-availability-buy". */
import { mean } from "d3-array";
import type { Result } from "../../../src/result/result.ts";
import type { Budget } from "../../../src/scenario/scenario.ts";
import { EVENT_DURATION, EVENT_START, RECOVERED_BY, RUN_END, TRAFFIC_START } from "./events.ts";
import type { System } from "./systems.ts";

/** Two values agree if they are within either limit. `relative` is a share of the larger value. */
interface Tolerance {
  readonly absolute: number;
  readonly relative: number;
}

export interface Metric {
  /** Null if there was nothing to measure, such as the latency of a system that is down. */
  readonly value: number | null;
  readonly tolerance: Tolerance;
}

export type Metrics = Readonly<Record<string, Metric>>;

const SHARE: Tolerance = { absolute: 0.02, relative: 0 };
/** An event lasts for only about a hundred requests of a type. */
const SHARE_IN_EVENT: Tolerance = { absolute: 0.08, relative: 0 };
const LATENCY_MS: Tolerance = { absolute: 15, relative: 0.25 };
const AGE_MS: Tolerance = { absolute: 2000, relative: 0.15 };
/** A fifth server lowers the utilisation of four by 20 %. */
const UTILISATION: Tolerance = { absolute: 0.002, relative: 0.15 };
const HIT_SHARE: Tolerance = { absolute: 0.1, relative: 0 };
const RATE_RPS: Tolerance = { absolute: 1, relative: 0.25 };
const COUNT: Tolerance = { absolute: 10, relative: 0.25 };
const EXACT: Tolerance = { absolute: 0, relative: 0 };

const PERIODS = [
  { period: "run", from: TRAFFIC_START, to: RUN_END, share: SHARE },
  { period: "event", from: EVENT_START, to: EVENT_START + EVENT_DURATION, share: SHARE_IN_EVENT },
  { period: "end", from: RECOVERED_BY, to: RUN_END, share: SHARE },
];

/** Budgets take most measurements, so that the tests see what a verdict would see. Their limits do not matter. */
export function instrumentsOf(
  { steps, storage, targets: { queues = [], databases = [], sets = [] } }: System,
  delay = 0,
) {
  return PERIODS.flatMap(({ period, from, to, share }) => {
    const instrument = (figure: Budget["figure"], subject: string, tolerance: Tolerance, keys: object) => ({
      budget: {
        id: `${period}-${figure}-${subject}`,
        figure,
        when: { from: `${from + delay}s`, to: `${to + delay}s` },
        ...keys,
      },
      tolerance,
    });
    return [
      instrument("availability", "undegraded", share, { answers: "full", min: "90%" }),
      ...steps.map((step) => instrument("availability", step, share, { steps: [step], min: "90%" })),
      ...steps.flatMap((step) =>
        // In a short, healthy period, one retransmission on a user's network would dominate the mean at the client.
        period === "end"
          ? [
              instrument("meanLatency", step, LATENCY_MS, { step, clock: "service", max: "2s" }),
              instrument("latency", step, LATENCY_MS, { step, quantile: "50%", max: "2s" }),
            ]
          : instrument("meanLatency", step, LATENCY_MS, { step, max: "2s" }),
      ),
      ...queues.map(({ queue }) => instrument("queueAge", queue, AGE_MS, { queue, max: "10s" })),
      ...(databases.length + sets.length > 0 ? [instrument("lag", "replicas", AGE_MS, { max: "1min" })] : []),
      ...(period === "run" && storage ? [storage] : []).flatMap(({ of, except }) => [
        instrument("lag", "storage", AGE_MS, { except, max: "1min" }),
        instrument("rto", "storage", AGE_MS, { of, max: "1min", when: undefined }),
        instrument("rpo", "storage", AGE_MS, { of, max: "1min", when: undefined }),
        instrument("lostWrites", "storage", COUNT, { of, max: 1000, when: undefined }),
      ]),
      ...(period === "run" ? databases : []).flatMap((of) => [
        instrument("rto", of, AGE_MS, { of, max: "1min", when: undefined }),
        instrument("rpo", of, AGE_MS, { of, max: "1min", when: undefined }),
      ]),
    ];
  });
}

export function metricsOf(system: System, result: Result, delay = 0): Metrics {
  const { goals = [], books = {}, databases = {}, totals } = result;
  const { services = [], queues = [], cachingServices = [], routes = [], sets = [] } = system.targets;
  const metrics: Record<string, Metric> = {};
  const add = (name: string, value: number | null | undefined, tolerance: Tolerance) => {
    if (value === undefined || Number.isNaN(value)) throw new Error(`the result has no ${name}`);
    metrics[name] = { value, tolerance };
  };
  for (const { budget, tolerance } of instrumentsOf(system))
    add(budget.id, goals.find(({ id }) => id === budget.id)?.value, tolerance);
  for (const step of system.steps) {
    add(`run-offered-${step}`, totals[step]?.offered, COUNT);
    add(`end-inFlight-${step}`, totals[step]?.inFlight, EXACT);
  }
  for (const [queue, book] of Object.entries(books)) {
    for (const key of ["late", "lost", "dead", "redelivered"] as const)
      add(`run-${key}-${queue}`, book[key], COUNT);
    add(`end-missing-${queue}`, book.missing, EXACT);
  }
  for (const [name, { lostWrites, failovers }] of Object.entries(databases)) {
    add(`run-lostWrites-${name}`, lostWrites, COUNT);
    add(`run-failovers-${name}`, failovers, EXACT);
  }
  for (const { period, from, to, share } of PERIODS) {
    const meanOf = (family: string, metric: string, component?: string) =>
      meanOfSeries(result, { family, metric, component, from: from + delay, to: to + delay });
    // Extra servers and consumers show as a lower utilisation.
    for (const { service } of services)
      add(`${period}-utilisation-${service}`, meanOf("services", "coresUtilisation", service), UTILISATION);
    for (const { queue } of queues)
      add(`${period}-utilisation-${queue}`, meanOf("queues", "utilisation", queue), UTILISATION);
    if (cachingServices.length > 0) add(`${period}-cacheHits`, meanOf("calls", "hitShare"), HIT_SHARE);
    if (routes.length > 0) add(`${period}-onBackupLine`, meanOf("routes", "lineIndex"), share);
    for (const set of sets) {
      add(`${period}-masked-${set}`, meanOf("sets", "maskedShare", set), SHARE_IN_EVENT);
      add(`${period}-commits-${set}`, meanOf("sets", "commitsRps", set), RATE_RPS);
      add(`${period}-databaseReads-${set}`, meanOf("sets", "databaseReadsRps", set), RATE_RPS);
    }
  }
  return metrics;
}

interface SeriesQuery {
  readonly family: string;
  readonly metric: string;
  /** By default, all components of the family. A name includes its regions and shards, such as "web:eu". */
  readonly component: string | undefined;
  readonly from: number;
  readonly to: number;
}

/** The mean of the windows that end within a period; undefined if the result has no such series. */
function meanOfSeries({ series }: Result, { family, metric, component, from, to }: SeriesQuery) {
  const windowAt = (seconds: number) => Math.floor((1000 * seconds - series.fromMs) / series.partWindowMs);
  const values = Object.entries(series.parts[family] ?? {})
    .filter(([name]) => component === undefined || name.split(":")[0] === component)
    .flatMap(([, metrics]) => metrics[metric]?.slice(windowAt(from), windowAt(to)) ?? []);
  return values.length === 0 ? undefined : (mean(values) ?? null);
}

/** Whether two values are within `factor` times a tolerance. */
export function agree(
  a: number | null,
  b: number | null,
  { absolute, relative }: Tolerance,
  factor = 1,
): boolean {
  if (a === null || b === null) return a === b;
  return Math.abs(a - b) <= factor * Math.max(absolute, relative * Math.max(a, b));
}
