/** The gala's queues, whose consumers are a pool. */
import { expect, test } from "vitest";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

function expectNear(value: number, expected: number, share = 0.2): void {
  expect(value).toBeGreaterThan((1 - share) * expected);
  expect(value).toBeLessThan((1 + share) * expected);
}

const FESTIVAL = `
version: 1
extends: spring-festival-2015.yaml
replace: [traffic, budgets]
run: {to: "20:01:30", drain: 1min, scale: 1/50}
traffic: {send: {background: [{rate: 150/s}]}}
sets: {count: 4}
queues: {wallet: {consumers: 8}}
budgets: []
`;
const festival = (fault: string, ...set: string[]) =>
  scenarioOf(FESTIVAL, [`faults=[{${fault}, at: 30s, for: 30s}]`, ...set]);
const slowWallet = (slower: number) => `kind: stopConsumers, queue: wallet, slower: ${slower}`;

function walletAgeS(...keys: Parameters<typeof festival>): number {
  const { queues } = runWorld(festival(...keys)).result.series.parts;
  return Math.max(...(queues?.wallet?.peakAgeMs ?? []).map(Number)) / 1000;
}

test("A slow wallet is not later than a stopped one.", () => {
  const ageS = walletAgeS(slowWallet(20));
  expect(ageS).toBeGreaterThan(20);
  expect(ageS).toBeLessThan(30);
});

test.each([
  [1, 5],
  [50, 150],
])("The wallet catches up when a silent bank responds again, at scale 1/%d.", (k, sends) => {
  const set = [
    `run.scale=1/${k}`,
    `traffic.send.background=[{rate: ${sends}/s}]`,
    "queues.wallet.consumers=4",
  ];
  // The outage, and at most one timeout and one pause before a retry.
  expectNear(walletAgeS("kind: grayPartner, partner: bank, silent: 100%", ...set), 33, 0.15);
});

test("A slowdown of a pool needs enough messages, and with prefetch the scale 1/1.", () => {
  expect(coarsestScale(festival(slowWallet(20)))).toBeGreaterThanOrEqual(50);
  expect(coarsestScale(festival(slowWallet(20)))).toBeLessThan(200);
  expect(coarsestScale(festival(slowWallet(20), "queues.wallet.prefetch=100"))).toBe(1);
});

test("The wallet's dead letters limit the scale only if nothing repairs them.", () => {
  const scaleWith = (...set: string[]) =>
    coarsestScale(festival("kind: grayPartner, partner: bank, silent: 100%", "bank.timeout=2s", ...set));
  expect(scaleWith()).toBeGreaterThanOrEqual(50);
  expect(scaleWith("queues.reconciliation.enabled=false")).toBe(1);
});
