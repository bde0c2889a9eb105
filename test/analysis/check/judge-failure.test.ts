import { expect, test } from "vitest";
import { type GateRun, judgeFailure } from "../../../src/analysis/check/judge-failure.ts";

const MET: GateRun = { outcome: "short gap", loss: 0.02, lostRecords: 0, isMet: true, replay: "met" };
const MISSED: GateRun = { ...MET, outcome: "spare fails", loss: 0.1, isMet: false, replay: "missed" };
const CLOSE: GateRun = { ...MET, doubt: "close", replay: "close" };
const NOT_RUN = { why: "interrupted" };
const RISK = { failure: "server", as: "spare fails", upTo: 0.1, lostRecords: 0, why: "rare" } as const;

test.each([
  ["pass", "met", [MET, MET, MET]],
  ["fail", "missed", [MISSED, MISSED, MISSED]],
  ["undecided", "missed", [MET, MISSED, MET]],
  ["undecided", "close", [MET, MET, CLOSE]],
  ["no data", "met", [MET, MET, NOT_RUN]],
  ["no data", null, [NOT_RUN, NOT_RUN, NOT_RUN]],
])("the verdict is %s, with the command of the run “%s”", (verdict, replay, runs) => {
  expect(judgeFailure(runs, undefined)).toMatchObject({ verdict, replay });
});

test.each<[Partial<GateRun>, string]>([
  [{}, "pass"],
  [{ outcome: "degrades" }, "pass"],
  [{ loss: 0.11 }, "fail"],
  [{ outcome: "spreads" }, "fail"],
  [{ lostRecords: 1 }, "fail"],
])("an accepted risk that changes by %j has the verdict %s", (change, verdict) => {
  const run = { ...MISSED, ...change };
  expect(judgeFailure([run, run, run], RISK)).toMatchObject({ verdict, accepted: { isNeeded: true } });
});

test("a risk is no longer needed only if all runs meet the rule", () => {
  const isNeeded = [MET, MISSED, CLOSE, NOT_RUN].map(
    (last) => judgeFailure([MET, MET, last], RISK).accepted?.isNeeded,
  );
  expect(isNeeded).toEqual([false, true, true, true]);
});

test("an accepted risk does not pass a failure that was not run", () => {
  expect(judgeFailure([MISSED, MISSED, NOT_RUN], RISK).verdict).toBe("no data");
});
