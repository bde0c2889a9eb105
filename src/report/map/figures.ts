import { faultyServersText } from "../../answer/first/fault-words.ts";
import { rateText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { stepsOf } from "../../result/steps.ts";
import { unansweredForChart } from "../../result/unanswered.ts";
import { Conditions } from "./conditions.ts";
import { BUILT_IN_DATABASE, type MapLink, type MapPart } from "./parts.ts";
import { cellCount } from "./shapes.ts";

/** What a part did in one window of a run. */
export interface PartState {
  /** Share of its capacity in use, 0..1; null if it has no limit, or if the run did not record it. */
  readonly busy: number | null;
  /** Share of the requests that it refused, failed or left unanswered. */
  readonly lost: number;
  /** "63 % busy", or the rate of a part without a limit. */
  readonly text: string;
  /** "12 % refused"; "" without losses. */
  readonly lostText: string;
  /** What is wrong with it, the most important first: "line cut", "set-07 masked", "consumers stopped". */
  readonly conditions: readonly string[];
  /** Its sets or shards. */
  readonly cells: readonly CellState[];
}

/** A set of a campus, or a shard of a service. */
export interface CellState {
  readonly busy: number;
  readonly mark: "" | "masked" | "lagging";
}

/** What a link carried in one window of a run. */
export interface LinkState {
  /** Requests or calls a second. */
  readonly rate: number;
  /** Share of them that failed. */
  readonly failed: number;
  /** "207/s"; "" without calls. */
  readonly text: string;
  /** "12 % fail"; "" without failures. */
  readonly failedText: string;
}

/** "12 %". Only exact shares are 0 % and 100 %. */
export const shareText = (share: number): string => {
  const percent = Math.round(100 * share);
  if (share > 0 && percent === 0) return "<1 %";
  return share < 1 && percent === 100 ? ">99 %" : `${percent} %`;
};

const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Requests of one kind in a window. */
interface Requests {
  readonly offered: number;
  readonly answered: number;
  readonly lost: number;
}

/** The figures of a result for the parts and links of its map, in each window of the run. */
export class MapFigures {
  readonly result: Result;
  readonly windowMs: number;
  /** Number of windows. */
  readonly count: number;
  /** Windows of the result's series that a window covers. */
  readonly #each: number;
  readonly #requests: ReadonlyMap<string, readonly Requests[]>;
  readonly #conditions: Conditions;
  /** Whether the sets have limits. Otherwise they are never busy. */
  readonly #hasLimits: boolean;

  /** @param countMax the windows become wider if there are more. A wider window has the highest values of the time that it covers. */
  constructor(result: Result, countMax = Number.POSITIVE_INFINITY) {
    this.result = result;
    const { partWindowMs, stepWindowMs, steps } = result.series;
    const recorded = Math.max(1, ...stepsOf(result).map((step) => steps[step].offered.length));
    const count = Math.ceil((recorded * stepWindowMs) / partWindowMs);
    this.#each = Math.max(1, Math.ceil(count / countMax));
    this.count = Math.ceil(count / this.#each);
    this.windowMs = this.#each * partWindowMs;
    const length = Math.max(1, Math.round(this.windowMs / stepWindowMs));
    this.#requests = new Map(
      stepsOf(result).map((step) => {
        const { offered, full, degraded } = steps[step];
        const lost = unansweredForChart(result, step);
        const sum = (counts: readonly number[], window: number) =>
          counts.slice(window * length, (window + 1) * length).reduce((total, value) => total + value, 0);
        const windows = Array.from({ length: this.count }, (_, window) => ({
          offered: sum(offered, window),
          answered: sum(full, window) + sum(degraded, window),
          lost: sum(lost, window),
        }));
        return [step, windows];
      }),
    );
    this.#conditions = new Conditions(result, (incident) => faultyServersText(result, incident));
    this.#hasLimits = Object.values(result.series.parts.sets ?? {}).some(({ utilisation = [] }) =>
      utilisation.some((busy) => (busy ?? 0) > 0),
    );
  }

  /** The start of a window [ms since the start of the run's clock]. */
  startMs(window: number): number {
    return this.result.series.fromMs + window * this.windowMs;
  }

  /** The window of a moment, or the nearest. */
  windowAt(ms: number): number {
    const window = Math.floor((ms - this.result.series.fromMs) / this.windowMs);
    return Math.max(0, Math.min(this.count - 1, window));
  }

  /** The window in which most requests went unanswered; undefined if all were answered. */
  worstWindow = (): number | undefined => this.#windowWithMost("lost");

  /** The window with most requests. */
  busiestWindow = (): number => this.#windowWithMost("offered") ?? 0;

  #windowWithMost(name: "lost" | "offered"): number | undefined {
    const traffic = Math.ceil((this.result.clock.toMs - this.result.series.fromMs) / this.windowMs);
    const sums = Array.from({ length: Math.max(1, Math.min(this.count, traffic)) }, (_, window) =>
      [...this.#requests.values()].reduce((sum, windows) => sum + (windows[window]?.[name] ?? 0), 0),
    );
    const most = sums.reduce((a, b) => Math.max(a, b), 0);
    return most > 0 ? sums.indexOf(most) : undefined;
  }

  part(part: MapPart, window: number): PartState {
    const conditions = this.#conditions.of(part, this.#span(window));
    const cells = this.#cells(part, window);
    const found = (busy: number | null, lost: number, how: string, otherwise = "") => ({
      ...{ busy, lost, conditions, cells },
      text: busy === null ? otherwise : `${shareText(busy)} busy`,
      lostText: lost > 0 ? `${shareText(lost)} ${how}` : "",
    });
    switch (part.kind) {
      case "users": {
        const { offered, lost } = this.#requested(part.name, window);
        const text = lost > 0 ? "" : offered > 0 ? "all answered" : "no requests";
        return found(null, lost, "unanswered", text);
      }
      case "service":
      case "database": {
        if (part.id === BUILT_IN_DATABASE) {
          const [busy] = this.#sets(undefined, window);
          // The rate is that of all sets, which get equal shares of the calls.
          const shares = this.#names("sets").map((set) => this.#at(window, "sets", set, "failShare") ?? 0);
          const failed = total(shares) / Math.max(1, shares.length);
          const rates = this.#names("sets").flatMap((set) =>
            ["readsRps", "commitsRps"].map((metric) => this.#at(window, "sets", set, metric) ?? 0),
          );
          const rate = total(rates);
          return found(this.#hasLimits ? busy : null, failed, "fail", rateText(rate));
        }
        const names = this.#partsOf("services", part.name);
        const busy = this.#busiest(window, names);
        const rates = names.map((name) => this.#at(window, "services", name, "callsRps") ?? 0);
        const rate = total(rates);
        const refused = names.reduce(
          (sum, name, i) => sum + (rates[i] ?? 0) * (this.#at(window, "services", name, "refusedShare") ?? 0),
          0,
        );
        return found(busy, rate === 0 ? 0 : refused / rate, "refused", rateText(rate));
      }
      case "partner": {
        const calls = this.#names("calls").filter((call) =>
          call.replace(/:.*/, "").endsWith(` > ${part.name}`),
        );
        const failed = this.#highest(window, "calls", calls, "failShare") ?? 0;
        const busy = this.#highest(
          window,
          "partners",
          [part.name],
          "connectionsUtilisation",
          "limitUtilisation",
        );
        return found(busy, failed, "fail", "partner");
      }
      case "queue": {
        const busy = this.#highest(window, "queues", [part.name], "utilisation");
        const rate = this.#highest(window, "queues", [part.name], "publishedRps") ?? 0;
        return { ...found(busy, 0, ""), text: `${rateText(rate)} in` };
      }
      case "carrier":
        return found(
          this.#highest(window, "carriers", [part.id], "upUtilisation", "downUtilisation"),
          this.#highest(window, "carriers", [part.id], "dropShare") ?? 0,
          "lost",
        );
      case "line": {
        const directions = this.#names("lines").filter(
          (name) => name === part.id || name.startsWith(`${part.id}:`),
        );
        return found(this.#highest(window, "lines", directions, "utilisation"), 0, "");
      }
      case "access":
        return found(
          this.#highest(window, "clusters", part.members, "utilisation"),
          this.#highest(window, "clusters", part.members, "rejectShare") ?? 0,
          "refused",
        );
      case "campus":
        return found(...this.#sets(part.members, window), "fail");
    }
  }

  link({ from, to, kind }: MapLink, window: number): LinkState {
    const state = (rate: number, failed: number): LinkState => ({
      ...{ rate, failed },
      text: rate > 0 ? rateText(rate, rate < 1000 ? 2 : 3) : "",
      failedText: failed > 0 ? `${shareText(failed)} fail` : "",
    });
    const [caller = "", called = ""] = [from, to].map((id) => id.slice(id.indexOf("/") + 1));
    if (from.startsWith("requests/")) {
      const { offered, lost } = this.#requested(caller, window);
      return state((1000 * offered) / this.windowMs, lost);
    }
    if (kind === "publish") return state(this.#at(window, "queues", called, "publishedRps") ?? 0, 0);
    if (kind !== "call") return state(0, 0);
    // Each region has its own calls.
    const calls = this.#partsOf("calls", `${caller} > ${called}`);
    // Calls that a cache answers do not take this link.
    const rates = calls.map(
      (call) =>
        (this.#at(window, "calls", call, "callsRps") ?? 0) *
        (1 - (this.#at(window, "calls", call, "hitShare") ?? 0)),
    );
    const shares = calls.map((call) => this.#at(window, "calls", call, "failShare") ?? 0);
    const rate = total(rates);
    const failed = total(shares.map((share, i) => share * (rates[i] ?? 0)));
    return state(rate, shares.length === 1 ? (shares[0] ?? 0) : rate === 0 ? 0 : failed / rate);
  }

  #requested(name: string, window: number): { offered: number; lost: number } {
    const { offered = 0, answered = 0, lost = 0 } = this.#requests.get(name)?.[window] ?? {};
    return { offered, lost: lost === 0 ? 0 : lost / (answered + lost) };
  }

  #cells(part: MapPart, window: number): CellState[] {
    const { kind, name, members = [] } = part;
    if (kind !== "campus") {
      const shards = this.#partsOf("services", name).slice(0, cellCount(part));
      return shards.map((shard) => ({ busy: this.#busiest(window, [shard]) ?? 0, mark: "" }));
    }
    const span = this.#span(window);
    return members.map((set) => ({
      busy: this.#at(window, "sets", set, "utilisation") ?? 0,
      mark: this.#conditions.isMasked(set, span)
        ? "masked"
        : this.#conditions.isLagging(set, span)
          ? "lagging"
          : "",
    }));
  }

  #span(window: number): Span {
    return { fromMs: this.startMs(window), toMs: this.startMs(window + 1) };
  }

  /** The busiest set, and the largest share of calls to a set that fail. */
  #sets(names: readonly string[] | undefined, window: number): [busy: number | null, failed: number] {
    return [
      this.#highest(window, "sets", names, "utilisation"),
      this.#highest(window, "sets", names, "failShare") ?? 0,
    ];
  }

  #busiest(window: number, services: readonly string[]): number | null {
    return this.#highest(window, "services", services, "threadsUtilisation", "coresUtilisation");
  }

  #names(family: string): string[] {
    return Object.keys(this.result.series.parts[family] ?? {});
  }

  /** The shards of a service, or its calls in each region, "data:0", "data:east/1"; or the service itself. */
  #partsOf(family: "services" | "calls", name: string): string[] {
    const parts = this.#names(family).filter((part) => part.startsWith(`${name}:`));
    return parts.length > 0 ? parts : [name];
  }

  #at(window: number, family: string, part: string, metric: string): number | null {
    const values = this.result.series.parts[family]?.[part]?.[metric];
    let highest: number | null = null;
    for (let i = window * this.#each; values !== undefined && i < (window + 1) * this.#each; i++) {
      const value = values[i] ?? null;
      if (value !== null && (highest === null || value > highest)) highest = value;
    }
    return highest;
  }

  /** The highest value of several parts and metrics; null if the run did not record them. `parts` is all parts of the family by default. */
  #highest(
    window: number,
    family: string,
    parts: readonly string[] = this.#names(family),
    ...metrics: readonly string[]
  ): number | null {
    let highest: number | null = null;
    for (const part of parts)
      for (const metric of metrics)
        if (this.result.series.parts[family]?.[part]?.[metric] !== undefined)
          highest = Math.max(highest ?? 0, this.#at(window, family, part, metric) ?? 0);
    return highest;
  }
}
