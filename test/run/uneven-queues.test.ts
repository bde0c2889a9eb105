import { expect, test } from "vitest";
import { overloadMessage, queueOverload } from "../../src/run/settling/overload.ts";
import { web } from "../scenario/web.ts";

const WHOLE_RUN = { fromMs: 0, toMs: 20_000 };

/** The larger region's set gets 900 messages a second, and 90 consumers can do 882. */
const uneven = (...overrides: string[]) =>
  web(
    "regions=[{id: a, users: 90%, campuses: [a1]}, {id: b, users: 10%, campuses: [b1]}]",
    "sets.count=2",
    "requests.get={does: [publish: q]}",
    "queues.q={consumers: 90, serviceTime: {constant: 102ms}}",
    ...overrides,
  );

test.each([
  ["too few consumers in the larger region", true, []],
  ["enough consumers there", false, ["queues.q.consumers=100"]],
  ["consumers for all sets", false, ["queues.q.consumers={all: 110}"]],
  [
    "rows that spread its messages",
    false,
    ["items.row={count: 1000}", "requests.get.does=[write: row, publish: q]"],
  ],
])("a queue with %s is overloaded: %s", (_, isOverloaded, overrides) => {
  expect(queueOverload("q", uneven(...overrides), WHOLE_RUN) !== undefined).toBe(isOverloaded);
});

test("a queue that will refuse messages in the larger region is an overload", () => {
  const bounded = ["queues.q.depthMax=10k", "queues.q.whenFull=refuse"];
  expect(overloadMessage(uneven(...bounded), WHOLE_RUN)).toBeDefined();
  expect(overloadMessage(uneven(...bounded, "queues.q.consumers=100"), WHOLE_RUN)).toBeUndefined();
});
