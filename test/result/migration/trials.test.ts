import { expect, test } from "vitest";
import { decodeResult } from "../../../src/result/decode.ts";
import { evidenceWith, sampleResult } from "../sample-result.ts";

/** The sample, whose run misses its budget "fast", as version 1 with these members. */
function migrated(members: object) {
  const { reruns, cures, goals = [], ...run } = sampleResult();
  const missed = goals.map((goal) => ({ ...goal, isKept: false }));
  return decodeResult(JSON.stringify({ ...run, goals: missed, version: 1, ...members }));
}

const RERUN = { set: ["a=1"], without: [], k: 20, missed: [], unanswered: { shake: 7 }, late: { wallet: 3 } };
const FIX = { set: ["a=1"], goals: ["fast"], more: [], unanswered: 7 };

test("The counts and the scale of a rerun move into its evidence, and its suspects come from its words.", () => {
  const what = "without the retries and with ten times the threads of web";
  const { version, reruns, search } = migrated({ reruns: [{ ...RERUN, what, lostWrites: 2 }] });
  expect([version, search]).toEqual([2, { causes: "complete" }]);
  expect(reruns).toEqual([
    {
      set: ["a=1"],
      what,
      without: [],
      leftOut: ["the retries"],
      enlarged: ["threads of web"],
      missed: [],
      evidence: {
        k: 20,
        seeds: 1,
        goals: { fast: { value: null, state: "met", met: 0, missed: 0, undecided: 0 } },
        people: { unanswered: { shake: 7 }, late: { wallet: 3 }, lostWrites: 2 },
        caveats: [],
      },
    },
  ]);
});

test("Recorded evidence stays as it is.", () => {
  const evidence = evidenceWith({ unanswered: { shake: 7 }, asked: { shake: 90 } }, 20);
  const { reruns, cures } = migrated({ reruns: [{ ...RERUN, evidence }], cures: [{ ...FIX, evidence }] });
  expect([reruns?.[0]?.evidence, cures?.[0]?.evidence]).toEqual([evidence, evidence]);
});

test.each([
  [{}, { unanswered: { "*": 7 }, late: {} }],
  [
    { unansweredBy: { shake: 7 }, askedBy: { shake: 90 }, late: 4, missing: 1 },
    { unanswered: { shake: 7 }, asked: { shake: 90 }, late: { wallet: 4 }, missing: 1 },
  ],
])("A fix with the members %j keeps its counts.", (members, people) => {
  expect(migrated({ cures: [{ ...FIX, ...members }] }).cures?.[0]?.evidence.people).toEqual(people);
});

test.each([
  [{}, { state: "met" }],
  [{ closeGoals: ["fast"] }, { state: "undecided" }],
  [{ goals: [], missed: ["fast"] }, { state: "missed" }],
  [{ goals: [], probablyMissed: ["fast"] }, { state: "undecided" }],
  [
    { missedByChance: { goals: ["fast"], runs: 3, of: 20, seed: "4" } },
    { met: 17, missed: 3, missedWith: "4" },
  ],
  [{ mostlyMissed: { goals: ["fast"], met: 2, of: 20 } }, { met: 2, missed: 18 }],
])("The lists %j of a fix become its verdict on a budget.", (members, verdict) => {
  expect(migrated({ cures: [{ ...FIX, ...members }] }).cures?.[0]?.evidence.goals.fast).toMatchObject(
    verdict,
  );
});

test("The changes and sizes that were tried in vain move into the record of the search.", () => {
  const size = {
    what: "sets",
    from: 4,
    to: 8,
    countable: true,
    missed: 2,
    lost: 9,
    late: 0,
    isEnough: false,
  };
  const result = migrated({ runsWithoutCure: 5, changesTried: ["no retries"], advice: { tries: [size] } });
  expect(result.search).toMatchObject({
    fixes: "complete",
    tried: [{ what: "no retries" }, { what: expect.stringMatching(/sets.*8.*4/) }],
  });
  expect(Object.keys(result).filter((name) => /advice|runsWithoutCure|changesTried/.test(name))).toEqual([]);
});

test("Version 2 refuses the members of version 1.", () => {
  expect(() => migrated({ version: 2, reruns: [RERUN] })).toThrow("is not a valid result");
  expect(() => migrated({ version: 2, advice: { tries: [] } })).toThrow("is not a valid result");
});
