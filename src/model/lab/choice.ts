import type { RandomStream } from "../../kernel/random.ts";
import type { LabStationPlan } from "../../scenario/lab/lab-scenario.ts";
import { NO_NODE, Ring } from "../base/ring.ts";

/** The stations to choose from, numbered from 0. */
export interface ChoosableStations {
  readonly length: number;
  /** Number of stations that are masked now. */
  readonly masked: number;
  /** Customers there now. */
  presentAt(place: number): number;
  /** Whether it is masked now. */
  isMasked(place: number): boolean;
}

interface ChoiceOptions {
  how: LabStationPlan["choose"];
  among: ChoosableStations;
  stream: RandomStream;
  /** Points of each station on the ring. */
  points?: number | undefined;
  /** Rings with different salts place users independently; default 0. */
  salt?: number;
}

/** Default number of points of each station on a ring. */
export const RING_POINTS = 100;

/** Chooses a station for a request among several equal ones that are not masked. */
export class LabBalancer {
  private readonly how: LabStationPlan["choose"];
  private readonly among: ChoosableStations;
  private readonly stream: RandomStream;
  private readonly ring: Ring | undefined;
  private turns = 0;

  constructor({ how, among, stream, points = RING_POINTS, salt = 0 }: ChoiceOptions) {
    this.how = how;
    this.among = among;
    this.stream = stream;
    this.ring = how === "ring" ? new Ring({ nodes: among.length, virtualNodes: points, salt }) : undefined;
  }

  /** The place chosen for a request of this user; `NO_NODE` when all are masked. */
  pick(user: number): number {
    const { among } = this;
    const { masked } = among;
    if (masked === 0) return this.ring?.lookup(user) ?? this.pickOf(among.length);
    if (masked === among.length) return NO_NODE;
    const excluded = Uint8Array.from({ length: among.length }, (_, place) => (among.isMasked(place) ? 1 : 0));
    if (this.ring !== undefined) return this.ring.lookupExcluding(excluded, user);
    const open = [...excluded.keys()].filter((place) => excluded[place] === 0);
    return open[this.pickOf(open.length, open)];
  }

  /** A number below n; `open` lists the places that these stand for. */
  private pickOf(n: number, open?: readonly number[]): number {
    if (this.how === "inTurn") return this.turns++ % n;
    const first = this.stream.integer(n);
    if (this.how === "random" || n === 1) return first;
    // Any but the first, with equal chance.
    const other = (first + 1 + this.stream.integer(n - 1)) % n;
    const present = (i: number) => this.among.presentAt(open === undefined ? i : open[i]);
    return present(other) < present(first) ? other : first;
  }
}
