import type { WriteLog } from "./write-log.ts";

/** Receives single values, like a histogram does. */
export interface Recorder {
  add(value: number): void;
}

const VERSIONS_MAX = 16;
/** Age from which users notice an old page [ms]. Nearly all stale pages are younger. */
export const OLD_MS = 1000;

/**
 * Counts of stale reads. A read is stale if it returns an older version than one that was acknowledged when it began. Staleness
 * is measured in versions, and in the time since the oldest missed version was acknowledged.
 */
export class Staleness {
  /** For the last read: number of acknowledged versions missed, and the age of the oldest [ms]. */
  versionsBehind = 0;
  ageMs = 0;
  /** Version returned by the last read. */
  seen = -1;
  /** Number of stale reads. */
  stale = 0;
  /** Number of stale reads whose age users notice. */
  old = 0;
  /** Reads by number of versions missed; the last element counts all larger numbers. */
  readonly behind = new Float64Array(VERSIONS_MAX + 1);
  /** Reads by time since the newest acknowledged write, for keys whose write reached all replicas recently or not yet. */
  readonly since = new SinceWrite();

  private readonly recorder: Recorder | undefined;

  /** @param recorder receives the age of each stale read [ms] */
  constructor(recorder: Recorder | undefined) {
    this.recorder = recorder;
  }

  /** Records a read that began at `nowMs`, of a key whose newest write is `version`, and returned the write `seen`. */
  note(log: WriteLog, nowMs: number, version: number, seen: number): void {
    this.seen = seen;
    let versions = 0;
    let sinceMs = nowMs;
    for (let missed = version; missed > seen; missed = log.previous[log.at(missed)]) {
      const acknowledgedMs = log.acknowledgedMs[log.at(missed)];
      if (acknowledgedMs > nowMs) continue;
      versions++;
      if (acknowledgedMs < sinceMs) sinceMs = acknowledgedMs;
    }
    this.versionsBehind = versions;
    this.ageMs = nowMs - sinceMs;
    this.noteSince(log, nowMs, version, versions > 0);
    const place = Math.min(versions, VERSIONS_MAX);
    this.behind[place] = this.behind[place] + 1;
    if (versions === 0) return;
    this.stale++;
    if (this.ageMs > OLD_MS) this.old++;
    this.recorder?.add(this.ageMs);
  }

  private noteSince(log: WriteLog, nowMs: number, version: number, isStale: boolean): void {
    let newest = version;
    while (newest >= log.tail && log.acknowledgedMs[log.at(newest)] > nowMs)
      newest = log.previous[log.at(newest)];
    if (newest >= log.tail) this.since.note(nowMs - log.acknowledgedMs[log.at(newest)], isStale);
  }

  /** Records a read without an answer. */
  noteNothing(): void {
    this.versionsBehind = 0;
    this.ageMs = 0;
  }
}

/** Two bins an octave, from 1/16 ms (the first bin includes smaller values) to 2^20 ms, 17 minutes. */
const BINS_AN_OCTAVE = 2;
const LEAST_OCTAVE = -4;
const MOST_OCTAVE = 20;
export const SINCE_BINS = (MOST_OCTAVE - LEAST_OCTAVE) * BINS_AN_OCTAVE;

/** Start of a bin [ms]. The first begins at 0, and the last has no end. */
export function sinceFromMs(bin: number): number {
  return bin === 0 ? 0 : 2 ** (LEAST_OCTAVE + bin / BINS_AN_OCTAVE);
}

/**
 * Reads by the time since the newest write of their key was acknowledged, and the stale ones among them. The ratio is
 * t-visibility (probabilistically bounded staleness, Bailis et al., VLDB 2012), measured rather than computed.
 */
export class SinceWrite {
  readonly reads = new Float64Array(SINCE_BINS);
  readonly stale = new Float64Array(SINCE_BINS);

  note(sinceMs: number, isStale: boolean): void {
    const octave = Math.log2(Math.max(sinceMs, 2 ** LEAST_OCTAVE)) - LEAST_OCTAVE;
    const bin = Math.min(SINCE_BINS - 1, Math.floor(octave * BINS_AN_OCTAVE));
    this.reads[bin] = this.reads[bin] + 1;
    if (isStale) this.stale[bin] = this.stale[bin] + 1;
  }
}
