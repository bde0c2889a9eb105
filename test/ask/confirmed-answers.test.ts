import { expect, test } from "vitest";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { asked } from "./asked.ts";
import { answerAbout, questioned } from "./every-question.ts";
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
  const answer = await asked(question, madeUpTrials({ text: SLOW, answered }));
  return { ...answer, all: [answer.headline, ...answer.told] };
}

const lastsMs = ({ faults: [fault] }: Scenario) => (fault?.off ? 0 : (fault?.for ?? 0));
const loadOf = ({ traffic }: Scenario) => traffic.load ?? 1;
const share = (isMet: boolean) => ({ core: isMet ? 1 : 0.9 });

test("A duration is not promised with “up to” if a shorter fault misses a goal.", async () => {
  const { all, tone } = await madeUp("duration", (one) => share(lastsMs(one) === 0 || lastsMs(one) > 8000));
  expect(all.slice(0, 2)).toEqual([
    "All goals are met if bank stays slow for 50 s, the longest time that fits into the run.",
    "If bank stays slow for only 6.3 s, the goal “core” is missed.",
  ]);
  expect(tone).toBe("warn");
});

test("A load is not promised with “up to” if half of it misses a goal.", async () => {
  const { all } = await madeUp("room", (one) =>
    share(loadOf(one) < 0.2 || Math.abs(loadOf(one) - 0.7) < 0.15),
  );
  expect(all[0]).toMatch(/^All goals are met at 8\d % of the current load\./);
  expect(all[1]).toMatch(/^At 4\d % of the current load, the goal “core” is missed\.$/);
});

test("Headroom is a range if seeds reach their limits at different loads.", async () => {
  const { room } = await madeUp("room", (one, seed) => ({
    core: loadOf(one) < ([2, 1.7, 2.6][seed] ?? 0) ? 1 : 0.98,
  }));
  expect(room?.as.low).toBeLessThan(1.1 * 1.7);
  expect(room?.as.high).toBeGreaterThan(2.6 / 1.1);
});

test("A guess that decides a goal with the file's seed alone is not called idle.", async () => {
  const { guesses, all } = await madeUp("guesses", ({ services }, seed) =>
    share(seed > 0 || Number(services?.shop?.threads) >= 10),
  );
  expect(guesses?.unsure).toEqual(["services.shop.threads"]);
  expect(all[0]).toMatch(/^Halved or doubled, these values may decide a goal: services\.shop\.threads/);
});

test("A system has not recovered while its answers stay degraded.", async () => {
  const all = await answerAbout(
    `version: 1\nname: small\n${SHOP}
services:
  shop: {threads: 50, does: [call: ads], calls: {ads: {timeout: 300ms, whenFailed: goOn}}}
  ads: {servers: 1, threads: 10, queue: 0, does: [call: bank]}
faults: [{kind: grayPartner, partner: bank, silent: 100%, at: 10s, for: 10s}]`,
    "edge",
  );
  expect(all[0]).toMatch(/^The system does not recover if bank does not answer for 1 s\./);
});

/** The sentences of an answer about a real system, none of which its runs refute. */
async function readBack(question: Parameters<typeof asked>[0], text: string): Promise<string[]> {
  const { ask, refuted } = questioned(`version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
${text}`);
  const answer = await ask(question);
  expect(await refuted(answer)).toEqual([]);
  return [answer.headline, ...answer.told];
}

const steady = (rate: number) => `{background: [{from: 0s, to: 90s, rate: ${rate}/s}]}`;

test("A switch that loses messages is not advised, although it empties the queue sooner.", async () => {
  const all = await readBack(
    "plan",
    `
traffic: {order: ${steady(20)}}
requests: {order: {does: [publish: ship]}}
partners: {carrier: {serviceTime: 150ms, limit: 30/s, whenFull: refuse}}
queues: {ship: {consumers: {all: 4}, calls: carrier, retries: 0}}
faults: [{kind: stopConsumers, queue: ship, at: 10s, for: 20s}]
switches: [{name: drain, set: queues.ship.consumers, to: 40}]
budgets: [{id: fresh, figure: queueAge, queue: ship, max: 10s}]`,
  );
  expect(all[1]).toMatch(
    /^Do not use the switch "drain", .* messages would have been missing at the end instead of \d\.$/,
  );
});

test("Switches against different faults are combined, each at its own time.", async () => {
  const all = await readBack(
    "plan",
    `
client: {retries: 0}
traffic: {feed: ${steady(20)}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 20, does: [logic: 5ms, {part: ads, does: [call: ads]}, {part: tips, does: [call: tips]}]}}
partners: {ads: {serviceTime: 20ms}, tips: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: ads, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: tips, failures: 100%, at: 50s, for: 20s}
switches:
  - {name: no ads, set: services.web.does.ads.share, to: 0%}
  - {name: no tips, set: services.web.does.tips.share, to: 0%}
budgets: [{id: up, figure: availability, min: 99%}]`,
  );
  expect(all).toContainEqual(
    expect.stringMatching(
      /^What would help: the switches .no ads. \(thrown at .* together.* meets the goal “up”/,
    ),
  );
});

test("A switch that helps only while the fault lasts is thrown back.", async () => {
  const [first] = await readBack(
    "plan",
    `
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 0}
traffic: {get: ${steady(40)}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 4, queue: 500, does: [wait: 50ms]}}
faults: [{kind: grayService, service: web, slower: 3, at: 10s, for: 20s}]
switches: [{name: shed, set: requests.get.admit, to: 50%}]
budgets: [{id: up, figure: availability, min: 99%}]`,
  );
  expect(first).toMatch(/^What would help: the switch "shed", thrown at 12:00:10 and back at 12:00:30\./);
});

/** Users who retry keep a long queue full at 30 requests a second, but not at 8. */
const RETRIED = `
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 2, queue: 300, does: [wait: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]`;

test("Recovery is tried with the traffic that follows the fault, if that is higher.", async () => {
  const all = await readBack(
    "edge",
    `${RETRIED}
traffic: {get: {background: [{from: 0s, to: 25s, rate: 8/s}, {from: 25s, to: 90s, rate: 30/s}]}}
faults: [{kind: grayService, service: web, slower: 10, at: 10s, for: 20s}]`,
  );
  expect(all.join(" ")).toMatch(/The system recovers if .*, but not if /);
  expect(all).toContain(
    "Recovery was tried at a steady 30 requests a second. The scenario has between 8 and 30.",
  );
});

test("An outage of the scenario's own run overrules a search that did not find it.", async () => {
  const all = await readBack(
    "edge",
    `${RETRIED}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 30/s}, {from: 40s, to: 50s, rate: 100/s}]}}
faults: [{kind: grayService, service: web, delay: 1ms, at: 10s, for: 5s}]`,
  );
  expect(all).toEqual([expect.stringMatching(/^The system does not recover in the scenario’s own run\./)]);
});

test("A duration next to a cliff is confirmed with more than three seeds.", async () => {
  const { trials, scenario } = madeUpTrials({
    ...{ text: SLOW, events: 1000 },
    answered: (one, seed) => share(lastsMs(one) <= (seed < 4 ? 4000 : 3000)),
  });
  expect((await asked("duration", { trials, scenario })).duration?.longestMs).toBeLessThanOrEqual(3000);
});

test("A second fix is searched on top of one that leaves a goal missed.", async () => {
  const [first] = await readBack(
    "cure",
    `
client: {retries: 0}
traffic: {page: ${steady(30)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 1, queue: 5, does: [wait: 20ms, call: stock], calls: {stock: {timeout: 200ms}}}
  stock: {servers: 2, threads: 20, does: [wait: 60ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 5%, at: 10s, for: 70s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
  );
  expect(first).toMatch(/^What would help: .*threads.*, and .*retr.* This meets the goal “up”/);
});

test("Where some seeds collapse, a duration is promised only a fifth below the first collapse.", async () => {
  const { duration } = await madeUp("duration", (one, seed) => ({
    core: lastsMs(one) > (seed === 1 ? 5000 : 8000) ? 0.4 : 0.9999,
  }));
  expect(duration?.longestMs).toBeGreaterThan(3500);
  expect(duration?.longestMs).toBeLessThanOrEqual(4000);
});

test("A switch that helps while it is left on is thrown back, if that helps more.", async () => {
  const [first] = await readBack(
    "plan",
    `
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
traffic: {get: ${steady(40)}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 4, queue: 500, does: [wait: 80ms]}}
faults: [{kind: grayService, service: web, slower: 2, at: 10s, for: 20s}]
switches: [{name: shed, set: requests.get.admit, to: 50%}]
budgets: [{id: up, figure: availability, min: 99%}]`,
  );
  expect(first).toMatch(/^What would help: the switch "shed", thrown at 12:00:10 and back at 12:00:30\./);
});
