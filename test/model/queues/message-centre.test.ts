import { expect, test } from "vitest";
import { MessageCentre } from "../../../src/model/queues/message-centre.ts";

const createCentre = () => new MessageCentre({ name: "wallets", allowedLag: 5000, windowMs: 1000 });

test("a claim is credited once, even if it is delivered twice", () => {
  const centre = createCentre();
  const first = centre.owe(0, 0, 150);
  const second = centre.owe(10, 10, 50);
  expect(centre.credit(second, 100)).toBe(true);
  expect(centre.credit(second, 110)).toBe(false);
  expect(centre.credit(first, 120)).toBe(true);
  expect(centre.credit(first, 130)).toBe(false);
  expect([centre.owedFen, centre.creditedFen, centre.credits, centre.duplicatesStopped]).toEqual([
    0, 200, 2, 2,
  ]);
  expect(centre.audit(200)).toEqual([]);
  expect(centre.audit(199)).toEqual([expect.stringMatching(/\b200 fen\b.*\b199 fen\b/)]);
});

test("a credit is overdue from the allowed lag until it arrives", () => {
  const centre = createCentre();
  centre.credit(centre.owe(1000, 1000, 1), 6000);
  expect(centre.lateCredits).toBe(0);
  expect(centre.rightAgainAtMs(9000)).toBe(0);
  expect(centre.firstWrongAtMs(9000)).toBe(null);
  centre.credit(centre.owe(1500, 1500, 1), 9500);
  centre.owe(4000, 4000, 1);
  expect(centre.lateCredits).toBe(1);
  expect(centre.firstWrongAtMs(9600)).toBe(6500);
  expect(centre.rightAgainAtMs(9600)).toBe(null);
  expect([...centre.overdue(10_000)]).toEqual([0, 0, 0, 0, 0, 0, 1, 1, 1, 1]);
  centre.credit(2, 11_000);
  expect(centre.rightAgainAtMs(12_000)).toBe(11_000);
  expect([...centre.overdue(12_000)]).toEqual([0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 0]);
});

test("Windows begin when counting starts, and the first includes credits that were overdue before.", () => {
  const centre = new MessageCentre({ name: "wallets", allowedLag: 5000, windowMs: 10_000, fromMs: 35_000 });
  centre.credit(centre.owe(20_000, 20_000, 1), 46_000);
  centre.credit(centre.owe(25_000, 25_000, 1), 34_000);
  centre.owe(51_000, 51_000, 1);
  expect([...centre.overdue(65_000)]).toEqual([1, 0, 1]);
});

test("claims are dropped once they and all earlier claims are credited", () => {
  const centre = createCentre();
  for (let i = 0; i < 1000; i++) {
    const claim = centre.owe(i, i, 1);
    if (claim % 10 !== 3) centre.credit(claim, i + 1);
  }
  expect(centre.oldest).toBe(3);
  for (let claim = 3; claim < 1000; claim += 10) expect(centre.isOwed(claim)).toBe(true);
  for (let claim = 3; claim < 1000; claim += 10) centre.credit(claim, 2000);
  expect(centre.oldest).toBe(1000);
  expect(centre.creditedFen).toBe(1000);
});

test("A book is right only after the last late credit, even if that credit was computed in advance.", () => {
  const centre = createCentre();
  const claim = centre.owe(1000, 1000, 1);
  expect(centre.isRightAt(40_000)).toBe(false);
  centre.credit(claim, 45_000, true);
  expect([40_000, 45_000].map((nowMs) => centre.isRightAt(nowMs))).toEqual([false, true]);
});
