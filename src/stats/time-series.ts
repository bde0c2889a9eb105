/** `WindowedCounts` as plain data. */
export interface CountedWindows {
  columns: number;
  windowMs: number;
  horizonMs: number;
  /** Number of the first window that has a row. */
  first: number;
  /** Row by row. */
  values: Float64Array;
  beyond: Float64Array;
}

/**
 * Counts in windows of simulated time: columns x windows. `add` may address any window, past or future, so
 * that a request can be counted in the window of its first attempt when its outcome is known.
 *
 * As a difference array it also follows a level: +1 where something begins, -1 where it ends, `cumulative`.
 */
export class WindowedCounts {
  readonly columns: number;
  readonly windowMs: number;
  readonly horizonMs: number;
  /** Counts at or after the horizon, by column, so that totals are complete. */
  readonly beyond: Float64Array;
  /** A row for each window from `first` on, so that a run of the gala's last minutes needs no rows for the hours before. */
  private values: Float64Array;
  /** Number of the first window that has a row, and when it begins [ms]. */
  private first = 0;
  private firstMs = 0;
  private used = 0;
  /** End of the last window that has a row [ms]. */
  private usedMs = 0;
  private readonly windowsMax: number;

  /**
   * @param columns number of columns, one for each kind of count
   * @param windowMs width of a window [ms]
   * @param horizonMs end of the last window [ms], rounded up to a whole window. Later counts go to `beyond`
   */
  constructor(columns: number, windowMs: number, horizonMs: number = Number.POSITIVE_INFINITY) {
    this.columns = columns;
    this.windowMs = windowMs;
    this.horizonMs = horizonMs;
    if (!(this.windowMs > 0)) throw new RangeError(`windows of ${this.windowMs} ms`);
    this.windowsMax = Math.ceil(this.horizonMs / this.windowMs);
    this.beyond = new Float64Array(this.columns);
    this.values = new Float64Array(this.columns * Math.min(64, this.windowsMax));
  }

  /** The present counts as plain data. They share the memory of this object, as does an object created from them with `of`. */
  get plain(): CountedWindows {
    const { columns, windowMs, horizonMs, first, beyond } = this;
    return {
      columns,
      windowMs,
      horizonMs,
      first,
      beyond,
      values: this.values.subarray(0, (this.used - first) * columns),
    };
  }

  static of({ columns, windowMs, horizonMs, first, values, beyond }: CountedWindows): WindowedCounts {
    const counts = new WindowedCounts(columns, windowMs, horizonMs);
    counts.values = values;
    counts.begin(first);
    counts.used = first + values.length / columns;
    counts.usedMs = counts.used * windowMs;
    counts.beyond.set(beyond);
    return counts;
  }

  /** Number of windows up to the last window with a count. */
  get windows(): number {
    return this.used;
  }

  /** Counts n in the column, in the window of timeMs >= 0. */
  add(column: number, timeMs: number, n = 1): void {
    const window = (timeMs / this.windowMs) | 0;
    if (timeMs >= this.firstMs && timeMs < this.usedMs && window < this.used) {
      const index = (window - this.first) * this.columns + column;
      this.values[index] = this.values[index] + n;
    } else this.addAnywhere(column, timeMs, n);
  }

  /** Counts one in the column and one in the next, in the window of timeMs >= 0. */
  addTwo(column: number, timeMs: number): void {
    const window = (timeMs / this.windowMs) | 0;
    if (timeMs >= this.firstMs && timeMs < this.usedMs && window < this.used) {
      const index = (window - this.first) * this.columns + column;
      this.values[index] = this.values[index] + 1;
      this.values[index + 1] = this.values[index + 1] + 1;
    } else {
      this.addAnywhere(column, timeMs, 1);
      this.addAnywhere(column + 1, timeMs, 1);
    }
  }

  /** Counts one for each of the first n: in column `columns[i]` + `offset`, in the window of timesMs[i] >= 0. */
  addAll(columns: Int32Array, offset: number, timesMs: Float64Array, n: number): void {
    const { windowMs } = this;
    // Most counts are in the same window as the one before, so the row is computed only when the window changes.
    let row = 0;
    let fromMs = 0;
    let toMs = 0;
    for (let i = 0; i < n; i++) {
      const timeMs = timesMs[i];
      const column = columns[i] + offset;
      if (!(timeMs >= fromMs && timeMs < toMs)) {
        const window = Math.floor(timeMs / windowMs);
        if (!this.reach(window, timeMs)) {
          this.beyond[column] = this.beyond[column] + 1;
          continue;
        }
        row = (window - this.first) * this.columns;
        fromMs = window * windowMs;
        toMs = fromMs + windowMs;
      }
      this.values[row + column] = this.values[row + column] + 1;
    }
  }

  /** The count of a column in a window. */
  at(column: number, window: number): number {
    const row = window - this.first;
    return row >= 0 && window < this.used ? this.values[row * this.columns + column] : 0;
  }

  /** The column over windows 0 to `windows` - 1, `beyond` left out. */
  column(column: number): Float64Array {
    return Float64Array.from({ length: this.used }, (_, window) => this.at(column, window));
  }

  /** The total of a column, `beyond` included. */
  total(column: number): number {
    let sum = 0;
    for (let window = this.first; window < this.used; window++) sum += this.at(column, window);
    return sum + this.beyond[column];
  }

  /** Adds the counts of another object with the same columns and windows. */
  merge(other: WindowedCounts): void {
    if (other.columns !== this.columns || other.windowMs !== this.windowMs) {
      throw new RangeError("only counts of the same shape can be merged");
    }
    for (let window = other.first; window < other.used; window++) {
      this.reach(window, window * this.windowMs);
      const row = (window - this.first) * this.columns;
      for (let c = 0; c < this.columns; c++)
        this.values[row + c] = this.values[row + c] + other.at(c, window);
    }
    for (let c = 0; c < this.columns; c++) {
      this.beyond[c] = this.beyond[c] + other.beyond[c];
    }
  }

  private addAnywhere(column: number, timeMs: number, n: number): void {
    const window = Math.floor(timeMs / this.windowMs);
    if (this.reach(window, timeMs)) {
      const index = (window - this.first) * this.columns + column;
      this.values[index] = this.values[index] + n;
    } else this.beyond[column] = this.beyond[column] + n;
  }

  /** Makes sure that the window has a row; false when it lies beyond the horizon. */
  private reach(window: number, timeMs: number): boolean {
    if (!(timeMs >= 0)) throw new RangeError(`no window holds ${timeMs} ms`);
    if (window >= this.windowsMax) return false;
    if (this.used === 0) this.begin(window);
    else if (window < this.first) this.makeRoomBefore(window);
    if (window < this.used) return true;
    const needed = (window + 1 - this.first) * this.columns;
    if (needed > this.values.length) {
      const values = new Float64Array(Math.max(needed, this.values.length * 2));
      values.set(this.values);
      this.values = values;
    }
    this.used = window + 1;
    this.usedMs = this.used * this.windowMs;
    return true;
  }

  /** Sets the first window that has a row. */
  private begin(window: number): void {
    this.first = window;
    this.firstMs = window * this.windowMs;
  }

  /** Adds rows for earlier windows, at least doubling their number, so that counting backwards seldom moves existing rows. */
  private makeRoomBefore(window: number): void {
    const rows = this.used - this.first;
    const before = this.first;
    this.begin(Math.max(0, Math.min(window, before - rows)));
    const values = new Float64Array((this.used - this.first) * this.columns);
    values.set(this.values.subarray(0, rows * this.columns), (before - this.first) * this.columns);
    this.values = values;
  }
}
