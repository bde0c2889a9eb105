import { mean } from "d3-array";
import type { Excluded, Exclusion } from "../../../result/capacity/exclusion.ts";
import type { MixResult } from "../../../result/capacity/mix-result.ts";
import type { Figure, Replication } from "../../../result/figures/figure.ts";
import { metricText } from "../../../result/figures/metric-text.ts";
import type { Verdict } from "../../check/check-report.ts";
import type { Limit } from "../../check/limit.ts";
import {
  type Excess,
  excessOf,
  isExcessKnown,
  type Judged,
  judgedBudgetsOf,
  type Reading,
} from "../../experiment/excess.ts";
import { screen } from "../../experiment/judge.ts";
import { stateOf } from "../budgets.ts";
import type { SearchAxis } from "./span.ts";

/** The space of a search: the values of one axis, or mixes of several. */
export interface SearchSpace {
  /** A value for each axis, as `--set` takes them. */
  texts(x: number): readonly string[];
}

/** Runs at one value or mix. */
export interface SearchPoint {
  x: number;
  values: readonly string[];
  /** Number of the scenario's seeds to use. */
  seeds: number;
}

/** Returns the replications of each point, and runs only those that are missing. */
type Measure = (wanted: readonly SearchPoint[]) => Promise<Replication[][]>;

/** Spare runs are used as long as all runs of a search have fewer events, which take about 20 s. */
const SPARE_EVENTS = 20e6;

/** All tested values, with their replications. */
export class SearchRuns<Searched extends SearchSpace = SearchAxis> {
  readonly span: Searched;
  readonly limits: readonly Limit[];
  private readonly runsMax: number;
  readonly spareRuns: number;
  /** Runs the whole check of a value, if the search's answer rests on one. Returns its seeds, and the budgets that do not pass. */
  confirm: ((x: number) => Promise<{ seeds: number; open: readonly Verdict[] }>) | undefined;
  /** Why the latest such check did not pass. */
  refutation: { readonly x: number; readonly open: readonly Verdict[] } | undefined;
  /** The chosen scale of the last whole check that passed, if no run at 1/1 has confirmed it. */
  unconfirmedK: number | undefined;
  /** Says why a value is not accepted, whatever its budgets say. It is asked once about each value that misses no budget. */
  findExclusion: ((x: number) => Promise<Exclusion | undefined>) | undefined;
  private readonly exclusions: Map<number, Exclusion | undefined>;
  private readonly measure: Measure;
  private readonly at: Map<number, Replication[]>;

  /**
   * @param known earlier runs, whose values lie within the span
   * @param spareRuns number of runs beyond `runsMax` that are allowed if runs are short
   */
  constructor(
    span: Searched,
    limits: readonly Limit[],
    runsMax: number,
    measure: Measure,
    known?: SearchRuns<Searched>,
    spareRuns = 0,
  ) {
    this.span = span;
    this.limits = limits;
    this.runsMax = runsMax;
    this.spareRuns = spareRuns;
    this.measure = measure;
    this.at = new Map(known?.at);
    this.exclusions = new Map(known?.exclusions);
  }

  get runs(): number {
    return [...this.at.values()].reduce((sum, { length }) => sum + length, 0);
  }

  /** Values in ascending order. */
  get values(): number[] {
    return [...this.at.keys()].sort((a, b) => a - b);
  }

  replications(x: number): readonly Replication[] {
    return this.at.get(x) ?? [];
  }

  /** Whether the runs for this many seeds at each value are allowed, and `leftOver` runs after them. */
  affords(values: readonly number[], seeds: number, leftOver = 0): boolean {
    const more = values.reduce((sum, x) => sum + Math.max(0, seeds - this.replications(x).length), 0);
    const runs = this.runs + more + leftOver;
    const eventsEach = mean([...this.at.values()].flat(), ({ events }) => events) ?? 0;
    return runs <= this.runsMax + (runs * eventsEach <= SPARE_EVENTS ? this.spareRuns : 0);
  }

  /** Ensures that each value has this many seeds. */
  async test(values: readonly number[], seeds: number): Promise<void> {
    const short = [...new Set(values)].filter((x) => this.replications(x).length < seeds);
    if (short.length === 0) return;
    const found = await this.measure(short.map((x) => ({ x, values: this.span.texts(x), seeds })));
    short.forEach((x, i) => {
      this.at.set(x, found[i] ?? []);
    });
    if (this.findExclusion === undefined) return;
    for (const x of short)
      if (!this.exclusions.has(x) && !this.breaks(x)) this.exclusions.set(x, await this.findExclusion(x));
  }

  exclusionAt(x: number): Exclusion | undefined {
    return this.exclusions.get(x);
  }

  /** The exclusions as the document of a search lists them, given the order of its values. */
  excludedAmong(values: readonly number[]): Excluded {
    const excluded = values.flatMap((x, point) => {
      const exclusion = this.exclusionAt(x);
      return exclusion ? [{ ...exclusion, point }] : [];
    });
    return excluded.length > 0 ? excluded : undefined;
  }

  /** Budgets that are judged at one value or more. Some budgets exist only at some values. */
  get judged(): Judged[] {
    const all = [...this.at.values()].flatMap(([first]) =>
      first === undefined ? [] : judgedBudgetsOf(this.limits, first),
    );
    return [...new Map(all.map((judged) => [judged.id, judged])).values()];
  }

  /** The budgets as the document of a search lists them. */
  get budgets(): MixResult["budgets"] {
    const figures = this.values.flatMap((x) => this.replications(x)[0]?.budgets ?? []);
    return budgetsIn(this.judged, figures);
  }

  /** Budgets that must hold. */
  get binding(): Judged[] {
    return this.judged.filter(({ limit }) => limit.severity === "error");
  }

  /** A budget's distance from its limit at a value, with the first `seeds` seeds, except the one with the index `without`. */
  reading(judged: Judged, x: number, seeds = Number.POSITIVE_INFINITY, without?: number): Reading {
    return { x, excess: excessOf(judged, this.replications(x).slice(0, seeds), without) };
  }

  /** A budget's distance from its limit with a single seed. */
  ofSeed(judged: Judged, x: number, seed: number): Excess {
    return excessOf(judged, this.replications(x).slice(seed, seed + 1));
  }

  /** Whether the estimates of all budgets hold, and the value is not excluded. */
  holds(x: number): boolean {
    return this.exclusionAt(x) === undefined && screen(this.binding, this.replications(x)).state === "met";
  }

  /** Whether a budget is known to be beyond its limit, or the value is excluded. Without data it neither holds nor breaks. */
  breaks(x: number): boolean {
    return this.exclusionAt(x) !== undefined || this.broken(x).length > 0;
  }

  /** The budgets that are known to be beyond their limits at a value. */
  broken(x: number): Judged[] {
    return this.binding.filter((judged) => {
      const { excess } = this.reading(judged, x);
      return isExcessKnown(excess) && excess.plain > 0;
    });
  }

  /** Whether several seeds agree on the outcome by more than their scatter, so that more would hardly change it. */
  isClear(x: number): boolean {
    const seeds = this.replications(x).map((_, seed) => seed);
    const states = this.binding.map((judged) => stateOf(seeds.map((seed) => this.ofSeed(judged, x, seed))));
    return seeds.length > 1 && (states.includes("missed") || states.every((state) => state === "kept"));
  }
}

/** Budgets as the document of a search lists them, with the words and units of their figures. */
export const budgetsIn = (judged: readonly Judged[], figures: readonly Figure[]): MixResult["budgets"] =>
  judged.map(({ id, limit }) => {
    const figure = figures.find((figure) => figure.id === id);
    return {
      id,
      text: figure === undefined ? "" : metricText(figure),
      unit: figure?.unit ?? "factor",
      severity: limit.severity === "warn" ? "warn" : "error",
      max: limit.max ?? null,
      min: limit.min ?? null,
    };
  });
