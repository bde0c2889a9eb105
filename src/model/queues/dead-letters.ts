import type { Simulation } from "../../kernel/simulation.ts";
import type { MessageId } from "../base/numbers.ts";
import type { MessageRing } from "./message-ring.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

interface Letter {
  message: number;
  publishedMs: number;
  partition: number;
}

/** Messages that failed at every attempt. Each returns to its queue after a while, or never. */
export class DeadLetters {
  private readonly simulation: Simulation;
  private readonly afterMs: number | undefined;
  /** Whether a letter may leave again, by a replay or a late acknowledgement. */
  private readonly isKept: boolean;
  /** By the id that the message had in the ring. */
  private readonly letters = new Map<number, Letter>();
  private readonly handler: number;

  /** @param onReplay receives a message, when it was published [ms], and its partition */
  constructor(
    { simulation, name, replayAfter, visibilityTimeout }: MessageQueueOptions,
    onReplay: (message: number, publishedMs: number, partition: number) => void,
  ) {
    this.simulation = simulation;
    this.afterMs = replayAfter;
    this.isKept = (replayAfter ?? visibilityTimeout) !== undefined;
    this.handler = simulation.register((id) => {
      const letter = this.withdraw(id);
      if (letter !== undefined) onReplay(letter.message, letter.publishedMs, letter.partition);
    }, `${name} replay`);
  }

  add(ring: MessageRing, id: MessageId, atMs: number): void {
    if (!this.isKept) return;
    this.letters.set(id, {
      message: ring.message(id),
      publishedMs: ring.publishedMs(id),
      partition: ring.partition(id),
    });
    if (this.afterMs !== undefined) this.simulation.at(atMs + this.afterMs, this.handler, id);
  }

  /** Removes a message, and returns it; undefined if it is no dead letter. */
  withdraw(id: MessageId): Letter | undefined {
    const letter = this.letters.get(id);
    this.letters.delete(id);
    return letter;
  }
}
