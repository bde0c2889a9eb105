/** How the publishers of a district reach the queues that all sets share. `QueuePlaces` numbers the publishers. */
export interface Outbox {
  isShared(queue: number): boolean;
  /** Whether the queue rejects a publication now, because it is full. Counts the rejection. */
  refuses(queue: number, publisher: number): boolean;
  /** Counts a publication that no broker confirms in time. */
  giveUp(queue: number, publisher: number, atMs: number, user: number): void;
  /** @param isAgain whether the message was published before, but the retry was not recognised */
  publish(
    queue: number,
    publisher: number,
    atMs: number,
    user: number,
    about: number,
    isAgain: boolean,
  ): void;
}
