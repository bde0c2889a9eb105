// Two spellings of one metric: that for the gala's books, and that for any queue.
import { expect, test } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../../small.ts";

const JOBS = `version: 1
name: A queue with a fault
defaults: neutral
run: {to: 30s}
traffic: {order: {background: [{rate: 2000/s}]}}
requests: {order: {does: [publish: jobs], timeout: 3s, retries: 0}}
queues: {jobs: {consumers: 400, serviceTime: 2ms, allowedLag: 5s, failure: 0%, loss: 0%, brokers: {count: 1}}}
faults: [{kind: loseBroker, queue: jobs, broker: 0, at: 5s, for: 10s}]
`;

const PAIRS = [
  ["lateCredits", "lateRecords", "0.1%"],
  ["moneyRight", "allRight", "60s"],
] as const;

const OWNERS = ["queues.jobs.partitions=6", "queues.jobs.readBy=owner", "queues.jobs.consumers=6"];
const QUEUES = {
  "busy owners": OWNERS,
  "owners with room": [...OWNERS, "queues.jobs.serviceTime=0.2ms"],
  "shared consumers": [],
  "stranded retries": ["queues.jobs.failure=0.1%"],
};

const spelled = (ofBook: string, ofQueue: string, max: string, set: string[]) =>
  [`${ofBook}, book`, `${ofQueue}, of`].map((metric) =>
    load(JOBS, [...set, `budgets=[{id: a, figure: ${metric}: jobs, max: ${max}}]`]),
  );

for (const [ofBook, ofQueue, max] of PAIRS) {
  test.each(Object.entries(QUEUES))(`${ofBook} and ${ofQueue} need the same scale for %s`, (_, set) => {
    const [first, second] = spelled(ofBook, ofQueue, max, set).map(coarsestScale);
    expect(first).toBe(second);
  });

  test.each([
    ["catches up at once", []],
    [
      "catches up only after the traffic has ended",
      ["queues.jobs.consumers=1", "queues.jobs.serviceTime=45ms"],
    ],
    [
      "is blocked at the end",
      ["faults=[{kind: loseBroker, queue: jobs, broker: 0, at: 28s, for: 3s}]", "queues.jobs.confirms=true"],
    ],
  ])(`${ofBook} and ${ofQueue} get the same verdict for a queue that %s`, async (_, set) => {
    const scenarios = spelled(ofBook, ofQueue, max, ["traffic.load=0.01", ...set]);
    const [first, second] = await Promise.all(scenarios.map(async (one) => (await run(one)).goals?.[0]));
    expect({ ...first, figure: ofQueue, text: second?.text }).toEqual(second);
  });
}

test("a limit on bookLag needs the scale of the same limit on the queue's age", () => {
  const busy = [
    "faults=[]",
    "queues.jobs.consumers=500",
    "queues.jobs.serviceTime=200ms",
    "traffic.order.background=[{rate: 2000/s}, {from: 5s, to: 6s, rate: 1000/s}]",
  ];
  const scaleWith = (metric: string, max: string) =>
    coarsestScale(load(JOBS, [...busy, `budgets=[{id: a, figure: ${metric}: jobs, max: ${max}}]`]));
  expect(scaleWith("bookLag, book", "300ms")).toBe(scaleWith("queueAge, queue", "300ms"));
  expect(scaleWith("bookLag, book", "300ms")).toBeLessThan(scaleWith("bookLag, book", "5s"));
});
