import { memberId } from "../../result/component-id.ts";
import { serversPerShard } from "../../scenario/places/service-places.ts";
import { planOfRung, type RungPlan } from "../../scenario/rungs.ts";
import { isInCells } from "../../scenario/services/shards.ts";
import type { FaultSchedule } from "../base/fault-schedule.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { Services } from "../services/services.ts";
import type { Ladder } from "./ladder.ts";
import { makeLadder, takeRungsByHand } from "./ladder-check.ts";

/** The ladders for the parts of a region's services, and for the parts of requests that make calls. Each cell has its own. */
export class ServiceLadders {
  /** By set, and under undefined for the region. A ladder without rungs of its own is left out. */
  readonly ladders = new Map<number | undefined, Ladder>();
  /** By rung: how often its part was left out. */
  readonly touched: Float64Array;
  private readonly params: WorldParams;
  private readonly region: string;
  private readonly plans: readonly RungPlan[];

  constructor(params: WorldParams, region: RegionIndex, sink: TimelineSink) {
    const { scenario, plan } = params;
    this.params = params;
    this.region = scenario.regions[region].id;
    this.plans = scenario.ladder.rungs.map((rung) => planOfRung(rung, scenario));
    this.touched = new Float64Array(this.plans.length);
    const ownersOf = ({ isAtEdge, parts }: RungPlan): (number | undefined)[] => {
      const service = scenario.services?.[parts[0]?.service ?? ""];
      if (service === undefined) return isAtEdge ? [undefined] : [];
      return serversPerShard(scenario, region, service).flatMap((servers, shard) =>
        servers === 0 ? [] : [isInCells(service) ? shard : undefined],
      );
    };
    for (const set of new Set(this.plans.flatMap(ownersOf))) {
      const part = set === undefined ? `${this.region} services` : plan.sets[set].name;
      this.ladders.set(
        set,
        makeLadder(scenario, part, (rung) => ownersOf(rung).includes(set), sink),
      );
    }
  }

  /** Whether the region leaves out the part of a rung now. If so, it is counted. */
  leavesOut(rung: number): boolean {
    if (!this.isOff(rung, undefined)) return false;
    this.touched[rung]++;
    return true;
  }

  private isOff(rung: number, set: number | undefined): boolean {
    return this.ladders.get(set)?.active(rung) === true;
  }

  /** From now on, services obey the rungs, and operators can take them. */
  start(schedule: FaultSchedule, services: Services | undefined): void {
    const { scenario } = this.params;
    for (const [rung, { parts }] of this.plans.entries())
      for (const { service, step } of parts) {
        if (service === undefined) continue;
        const isOfCell = isInCells(scenario.services?.[service]);
        services?.leaveOut(
          memberId(service, step.part as string),
          (shard) => this.isOff(rung, isOfCell ? shard : undefined),
          () => {
            this.touched[rung]++;
          },
        );
      }
    for (const ladder of this.ladders.values()) {
      const takeByHand = (nowMs: number, rung: number, isTaken: boolean) =>
        isTaken ? ladder.take(nowMs, rung) : ladder.letGo(nowMs, rung);
      takeRungsByHand(scenario, this.region, schedule, { takeByHand }, ladder);
    }
  }
}
