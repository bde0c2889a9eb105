import type { Simulation } from "../../kernel/simulation.ts";
import { coresOf } from "../../scenario/places/campus-weights.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import { AccessRungs, type AccessServer } from "../access/access-server.ts";
import type { FaultSchedule } from "../base/fault-schedule.ts";
import { counterIncrease } from "../measure/part-series.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { Ladder } from "./ladder.ts";
import { movingMean, movingRatio, rungParams, takeRungsByHand } from "./ladder-check.ts";

/**
 * The ladder of a region's access servers. All servers switch off the same features, based on their mean load. In the real system, the
 * configuration that is pushed during the show has this effect.
 */
export class AccessLadder {
  readonly rungs: AccessRungs;
  readonly ladder: Ladder;
  /**
   * Admitted share of shakes and own requests, set by the scenario or an operator. It does not apply to features that
   * the ladder has stopped.
   */
  private admitted: number;
  private readonly region: string;
  private readonly params: WorldParams;

  constructor(region: string, params: WorldParams, sink: TimelineSink) {
    const { access: own } = params.scenario.ladder;
    this.region = region;
    this.params = params;
    const { access, requests = {} } = params.scenario;
    this.admitted = access.admit;
    this.rungs = new AccessRungs(Object.values(requests).map(({ admit }) => admit));
    this.rungs.refusedShare = 1 - this.admitted;
    this.rungs.keptOutShare = 1 - this.admitted;
    this.ladder = new Ladder(
      { ...own, part: `${region} access servers`, rungs: rungParams(own.rungs) },
      sink,
    );
  }

  /** Sets the admitted share of all requests. */
  admit(share: number): void {
    this.admitted = share;
    this.apply();
  }

  /** Sets the admitted share of one of the scenario's own requests, given its number. */
  admitOnly(request: number, share: number): void {
    this.rungs.letIn[request] = share;
  }

  /**
   * Updates the ladder regularly from now on.
   * @param disturb runs a function that changes a part of the edge
   */
  start(
    sim: Simulation,
    schedule: FaultSchedule,
    access: AccessLayer,
    disturb: (change: () => void) => void,
  ): void {
    const { scenario, endMs } = this.params;
    const { every: everyMs } = scenario.ladder;
    if (this.ladder.rungs.length === 0) return;
    const check = this.makeCheck(access, sim);
    const tick = sim.register(() => {
      disturb(() => {
        const [utilisation = 0, ...figures] = check();
        this.ladder.update(sim.now, utilisation, figures);
        this.apply();
      });
      if (sim.now + everyMs <= endMs) sim.after(everyMs, tick);
    }, "access ladder");
    sim.after(everyMs, tick);
    const taker = {
      takeByHand: (nowMs: number, rung: number, taken: boolean) =>
        disturb(() => {
          if (taken) this.ladder.take(nowMs, rung);
          else this.ladder.letGo(nowMs, rung);
          this.apply();
        }),
    };
    takeRungsByHand(scenario, this.region, schedule, taker, this.ladder);
  }

  /** Means over the window: utilisation, then the figures of `FIGURES`. */
  private makeCheck(access: AccessLayer, sim: Simulation): () => number[] {
    const { every, access: own } = this.params.scenario.ladder;
    const cores = coresOf(this.params.scenario.access);
    const lanes = [...new Set(access.clusters.flatMap((cluster) => cluster.lanes))];
    const checks = Math.max(1, Math.round(own.window / every));
    // Servers of a lost campus are idle, but cannot take over load.
    const presentServers = () => Math.max(1, lanes.filter((lane) => !lane.isGone).length);
    const sum = (figureOf: (lane: AccessServer) => number) => () =>
      lanes.reduce((total, lane) => total + figureOf(lane), 0);
    const busyMs = counterIncrease(sum((lane) => lane.busyMs(sim.now)));
    const ratio = (a: () => number, b: () => number) => movingRatio(a, b, checks);
    const figures = [
      movingMean((everyMs) => busyMs() / (everyMs * presentServers() * cores), checks),
      ratio(
        sum((lane) => lane.waitSumMs),
        sum((lane) => lane.arrived - lane.rejected - lane.expired),
      ),
      ratio(
        // Requests that a rung rejects are no reason to keep the rung.
        () => sum((lane) => lane.rejected + lane.expired)() - this.rungs.refused - this.rungs.notAdmitted,
        sum((lane) => lane.arrived),
      ),
      () => sum((lane) => lane.waitingAt(sim.now))() / presentServers(),
    ];
    return () => figures.map((figure) => figure(every));
  }

  private apply(): void {
    const { access } = this.params.scenario.ladder;
    const taken = access.rungs.filter((_, rung) => this.ladder.active(rung));
    this.rungs.workLeft = taken.reduce((left, { saves }) => left - saves, 1);
    this.rungs.degrades = taken.some(({ gives }) => gives === "pictures");
    this.rungs.closed = taken.some(({ gives }) => gives === "shakes");
    this.rungs.refusedShare = this.rungs.closed ? 1 : 1 - this.admitted;
    this.rungs.keptOutShare = 1 - this.admitted;
  }
}
