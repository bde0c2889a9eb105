import { enlarge } from "./enlarge.ts";

/** No member: the line is empty, or its end is reached. */
export const NOBODY = -1;

/**
 * Waiting lines, each in the order of arrival. The caller numbers lines and members. A member is in one line at a time, and can leave it
 * from the middle. No memory is allocated for it.
 */
export class WaitingLines {
  /** By line: number of members, and its first and last member. */
  private lengths: Int32Array;
  private ends: Int32Array;
  /** By member: the members behind and before it. */
  private links = new Int32Array(CAPACITY << 1);

  constructor(lines = CAPACITY) {
    this.lengths = new Int32Array(lines);
    this.ends = new Int32Array(lines << 1).fill(NOBODY);
  }

  /** Number of members of a line. */
  length(line: number): number {
    return line < this.lengths.length ? this.lengths[line] : 0;
  }

  /** The member that has waited longest in a line; `NOBODY` if it is empty. */
  first(line: number): number {
    return line < this.lengths.length ? this.ends[line << 1] : -1;
  }

  last(line: number): number {
    return line < this.lengths.length ? this.ends[(line << 1) + 1] : -1;
  }

  /** The member behind another one in its line; `NOBODY` behind the last. */
  behind(member: number): number {
    return this.links[member << 1];
  }

  join(line: number, member: number): void {
    if (line >= this.lengths.length) this.addLines(line);
    if (member << 1 >= this.links.length) this.links = enlarge(this.links, member << 2);
    const { ends, links } = this;
    const end = (line << 1) + 1;
    const last = ends[end];
    links[member << 1] = -1;
    links[(member << 1) + 1] = last;
    if (last === -1) ends[end - 1] = member;
    else links[last << 1] = member;
    ends[end] = member;
    this.lengths[line] = this.lengths[line] + 1;
  }

  /** Puts a member right behind another one, which is in that line. */
  joinBehind(line: number, member: number, before: number): void {
    if (member << 1 >= this.links.length) this.links = enlarge(this.links, member << 2);
    const { ends, links } = this;
    const behind = links[before << 1];
    links[member << 1] = behind;
    links[(member << 1) + 1] = before;
    links[before << 1] = member;
    if (behind === -1) ends[(line << 1) + 1] = member;
    else links[(behind << 1) + 1] = member;
    this.lengths[line] = this.lengths[line] + 1;
  }

  leave(line: number, member: number): void {
    const { ends, links } = this;
    const behind = links[member << 1];
    const before = links[(member << 1) + 1];
    if (before === -1) ends[line << 1] = behind;
    else links[before << 1] = behind;
    if (behind === -1) ends[(line << 1) + 1] = before;
    else links[(behind << 1) + 1] = before;
    this.lengths[line] = this.lengths[line] - 1;
  }

  /** Removes and returns the member that has waited longest; `NOBODY` if the line is empty. */
  take(line: number): number {
    const first = this.first(line);
    if (first !== -1) this.leave(line, first);
    return first;
  }

  private addLines(line: number): void {
    const before = this.ends.length;
    this.lengths = enlarge(this.lengths, 2 * line);
    this.ends = enlarge(this.ends, line << 2).fill(NOBODY, before);
  }
}

const CAPACITY = 64;
