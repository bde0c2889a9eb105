import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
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
  expect(centre.records.first).toBe(3);
  for (let claim = 3; claim < 1000; claim += 10) expect(centre.isOwed(claim)).toBe(true);
  for (let claim = 3; claim < 1000; claim += 10) centre.credit(claim, 2000);
  expect(centre.records.first).toBe(1000);
  expect(centre.creditedFen).toBe(1000);
});

test("A book is right only after the last late credit, even if that credit was computed in advance.", () => {
  const centre = createCentre();
  const claim = centre.owe(1000, 1000, 1);
  expect(centre.isRightAt(40_000)).toBe(false);
  centre.credit(claim, 45_000, true);
  expect([40_000, 45_000].map((nowMs) => centre.isRightAt(nowMs))).toEqual([false, true]);
});

/** Credits a million claims at once, apart from claim 5, whose message is lost. */
function afterLoss(options: Partial<ConstructorParameters<typeof MessageCentre>[0]>): MessageCentre {
  let nowMs = 0;
  const centre = new MessageCentre({
    name: "c",
    allowedLag: 10,
    windowMs: 1e5,
    finishedBeforeMs: () => nowMs,
    ...options,
  });
  for (; nowMs < 1e6; nowMs++) {
    const claim = centre.owe(nowMs, nowMs, 0, nowMs + 100);
    centre.setAbout(claim, nowMs + 200);
    if (claim !== 5) centre.credit(claim, nowMs);
  }
  return centre;
}

test("A lost record does not keep the later ones in memory, and can still be repaired.", () => {
  const centre = afterLoss({});
  expect(centre.records.room).toBeLessThan(300_000);
  expect([centre.missingAt(1e6), centre.openedAtMs(5), centre.userOf(5), centre.aboutOf(5)]).toEqual([
    1, 5, 105, 205,
  ]);
  expect([centre.credit(6, 1e6), centre.credit(5, 1e6), centre.credit(5, 1e6)]).toEqual([false, true, false]);
  expect([centre.isRightAt(1e6), centre.lagMaxMs]).toEqual([true, 1e6 - 5]);
});

test("Records that may be written twice leave the memory too, and a late duplicate still counts.", () => {
  const centre = afterLoss({ unrecognised: { share: 1, stream: openStream("1", "again") } });
  expect(centre.records.room).toBeLessThan(300_000);
  centre.credit(6, 1e6);
  expect([centre.writtenTwice, [...centre.records].filter((claim) => centre.excessOf(claim) > 0)]).toEqual([
    1,
    [6],
  ]);
});

test("A record stays while its message may be delivered again.", () => {
  expect(afterLoss({ finishedBeforeMs: () => 0 }).userOf(6)).toBe(106);
});
