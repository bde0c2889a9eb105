import type { QuasiRandomDraws } from "../../kernel/even-draws.ts";
import { remember } from "../../scenario/remember.ts";

interface RingParams {
  nodes: number;
  /** Points of each node on the ring. */
  virtualNodes: number;
  /** Distinguishes rings with the same number of nodes; default 0. */
  salt?: number;
}

export const NO_NODE = -1;

interface Arcs {
  ends: Float64Array;
  points: Int32Array;
}

/**
 * A consistent-hash ring (Karger et al. 1997) of 32-bit points: a key belongs to the node of the first point at or after its
 * hash.
 *
 * Each node's share is Beta(V, (N-1)V), with a coefficient of variation of sqrt((N-1) / (NV+1)). A new node takes 1/(N+1) of the
 * keys, and no key moves between other nodes. A table over the hash's first bits makes a lookup O(1). Not modelled: nodes of
 * different weight.
 */
export class Ring {
  readonly nodes: number;
  /** Hashes of the points, ascending, and the node of each. */
  private readonly points: Uint32Array;
  private readonly owners: Int32Array;
  /** First point at or after the start of each bucket of hashes. */
  private readonly firstPoint: Int32Array;
  private readonly shift: number;
  private readonly keySalt: number;
  private arcs: Arcs | undefined;

  constructor(params: RingParams) {
    const { nodes, virtualNodes, salt = 0 } = params;
    if (!(Number.isInteger(nodes) && nodes >= 0 && Number.isInteger(virtualNodes) && virtualNodes >= 1)) {
      throw new RangeError(`a ring of ${nodes} nodes with ${virtualNodes} points each is not possible`);
    }
    this.nodes = nodes;
    // Keys and points need different hashes, or key i would lie on point i.
    this.keySalt = mixBits(salt ^ 0x9e3779b9);
    // Without nodes there is one point, which belongs to `NO_NODE`.
    const count = Math.max(1, nodes * virtualNodes);
    // Point and node are packed into one number for sorting. At equal points the lower node comes first.
    const packed = new Float64Array(count).fill(NO_NODE);
    for (let i = 0; i < nodes * virtualNodes; i++) {
      const node = Math.floor(i / virtualNodes);
      const point = mixBits(mixBits(node + mixBits(salt)) + (i % virtualNodes));
      packed[i] = point * 2 ** 20 + node;
    }
    packed.sort();
    this.points = Uint32Array.from(packed, (both) => Math.floor(both / 2 ** 20));
    this.owners = Int32Array.from(packed, (both) => both % 2 ** 20);
    const bits = Math.ceil(Math.log2(count)) + 1;
    this.shift = 32 - bits;
    this.firstPoint = new Int32Array(2 ** bits);
    let point = 0;
    for (let bucket = 0; bucket < this.firstPoint.length; bucket++) {
      while (point < count && this.points[point] < bucket * 2 ** this.shift) point++;
      this.firstPoint[bucket] = point;
    }
  }

  /** The node of a key (an int32); `NO_NODE` if the ring is empty. */
  lookup(key: number): number {
    return this.owners[this.pointOf(key)];
  }

  /** The first node from the key's point on that is not masked (excluded[node] is 0), or `NO_NODE`. */
  lookupExcluding(excluded: Uint8Array, key: number): number {
    let point = this.pointOf(key);
    for (let tried = this.owners.length; tried > 0; tried--) {
      const node = this.owners[point];
      if (excluded[node] === 0) return node;
      if (++point === this.owners.length) point = 0;
    }
    return NO_NODE;
  }

  /**
   * Returns the key at a share of all keys, 0 to less than 1, with the arcs of each node laid end to end. Evenly spread shares
   * therefore reach every node evenly.
   */
  keyAt(share: number): number {
    this.arcs ??= this.layOut();
    const { ends, points } = this.arcs;
    const at = share * 2 ** 32;
    let low = 0;
    let high = ends.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ends[middle] > at) high = middle;
      else low = middle + 1;
    }
    // An arc ends with its point.
    const beforePoint = Math.ceil(ends[low] - at) - 1;
    return (unmix(this.points[points[low]] - beforePoint) - this.keySalt) | 0;
  }

  /** For each point: where its arc ends when the arcs are laid end to end, node by node, and the point itself. */
  private layOut(): Arcs {
    const { owners } = this;
    const points = Int32Array.from(owners, (_, i) => i).sort((a, b) => owners[a] - owners[b] || a - b);
    let end = 0;
    return { points, ends: Float64Array.from(points, (point) => (end += this.arcBefore(point))) };
  }

  /** Number of hashes between the previous point, exclusive, and this point. */
  private arcBefore(point: number): number {
    const { points } = this;
    const before = point === 0 ? points[points.length - 1] - 2 ** 32 : points[point - 1];
    return points[point] - before;
  }

  /** Share of all keys that belongs to each node, 0..1. */
  shares(): Float64Array {
    const shares = new Float64Array(this.nodes);
    this.owners.forEach((owner, point) => {
      shares[owner] += this.arcBefore(point) / 2 ** 32;
    });
    return shares;
  }

  /** Share of all keys that belong to nodes from this one on, 0..1. */
  shareFrom(node: number): number {
    let hashes = 0;
    this.owners.forEach((owner, point) => {
      if (owner >= node) hashes += this.arcBefore(point);
    });
    return hashes / 2 ** 32;
  }

  private pointOf(key: number): number {
    const hash = mixBits(key + this.keySalt);
    let point = this.firstPoint[hash >>> this.shift];
    while (point < this.points.length && this.points[point] < hash) point++;
    return point === this.points.length ? 0 : point;
  }
}

const rings = remember<Ring>(16);

/** Returns a ring, reusing an existing one: all regions and all runs of a search often need equal rings. */
export function ringOf(nodes: number, virtualNodes: number): Ring {
  return rings(`${nodes} ${virtualNodes}`, () => new Ring({ nodes, virtualNodes }));
}

/** Pseudo-random position of a key (an int32), 0 to less than 1, independent of its place on any ring. */
export function shareOfKey(key: number): number {
  return mixBits(mixBits(key) ^ 0x5bd1e995) / 2 ** 32;
}

/** The finaliser of MurmurHash3: a bijection of 32 bits in which each bit changes half of the others. */
function mixBits(key: number): number {
  let h = key | 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/** The inverse of `mixBits`, which undoes its steps in reverse order. */
function unmix(hash: number): number {
  let h = hash | 0;
  h = Math.imul(h ^ (h >>> 16), 0x7ed1b41d);
  h = Math.imul(h ^ (h >>> 13) ^ (h >>> 26), 0xa5cb9243);
  return h ^ (h >>> 16);
}

/**
 * Ring keys of new orders. At scale 1/k a simulated user represents k users all over the ring, so orders are distributed evenly
 * over the sets, by each set's share.
 */
export class OrderKeys {
  private readonly ring: () => Ring;
  private readonly draws: QuasiRandomDraws | undefined;

  /** @param draws distribute the orders; undefined at 1/1: each order uses its user's own place */
  constructor(ring: () => Ring, draws: QuasiRandomDraws | undefined) {
    this.ring = ring;
    this.draws = draws;
  }

  /** The ring key for an order of this user. */
  next(user: number): number {
    return this.draws === undefined ? user : this.ring().keyAt(this.draws.next());
  }
}
