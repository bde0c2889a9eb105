import { expect, test } from "vitest";
import { EventList } from "../../src/kernel/event-list.ts";
import { openStream } from "../../src/kernel/random.ts";
import { GAP_MIXES } from "./gap-mixes.js";

// `test/bench/worst-cases.js` measures the speed with these mixes.
test.each(Object.entries(GAP_MIXES))("events leave in order while 100,000 are pending: %s", (_, gap) => {
  const list = new EventList();
  const stream = openStream("mix", "gaps");
  let tie = 0;
  for (let i = 0; i < 100_000; i++) list.push(gap(stream, i), tie++, 0, i);
  let nowMs = 0;
  let outOfOrder = 0;
  for (let i = 0; i < 60_000; i++) {
    list.pop();
    if (list.timeMs < nowMs) outOfOrder++;
    nowMs = list.timeMs;
    list.push(nowMs + gap(stream, i), tie++, 0, i);
  }
  expect({ outOfOrder, pending: list.size }).toEqual({ outOfOrder: 0, pending: 100_000 });
});
