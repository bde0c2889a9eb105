import type { RandomStream } from "../../../kernel/random.ts";
import type { TaskSlot } from "../../base/numbers.ts";

/** The steps that are kept of each place, and how long by the sample's clock [ms]. */
const STEPS_MAX = 64;
const AGE_MAX_MS = 500;
/** A step copies the most similar one of this many successive steps. */
const CANDIDATES = 6;

interface Step {
  place: number;
  begunMs: number;
  endedMs: number;
  /** Its core time [ms]. */
  needMs: number;
}

const NO_PLACE = -1;
const newStep = (): Step => ({ place: NO_PLACE, begunMs: -0, endedMs: -0, needMs: -0 });

/**
 * By how much other calls have delayed the latest steps of logic of a sample. A simulated call of a calm sample does its own work, and copies
 * only such a delay. It cannot copy a whole step: the sample has few, and those that have just ended are more often short.
 */
export class StepDelays {
  /** By task. */
  private readonly open: Step[] = [];
  /** By place: a ring, in the order in which its steps ended. */
  private readonly ended: { steps: Step[]; count: number }[] = [];
  private readonly takeTurns: boolean;

  /** @param takeTurns whether steps share the cores, so that a delay grows with the work. Otherwise it is a wait for a free core. */
  constructor(takeTurns: boolean) {
    this.takeTurns = takeTurns;
  }

  begin(task: TaskSlot, place: number, needMs: number, nowMs: number): void {
    while (this.open.length <= task) this.open.push(newStep());
    const step = this.open[task];
    step.place = place;
    step.begunMs = nowMs;
    step.needMs = needMs;
  }

  /** Ends a task's step, if it has one. */
  end(task: TaskSlot, nowMs: number): void {
    if (task >= this.open.length || this.open[task].place === NO_PLACE) return;
    const step = this.open[task];
    this.ended[step.place] ??= { steps: [], count: 0 };
    const ring = this.ended[step.place];
    const slot = ring.count++ % STEPS_MAX;
    this.open[task] = ring.steps[slot] ?? newStep();
    ring.steps[slot] = step;
    step.place = NO_PLACE;
    step.endedMs = nowMs;
  }

  /** The delay of a step that needs this core time [ms]. */
  delayMs(place: number, needMs: number, nowMs: number, random: RandomStream): number {
    if (this.ended[place] === undefined) return 0;
    const { steps, count } = this.ended[place];
    let first = Math.max(0, count - STEPS_MAX);
    while (first < count - 1 && steps[first % STEPS_MAX].endedMs < nowMs - AGE_MAX_MS) first++;
    const recent = count - first;
    const start = random.integer(recent);
    let similar = steps[(first + start) % STEPS_MAX];
    for (let i = 1; i < CANDIDATES; i++) {
      const step = steps[(first + ((start + i) % recent)) % STEPS_MAX];
      if (Math.abs(step.needMs - needMs) < Math.abs(similar.needMs - needMs)) similar = step;
    }
    const delayMs = Math.max(0, similar.endedMs - similar.begunMs - similar.needMs);
    return this.takeTurns && similar.needMs > 0 ? (delayMs * needMs) / similar.needMs : delayMs;
  }
}
