import { expect, test } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { SHAKE } from "../../../src/model/base/step.ts";
import { COLUMN_DEGRADED, COLUMN_FULL, OUTCOME_NO_LUCK } from "../../../src/model/measure/step-counts.ts";
import { Tallies } from "../../../src/model/measure/tallies.ts";
import { said } from "./said.ts";

const GRID = { fromMs: 0, client: [1000, 1000, 1000, 1000, 1000], service: [500, 500, 500, 500, 500] };

test("Counting shakes in batches gives the same counts as counting each shake.", () => {
  const batches = new Tallies(2, true, 1000, GRID);
  const singly = new Tallies(2, true, 1000, GRID);
  const stream = new RandomStream("batches");
  for (let i = 0; i < 5000; i++) {
    const entry = stream.integer(2);
    const sentMs = i + stream.uniform();
    // Some are too short, or too long, for a histogram's bins.
    const readMs = sentMs + stream.lognormal(Math.log(40), 3);
    const serviceMs = stream.exponential(0.01);
    const column = stream.chance(0.9) ? COLUMN_FULL : COLUMN_DEGRADED;
    batches.shakes[entry]?.began(sentMs);
    singly.counts[entry]?.began(SHAKE, sentMs);
    if (stream.chance(0.8)) {
      batches.answersTo(SHAKE, entry).answered(column, OUTCOME_NO_LUCK, sentMs, readMs, serviceMs);
      singly.counts[entry]?.answered(SHAKE, column, OUTCOME_NO_LUCK, sentMs, readMs);
      singly.latencies[entry]?.add(SHAKE, sentMs, readMs - sentMs, serviceMs);
    }
    if (i % 1777 === 0) expect(said(batches)).toBe(said(singly));
  }
  expect(said(batches)).toBe(said(singly));
});
