import { enlarge } from "../../kernel/enlarge.ts";

/** Marks a session without a read or write. Version -1 is that of a value without a write. */
const NOTHING = -2;

/**
 * Guarantees that users may expect from an eventually consistent store (Terry et al., PDIS 1994): after writing a value they see
 * that write or a newer one (_read your writes_), and after reading it they see no older version (_monotonic reads_). Each user
 * has a session with each value, numbered by a small integer that is reused.
 *
 * Versions are numbered by the replica group: newer ones are larger. A session takes eight bytes, because there is one for each
 * opened share. Versions go up to 2^31 - 3, a hundred times the writes of a set in an evening at 1/1.
 */
export class Sessions {
  /** Reads by users who had written the value, and those that missed that write. */
  readsOfOwn = 0;
  ownMissed = 0;
  /** Reads of a value that the user had read before, and those that returned an older version. */
  secondReads = 0;
  wentBack = 0;
  /** Sessions in which a guarantee was broken. */
  hurt = 0;

  /**
   * Two numbers for each session: its user's newest write minus NOTHING (inverted with `~` once a guarantee was broken), and the
   * newest version seen.
   */
  private versions = new Int32Array(64 * 2);

  /** Starts a session without reads or writes. */
  begin(session: number): void {
    while (session * 2 >= this.versions.length)
      this.versions = enlarge(this.versions, 2 * this.versions.length);
    this.versions[session * 2] = 0;
    this.versions[session * 2 + 1] = NOTHING;
  }

  /** Records that the user's write was acknowledged as `version`. */
  wrote(session: number, version: number): void {
    const stored = version - NOTHING;
    this.versions[session * 2] = this.isHurt(session) ? ~stored : stored;
  }

  /** Records that the user read the value and saw version `seen`. */
  read(session: number, seen: number): void {
    const stored = this.versions[session * 2];
    const ownVersion = (stored < 0 ? ~stored : stored) + NOTHING;
    const before = this.versions[session * 2 + 1];
    let isKept = true;
    if (ownVersion !== NOTHING) {
      this.readsOfOwn++;
      if (seen < ownVersion) {
        this.ownMissed++;
        isKept = false;
      }
    }
    if (before === NOTHING) this.versions[session * 2 + 1] = seen;
    else {
      this.secondReads++;
      if (seen < before) {
        this.wentBack++;
        isKept = false;
      } else this.versions[session * 2 + 1] = seen;
    }
    if (isKept || stored < 0) return;
    this.versions[session * 2] = ~stored;
    this.hurt++;
  }

  private isHurt(session: number): boolean {
    return this.versions[session * 2] < 0;
  }
}
