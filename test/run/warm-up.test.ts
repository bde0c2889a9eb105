import { expect, test } from "vitest";
import { runObserved } from "../../src/run/run.ts";
import { smallNight } from "../system/laws/small-night.ts";

test("figures of a window do not include the warm-up", async () => {
  const night = smallNight(
    "run.drain=0s",
    "packets.reaction={uniform: {min: 500ms, max: 2s}}",
    "packets.won.amount={constant: 6 CNY}",
    "packets.personal.amount={constant: 6 CNY}",
    "budgets=[{id: whole, figure: staleReads, max: 50%}, {id: parts, figure: staleReads, max: 50%, slices: {each: 10s}}]",
  );
  const { result, budgets } = await runObserved(night, { fromMs: 20_000, toMs: 40_000 });
  const [whole, parts] = budgets.map(({ parts: [all] }) =>
    (all?.slices ?? []).reduce((sum, { samples }) => sum + samples, 0),
  );
  expect(whole).toBeGreaterThan(0);
  expect(whole).toBe(parts);
  const { money, staleness, headline, totals } = result;
  // Some of these pages belong to openings just before the window.
  expect((staleness.sessions?.readsOfOwn ?? 0) / totals.open.offered).toBeLessThan(1.1);
  // The ledger includes the warm-up. Without that, a share holds about the average amount.
  expect(money.openedFen).toBe(money.creditedFen + money.owedFen);
  const shareFen = (money.openedFen - (money.warmUpFen ?? 0)) / headline.packetsReceived;
  const meanFen = money.openedFen / money.sharesOpened;
  expect(shareFen / meanFen).toBeGreaterThan(0.8);
  expect(shareFen / meanFen).toBeLessThan(1.2);
});
