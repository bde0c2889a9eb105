import { expect, test } from "vitest";
import { NOTE_LEVELS } from "../../../src/findings/form/note-codes.ts";
import { EVENT_LABELS } from "../../../src/findings/form/timeline.ts";
import type { AskResult } from "../../../src/result/ask/asked.ts";
import { stored } from "../../findings/stored.ts";
import { CASES, readCase } from "./driver.ts";
import { factsOfAnswer, factsOfRun } from "./facts.ts";
import { isMap, isOperator, matches } from "./match.ts";

/** Facts with all members that cases forbid. If a case forbids a rare member, add a result that has this member. */
const EXAMPLES = [
  ...["shop", "small-pool", "hall"].map((name) => factsOfRun(stored(name))),
  factsOfAnswer({ findings: [{ kind: "remedy", text: "", set: ["a=1"] }] } as AskResult),
];

/** Members that hold generated English. */
const WORDING = ["text", "label", "title", "what", "effect", "headline"];

/** Members whose keys come from the scenario. */
const MAPS = ["set", "seeds", "figures", "counts"];

const VALUES: Readonly<Record<string, readonly string[]>> = {
  event: Object.keys(EVENT_LABELS),
  code: Object.keys(NOTE_LEVELS),
  notes: Object.keys(NOTE_LEVELS),
};

/** The members below a `none` that forbid a wording, or something that no facts have. */
function faultyMembers(
  pattern: unknown,
  facts: readonly unknown[] = EXAMPLES,
  isForbidden = false,
): string[] {
  return [pattern]
    .flat()
    .filter(isMap)
    .flatMap(Object.entries)
    .flatMap(([name, wanted]) => {
      if (isOperator(name)) return faultyMembers(wanted, facts, isForbidden || name === "none");
      const values = facts.filter(isMap).flatMap((fact) => (name in fact ? [fact[name]] : []));
      const isUnknown =
        values.length === 0 || (name in VALUES && !isMap(wanted) && !matches(VALUES[name], wanted));
      if (isForbidden && (WORDING.includes(name) || isUnknown)) return name;
      if (WORDING.includes(name) && isMap(wanted) && "none" in wanted) return name;
      return MAPS.includes(name) ? [] : faultyMembers(wanted, values.flat(), isForbidden);
    });
}

test("No case forbids a wording, or a member or code that does not exist, because it would pass unnoticed.", () => {
  expect(
    CASES.flatMap((name) => faultyMembers(readCase(name).expectations).map((member) => `${name}: ${member}`)),
  ).toEqual([]);
});

test.each([
  ["text", { causes: { facts: { none: [{ kind: "role" }, { text: "*minor*" }] } } }],
  ["headline", { answer: { headline: { none: "*minor*" } } }],
  ["key", { fixes: { none: { key: "*.servers" } } }],
  ["event", { timeline: { none: { event: "overloaded" } } }],
])("A pattern that forbids a faulty `%s` is found.", (member, pattern) => {
  expect(faultyMembers(pattern)).toEqual([member]);
});
