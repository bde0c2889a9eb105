import { expect, test } from "vitest";
import { calledFault, faultSentence, faultWords } from "../../../src/answer/first/fault-words.ts";
import { reactionsOf } from "../../../src/answer/first/reactions.ts";
import { first } from "../../../src/report/first/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import { plainText } from "../../../src/result/message.ts";
import type { Rerun } from "../../../src/result/reruns.ts";
import type { Incident, Result, Step } from "../../../src/result/result.ts";
import { fixtureResult } from "../../report/fixture.ts";

const base: Result = { ...fixtureResult({ seconds: 1200, setCount: 4 }), incidents: [], timeline: [] };

/** The base with a number of unanswered requests of a step. */
function losing(step: Step, lost: number, original = base): Result {
  const totals = { ...original.totals[step], refused: {}, failed: { timeout: lost } };
  return { ...original, totals: { ...original.totals, [step]: totals } };
}

const rerun = (changes: Partial<Rerun>): Rerun => ({
  set: [],
  without: [],
  k: 1000,
  missed: [],
  unanswered: {},
  late: {},
  ...changes,
});

const fault = (atMs: number, part = "sz-sh-main"): Incident => ({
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

test("the chart of another run has its name and its difference", () => {
  const series = { shake: { answered: [1e9], unanswered: [3e9] } };
  const beside = rerun({ what: "Unprotected", description: "Servers <turn> nobody away.", series });
  const page = first(viewOf({ ...base, reruns: [beside] })).text;
  expect(page).toMatch(/Unprotected<\/bdi><\/h2><small><bdi>Servers &lt;turn&gt; nobody away\.</);
});

test("if many parts failed, those that made requests fail have lanes of their own, however late they failed", () => {
  const incidents = Array.from({ length: 11 }, (_, i) => fault(60_000 * (i + 1), `line-${i}`));
  const lost = 0.05 * base.totals.shake.offered;
  const result = {
    ...losing("shake", lost),
    incidents,
    reruns: [
      rerun({ unanswered: { shake: lost } }),
      ...incidents.map((_, i) =>
        rerun({ set: [`faults.${i}.off=true`], without: [i], unanswered: { shake: i === 10 ? 0 : lost } }),
      ),
    ],
  };
  const html = first(viewOf(result)).text.replace(/<[^>]*>/g, " ");
  expect(html).toContain("The line line-10 is cut");
  expect(html).not.toContain("The line line-6 is cut");
  expect(html).toMatch(/5\s+more/);
});

test("a partner that only answers later is called slow, not failing", () => {
  const slow = { ...fault(0, "clearing"), kind: "grayPartner", text: "calls fail or take long" };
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
  expect(sentenceOf({ silent: 1 })).toBe("Clearing never answers");
  expect(sentenceOf({ delay: 10_000, failures: 0.5 })).toBe("Clearing is slow, and often fails");
});

test("a part that only answers later is called slow, not failing", () => {
  const called = (kind: string, keys: Record<string, number>) => faultWords({ kind, text: "" }, keys).one;
  expect(called("grayPartner", { delay: 10_000 })).toBe("slow partner");
  expect(called("grayService", { slower: 4 })).toBe("slow service");
  expect(called("grayService", { silent: 1 })).toBe("silent service");
  expect(called("grayPartner", { failures: 1 })).toBe("failing partner");
});

test("the breakers of all callers of a service are one entry, from the first stop until calls go on everywhere", () => {
  const event = (atMs: number, part: string, what = "calls stopped") =>
    ({ atMs, kind: "breaker", part, text: `${what}: 1 of 9 had failed`, what }) as const;
  const timeline = [
    event(1000, "payments > cards/1"),
    event(2000, "payments > cards/2"),
    event(5000, "payments > cards/1", "calls go on"),
    event(6000, "payments > cards/2", "calls go on"),
    event(9000, "payments > cards/1"),
  ];
  const stopped = reactionsOf({ ...base, timeline }, [], "shake").filter(({ text }) =>
    plainText(text).includes("stopped calls"),
  );
  expect(stopped.map(({ text }) => plainText(text))).toEqual(["A circuit breaker stopped calls to cards"]);
  expect(stopped[0]?.spans).toEqual([
    { fromMs: 1000, toMs: 6000 },
    { fromMs: 9000, toMs: base.clock.endedMs },
  ]);
});

test("replies to come back later do not count as requests rejected to save servers", () => {
  const refusing = (refused: object): Result => {
    const totals = { ...base.totals, shake: { ...base.totals.shake, refused } };
    const shake = { ...base.series.steps.shake, refused: base.series.steps.shake.refused.map(() => 1e6) };
    const series = { ...base.series, steps: { ...base.series.steps, shake } };
    return { ...base, totals, series } as Result;
  };
  const said = (refused: object) =>
    reactionsOf(refusing(refused), [], "shake")
      .map(({ text }) => plainText(text))
      .join();
  expect(said({ access: 5e7 })).toContain("About 50 million shakes ended with a rejection");
  expect(said({ later: 5e7 })).not.toContain("reject");
});

test("the text of a goal has words for a fault, even if the scenario refers to the fault by its kind", () => {
  const result = fixtureResult();
  expect([calledFault(result, "loseIdc"), calledFault(result, "duct dug up")]).toEqual([
    "lost data centre",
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
