import type { RandomStream } from "../../../kernel/random.ts";
import type { Simulation } from "../../../kernel/simulation.ts";
import type { TaskSlot } from "../../base/numbers.ts";
import { ENDING_OK } from "../link.ts";
import { ABOUT_NO_ORDER, ABOUT_NONE_LEFT } from "../tasks.ts";
import type { Work } from "../work.ts";
import { MeasuredWaits } from "./measured-waits.ts";
import type { Pace } from "./pace.ts";
import { ENDING_FINAL, type Resume } from "./waits.ts";

const NOT_AWAY = -1;

interface SampleVisitsOptions {
  sim: Simulation;
  pace: Pace;
  random: RandomStream;
  /** With the time of the run minus that of the sample [ms], and a function that simulates the sample up to the time of the run. */
  work: Work & { readonly lagMs: number; readonly catchUp: () => void };
}

/** The visits to sets, and the commits, of sample calls. Each copies that of a simulated call. */
export class SampleVisits {
  private readonly options: SampleVisitsOptions;
  /** By place of the work: the visits or commits of simulated calls. */
  private readonly measured: (MeasuredWaits | undefined)[] = [];
  /** By task: the place of its visit, the number that tells it from earlier visits, and its beginning and end [ms]. */
  private readonly place: number[] = [];
  private readonly number: number[] = [];
  private readonly begunMs: number[] = [];
  private readonly backMs: number[] = [];
  private readonly backHandler: number;

  constructor(options: SampleVisitsOptions) {
    this.options = options;
    this.backHandler = options.sim.register((task) => this.end(task), "sample call is back");
  }

  waitsAt(place: number): MeasuredWaits {
    return this.measured[place] ?? this.addWaits(place);
  }

  private addWaits(place: number): MeasuredWaits {
    const { sim, work } = this.options;
    this.measured[place] = new MeasuredWaits((ageMs) => {
      work.catchUp();
      for (const [task, at] of this.place.entries())
        if (at === place && this.begunMs[task] >= sim.now - ageMs) this.copy(task);
    });
    return this.measured[place];
  }

  /** Begins with the measured visits of a sample that had `1 / share` times as many calls. */
  inherit(parent: SampleVisits, share: number, nowMs: number): void {
    for (const [place, waits] of parent.measured.entries())
      if (waits !== undefined) this.waitsAt(place).inherit(waits, share, nowMs);
  }

  begin(task: TaskSlot, place: number): void {
    while (this.place.length <= task) {
      this.place.push(NOT_AWAY);
      this.number.push(0);
      this.begunMs.push(-0);
      this.backMs.push(-0);
    }
    this.place[task] = place;
    this.number[task]++;
    this.begunMs[task] = this.options.sim.now;
    this.backMs[task] = Number.POSITIVE_INFINITY;
    this.copy(task);
  }

  private copy(task: TaskSlot): void {
    const { sim, pace, work, random } = this.options;
    const log = pace.makesCalls ? this.measured[this.place[task]] : undefined;
    const leader = log?.leader(sim.now + work.lagMs, random);
    if (leader === undefined) this.comeBack(task, this.number[task], sim.now, ENDING_OK);
    else leader.follow(this.comeBack, task, this.number[task], this.begunMs[task]);
  }

  /** A visit that copies several waits ends with the first. */
  private readonly comeBack: Resume = (task, number, atMs, ending) => {
    const { sim, work } = this.options;
    if (this.place[task] === NOT_AWAY || number !== this.number[task] || atMs >= this.backMs[task]) return;
    this.backMs[task] = Math.max(sim.now, atMs);
    work.tasks.status[task] = ending;
    sim.post(this.backMs[task], this.backHandler, task);
  };

  private end(task: TaskSlot): void {
    const { sim, work } = this.options;
    if (this.place[task] === NOT_AWAY || this.backMs[task] !== sim.now) return;
    this.place[task] = NOT_AWAY;
    const ending = work.tasks.status[task];
    if (ending === ENDING_FINAL) work.visited(task, ENDING_OK, false, ABOUT_NONE_LEFT);
    else work.visited(task, ending, false, ABOUT_NO_ORDER);
  }
}
