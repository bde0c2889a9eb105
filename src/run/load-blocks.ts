/** A run in blocks of ten seconds, with the traffic and the busy components of each. */
import { max, range, sum } from "d3-array";
import { faultEndMs } from "../result/derived/fault-periods.ts";
import { LOSS_WINDOW_MS } from "../result/derived/loss-windows.ts";
import { maxSeedDifference } from "../result/derived/significance.ts";
import { type PartLoad, partLoads, UTILISATION_BUSY, wasSaturated } from "../result/parts/part-loads.ts";
import type { Result } from "../result/result.ts";
import { usedSteps } from "../result/steps.ts";
import { estimateLoad, utilisationOf } from "../scenario/reasoning/flow/flow.ts";
import { shardLoads } from "../scenario/reasoning/flow/shard-loads.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** Traffic that is higher by up to this share, apart from chance, is the same load. */
const SAME_LOAD = 0.1;
/** A service bears the peak of the traffic if that takes at most this share of its cores and threads. */
const BORNE_MAX = 0.8;

export class LoadBlocks {
  readonly all: readonly number[];
  /** Those without a fault. */
  readonly healthy: readonly number[];
  private readonly result: Result;
  /** By request type and block: its requests. */
  private readonly requests: readonly (readonly number[])[];
  /** The components that the traffic might overload without a fault. */
  private readonly atRisk: readonly PartLoad[];

  constructor(scenario: Scenario, result: Result) {
    const { incidents = [], series, clock } = result;
    const length = LOSS_WINDOW_MS / series.stepWindowMs;
    this.result = result;
    this.all = range((clock.endedMs - series.fromMs) / LOSS_WINDOW_MS);
    this.healthy = this.all.filter((b) =>
      incidents.every(
        (fault) => faultEndMs(result, fault) <= this.startMs(b) || this.startMs(b + 1) <= fault.atMs,
      ),
    );
    this.requests = usedSteps(result).map((step) =>
      this.all.map((b) => sum(series.steps[step].offered.slice(b * length, (b + 1) * length))),
    );
    this.atRisk = partLoads(result).filter((load) => !bearsPeak(scenario, load));
  }

  startMs(block: number): number {
    return this.result.series.fromMs + block * LOSS_WINDOW_MS;
  }

  at(atMs: number): number {
    return Math.max(0, Math.floor((atMs - this.result.series.fromMs) / LOSS_WINDOW_MS));
  }

  /** Whether a reference had at least the traffic of a block. */
  covers(reference: number, block: number): boolean {
    return this.requests.every((load) => {
      const [known = 0, now = 0] = [load[reference], load[block]];
      return now <= (1 + SAME_LOAD) * known + maxSeedDifference(known + now, this.result.scale.k);
    });
  }

  /** Whether the requests that began in a block may have waited for a component, even without a fault. */
  isBusy(block: number): boolean {
    return [block, block + 1].some((b) => {
      const w = Math.floor((b * LOSS_WINDOW_MS) / this.result.series.partWindowMs);
      return this.atRisk.some((load) => (load.full[w] ?? 0) > UTILISATION_BUSY || wasSaturated(load, w));
    });
  }
}

/** Whether arithmetic shows that a healthy service or database has room. If it is saturated all the same, a fault has taken its capacity. */
function bearsPeak(scenario: Scenario, { kind, name }: PartLoad): boolean {
  const service = scenario.services?.[name];
  if (kind.family !== "services" || kind.metric === "limitUtilisation" || service === undefined) return false;
  const hasPools = Object.values(service.calls).some((terms) => terms?.pool !== undefined);
  if (hasPools || (service.overload?.kind ?? "none") !== "none") return false;
  const shards = shardLoads(scenario, estimateLoad(scenario), name, undefined, service.scaling?.min);
  return (max(shards, utilisationOf) ?? 1) <= BORNE_MAX;
}
