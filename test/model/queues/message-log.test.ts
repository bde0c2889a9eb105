import { max, range, sort } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { desk } from "./desk.ts";

const WINDOW_MS = 1000;
const WINDOW_ENDS_MS = range(WINDOW_MS, 60_000, WINDOW_MS);
const OUTAGE = { fromMs: 20_000, toMs: 26_500 };

/** A message from its publication or replay (`fromMs`) on, as its publisher and its consumer see it. */
interface Entry {
  publishedMs: number;
  fromMs: number;
  arrivedMs: number;
  takenMs?: number;
  doneMs?: number;
}

interface Limits {
  ttl?: number;
  depthMax?: number;
  replayAfter?: number;
}

/** An overloaded queue with a slow publisher, failing calls and an outage of its broker. */
function loggedRun(limits: Limits) {
  const random = openStream("log", "messages");
  const log: Entry[] = [];
  const { simulation, queue } = desk({
    ...limits,
    isScenarioDefined: true,
    whenFull: "dropOldest",
    partitions: 1,
    consumers: 3,
    batchSize: 1,
    retries: 0,
    brokers: { count: 1, flush: 1, acknowledge: "flushed", publishTimeout: 0 },
    consume: () => true,
    begin: (delivery, message) => {
      const entry = latest[message] as Entry;
      const isDone = random.chance(0.8);
      entry.takenMs = simulation.now;
      entry.doneMs = simulation.now + random.exponential(300);
      simulation.callAt(entry.doneMs, () => queue.finishDelivery(delivery, isDone));
      if (isDone || limits.replayAfter === undefined) return;
      const fromMs = entry.doneMs + limits.replayAfter;
      latest[message] = { publishedMs: entry.publishedMs, fromMs, arrivedMs: fromMs };
      log.push(latest[message]);
    },
  });
  const published = range(400).map((message) => {
    const publishedMs = 35_000 * random.uniform();
    const isSlow = random.chance(0.2);
    const sentMs = publishedMs + (isSlow ? 2500 : 0);
    simulation.callAt(publishedMs, () => queue.bufferMessage(Number(isSlow), publishedMs, message, 0));
    simulation.callAt(sentMs, () => queue.publishBuffered(Number(isSlow)));
    const arrivedMs = sentMs < OUTAGE.fromMs ? sentMs : Math.max(sentMs, OUTAGE.toMs);
    return { publishedMs, fromMs: publishedMs, sentMs, arrivedMs };
  });
  const latest: Entry[] = [...published];
  log.push(...sort(published, ({ sentMs }) => sentMs));
  simulation.callAt(OUTAGE.fromMs, () => {
    queue.stallBroker(0);
    queue.stopConsumers();
  });
  simulation.callAt(OUTAGE.toMs, () => queue.replaceBroker(0));
  simulation.callAt(OUTAGE.toMs + 100, () => queue.resumeConsumers());
  const windows = WINDOW_ENDS_MS.map((endMs) => {
    simulation.runUntil(endMs);
    const { lost, expired, ready } = queue;
    return { lost, expired, ready, oldestMs: queue.oldestAgeMs(endMs), peakMs: queue.takePeakAgeMs(endMs) };
  });
  return { log, windows };
}

/** Works out from the log alone when each message stopped waiting, and why. */
function fatesOf(log: readonly Entry[], { ttl = Infinity, depthMax = Infinity }: Limits) {
  const fates: (Entry & { untilMs: number; fate: "taken" | "expired" | "dropped" })[] = [];
  for (const entry of sort(log, ({ arrivedMs }) => arrivedMs)) {
    const { arrivedMs, takenMs = Infinity } = entry;
    const waiting = fates.filter(({ untilMs }) => untilMs > arrivedMs);
    if (waiting.length >= depthMax) Object.assign(waiting[0] ?? {}, { untilMs: arrivedMs, fate: "dropped" });
    const untilMs = Math.min(takenMs, arrivedMs + ttl);
    fates.push({ ...entry, untilMs, fate: untilMs === takenMs ? "taken" : "expired" });
  }
  return fates.map((entry) => ({ ...entry, leftMs: entry.doneMs ?? entry.untilMs }));
}

test.each<Limits>([
  {},
  { ttl: 2000 },
  { depthMax: 15 },
  { replayAfter: 4000 },
  { ttl: 2000, depthMax: 25, replayAfter: 4000 },
])(
  "The ages, backlog and losses of each window are those of a plain log of every message, with %o.",
  (limits) => {
    const { log, windows } = loggedRun(limits);
    const fates = fatesOf(log, limits);
    const ageMs = (startMs: number, endMs: number) =>
      max(fates, ({ publishedMs, fromMs, leftMs }) =>
        fromMs <= endMs && leftMs > startMs ? Math.min(leftMs, endMs) - publishedMs : 0,
      );
    const recomputed = WINDOW_ENDS_MS.map((endMs) => {
      const lost = fates.filter(({ fate, untilMs }) => fate !== "taken" && untilMs <= endMs);
      return {
        lost: lost.length,
        expired: lost.filter(({ fate }) => fate === "expired").length,
        ready: fates.filter(({ arrivedMs, untilMs }) => arrivedMs <= endMs && endMs < untilMs).length,
        oldestMs: ageMs(endMs, endMs),
        peakMs: ageMs(endMs - WINDOW_MS, endMs),
      };
    });
    expect(windows).toEqual(recomputed);
    expect(windows.some(({ lost }) => lost > 0)).toBe("ttl" in limits || "depthMax" in limits);
  },
);
