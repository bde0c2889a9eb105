import { describe, expect, test } from "vitest";
import { runObserved } from "../../../src/run/run.ts";
import { smallNight } from "../../system/laws/small-night.ts";

describe("budgets with `book: wallet` or `book: lists`", async () => {
  const budgets = ["wallet", "lists"].flatMap((book) => [
    `{id: late-${book}, figure: lateCredits, book: ${book}, max: 1%}`,
    `{id: lag-${book}, figure: bookLag, book: ${book}, quantile: 90%, max: 1s}`,
    `{id: right-${book}, figure: moneyRight, book: ${book}, fault: lost, max: 30s}`,
  ]);
  const { budgets: figures, result } = await runObserved(
    smallNight(
      "run.to=20:01",
      "run.drain=30s",
      "run.scale=1/100",
      "queues.lists={}",
      "queues.reconciliation.enabled=false",
      "faults=[{kind: loseMessages, queue: lists, share: 20%, at: '20:00:20', for: 20s, name: lost}]",
      `budgets=[${budgets.join(", ")}]`,
    ),
  );
  const sliceOf = (id: string) => figures.find((figure) => figure.id === id)?.parts[0]?.slices[0];

  test("are evaluated separately: records that the queue `lists` loses are late only in `lists`", () => {
    const { missing = 0, written = 0 } = result.books?.lists ?? {};
    expect(missing).toBeGreaterThan(0);
    const late = sliceOf("late-lists");
    if (late?.kind !== "ratio") throw new Error("no ratio");
    expect(late.part / late.whole).toBeGreaterThanOrEqual(missing / (missing + written));
    expect(sliceOf("late-wallet")).toMatchObject({ kind: "ratio", part: 0 });
    expect([sliceOf("right-wallet"), sliceOf("right-lists")]).toMatchObject([
      { value: 0 },
      { value: 70_000 },
    ]);
  });

  test("count each record in the lag, and missing records with the longest lag", () => {
    const { missing = 0, written = 0 } = result.books?.lists ?? {};
    const lists = sliceOf("lag-lists");
    if (lists?.kind !== "times") throw new Error("no times");
    expect(lists.samples).toBe(Math.round((missing + written) / result.scale.k));
    expect(sliceOf("lag-wallet")?.samples).toBe(
      Math.round((result.books?.wallet?.written ?? 0) / result.scale.k),
    );
    expect(lists.bins.at(-1)).toBe(Math.round(missing / result.scale.k));
  });
});
