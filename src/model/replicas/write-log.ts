import { doubleRing } from "../../kernel/enlarge.ts";

/** Arrival of a copy that a replica missed while it was down. The replica gets it when it catches up. */
export const MISSED = -1;
/** Arrival of a copy that could not be sent because the group is divided. It arrives after the division. */
export const APART = -2;
/** In place of an arrival: no line has reported a delay of the copy. */
export const UNREPORTED = -3;

/**
 * The recent writes of a replica group, in ring buffers. Each write has a version number, which never changes.
 *
 * A version older than `tail` has reached every replica and is deleted. Above `versionsMax` (an absent replica keeps all writes
 * alive) the oldest are deleted early and counted in `droppedEarly`.
 */
export class WriteLog {
  readonly replicas: number;
  /** Number of the oldest stored version, and of the next one. */
  tail = 0;
  head = 0;
  droppedEarly = 0;

  /** By `at(version)`: its start and its acknowledgement [ms], the previous version of its key, and the number of its item. */
  beganMs = new Float64Array(64);
  acknowledgedMs = new Float64Array(64);
  previous = new Float64Array(64);
  item = new Int32Array(64);
  /** By `at(version) x replicas + replica`: when the copy arrived [ms], MISSED or APART. */
  arrivalMs: Float64Array;
  /** Like `arrivalMs`, if copies cross lines: the earliest arrival that the line allows [ms], or UNREPORTED. */
  lineMs: Float64Array | undefined = undefined;

  private indexMask = 63;
  private readonly versionsMax: number;

  constructor(replicas: number, versionsMax: number) {
    this.replicas = replicas;
    this.versionsMax = versionsMax;
    this.arrivalMs = new Float64Array(64 * replicas);
  }

  /** Index of a version's columns. It must not be older than the tail. */
  at(version: number): number {
    return version & this.indexMask;
  }

  /**
   * Adds a version with its start and acknowledgement [ms], and the arrival of its copies by replica. Returns its number.
   *
   * @param item number of the scenario's item that the write changes; -1: none
   */
  add(beganMs: number, acknowledgedMs: number, previous: number, arrivalMs: Float64Array, item = -1): number {
    const version = this.push();
    const at = this.at(version);
    this.beganMs[at] = beganMs;
    this.acknowledgedMs[at] = acknowledgedMs;
    this.previous[at] = previous;
    this.item[at] = item;
    // V8 does not inline `set`.
    const first = at * this.replicas;
    for (let i = 0; i < arrivalMs.length; i++) this.arrivalMs[first + i] = arrivalMs[i];
    this.lineMs?.fill(UNREPORTED, first, first + this.replicas);
    return version;
  }

  private push(): number {
    if (this.head - this.tail > this.indexMask) {
      if (this.head - this.tail < this.versionsMax) this.enlarge();
      else {
        this.tail++;
        this.droppedEarly++;
      }
    }
    return this.head++;
  }

  private enlarge(): void {
    this.beganMs = doubleRing(this.beganMs);
    this.acknowledgedMs = doubleRing(this.acknowledgedMs);
    this.previous = doubleRing(this.previous);
    this.item = doubleRing(this.item);
    this.arrivalMs = doubleRing(this.arrivalMs);
    this.lineMs &&= doubleRing(this.lineMs);
    this.indexMask = this.beganMs.length - 1;
  }
}
