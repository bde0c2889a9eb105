import { range } from "d3-array";
import { expect, test } from "vitest";
import { wrongAbout } from "./random-systems.ts";

/** `test/study/cells.study.ts` tries more systems, and the gallery. */
const SYSTEMS = 30;
/** The search for fixes takes most of the time, so only one system in this many has one. */
const CURED = 34;

test.each(range(SYSTEMS))("No run refutes the answer about the random system claims/%i.", async (i) => {
  expect(await wrongAbout(`claims/${i}`, i % CURED === 0 ? "fixes" : "causes")).toEqual([]);
});

test.each(["w/88", "w/292", "w/412", "w/416", "w/469", "z/12", "ab/107", "ab/312", "ab/343"])(
  "No run refutes the answer about the random system %s, which has a rare course.",
  async (seed) => expect(await wrongAbout(seed, "causes")).toEqual([]),
);

test("No run refutes the cells of a fix that leaves a queue growing.", async () => {
  expect(await wrongAbout("y/320", "fixes")).toEqual([]);
});
