import type { Simulation } from "../../kernel/simulation.ts";
import { NOWHERE, type Paths } from "../network/paths.ts";
import type { Steps } from "../network/step-function.ts";

interface CampusGateOptions {
  sim: Simulation;
  paths: Paths;
  /** By the location of a campus: where its sets are served. */
  setPlaces: readonly Steps[];
  /** The location of the server that makes a request's call. */
  callerOf: (slot: number) => number;
}

/**
 * Asks the paths whether messages between a region's edge and the sets are lost, and counts those that are. Messages that are between
 * edge and campus when a cut begins still arrive. They are less than 1 ms of traffic.
 */
export class CampusGate {
  /** By the location of the sets' home: lost calls to them, and lost answers and packets from them. */
  readonly lostCalls: Float64Array;
  readonly lostAnswers: Float64Array;
  readonly callerOf: (slot: number) => number;
  private readonly options: CampusGateOptions;

  constructor(options: CampusGateOptions) {
    this.options = options;
    this.callerOf = options.callerOf;
    this.lostCalls = new Float64Array(options.setPlaces.length);
    this.lostAnswers = new Float64Array(options.setPlaces.length);
  }

  losesCall(home: number, caller: number): boolean {
    const { sim, paths, setPlaces } = this.options;
    const place = setPlaces[home].at(sim.now);
    if (place === NOWHERE || paths.carriesCall(caller, place, sim.now)) return false;
    this.lostCalls[home]++;
    return true;
  }

  losesAnswer(home: number, caller: number): boolean {
    const { sim, paths, setPlaces } = this.options;
    const place = setPlaces[home].at(sim.now);
    if (place === NOWHERE || paths.carriesAnswer(caller, place, sim.now)) return false;
    this.lostAnswers[home]++;
    return true;
  }
}
