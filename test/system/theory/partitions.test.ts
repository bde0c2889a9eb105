import { describe, expect, test } from "vitest";
import { desk } from "../../model/queues/desk.ts";

const OWNERS = { readBy: "owner", isScenarioDefined: true } as const;

/** Mean time from publication to the end of the work [ms], with one message of 10 ms at a time, over 200 s. */
function meanLag(rate: number, options: Parameters<typeof desk>[0]): { ms: number; published: number } {
  const made = desk({
    batchSize: 1,
    batchWait: 0,
    pollIdle: 0,
    service: { kind: "constant", value: 10 },
    keyed: "each",
    ...options,
  });
  made.openUntil(200_000, rate);
  made.simulation.runIdle();
  return { ms: made.centre.lagSumMs / made.centre.credits, published: made.queue.published };
}

/** Mean time in M/D/1: S + rho S / (2 (1 - rho)). */
const withOneServer = (load: number) => 10 + (load * 10) / (2 * (1 - load));

describe("partitions with a consumer of their own", () => {
  test.each([12, 4, 1])("wait like M/D/1 each, with %i consumers for 12 partitions", (consumers) => {
    const load = 0.8;
    const { ms } = meanLag(consumers * 100 * load, { partitions: 12, consumers, ...OWNERS });
    expect(Math.abs(ms / withOneServer(load) - 1)).toBeLessThan(0.1);
  });

  test("wait far longer than partitions that any consumer reads", () => {
    expect(meanLag(960, { partitions: 12, consumers: 12 }).ms).toBeLessThan(0.6 * withOneServer(0.8));
  });

  test("all get their share, beside a customer who fills the first: rho = largest + the rest / 12", () => {
    const { ms } = meanLag(240, { partitions: 12, consumers: 12, ...OWNERS, largest: 0.25 });
    const full = 0.25 + 0.75 / 12;
    const other = 0.75 / 12;
    const expected = full * withOneServer(2.4 * full) + (1 - full) * withOneServer(2.4 * other);
    expect(Math.abs(ms / expected - 1)).toBeLessThan(0.1);
  });
});

test("a message that is tried again comes before messages that were published later", () => {
  const done: number[] = [];
  const made = desk({
    partitions: 1,
    consumers: 1,
    batchSize: 1,
    batchWait: 0,
    pollIdle: 0,
    failure: 0.05,
    retryPause: 50,
    service: { kind: "constant", value: 10 },
    consume: (claim) => done.push(claim) > 0,
  });
  // Twice the messages that the consumer can do.
  made.openUntil(20_000, 200);
  made.simulation.runIdle();
  const setBack = done.map((claim, place) => place - claim);
  expect(Math.max(...setBack)).toBeLessThan(50);
});
