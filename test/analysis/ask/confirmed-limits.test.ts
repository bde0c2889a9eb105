import { expect, test } from "vitest";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { asked } from "./asked.ts";
import { type MadeUp, madeUpTrials } from "./made-up.ts";

const SHOP = `
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
partners: {bank: {serviceTime: 100ms}}
budgets: [{id: core, figure: availability, min: 99%}]
`;

const SLOW = `${SHOP}
services: {shop: {threads: 10, does: [call: bank]}}
faults: [{kind: grayPartner, partner: bank, delay: 5s, at: 10s, for: 10s}]`;

async function madeUp(question: Parameters<typeof asked>[0], answered: MadeUp["answered"]) {
  const answer = await asked(
    question,
    madeUpTrials({ text: SLOW, answered, ...(question === "room" && { seedCount: 20, events: 1000 }) }),
  );
  return { ...answer, all: [answer.headline, ...answer.sentences] };
}

const lastsMs = ({ faults: [fault] }: Scenario) => (fault?.off ? 0 : (fault?.for ?? 0));

const share = (isMet: boolean) => ({ core: isMet ? 1 : 0.9 });

test("A duration is not promised with “up to” if a shorter fault misses a goal.", async () => {
  const { all, tone } = await madeUp("duration", (one) => share(lastsMs(one) === 0 || lastsMs(one) > 8000));
  expect(all.slice(0, 2)).toEqual([
    "All budgets are met if bank stays slow for 50 s, the longest duration that fits into the run.",
    "If bank stays slow for only 6.3 s, budget “core” is missed.",
  ]);
  expect(tone).toBe("warn");
});

const loadOf = ({ traffic }: Scenario) => traffic.load ?? 1;

test("A load is not promised with “up to” if half of it misses a goal.", async () => {
  const { all } = await madeUp("room", (one) =>
    share(loadOf(one) < 0.2 || Math.abs(loadOf(one) - 0.7) < 0.15),
  );
  expect(all[0]).toMatch(/ met at up to 1\d % of the current load\./);
});

test("If seeds reach their limits at different loads, the safe load is below all of them.", async () => {
  const { headline } = await madeUp("room", (one, seed) => ({
    core: loadOf(one) < ([2, 1.7, 2.6][seed % 3] ?? 0) ? 1 : 0.98,
  }));
  expect(headline).toMatch(/met (at up to 1\.[4-6]\d? times|with up to [4-6]\d % more)/);
});

test("A guess that decides a goal with the file's seed alone is not called idle.", async () => {
  const { guesses, all } = await madeUp("guesses", ({ services }, seed) =>
    share(seed > 0 || Number(services?.shop?.threads) >= 10),
  );
  expect(guesses?.unsure).toEqual(["services.shop.threads"]);
  expect(all[0]).toMatch(/^These values may change a verdict .*: services\.shop\.threads/);
});

test("A duration next to a cliff is confirmed with more than three seeds.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SLOW,
    events: 1000,
    answered: (one, seed) => share(lastsMs(one) <= (seed < 4 ? 4000 : 3000)),
  });
  expect((await asked("duration", { trials, scenario })).duration?.longestMs).toBeLessThanOrEqual(3000);
});

test("Where some seeds collapse, a duration is promised only a fifth below the first collapse.", async () => {
  const { duration } = await madeUp("duration", (one, seed) => ({
    core: lastsMs(one) > (seed === 1 ? 5000 : 8000) ? 0.4 : 0.9999,
  }));
  expect(duration?.longestMs).toBeGreaterThan(3500);
  expect(duration?.longestMs).toBeLessThanOrEqual(4000);
});
