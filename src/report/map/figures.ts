import { group, max, mean, sum } from "d3-array";
import { callId, memberId, ownerOf } from "../../result/component-id.ts";
import { LAG_MIN_MS } from "../../result/derived/lag-min.ts";
import { windowsWithLosses } from "../../result/derived/loss-windows.ts";
import { unansweredForChart } from "../../result/derived/unanswered.ts";
import {
  consumerRows,
  setOfRow,
  type UtilisationRow,
  utilisationRows,
  type Values,
} from "../../result/parts/utilisation.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { stepsOf } from "../../result/steps.ts";
import { type SetReplica, setReplicasOf } from "../set-replicas.ts";
import { overlaps } from "../strips/columns.ts";
import type { Condition } from "./condition.ts";
import type { MapArrow, MapNode } from "./diagram.ts";
import { faultConditions, regionOfSet, setNames } from "./faults.ts";
import { BUILT_IN_DATABASE } from "./parts.ts";
import { hasBusySets } from "./places.ts";
import { reactionConditions } from "./reactions.ts";
import type { ReplicaState } from "./replica-marks.ts";
import { type SeriesName, SeriesNames } from "./series-names.ts";

/** What a part or a link did in one window. A figure is undefined if the run did not record it. */
export interface Load {
  /** Share of its capacity in use. Of several servers or sets, the busiest counts. */
  readonly busy?: number | undefined;
  /** Requests, calls or messages a second. */
  readonly rate?: number | undefined;
  /** The time over which the rate was counted [ms]. Default: a window of the result's parts. */
  readonly countedMs?: number;
  /** Shares of them that failed or stayed unanswered, that it refused, and that a cache answered. */
  readonly failed?: number | undefined;
  readonly refused?: number | undefined;
  readonly hit?: number | undefined;
  /** The lag of its slowest replica, or the age of its oldest message. */
  readonly lagMs?: number | undefined;
  /** Mean number of servers that health checks have taken out. */
  readonly leftOut?: number | undefined;
}

interface FigureOptions {
  /** Maximum number of windows. A wider window has the means of the time that it covers, and its highest lag. */
  readonly countMax?: number;
  /** Whether faults are left out, because the players of a rehearsal have to find them. */
  readonly isSecret?: boolean;
}

const wholeNames = (names: readonly SeriesName[]): string[] => names.map(({ whole }) => whole);

/** "12 %". Only exact shares are 0 % and 100 %. */
export const wholePercentText = (share: number): string => {
  const percent = Math.round(100 * share);
  if (share > 0 && percent === 0) return "<1 %";
  return share < 1 && percent === 100 ? ">99 %" : `${percent} %`;
};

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
  readonly conditions: readonly Condition[];
  readonly #byId: ReadonlyMap<string, readonly Condition[]>;
  readonly #names: SeriesNames;
  readonly #rowsByPart = new Map<string, ReadonlyMap<string, UtilisationRow[]>>();
  readonly #sets: ReadonlyMap<string, readonly string[]>;
  readonly #replicas: ReadonlyMap<string, readonly SetReplica[]>;
  /** Whether the sets have limits. Otherwise they are never busy. */
  readonly #hasLimits: boolean;

  constructor(result: Result, { countMax = Infinity, isSecret = false }: FigureOptions = {}) {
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
        const count = (counts: readonly number[], window: number) =>
          sum(counts.slice(window * length, (window + 1) * length));
        const windows = Array.from({ length: this.count }, (_, window) => ({
          offered: count(offered, window),
          answered: count(full, window) + count(degraded, window),
          lost: count(lost, window),
        }));
        return [step, windows];
      }),
    );
    this.conditions = [...(isSecret ? [] : faultConditions(result)), ...reactionConditions(result)];
    this.#byId = group(this.conditions, ({ id }) => id);
    this.#names = new SeriesNames(result);
    this.#sets = group(setNames(result), (set) => regionOfSet(result, set));
    this.#replicas = group(setReplicasOf(isSecret ? { ...result, incidents: [] } : result), ({ set }) => set);
    this.#hasLimits = hasBusySets(result);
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

  /** The window in which most requests went unanswered; undefined if no losses stand out from chance. */
  worstWindow = (): number | undefined =>
    windowsWithLosses(this.result).length > 0 ? this.#windowWithMost("lost") : undefined;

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

  span(window: number): Span {
    return { fromMs: this.startMs(window), toMs: this.startMs(window + 1) };
  }

  /** The conditions of a part or link in the whole run. */
  conditionsOf(id: string): readonly Condition[] {
    return this.#byId.get(id) ?? [];
  }

  /** The sets of a region, or else all sets. */
  setsIn(region = ""): readonly string[] {
    return this.#sets.get(region) ?? [...this.#sets.values()].flat();
  }

  /** The state of each replica of a set, at a time within one window. */
  replicaStates(set: string, time: Span): ReplicaState[] {
    const replicas = this.#replicas.get(set) ?? [];
    const failover = this.result.failovers?.findLast(
      (one) => one.set === set && one.atMs + one.servesAfterMs < time.toMs,
    );
    const hasPrimary = scenarioValue(this.result, "sets", "storage", "mode") !== "leaderless";
    const window = this.windowAt(time.fromMs);
    return replicas.map(({ id, outages }) => {
      if (outages.some((outage) => overlaps(outage, time))) return "stopped";
      if (hasPrimary && id === (failover?.to ?? replicas[0]?.id)) return "primary";
      // The window's lag may be that of an outage that has not begun yet.
      const isBeforeOutage = outages.some(
        ({ fromMs }) => time.toMs <= fromMs && fromMs < this.startMs(window + 1),
      );
      return !isBeforeOutage && (this.#lagOf([id], window) ?? 0) >= LAG_MIN_MS.replica ? "behind" : "synced";
    });
  }

  #lagOf(replicas: readonly string[], window: number): number | undefined {
    return this.#highest(window, "replicas", replicas, "lagMaxMs", "lagMs");
  }

  node(node: Omit<MapNode, "key" | "shape">, window: number): Load {
    const { id, name, members = [] } = node.part;
    // `is` may give a service or a partner any kind, so the id decides where its series are.
    const family = ownerOf(id);
    const busy = (rows = utilisationRows(this.result, family, name)) => this.#busiest(window, rows);
    switch (family) {
      case "requests":
        return this.#requested(name, window);
      case "services":
      case "databases":
        return this.#servers(node, window);
      case "sets": {
        if (id !== BUILT_IN_DATABASE) return this.#ofSets([name], window);
        const load = this.#ofSets(this.setsIn(node.region), window);
        // Several sets show their own lag, and their own failures, which may be those of their cells.
        return this.setsIn().length > 1 ? { ...load, failed: undefined, lagMs: undefined } : load;
      }
      case "partners":
        return {
          busy: busy(),
          failed: this.#ofCalls(
            window,
            "calls",
            wholeNames(this.#names.callsTo(name, node.region)),
            "failShare",
          ),
        };
      case "queues": {
        const sets = this.setsIn(node.region);
        const rows = consumerRows(this.result, name).filter((row) => {
          const set = setOfRow(this.result, row);
          return set === undefined || sets.includes(set);
        });
        const parts = rows.map(({ part }) => part);
        return { busy: busy(rows), lagMs: this.#highest(window, family, parts, "peakAgeMs", "oldestAgeMs") };
      }
      case "carriers": {
        const entry = [memberId(node.part.region ?? "", name)];
        return {
          busy: busy(this.#rows(family, entry)),
          failed: this.#worst(window, family, entry, "dropShare"),
        };
      }
      case "lines":
        return { busy: busy() };
      case "access":
        return {
          busy: busy(this.#rows("clusters", members)),
          refused: this.#worst(window, "clusters", members, "rejectShare"),
        };
      default:
        return {};
    }
  }

  arrow({ link, from, to }: MapArrow, window: number): Load {
    if (from.part.kind === "users") return this.#requested(from.part.name, window);
    if (link.kind === "publish") {
      // A queue counts the messages of all regions together.
      const isKnown = from.region === undefined || this.#sets.size === 1;
      return isKnown ? { rate: this.#worst(window, "queues", [to.part.name], "publishedRps") } : {};
    }
    if (link.kind !== "call" || from.part.kind === "access") return {};
    const calls = wholeNames(this.#names.of("calls", callId(from.part.name, to.part.name), from.region));
    const hit = this.#ofCalls(window, "calls", calls, "hitShare");
    return {
      // Calls that a cache answers do not reach the called part.
      rate: this.#total(window, "calls", calls, "callsRps") * (1 - (hit ?? 0)),
      failed: this.#ofCalls(window, "calls", calls, "failShare"),
      hit,
    };
  }

  #requested(name: string, window: number): Load {
    const requests = this.#requests.get(name)?.[window];
    if (requests === undefined) return {};
    const { offered, answered, lost } = requests;
    return {
      rate: (1000 * offered) / this.windowMs,
      countedMs: this.windowMs,
      failed: lost === 0 ? 0 : lost / (answered + lost),
    };
  }

  #servers({ part, region, set, instance }: Omit<MapNode, "key" | "shape">, window: number): Load {
    const wanted = instance ?? set?.index?.toString();
    const namesIn = (family: "services" | "replicas") =>
      wholeNames(
        this.#names
          .of(family, part.name, region)
          .filter(({ member = wanted }) => (wanted ?? member) === member),
      );
    const names = namesIn("services");
    if (names.length === 0) return {};
    return {
      busy: this.#busiest(window, this.#rows("services", names)),
      rate: this.#total(window, "services", names, "callsRps"),
      refused: max(
        [
          this.#ofCalls(window, "services", names, "refusedShare"),
          this.#worst(window, "connections", [part.name, ...names], "crowdedOutShare"),
        ],
        (share) => share,
      ),
      leftOut: this.#total(window, "services", names, "serversLeftOut"),
      lagMs: this.#highest(window, "replicas", namesIn("replicas"), "lagMaxMs"),
    };
  }

  #ofSets(sets: readonly string[], window: number): Load {
    const running = sets
      .flatMap((set) => this.#replicas.get(set) ?? [])
      .filter(({ outages }) => !outages.some((outage) => overlaps(outage, this.span(window))))
      .map(({ id }) => id);
    // The sets of a region get equal shares of the calls.
    const share = (metric: string) => mean(sets, (set) => this.#worst(window, "sets", [set], metric));
    return {
      busy: this.#hasLimits ? this.#busiest(window, this.#rows("sets", sets)) : undefined,
      rate: sum(["readsRps", "commitsRps"], (metric) => this.#total(window, "sets", sets, metric)),
      failed: share("failShare"),
      refused: share("rejectShare"),
      lagMs: this.#lagOf(running, window),
    };
  }

  /** A share of the calls of several parts together. Calls may fail in a window in which none begins. */
  #ofCalls(window: number, family: string, names: readonly string[], metric: string): number | undefined {
    const samples = names.flatMap((name) => {
      const rates = this.#valuesIn(window, family, name, "callsRps");
      return this.#valuesIn(window, family, name, metric).map((share, i) => ({ share, rate: rates[i] ?? 0 }));
    });
    const total = sum(samples, ({ rate }) => rate);
    if (samples.length === 1 || total === 0) return max(samples, ({ share }) => share);
    return sum(samples, ({ share, rate }) => share * rate) / total;
  }

  #rows(family: string, parts: readonly string[]): UtilisationRow[] {
    const byPart =
      this.#rowsByPart.get(family) ?? group(utilisationRows(this.result, family), ({ part }) => part);
    this.#rowsByPart.set(family, byPart);
    return parts.flatMap((part) => byPart.get(part) ?? []);
  }

  #busiest(window: number, rows: readonly UtilisationRow[]): number | undefined {
    return max(rows, ({ busy }) => mean(this.#covered(window, busy)));
  }

  /** The sum of the means of several parts. */
  #total(window: number, family: string, names: readonly string[], metric: string): number {
    return sum(names, (name) => mean(this.#valuesIn(window, family, name, metric)));
  }

  /** The highest of the means of several parts. */
  #worst(window: number, family: string, names: readonly string[], metric: string): number | undefined {
    return max(names, (name) => mean(this.#valuesIn(window, family, name, metric)));
  }

  /** The highest single value of several parts and metrics. */
  #highest(
    window: number,
    family: string,
    names: readonly string[],
    ...metrics: string[]
  ): number | undefined {
    return max(names, (name) => max(metrics, (metric) => max(this.#valuesIn(window, family, name, metric))));
  }

  #valuesIn(window: number, family: string, name: string, metric: string): number[] {
    return this.#covered(window, this.result.series.parts[family]?.[name]?.[metric]);
  }

  /** The recorded values that a window covers. A value without a sample counts as 0; a last, partial window is not recorded. */
  #covered(window: number, values: Values = []): number[] {
    return values.slice(window * this.#each, (window + 1) * this.#each).map(Number);
  }
}
