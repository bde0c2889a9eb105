import { describe, expect, test } from "vitest";
import { consumers, jobs, traffic } from "./jobs.ts";

const ageS = (rate: number, ...queue: string[]) =>
  jobs(["consumers=2", ...queue], [], traffic(`to: 20s, rate: ${rate}/s`), "run.to=20s").ageS;

describe("A batch of prefetched messages", () => {
  // Two consumers can do 100 messages a second.
  const BULK = "batch={size: 20, wait: 100ms, serviceTime: {constant: 400ms}}";

  test.each([
    ["prefetch=30", "fetch=0ms"],
    ["prefetch=22", "fetch=5ms"],
    ["prefetch=1000", "fetch=0ms"],
  ])("grows with the backlog, with %s and %s", (...keys) => {
    expect(ageS(80, BULK, ...keys)).toBeLessThan(1.5);
  });

  test("exceeds neither its size nor the prefetch count", () => {
    expect(ageS(150, BULK, "prefetch=1000")).toBeGreaterThan(8);
    expect(ageS(75, BULK, "prefetch=10")).toBeGreaterThan(8);
  });
});

describe.each([
  ["partitions=12", "readBy=owner", "order=none"],
  ["partitions=12", "readBy=owner", "order=user"],
  ["partitions=12", "readBy=any", "order=none"],
  ["partitions=none", "readBy=any", "order=user"],
])("With %s, %s and %s, a batch", (...keys) => {
  const BULK = "batch={size: 50, wait: 500ms, serviceTime: {constant: 1s}}";

  test("takes all that its consumer may read, up to its size", () => {
    // A message waits for at most one batch before its own.
    expect(ageS(50, BULK, ...keys)).toBeLessThanOrEqual(2);
    expect(ageS(150, BULK, ...keys)).toBeGreaterThan(8);
  });

  test("does not wait once it is full", () => {
    const { late } = jobs([...keys, "consumers=2", "batch={size: 10, wait: 1min}", "allowedLag=8s"]);
    // Only the last batch of each consumer is not full.
    expect(late).toBeLessThan(20);
  });
});

test("A batch takes nothing from the partitions of another owner.", () => {
  const hot = ["partitions=4", "largest=90%", "batch={size: 50, serviceTime: {constant: 1s}}"];
  expect(ageS(80, ...hot, "readBy=owner")).toBeGreaterThan(8);
  expect(ageS(80, ...hot, "readBy=any")).toBeLessThan(3);
});

test.each(["order=none", "order=user"])(
  "Consumers of partitions share a backlog that fits into one batch, with %s.",
  (order) => {
    // One consumer alone would need 32 s for the messages of these 4 s.
    const queue = [order, "partitions=12", "consumers=12", "batch.size=500"];
    expect(jobs(queue, [consumers("for: 4s")], traffic("from: 19s, to: 30s, rate: 80/s")).ageS).toBeLessThan(
      6,
    );
  },
);
