import type { RandomStream } from "../../../kernel/random.ts";
import type { OrderNumber, StepNumber } from "../../base/numbers.ts";
import { FIRST_OWN } from "../../base/step.ts";
import type { Confirmations } from "../../queues/confirmations.ts";
import type { Outbox } from "../../queues/outbox.ts";
import { aboutMessage } from "./about.ts";
import { type IdempotencyStore, keyOfCall, NOT_DONE } from "./idempotency-store.ts";
import type { Program } from "./program.ts";
import { REQUEST_VERB_PART } from "./program.ts";
import type { RequestDraws } from "./request-draws.ts";

interface DirectPublishingOptions {
  program: Program;
  draws: RequestDraws;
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

  constructor(options: DirectPublishingOptions) {
    this.options = options;
  }

  reaches(queue: number): boolean {
    return this.options.isPlaced[queue];
  }

  /** Publishes the messages of a visit from a location; false if a queue rejects one. */
  publish(
    first: number,
    location: number,
    atMs: number,
    user: number,
    step: StepNumber,
    call: number,
    about: OrderNumber,
  ): boolean {
    const { program, draws, outbox, confirmations, done, stream } = this.options;
    const { unrecognised } = program.requests[step - FIRST_OWN];
    const key = keyOfCall(user, step, call);
    this.confirmedMs = 0;
    for (let place = first; place < program.next[first]; place++) {
      if (program.verb[place] === REQUEST_VERB_PART) {
        if (!draws.wantsPart(place, user, step, call)) place = program.afterPart[place] - 1;
        continue;
      }
      const queue = program.which[place];
      const earlierMs = done[place].find(key);
      const isAgain = earlierMs !== NOT_DONE;
      if (isAgain && !stream.chance(unrecognised)) {
        this.confirmedMs = Math.max(this.confirmedMs, earlierMs);
        continue;
      }
      const messages = draws.messages(place, user, step, call, stream);
      if (messages === 0) continue;
      if (outbox.refuses(queue, location)) return false;
      const confirmedMs = confirmations?.confirmedMs(queue, 0, location, user, step, atMs) ?? 0;
      this.confirmedMs = Math.max(this.confirmedMs, confirmedMs);
      if (confirmedMs === Number.POSITIVE_INFINITY) break;
      for (let i = 0; i < messages; i++)
        outbox.publish(queue, location, atMs, user, aboutMessage(about, i), isAgain);
      done[place].note(key, confirmedMs, atMs);
    }
    return true;
  }
}
