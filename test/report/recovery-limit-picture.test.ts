import { expect, test } from "vitest";
import { recoveryLimitPicture } from "../../src/report/ask/recovery-limit-picture.ts";

const between = (holds: number | null, fails: number | null) => ({ holds, fails });

const EDGE = {
  trouble: {
    kind: "faults" as const,
    one: "a slow <db>",
    happens: "<db> is slow",
    lastsMs: 10_000,
    isBack: false,
  },
  ownRps: 200,
  k: 1,
  shortestMs: 1000,
  longestMs: 300_000,
  backAfterMs: 5000,
  check: null,
  well: between(1, null),
  safe: between(0.5, 0.55),
  points: [{ load: 1, ...between(9000, 10_000), always: 8000, never: 12_000 }],
  goal: { keptMs: 3000, missedMs: 4000, missed: ["quick"], isSure: true, runMs: 60_000 },
  remedies: [
    {
      what: "more servers",
      set: [],
      isFree: false,
      cost: 300,
      well: between(1, null),
      safe: between(null, null),
      points: [{ load: 1, ...between(24_000, null) }],
    },
  ],
};

test("The limits are drawn for a desk and for a phone, with the names of the scenario as text.", () => {
  const { text } = recoveryLimitPicture(EDGE, "The system recovers from 8 s of a slow <db>.");
  expect(text.match(/<svg class="plot (wide|phone)"/g)).toHaveLength(2);
  expect(text).toContain("how long &lt;db&gt; is slow");
  expect(text).not.toMatch(/<db>|NaN|undefined|Infinity/);
  expect(text).toMatch(/recovers<td>8.s<.*does not recover<td>12.s<.*is missed<td>4.s</);
});

test("Limits that are not known are not drawn.", () => {
  const { text } = recoveryLimitPicture(
    { ...EDGE, points: [], goal: undefined, remedies: [] },
    "It is not sure.",
  );
  expect(text).not.toMatch(/NaN|undefined|does not recover<\/text>/);
});
