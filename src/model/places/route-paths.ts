import { bisectRight, sum } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { IncomingLine } from "../lines/line.ts";
import type { WayTo } from "../lines/region-lines.ts";
import { CUT, Path, SWITCHING } from "../network/paths.ts";
import { RETRANSMIT_MIN_MS } from "../network/retransmission.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import { rehearseRoutes } from "./rehearse-routes.ts";
import type { NetworkParams } from "./route-ends.ts";

/** The paths between regions, as streams meet them: the line or detour that the route uses at each time. */
export class RoutePaths {
  private readonly params: NetworkParams;
  private rehearsed: (WayTo | undefined)[][] | undefined;

  constructor(params: NetworkParams) {
    this.params = params;
  }

  /** A connection needs answers, so it works only while both directions do. */
  between(from: number, to: number): Path {
    const out = this.oneWay(from, to, true);
    const back = this.oneWay(to, from, true);
    return inSeries([out, back], (atMs) => out.at(atMs));
  }

  private oneWay(from: number, to: number, mayDetour: boolean): Path {
    this.rehearsed ??= rehearseRoutes(this.params);
    const { names, via, route } = this.rehearsed[from][to] as WayTo;
    const detours = (mayDetour ? via : []).map((region) => {
      const legs = [this.oneWay(from, region, false), this.oneWay(region, to, false)];
      return inSeries(legs, (atMs) => sum(legs, (leg) => leg.at(atMs)));
    });
    const choices = [...names.map((line) => this.overLine(line, from)), ...detours];
    const switchesMs = route.switches.map(({ atMs }) => atMs);
    const inUse = new Steps(switchesMs, (atMs) => route.switches[bisectRight(switchesMs, atMs) - 1]?.to ?? 0);
    const none = new Steps(turnsOf(choices), (atMs) =>
      Number(choices.every((path) => path.at(atMs) === CUT)),
    );
    // A cut that is too short for the route to detect only makes senders wait.
    const cuts = during(none.periodsOf(1).filter(({ toMs }) => choices[inUse.at(toMs)] === undefined));
    return new Path(turnsOf([...choices, inUse]), (atMs) => {
      const delayMs = choices[inUse.at(atMs)]?.at(atMs) ?? CUT;
      return cuts.at(atMs) === 1 ? CUT : delayMs < 0 ? SWITCHING : delayMs;
    });
  }

  /** A stream sends again what a line loses. That adds the mean time of these tries to its delay. */
  private overLine(id: string, from: number): Path {
    const { scenario, lineFaults } = this.params;
    const line = scenario.lines.find((line) => line.id === id) as Scenario["lines"][number];
    const faults = lineFaults.filter((fault) => fault.line === id);
    const cuts = during(faults.filter(({ impairment }) => (impairment?.extraLoss ?? 1) === 1));
    const impaired = faults.flatMap(({ impairment, ...fault }) =>
      impairment !== undefined && fault.from === scenario.regions[from].id
        ? [{ impairment, when: during([fault]) }]
        : [],
    );
    return new Path(turnsOf([cuts, ...impaired.map(({ when }) => when)]), (atMs) => {
      const state = new IncomingLine(line);
      for (const { impairment, when } of impaired) if (when.at(atMs) === 1) state.impair(impairment);
      const { oneWayMs, lossShare } = state;
      if (cuts.at(atMs) === 1 || lossShare === 1) return CUT;
      return oneWayMs + ((2 * oneWayMs + RETRANSMIT_MIN_MS) * lossShare) / (1 - lossShare);
    });
  }
}

/** A path that needs all of `parts`. */
const inSeries = (parts: readonly Path[], delayMs: (atMs: number) => number): Path =>
  new Path(turnsOf(parts), (atMs) => {
    const states = parts.map((part) => part.at(atMs));
    return states.includes(CUT) ? CUT : states.includes(SWITCHING) ? SWITCHING : delayMs(atMs);
  });
