import { expect, test } from "vitest";
import type { Figure } from "../../../src/result/figures/figure.ts";
import { runObserved } from "../../../src/run/run.ts";
import { night, outcomeOf } from "../../study/troubled-night.ts";
import { smallNight } from "./small-night.ts";

test("A fault with `off: true` does not affect the run, whatever its kind.", () => {
  const short = ["run.scale=1/200", "run.drain=10s"];
  const { faults } = night(...short);
  const others = [
    '{kind: loseEntry, region: sz, carrier: mobile, at: "20:00:08", off: true}',
    '{kind: cutOffCampus, idc: sz-1, at: "20:00:08", off: true}',
    '{kind: graySet, set: set-99, failures: 10%, at: "20:00:08", off: true}',
  ];
  const without = outcomeOf(night(...short, "faults=[]"));
  expect(outcomeOf(night(...short, ...faults.map((_, i) => `faults.${i}.off=true`)))).toBe(without);
  expect(outcomeOf(night(...short, `faults=[${others.join()}]`))).toBe(without);
  expect(outcomeOf(night(...short, "faults.setDatabaseDown.off=true"))).not.toBe(outcomeOf(night(...short)));
});

test("Budgets can refer to a fault with `off: true`: they cover the same period, and the recovery takes 0 s.", async () => {
  const whole = smallNight(
    "run.to=20:00:45",
    "run.drain=10s",
    "run.scale=1/20",
    "sets.createTries=1",
    "sets.health.maskedMax=0%",
    "faults=[{kind: setDatabaseDown, set: set-03, at: '20:00:20', for: 10s, name: down}, {kind: setDatabaseDown, set: set-04, at: '20:00:20', for: 20s, name: longer}]",
    `budgets=[{id: during, figure: availability, steps: [send], when: {during: down}, min: 99%},
      {id: back, figure: recovery, steps: [send], fault: down, max: 5s},
      {id: longer, figure: recovery, steps: [send], fault: longer, max: 5s},
      {id: right, figure: moneyRight, fault: down, max: 5s}]`,
  );
  const [down, ...others] = whole.faults;
  const leftOut = { ...whole, faults: [{ ...down, off: true }, ...others] } as typeof whole;
  const [before, after] = [await runObserved(whole), await runObserved(leftOut)].map(({ budgets }) => ({
    spans: budgets.map(({ fromMs, toMs }) => [fromMs, toMs]),
    values: budgets.map(valueIn),
  }));
  expect(after?.spans).toEqual(before?.spans);
  const [during, back, longer] = before?.values ?? [];
  expect(back).toBeGreaterThan(0);
  // The other fault goes on: sends fail in these minutes, and it takes as long to recover from it.
  expect(after?.values).toEqual([expect.any(Number), 0, longer, 0]);
  expect(after?.values[0]).toBeGreaterThan(during as number);
  expect(after?.values[0]).toBeLessThan(0.99);
});

function valueIn({ parts }: Figure): number | null {
  const slice = parts[0]?.slices[0];
  if (slice?.kind === "ratio") return slice.part / slice.whole;
  return slice?.kind === "level" ? slice.value : null;
}

test("A fault without any effect is left out of the run and of its result.", async () => {
  const kinds = async (capacity: string) => {
    const fault = `{kind: congestCarrier, region: sh, carrier: mobile, capacity: ${capacity}, at: "20:00:05", for: 2s}`;
    const { result } = await runObserved(smallNight("run.to=20:00:10", "run.drain=5s", `faults=[${fault}]`));
    return result.timeline.flatMap(({ kind, text }) => (kind === "fault" ? [text] : []));
  };
  expect(await kinds("20%")).toEqual(["carrier congested, 20 % of its bandwidth left"]);
  expect(await kinds("100%")).toEqual([]);
});
