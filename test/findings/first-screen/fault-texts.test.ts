import { expect, test } from "vitest";
import { calledFault, faultSentence, faultWords } from "../../../src/findings/first-screen/fault-words.ts";
import type { Incident, Result } from "../../../src/result/result.ts";
import { fixtureResult } from "../../report/fixture.ts";
import { HITS_NOTHING } from "../../result/sample-result.ts";

const base: Result = { ...fixtureResult({ seconds: 1200, setCount: 4 }), incidents: [], timeline: [] };

const fault = (atMs: number, part = "sz-sh-main"): Incident => ({
  ...HITS_NOTHING,
  kind: "cutLine",
  part,
  text: "line cut",
  atMs,
  untilMs: atMs + 30_000,
  foundAfterMs: null,
  avoidedAfterMs: null,
  recoveredAfterMs: null,
  returnedAfterMs: null,
  touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0 },
  blast: null,
  survivors: null,
});

test("a partner that only answers later is called slow, not failing", () => {
  const slow = { ...fault(0, "clearing"), fault: 0, kind: "grayPartner", text: "calls fail or take long" };
  const sentenceOf = (members: object) =>
    faultSentence(
      {
        ...base,
        scenario: {
          ...base.scenario,
          resolved: { faults: [{ kind: "grayPartner", partner: "clearing", at: 0, ...members }] },
        },
      },
      slow,
    );
  expect(sentenceOf({ delay: 10_000 })).toBe("Clearing is slow");
  expect(sentenceOf({ failures: 0.5 })).toBe("Clearing often fails");
  expect(sentenceOf({ silent: 1 })).toBe("Clearing stops responding");
  expect(sentenceOf({ delay: 10_000, failures: 0.5 })).toBe("Clearing is slow and often fails");
});

test("a part that only answers later is called slow, not failing", () => {
  const called = (kind: string, keys: Record<string, number>) => faultWords({ kind, text: "" }, keys).one;
  expect(called("grayPartner", { delay: 10_000 })).toBe("slow external service");
  expect(called("grayService", { slower: 4 })).toBe("slow service");
  expect(called("grayService", { silent: 1 })).toBe("silent service");
  expect(called("grayPartner", { failures: 1 })).toBe("failing external service");
});

test("the text of a goal has words for a fault, even if the scenario refers to the fault by its kind", () => {
  const result = fixtureResult();
  expect([calledFault(result, "loseIdc"), calledFault(result, "duct dug up")]).toEqual([
    "data centre outage",
    "duct dug up",
  ]);
});

test("The words for a fault come from the result, so a fault of a later version has words, too.", () => {
  const words = { one: "frozen clock", many: "frozen clocks", happens: "the clock of * stands still" };
  const fault = { kind: "freezeClock", text: "clock frozen", words };
  expect(faultWords(fault)).toEqual(words);
  const [incident] = fixtureResult().incidents ?? [];
  const result = { ...fixtureResult(), incidents: [{ ...incident, ...fault }] } as Result;
  expect(calledFault(result, "freezeClock")).toBe("frozen clock");
});
