import { expect, test } from "vitest";
import { asked } from "./asked.ts";
import { madeUpTrials } from "./made-up.ts";

const SHOP = (fault: string) => `
defaults: neutral
run: {to: 60s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: db/page]}}
services: {db: {threads: 10, does: {page: [wait: 1ms], order: [wait: 1ms]}}}
faults: [${fault}]
budgets: [{id: core, figure: availability, min: 99%}]
`;

/** The headline, and what follows it, for a system that takes a fault of up to this duration [ms]. */
async function answer(
  limitMs: number,
  fault = "{kind: lockTable, service: db, work: order, at: 20s}",
  isMissedBy = (_seed: number) => true,
) {
  const { trials, scenario } = madeUpTrials({
    text: SHOP(fault),
    answered: ({ faults }, seed) => ({
      core: faults[0]?.off || (faults[0]?.for ?? 0) <= limitMs || !isMissedBy(seed) ? 1 : 0.9,
    }),
  });
  return asked("duration", { trials, scenario });
}

const headline = async (...args: Parameters<typeof answer>): Promise<string> =>
  (await answer(...args)).headline;

test("One sentence says how long a table may be locked, to within a tenth.", async () => {
  expect(await headline(3000)).toMatch(
    /^All budgets are met if a table of db is locked for up to (2\.[89]|3) s\. With a duration of 3\.[1-3] s, budget “core” is missed\.$/,
  );
  expect(await headline(70)).toMatch(
    /for up to (6[4-9]|70) ms\. With a duration of 7\d ms, budget “core” is missed/,
  );
});

test("A fault that harms nothing may last to the end of the run, and one that always harms may not occur.", async () => {
  expect(await headline(1e9)).toBe(
    "All budgets are met if a table of db is locked for up to 40 s, the longest duration that fits into the run.",
  );
  expect(await headline(-1)).toMatch(
    /^Even if a table of db is locked for only [\d.]+ ms, budget “core” is missed\.$/,
  );
});

test("A goal on which seeds disagree is not called missed.", async () => {
  expect(await headline(3000, undefined, (seed) => seed > 0)).toMatch(
    / With a duration of 3\.[1-3] s, budget “core” may be missed\.$/,
  );
});

test.each([
  ["", /if db stays slow/],
  ["servers: 1, ", /if a server of db stays slow/],
  ["servers: 2, ", /if more than one server of db stays slow/],
])("The answer tells a slow server from a slow service: %s", async (servers, words) => {
  const fault = `{kind: grayService, service: db, ${servers}delay: 2s, at: 20s, for: 5s}`;
  expect(await headline(3000, fault)).toMatch(words);
});

test("Without a fault, the answer names the one to add.", async () => {
  const { headline } = await answer(0, "");
  expect(headline).toMatch(/^The scenario has no fault whose duration could be varied\./);
  expect(headline).toMatch(/\{kind: lockTable, service: db, work: page, at: 10s\}/);
});

test("A goal on the whole run hides short standstills, so the answer names a key that judges the worst seconds.", async () => {
  expect((await answer(3000)).sentences).toEqual([
    expect.stringMatching(/--set budgets\.core\.slices\.each=10s$/),
  ]);
  expect((await answer(1e9)).sentences).toEqual([]);
});

test("Where other faults miss a goal anyway, the answer says so, and judges the fault without them.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP(
      "{kind: lockTable, service: db, work: order, at: 20s}, {kind: loseServers, service: db, servers: 1, at: 5s, for: 5s}",
    ),
    answered: ({ faults: [lock, loss] }) => ({
      core: (loss !== undefined && loss.off !== true) || (lock?.for ?? 0) > 3000 ? 0.9 : 1,
    }),
  });
  const { headline, sentences, tries } = await asked("duration", { trials, scenario });
  expect(headline).toBe("Even without the locked table (db), budget “core” is missed.");
  expect(sentences[0]).toMatch(
    /^Without the other faults, all budgets are met if a table of db is locked for up to (2\.[89]|3) s\. With a duration of 3\.[1-3] s, budget “core” is missed\.$/,
  );
  expect(tries.slice(1).every(({ set }) => set.includes("faults.loseServers.off=true"))).toBe(true);
});

test("A goal that is missed without the only fault is not blamed on its shortest duration.", async () => {
  const text = SHOP("{kind: lockTable, service: db, work: order, at: 20s}");
  const { headline } = await asked("duration", madeUpTrials({ text, answered: () => ({ core: 0.9 }) }));
  expect(headline).toBe("Even without the locked table (db), budget “core” is missed.");
});
