import { sum as sumOf } from "d3-array";
import { expect } from "vitest";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import { summary } from "../../../src/findings/summary.ts";
import type { World } from "../../../src/model/world.ts";
import { idcSnapshot } from "../../../src/model/world-snapshot.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { type Result, resultSchema } from "../../../src/result/result.ts";
import { stepsOf } from "../../../src/result/steps.ts";
import { msg, plainText } from "../../../src/result/text/message.ts";
import { collectMoney } from "../../../src/run/collect/collect-money.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";

/** Fifteen retransmissions, each after twice as long as the one before, the first after two seconds, take less than this. */
const HOURS_MAX = 24;

/** Expects of a world that has drained what must hold in every world, whatever was set and whatever broke. */
export function expectLawful(world: World, result: Result): void {
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  expectConserved(result);
  expectBalanced(result);
  expectKept(world, result);
  expectWithinCapacity(result);
  expectLinesToAddUp(result);
  expect(resultSchema.safeParse(result).error).toBe(undefined);
  expect(encodeResult(result)).toContain('"complete":true');
  expectPossible(world, result);
  expectToEnd(world, result);
}

/**
 * Expects that the texts about a run and its scenario have no negative number, no share above 100 %, no part above its whole, and no maximum
 * below the mean.
 */
function expectPossible(world: World, result: Result): void {
  const happened = momentsOf(result).map(({ text, detail }) => plainText(msg`${text}; ${detail}`));
  const text = [summary(result, { colour: false }), ...happened, ...notesOn(world.params.scenario)].join(
    "\n",
  );
  expect(impossibleCounts(text, meanAttemptsOf(result))).toEqual([]);
  expect(text).not.toMatch(/(?<![\p{L}\p{N}.:=-])-\d/u);
  const shares = [...text.matchAll(/([\d.]+) %/g)].map(([, share]) => Number(share));
  expect(shares.filter((share) => share > 100)).toEqual([]);
}

const UNIT = /(?:k|M|bn|tn|million|billion|trillion)\b/.source;
const COUNT = `([\\d,.]+)(?: (${UNIT}))?`;
const UNITS: Readonly<Record<string, number>> = {
  k: 1e3,
  M: 1e6,
  bn: 1e9,
  tn: 1e12,
  million: 1e6,
  billion: 1e9,
  trillion: 1e12,
};
const countOf = (digits = "", unit = ""): number => Number(digits.replace(/,|\.$/g, "")) * (UNITS[unit] ?? 1);

/** The attempts per request in the whole run. */
export function meanAttemptsOf({ totals }: Result): number {
  const steps = Object.values(totals);
  return sumOf(steps, ({ attempts }) => attempts) / sumOf(steps, ({ offered }) => offered);
}

/** The phrases of a text whose counts are too small: "600 of 500 requests", or "up to 2 attempts" where the mean is 3. */
export function impossibleCounts(text: string, meanAttempts: number): string[] {
  const plain = text.replace(/\s+/g, " ");
  const parts = [
    ...plain.matchAll(new RegExp(`\\b${COUNT} of ~?${COUNT}\\b(?! (?:%|${UNIT}))(?: \\w+)?`, "g")),
    ...plain.matchAll(new RegExp(`(?<!fewer than [\\d,.]*)\\b${COUNT} errors in ~?${COUNT} requests`, "g")),
  ];
  const tooMany = parts.filter(
    ([, part, ofPart, whole, ofWhole]) => countOf(part, ofPart) > countOf(whole, ofWhole),
  );
  const most = [...plain.matchAll(/up to ([\d.]+) attempts per new request/g)];
  // The text has two digits.
  const tooFew = most.filter(([, tries]) => Number(tries) < 0.95 * meanAttempts);
  return [...tooMany, ...tooFew].map(([phrase]) => phrase);
}

/** Nobody is forgotten: where packets are lost one after another, one is sent again for hours, and comes to an end, too. */
function expectToEnd(world: World, result: Result): void {
  const { simulated } = result;
  const { faults, carriers } = world.params.scenario;
  const lossy =
    faults.some(({ kind }) => kind === "congestCarrier") ||
    Object.values(carriers.access).some(({ bursts }) => bursts !== undefined);
  const inFlight = stepsOf(result).reduce((sum, step) => sum + simulated[step].inFlight, 0);
  expect(world.edges.reduce((sum, edge) => sum + edge.requests.size, 0)).toBeGreaterThanOrEqual(inFlight);
  const left = () => world.edges.map(({ requests, crowd }) => requests.size + (crowd?.size ?? 0));
  const nobody = world.edges.map(() => 0);
  for (let hours = 0; lossy && hours < HOURS_MAX && left().some((count) => count > 0); hours++)
    world.runUntil(world.nowMs + 3_600_000);
  expect(left()).toEqual(nobody);
  // An answer that has been sent takes a moment to leave its server.
  world.runUntil(world.nowMs + 1000);
  const held = world.edges.flatMap(({ journey }) => Array.from(journey.workers?.held.value ?? []));
  expect(held.filter((workers) => workers !== 0)).toEqual([]);
}

/** Every fen that was put into packets is somewhere, and every fen that was opened in a wallet or owed. */
export function expectToTheFen({ idcs, nowMs, params }: World): Result["money"] {
  const money = collectMoney({ params, idcs: idcs.map((idc) => idcSnapshot(idc, nowMs)) });
  const { createdFen, openedFen, refundedFen, remainingFen, creditedFen, owedFen } = money;
  expect(money.violations).toEqual([]);
  // A scale that is no whole number leaves sums of its multiples rounded.
  expect(Math.abs(createdFen - openedFen - refundedFen - remainingFen)).toBeLessThan(0.5);
  expect(Math.abs(openedFen - creditedFen - owedFen)).toBeLessThan(0.5);
  return money;
}

function expectConserved(result: Result): void {
  for (const step of stepsOf(result)) {
    const { offered, full, degraded, refused, failed, inFlight } = result.series.steps[step];
    expect(Math.min(0, ...inFlight)).toBeGreaterThanOrEqual(0);
    let left = 0;
    for (let i = 0; i < offered.length; i++) {
      left += offered[i] as number;
      for (const ended of [full, degraded, refused, failed]) left -= ended[i] as number;
    }
    const {
      inFlight: atEnd,
      answered,
      failed: why,
      outcomes,
      attempts,
      offered: requests,
    } = result.simulated[step];
    expect(left).toBeCloseTo(atEnd * result.scale.k, 6);
    expect(attempts).toBeGreaterThanOrEqual(requests);
    const replies = Object.values(outcomes).reduce((sum, count) => sum + count, 0);
    expect(replies).toBe(answered.full + answered.degraded + (why.lapsed ?? 0));
  }
}

function expectBalanced({ money, scale }: Result): void {
  expect(money.violations).toEqual([]);
  const { createdFen, openedFen, refundedFen, remainingFen, creditedFen, owedFen } = money;
  // The scale may be no whole number: then sums of its multiples are rounded.
  expect(Math.abs(createdFen - openedFen - refundedFen - remainingFen)).toBeLessThan(scale.k / 100);
  expect(Math.abs(openedFen - creditedFen - owedFen)).toBeLessThan(scale.k / 100);
}

/** Every record that is owed was written or is missing, every message somewhere, what was written twice is counted. */
function expectKept(world: World, { books = {}, money }: Result): void {
  for (const book of Object.values(books)) {
    expect(book.written).toBeLessThanOrEqual(book.owed);
    expect(book.missing).toBeLessThanOrEqual(book.owed - book.written);
    const { writtenTwice = 0, takenBack = 0 } = book;
    expect(takenBack).toBeLessThanOrEqual(writtenTwice);
    expect(book.rightAgainAtMs === null).toBe(book.missing > 0 || takenBack < writtenTwice);
  }
  expect(books.wallet?.written ?? 0).toBe(money.credits);
  for (const { queue, centre } of world.idcs.flatMap(({ cells }) =>
    cells.flatMap(({ parts }) => parts.office.books),
  )) {
    expect(queue.depth).toBeGreaterThanOrEqual(0);
    // What no message is under way for, and none ever was lost or died for, is written.
    expect(centre.claims - centre.credits).toBeLessThanOrEqual(
      queue.unfinished + queue.onDisk + queue.atPublishers + queue.lost + queue.dead,
    );
    expect(queue.onDisk).toBe(queue.spill?.size ?? 0);
  }
}

/** Every byte on a line is there for something, every message lost for a reason. */
function expectLinesToAddUp({ series }: Result): void {
  for (const metrics of Object.values(series.parts.lines ?? {})) {
    const { bytesPerS = [], lostCount = [] } = metrics;
    const farthest = (total: readonly (number | null)[], names: RegExp) => {
      const parts = Object.entries(metrics).flatMap(([name, of]) => (names.test(name) ? [of] : []));
      const sumAt = (window: number) => parts.reduce((sum, part) => sum + (part[window] ?? 0), 0);
      return Math.max(0, ...total.map((value, window) => Math.abs((value ?? 0) - sumAt(window))));
    };
    expect(farthest(bytesPerS, /^\w+BytesPerS$/)).toBeLessThan(0.0005);
    expect(farthest(lostCount, /^lost(Full|Loss|Cut|InFlight)Count$/)).toBeLessThan(0.0005);
  }
}

function expectWithinCapacity({ series }: Result): void {
  // A set's servers are a fluid when scaled down: what it is charged and what it works off are means.
  const most = { carriers: 1 + 1e-9, lines: 1 + 1e-9, clusters: 1 + 1e-9, sets: 1.05 };
  for (const [family, limit] of Object.entries(most)) {
    for (const metrics of Object.values(series.parts[family] ?? {})) {
      for (const [metric, values] of Object.entries(metrics)) {
        if (/utilisation/i.test(metric))
          expect(Math.max(0, ...values.map((value) => value ?? 0))).toBeLessThan(limit);
      }
    }
  }
}
