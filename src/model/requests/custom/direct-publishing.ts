import { range } from "d3-array";
import type { RandomStream } from "../../../kernel/random.ts";
import type { StepNumber } from "../../base/numbers.ts";
import { FIRST_OWN } from "../../base/step.ts";
import type { Confirmations } from "../../queues/confirmations.ts";
import type { Outbox } from "../../queues/outbox.ts";
import { type IdempotencyStore, keyOfCall, NOT_DONE } from "./idempotency-store.ts";
import type { Program } from "./program.ts";
import { REQUEST_VERB_PUBLISH } from "./program.ts";

interface DirectPublishingOptions {
  program: Program;
  /** By queue: whether it has places of its own. */
  isPlaced: readonly boolean[];
  outbox: Outbox;
  confirmations: Confirmations | undefined;
  /** By place of the program: the messages that were published there. */
  done: readonly IdempotencyStore[];
  stream: RandomStream;
}

/** Publishing that needs no set: the messages follow no query, and their queues have places of their own. */
export class DirectPublishing {
  /** When brokers have confirmed all messages of the last `publish` [ms]; Infinity: never. */
  confirmedMs = -0;
  private readonly options: DirectPublishingOptions;
  private readonly isDirect: readonly boolean[];

  constructor(options: DirectPublishingOptions) {
    const { verb, which, next } = options.program;
    this.options = options;
    this.isDirect = Array.from(next, (end, first) =>
      range(first, end).every(
        (place) => verb[place] === REQUEST_VERB_PUBLISH && options.isPlaced[which[place]],
      ),
    );
  }

  /** Whether it replaces the visit that begins at this place of the program. */
  replaces(first: number): boolean {
    return this.isDirect[first];
  }

  /** Publishes the messages of a visit from a location; false if a queue rejects one. */
  publish(
    first: number,
    location: number,
    atMs: number,
    user: number,
    step: StepNumber,
    call: number,
  ): boolean {
    const { program, outbox, confirmations, done, stream } = this.options;
    const { unrecognised } = program.requests[step - FIRST_OWN];
    const key = keyOfCall(user, step, call);
    this.confirmedMs = 0;
    for (let place = first; place < program.next[first]; place++) {
      const queue = program.which[place];
      const earlierMs = done[place].find(key);
      const isAgain = earlierMs !== NOT_DONE;
      if (isAgain && !stream.chance(unrecognised)) {
        this.confirmedMs = Math.max(this.confirmedMs, earlierMs);
        continue;
      }
      if (outbox.refuses(queue, location)) return false;
      const confirmedMs = confirmations?.confirmedMs(queue, 0, location, user, step, atMs) ?? 0;
      this.confirmedMs = Math.max(this.confirmedMs, confirmedMs);
      if (confirmedMs === Number.POSITIVE_INFINITY) break;
      const messages = Math.round(program.distribution[place]?.sample(stream) ?? 1);
      for (let i = 0; i < messages; i++) outbox.publish(queue, location, atMs, user, isAgain);
      done[place].note(key, confirmedMs, atMs);
    }
    return true;
  }
}
