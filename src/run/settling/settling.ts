import type { LabWorld } from "../../model/lab/lab-world.ts";
import type { Figure } from "../../result/figures/figure.ts";
import {
  type LabBudget,
  type LabScenario,
  type LabSourcePlan,
  packetsOf,
} from "../../scenario/lab/lab-scenario.ts";
import { stopsOf } from "../../scenario/lab/path.ts";
import { changes, endOfRun, scatterOf } from "./arrival-rates.ts";
import { type Demand, demandsOf } from "./demand.ts";
import { overloadText, ratesApart } from "./overload.ts";

type JudgedFigure = Pick<LabBudget, "of" | "figure" | "at">;

/** A station or link whose queue grows without end. */
interface Overload {
  id: string;
  why: string;
  /** Whether that follows from the scenario alone, not only from a run. */
  certain: boolean;
}

/** Determines whether a longer run of a lab would have the same figures. */
export class LabSettling {
  private readonly lab: LabScenario;
  private readonly demands: readonly Demand[];
  private readonly growth: LabGrowth;

  constructor(lab: LabScenario) {
    this.lab = lab;
    this.demands = demandsOf(lab);
    this.growth = new LabGrowth(lab);
  }

  add(world: LabWorld): void {
    this.growth.add(world);
  }

  get overloads(): Overload[] {
    const certain = this.demands.filter(({ settles }) => settles === "no");
    return [
      ...certain.map((demand) => ({
        id: demand.id,
        why: overloadText(demand),
        certain: !demand.isTemporary,
      })),
      ...this.inDoubt().flatMap((id) => {
        const grown = this.growth.at(id);
        if (grown === undefined) return [];
        const [asked, does] = ratesApart(grown.askedRps, grown.doesRps);
        const why = `${id} receives ${asked} and serves ${does}: its queue is still growing at the end of the run`;
        return [{ id, why, certain: false }];
      }),
    ];
  }

  /**
   * Whether the lab has a steady state after a warm-up. It has none if parts or arrivals change at fixed times, or if retries can sustain
   * an overload that would end without them.
   */
  get hasWarmup(): boolean {
    const { sources, stations } = this.lab;
    const spells = stations.flatMap(({ outages, speed, masked }) => [...outages, ...speed, ...masked]);
    const endMs = endOfRun(this.lab);
    return (
      spells.length === 0 &&
      !sources.some((source) => changes(source, endMs)) &&
      this.demands.every(({ settles }) => settles === "yes")
    );
  }

  /** Why a longer run would have another figure; undefined if it would not, and for figures at a fixed time. */
  of(judged: JudgedFigure): Figure["unsettled"] {
    if (judged.at !== undefined) return undefined;
    for (const overload of this.overloads) {
      const delayed = this.lab.sources.filter(
        (source) => stopsOf(source.path).includes(overload.id) && !this.isServedFirst(source, overload.id),
      );
      const concerns = ({ id, path }: LabSourcePlan) => id === judged.of || stopsOf(path).includes(judged.of);
      if (judged.of === overload.id || delayed.some(concerns))
        return { why: overload.why, endless: this.growsWith(judged, overload) };
    }
    return undefined;
  }

  /** Parts whose stability only a run can show. */
  private inDoubt(): string[] {
    const open = this.lab.sources.filter(({ arrivals }) => arrivals.closed === undefined);
    const packets = packetsOf(this.lab).map(({ packets: { id } }) => id);
    return [
      ...this.demands.filter(({ settles }) => settles === "unknown").map(({ id }) => id),
      ...packets.filter((id) => open.some(({ path }) => stopsOf(path).includes(id))),
    ];
  }

  /** Whether a station can serve a source's priority class and all more urgent classes, even if less urgent requests wait without end. */
  private isServedFirst({ priority }: LabSourcePlan, stop: string): boolean {
    if (this.lab.stations.find(({ id }) => id === stop)?.discipline !== "priority") return false;
    const demand = this.demands.find(({ id }) => id === stop);
    const before = demand?.classesRps.slice(0, priority + 1).reduce((sum, rate) => sum + rate, 0) ?? 0;
    return before < (demand?.capacityRps ?? 0);
  }

  /** Whether a figure certainly grows without limit along with a queue. */
  private growsWith({ of, figure }: JudgedFigure, { id, certain }: Overload): boolean {
    const station = this.lab.stations.find((candidate) => candidate.id === id);
    // On a ring, or if the newest request is served first, most requests may not wait at all.
    const isEven = ["fifo", "ps", undefined].includes(station?.discipline) && station?.choose !== "ring";
    const source = this.lab.sources.find((candidate) => candidate.id === of);
    // Clients with a deadline do not wait beyond it.
    const affectsAll =
      of === id || (source?.client === undefined && source?.path.some(({ call }) => call === id) === true);
    return certain && isEven && affectsAll && OF_A_QUEUE.test(figure);
  }
}

/** Figures that grow with the length of a queue. */
const OF_A_QUEUE = /^(?:queue|present|(?:wait|response)\.(?:mean|p\d+))$/;

/** Requests that arrived at a part, and that remained there, in the second halves of all replications. */
interface QueueGrowth {
  came: number;
  stayed: number;
  ms: number;
}

/** A queue counts as growing if more requests remain than this many standard errors, and than this share of the arrivals. */
const ERRORS_MIN = 3;
const SHARE_MIN = 0.01;
/** Arrivals that swing this often in the second half do not count as growth. */
const PERIODS_MIN = 4;

/** Measures whether queues still grow at the end of a lab's replications. */
class LabGrowth {
  private readonly stops = new Map<string, QueueGrowth>();
  private readonly scatter: number;
  private readonly changesMs: readonly number[];
  private readonly longestPeriodMs: number;

  constructor(lab: LabScenario) {
    const { sources, stations } = lab;
    this.scatter = scatterOf(lab);
    this.changesMs = [
      ...stations.flatMap(({ outages, speed, masked }) => [...outages, ...speed, ...masked]),
      ...sources.flatMap(({ arrivals }) => arrivals.curve ?? []),
    ].flatMap(({ from, to }) => [from, to]);
    this.longestPeriodMs = Math.max(0, ...sources.map(({ arrivals }) => arrivals.sinusoid?.period ?? 0));
  }

  /** Adds a replication, unless a planned change falls into its second half. */
  add({ checkpoints: [half, end] }: LabWorld): void {
    if (half === undefined || end === undefined) return;
    const ms = end.atMs - half.atMs;
    const changes = this.changesMs.some((atMs) => half.atMs < atMs && atMs < end.atMs);
    if (changes || ms < PERIODS_MIN * this.longestPeriodMs) return;
    end.stops.forEach(({ id, present, offered }, i) => {
      const then = half.stops[i] ?? { present: 0, offered: 0 };
      const before = this.stops.get(id) ?? { came: 0, stayed: 0, ms: 0 };
      this.stops.set(id, {
        came: before.came + offered - then.offered,
        stayed: before.stayed + present - then.present,
        ms: before.ms + ms,
      });
    });
  }

  /**
   * Arrival and service rate of a part with a growing queue [1/s]; undefined if the queue may be stable. At exactly full load, the queue
   * length is a random walk, which differs more from its start than any stable queue.
   */
  at(id: string): { askedRps: number; doesRps: number } | undefined {
    const { came, stayed, ms } = this.stops.get(id) ?? { came: 0, stayed: 0, ms: 1 };
    if (stayed < SHARE_MIN * came || stayed <= ERRORS_MIN * Math.sqrt(came * this.scatter)) return undefined;
    return { askedRps: (1000 * came) / ms, doesRps: (1000 * (came - stayed)) / ms };
  }
}
