import type { RandomStream } from "../../../kernel/random.ts";
import type { TaskSlot } from "../../base/numbers.ts";

/** The steps that are kept of each place, and how long by the sample's clock [ms]. */
const STEPS_MAX = 64;
const AGE_MAX_MS = 500;
/** A step copies the most similar one of this many successive steps. */
const CANDIDATES = 6;

const NO_PLACE = -1;

/** The latest steps of one place, as a ring in the order in which they ended [ms]. */
class EndedSteps {
  count = 0;
  /** No step before this one is recent. */
  first = 0;
  readonly endedMs = new Float64Array(STEPS_MAX);
  readonly needMs = new Float64Array(STEPS_MAX);
  readonly delayMs = new Float64Array(STEPS_MAX);
}

/**
 * By how much other calls have delayed the latest steps of logic of a sample. A simulated call of a calm sample does its own work, and copies
 * only such a delay. It cannot copy a whole step: the sample has few, and those that have just ended are more often short.
 */
export class StepDelays {
  /** By task: the place of its step, its beginning, and its core time [ms]. */
  private readonly place: number[] = [];
  private readonly begunMs: number[] = [];
  private readonly needMs: number[] = [];
  /** By place. */
  private readonly ended: EndedSteps[] = [];
  private readonly takeTurns: boolean;

  /** @param takeTurns whether steps share the cores, so that a delay grows with the work. Otherwise it is a wait for a free core. */
  constructor(takeTurns: boolean) {
    this.takeTurns = takeTurns;
  }

  begin(task: TaskSlot, place: number, needMs: number, nowMs: number): void {
    while (this.place.length <= task) {
      this.place.push(NO_PLACE);
      this.begunMs.push(-0);
      this.needMs.push(-0);
    }
    this.place[task] = place;
    this.begunMs[task] = nowMs;
    this.needMs[task] = needMs;
  }

  /** Ends a task's step, if it has one. */
  end(task: TaskSlot, nowMs: number): void {
    if (task >= this.place.length || this.place[task] === NO_PLACE) return;
    this.ended[this.place[task]] ??= new EndedSteps();
    const steps = this.ended[this.place[task]];
    const slot = steps.count++ % STEPS_MAX;
    steps.endedMs[slot] = nowMs;
    steps.needMs[slot] = this.needMs[task];
    steps.delayMs[slot] = Math.max(0, nowMs - this.begunMs[task] - this.needMs[task]);
    this.place[task] = NO_PLACE;
  }

  /** The delay of a step that needs this core time [ms]. */
  delayMs(place: number, needMs: number, nowMs: number, random: RandomStream): number {
    const steps = this.ended[place];
    if (steps === undefined) return 0;
    const { count, endedMs, needMs: needsMs } = steps;
    let first = Math.max(steps.first, count - STEPS_MAX);
    while (first < count - 1 && endedMs[first % STEPS_MAX] < nowMs - AGE_MAX_MS) first++;
    steps.first = first;
    const recent = count - first;
    const start = random.integer(recent);
    let similar = (first + start) % STEPS_MAX;
    for (let i = 1; i < CANDIDATES; i++) {
      const slot = (first + ((start + i) % recent)) % STEPS_MAX;
      if (Math.abs(needsMs[slot] - needMs) < Math.abs(needsMs[similar] - needMs)) similar = slot;
    }
    const delayMs = steps.delayMs[similar];
    return this.takeTurns && needsMs[similar] > 0 ? (delayMs * needMs) / needsMs[similar] : delayMs;
  }
}
