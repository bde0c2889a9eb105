import { describe, expect, test } from "vitest";
import { desk } from "../../model/queues/desk.ts";

describe("reconciliation", () => {
  test("repairs exactly the credits that were lost or dead, and every wallet is right to the fen", () => {
    const made = desk({ loss: 0.01, failure: 0.3, retries: 2 });
    const job = made.reconcile(600_000);
    made.openUntil(100_000, 1000);
    made.simulation.runUntil(600_000);
    const { lost, dead, published } = made.queue;
    expect(lost).toBeGreaterThan(800);
    expect(dead).toBeGreaterThan(2000);
    expect(job.repaired).toBe(lost + dead);
    expect(made.centre.creditedFen).toBe(100 * published);
    expect(made.centre.owedFen).toBe(0);
    expect(made.centre.duplicatesStopped).toBe(0);
    expect(made.centre.rightAgainAtMs(600_000)).toBeGreaterThan(100_000);
  });

  test("never repairs credits that are only late", () => {
    const made = desk();
    const job = made.reconcile(400_000);
    made.openUntil(60_000, 1000);
    made.simulation.runUntil(20_000);
    made.queue.stopConsumers();
    made.simulation.runUntil(200_000);
    made.queue.resumeConsumers();
    made.simulation.runUntil(400_000);
    expect(made.centre.lateCredits).toBeGreaterThan(30_000);
    expect(job.repaired).toBe(0);
    expect(made.centre.duplicatesStopped).toBe(0);
    expect(made.centre.credits).toBe(made.queue.published);
  });

  test("works at its rate, at every scale", () => {
    for (const k of [1, 35]) {
      const made = desk({ loss: 1, k });
      const job = made.reconcile(300_000, 100);
      made.openUntil(10_000, 1000 / k);
      made.simulation.runUntil(70_000);
      // Everything is old enough at the scan of 40 s; 100 real repairs a second from there.
      const expected = (100 * 40) / k;
      expect(Math.abs(job.repaired / expected - 1)).toBeLessThan(0.05);
      made.simulation.runUntil(300_000);
      expect(made.centre.creditedFen).toBe(100 * made.queue.published);
    }
  });

  test("repairs one credit after another, however long a repair takes", () => {
    const made = desk({ loss: 1 });
    // A repair takes 25 s, longer than the time between two scans.
    const job = made.reconcile(900_000, 0.04);
    made.openUntil(10_000, 1);
    made.simulation.runUntil(900_000);
    expect(job.repaired).toBe(made.queue.published);
  });

  test("repairs no credit after the end of a run, so unrepaired credits are missing", () => {
    const made = desk({ loss: 1 });
    // The scan of 40 s finds all that was opened in ten seconds, and repairs a hundred a second.
    const job = made.reconcile(45_000, 100);
    made.openUntil(10_000, 100);
    made.simulation.runUntil(45_000);
    expect(job.repaired).toBe(500);
    expect(made.centre.missingAt(45_000)).toBe(made.queue.lost - 500);
    expect(made.centre.rightAgainAtMs(45_000)).toBe(null);
  });

  test("is necessary: without it, lost credits stay missing", () => {
    const made = desk({ loss: 0.001 });
    made.openUntil(60_000, 1000);
    made.simulation.runUntil(600_000);
    expect(made.centre.missingAt(600_000)).toBe(made.queue.lost);
    expect(made.centre.rightAgainAtMs(600_000)).toBe(null);
    expect(made.centre.owedFen).toBe(100 * made.queue.lost);
    expect(made.centre.overdue(600_000).at(-1)).toBe(made.queue.lost);
  });
});
