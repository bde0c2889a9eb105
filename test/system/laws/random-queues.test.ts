import * as fc from "fast-check";
import { expect, test } from "vitest";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { CALLS, jobs } from "../brokers/jobs.ts";

const WORK_MS = 100;
/** Mail between a set and a queue elsewhere takes this long at most, in which a message does not age [ms]. */
const TRANSIT_MS = 5;
/** With these keys, each acknowledgement comes too late, and does not count. */
const ALWAYS_REFUSED = ["order=user", "fetch=300ms", "visibilityTimeout=250ms"];

/** One of the values of a key, or the key is left out. */
const key = (name: string, ...values: (string | number)[]) =>
  fc.constantFrom([], [], ...values.map((value) => [`${name}=${value}`]));

const anyQueue = fc
  .tuple(
    key("consumers", 2, 7, "none", "{all: 3}"),
    fc.constantFrom(
      [],
      [],
      ["partitions=3"],
      ["partitions=2", "readBy=owner"],
      ["partitions=5", "readBy=owner"],
    ),
    fc.constantFrom([], [], ["order=user"], ["order=user", "largest=40%"]),
    key("prefetch", 1, 3, 50),
    key("fetch", "300ms"),
    key("visibilityTimeout", "250ms", "4s"),
    key("sessionTimeout", "3s"),
    key("ttl", "2s", "30s"),
    key("confirms", "true"),
    key("brokers", "{count: 1, flush: 1s}", "{count: 3, failover: 2s}", "{acknowledge: taken, flush: 1s}"),
    key("failure", "20%"),
    key("ackLoss", "10%"),
    key("retries", 0, 100),
    key("replayAfter", "3s"),
    fc.constantFrom(
      [],
      [],
      [],
      ["depthMax=10"],
      ["depthMax=10", "whenFull=dropOldest"],
      ["depthMax=10", "whenFull=refuse"],
    ),
  )
  .map((keys) => keys.flat());

const anyFault = fc
  .tuple(
    fc.constantFrom(
      ...["", "consumers: 1,", "consumers: 2,"].flatMap((who) =>
        ["", "frozen: true,", "slower: 8,"].map((how) => `kind: stopConsumers, ${who} ${how}`),
      ),
      "kind: loseBroker, broker: 0,",
      "kind: loseBroker, broker: 0, hangs: true,",
    ),
    fc.integer({ min: 1, max: 12 }),
    fc.integer({ min: 1, max: 7 }),
  )
  .map(([what, atS, forS]) => `${what} queue: jobs, at: ${atS}s, for: ${forS}s`);

const anySystem = fc.record({
  queue: anyQueue,
  batch: fc.constantFrom(1, 1, 4),
  isBulk: fc.boolean(),
  faults: fc.array(anyFault, { maxLength: 3 }),
  calls: fc.constantFrom([], [], CALLS.service, CALLS.partner),
  scale: fc.constantFrom(1, 1, 2),
  seed: fc.nat(1000),
});

test("Every message is accounted for; and if none is lost, the highest age is at least the longest lag less the work of its batch.", async () => {
  let compared = 0;
  const holds = fc.property(anySystem, ({ queue: keys, batch, isBulk, faults, calls, scale, seed }) => {
    const run = jobs(
      [...keys, `batch={size: ${batch}${isBulk ? `, serviceTime: {constant: ${WORK_MS}ms}` : ""}}`],
      faults.map((fault, i) => `name: f${i}, ${fault}`),
      ...calls,
      `run={to: 20s, drain: 5min, scale: 1/${scale}, seed: "${seed}"}`,
      "traffic.order.background.0.to=20s",
    );
    const [book] = run.world.idcs.flatMap(({ cells }) => cells.flatMap((cell) => cell.book("jobs") ?? []));
    if (book === undefined) throw new Error("no queue");
    const { queue, centre } = book;
    expect(violatedInvariants(run.world.snapshot, run.result)).toEqual([]);
    // Messages that fail for good and are replayed never leave.
    const left = queue.unfinished + queue.onDisk + queue.atPublishers;
    expect(centre.claims).toBe(queue.acked + queue.dead + queue.lost + left);
    expect(queue.acked).toBeLessThanOrEqual(centre.credits);
    // If every acknowledgement is refused, retries and replays can keep the consumers from the other messages.
    const overdue = ALWAYS_REFUSED.every((key) => keys.includes(key)) ? left : 0;
    expect(centre.claims - centre.credits).toBeLessThanOrEqual(queue.dead + queue.lost + overdue);
    expect([queue.ready >= 0, queue.ready <= queue.depth, queue.expired <= queue.lost]).toEqual([
      true,
      true,
      true,
    ]);
    if (queue.lost + queue.dead > 0 || scale > 1) return;
    compared++;
    const ageMs = Math.max(1000 * run.ageS, queue.recentPeakAgeMs(run.world.nowMs));
    expect(ageMs).toBeGreaterThanOrEqual(centre.lagMaxMs - batch * WORK_MS - TRANSIT_MS);
  });
  await fc.assert(holds, { seed: 137, numRuns: 400 });
  expect(compared).toBeGreaterThan(100);
});
