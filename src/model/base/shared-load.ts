/**
 * The load of similar parts, such as the sets of a campus, counted in requests, and its distribution among them.
 *
 * At scale 1/k a simulated request represents k real ones, which go to different parts: each similar part gets its share of them.
 * So the load of each part is computed from the requests of all, and varies as little as at a finer scale. A faulty part is
 * separated and has only its own requests, so that its load does not affect other parts.
 */
export class SharedLoad {
  /** By part: its current share of the common load; 0 for a separated part. */
  private readonly shares: Float64Array;
  private total = 0;
  /** By part: the total up to which it has taken its share, and the load left from earlier shares. */
  private readonly taken: Float64Array;
  private readonly owed: Float64Array;

  constructor(parts: number) {
    this.shares = new Float64Array(parts);
    this.taken = new Float64Array(parts);
    this.owed = new Float64Array(parts);
  }

  /** Distributes the load from now on in proportion to these weights. Weight 0 separates a part. */
  deal(weights: ArrayLike<number>): void {
    let sum = 0;
    for (let part = 0; part < weights.length; part++) sum += weights[part];
    for (let part = 0; part < weights.length; part++) {
      this.owed[part] = this.due(part);
      this.shares[part] = sum > 0 ? weights[part] / sum : 0;
    }
  }

  /** A part's view of the common load. */
  placeOf(part: number): PlaceInLoad {
    return new PlaceInLoad(this, part);
  }

  isApart(part: number): boolean {
    return this.shares[part] === 0;
  }

  /** Adds requests that arrive at a part. Returns the number of requests that it is charged now. */
  come(part: number, requests: number): number {
    if (this.isApart(part)) return requests + this.due(part);
    this.total += requests;
    return this.due(part);
  }

  /** Returns, and marks as charged, the part's remaining share of the common load. */
  due(part: number): number {
    const due = this.owed[part] + (this.total - this.taken[part]) * this.shares[part];
    this.owed[part] = 0;
    this.taken[part] = this.total;
    return due;
  }
}

/** A part's view of the common load. */
export class PlaceInLoad {
  private readonly load: SharedLoad;
  private readonly part: number;

  constructor(load: SharedLoad, part: number) {
    this.load = load;
    this.part = part;
  }

  get isApart(): boolean {
    return this.load.isApart(this.part);
  }

  /** Adds requests that arrive at the part. Returns the number of requests that it is charged now. */
  come(requests: number): number {
    return this.load.come(this.part, requests);
  }

  /** Returns, and marks as charged, the remaining share of the common load. */
  due(): number {
    return this.load.due(this.part);
  }
}
