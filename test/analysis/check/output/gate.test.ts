import { expect, test } from "vitest";
import type { JudgedFailure } from "../../../../src/analysis/check/check-report.ts";
import { type GateRun, judgeFailure } from "../../../../src/analysis/check/judge-failure.ts";
import { checkMarkdown } from "../../../../src/analysis/check/output/check-markdown.ts";
import { checkText } from "../../../../src/analysis/check/output/check-text.ts";
import { checkAnnotations } from "../../../../src/analysis/check/output/github.ts";
import { checkJunit } from "../../../../src/analysis/check/output/junit.ts";
import { checkHtml } from "../../../../src/cli/check/check-html.ts";
import { acceptLines } from "../../../../src/result/text/accept-entry.ts";
import { omittedKeyTexts } from "../../../../src/result/text/failure-text.ts";
import { failing, sampleJudged, sampleReport, sampleScenario } from "./sample-report.ts";

const HANGS: GateRun = {
  outcome: "stays down",
  loss: 1,
  lostRecords: 0,
  isMet: false,
  missed: "budget “up” is missed",
  omitted: ["partners.bank.timeout"],
  replay: "npx --no-install hongbao run shop.yaml --seed=1",
};

const DOWN: GateRun = {
  outcome: "short gap",
  loss: 0.03,
  lostRecords: 0,
  isMet: true,
  reactions: [{ kind: "masked", of: "server", afterMs: 9000 }],
  replay: "npx --no-install hongbao run shop.yaml --seed=1/2",
};

const place = { file: "shop.yaml", line: 3, column: 1 };

const verdicts: JudgedFailure[] = [
  {
    id: "server/web/down",
    text: "One of 4 servers of web is down",
    rule: "survive",
    withinMs: 30_000,
    ...judgeFailure([DOWN], undefined),
    place,
    level: "none",
  },
  {
    id: "partner/bank/hangs",
    text: "External service “bank” hangs",
    rule: "contain",
    ...judgeFailure([HANGS, HANGS], undefined),
    place,
    level: "error",
  },
];

const report = sampleReport([
  sampleScenario({ k: 1, verdicts: [], failures: { seeds: ["1", "1/2"], verdicts, notes: [] } }),
]);

test("the terminal lists the failures by rule, the worst first, and ends with their commands", () => {
  expect(checkText(report, { colour: false })).toMatchInlineSnapshot(`
    "scenarios/night.yaml: A night (5 runs with different seeds)

    FAILURE GATE: the single failures that the file requires the system to tolerate

    Must be contained: only requests that need the component may fail, and only
    until it is back.
      FAILED  External service “bank” hangs            id: partner/bank/hangs
              No recovery: the outage continues after the component is back.
              Calls have no timeout: the file does not set partners.bank.timeout
              (untested as a fix).
              Not tolerated in 2 of 2 runs (error rate 100 %): budget “up” is
              missed.
              To accept this outcome (\`as\`) and error rate (\`upTo\`), add to
              failures.accept:
                - {failure: partner/bank/hangs, as: stays down, upTo: 100%, why: YOUR REASON}

    Must be survived: all budgets must be met again within 30 s, even if the
    component is not repaired.
      passed  One of 4 servers of web is down          id: server/web/down
              Brief errors: error rate 3 %; health checks removed a server after
              9 s.

    Reproduce partner/bank/hangs, and search for fixes:
      npx --no-install hongbao run shop.yaml --seed=1
    "
  `);
});

test("every format has the id, the value for failures.accept, the unset key and the command of a failure", () => {
  const markdown = checkMarkdown(report).replaceAll("\\", "");
  for (const text of [markdown, checkHtml(report), checkJunit(report), checkAnnotations(report)])
    for (const piece of ["partner/bank/hangs", "stays down", "partners.bank.timeout", HANGS.replay])
      expect(text).toContain(piece);
});

test("a gate that fails precedes the budgets, unless one of them is missed", () => {
  for (const [budget, isFirst] of [
    [sampleJudged(), true],
    [failing(), false],
  ] as const) {
    const both = sampleReport([
      sampleScenario({ verdicts: [budget], failures: { seeds: ["1"], verdicts, notes: [] } }),
    ]);
    for (const text of [checkText(both, { colour: false }), checkHtml(both).replaceAll("\u00a0", " ")])
      expect(text.indexOf("partner/bank/hangs") < text.lastIndexOf(budget.text)).toBe(isFirst);
  }
});

test("the line for failures.accept covers the largest losses of all runs", () => {
  const runs = [
    { ...HANGS, outcome: "loses data" as const, loss: 0.031, lostRecords: 12 },
    { ...HANGS, loss: 0.02 },
  ];
  expect(
    acceptLines({ id: "a/b/down", text: "", rule: "contain", ...judgeFailure(runs, undefined) }),
  ).toEqual(["- {failure: a/b/down, as: stays down, upTo: 4%, lostRecords: 12, why: YOUR REASON}"]);
});

test("unset keys of one kind share a sentence", () => {
  const keys = ["services.a.calls.db.timeout", "databases.db.ackTimeout", "services.b.calls.db.timeout"];
  expect(omittedKeyTexts(keys)).toEqual([
    expect.stringContaining(`${keys[0]} or ${keys[2]}`),
    expect.stringContaining("databases.db.ackTimeout"),
  ]);
});

test("failures that pass under the same assumption state it once, except in JUnit cases, which stand alone", () => {
  const assumes = [{ key: "db.applyRate", text: "replicas are quick", advice: "Set it." }];
  const passes = verdicts.slice(0, 1).flatMap((pass) => ["a", "b"].map((id) => ({ ...pass, id, assumes })));
  const failures = { seeds: ["1"], verdicts: passes, notes: [] };
  const assuming = sampleReport([sampleScenario({ verdicts: [], failures })]);
  const texts = [checkText(assuming, { colour: false }), checkMarkdown(assuming), checkJunit(assuming)];
  expect(texts.map((text) => text.split("replicas are quick").length - 1)).toEqual([1, 1, 2]);
});
