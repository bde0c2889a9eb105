/** A time for each path of a group [ms]. */
interface ByPath {
  /** From the callers to each replica. */
  fromCallersMs: readonly number[];
  /** From each replica to each other one. */
  betweenMs: readonly (readonly number[])[];
}

/** One-way times between a group's replicas and its callers, if the legs do not include them [ms]. */
export interface CopyPlaces extends ByPath {
  /** From each replica back to the callers; default: as long as the way there. */
  toCallersMs?: readonly number[];
  /** Until when messages wait for a path that does not work; default: all work. */
  held?: ByPath;
}

/** What the network adds to each leg, by replica: for callers that contact the replicas directly, or through a primary. */
export class ReplicaDelays {
  readonly directMs: Float64Array;
  readonly directBackMs: Float64Array;
  /** The earliest time at which a message leaves [ms]. */
  readonly blockedUntilMs: Float64Array;
  private readonly throughMs: readonly Float64Array[];
  private readonly roundTripsMs: readonly Float64Array[];
  private readonly blockedThroughUntilMs: readonly Float64Array[];

  /** @param places undefined: the legs include the delays */
  constructor(copies: number, places?: CopyPlaces) {
    this.directMs = Float64Array.from(places?.fromCallersMs ?? new Float64Array(copies));
    this.blockedUntilMs = Float64Array.from(places?.held?.fromCallersMs ?? new Float64Array(copies));
    this.throughMs = Array.from({ length: copies }, (_, primary) =>
      this.directMs.map((_, copy) => this.directMs[primary] + (places?.betweenMs[primary]?.[copy] ?? 0)),
    );
    this.directBackMs = Float64Array.from(places?.toCallersMs ?? this.directMs);
    this.roundTripsMs = this.throughMs.map((thereMs, primary) =>
      thereMs.map(
        (ms, copy) => ms + (this.directBackMs[primary] + (places?.betweenMs[copy]?.[primary] ?? 0)),
      ),
    );
    this.blockedThroughUntilMs = Array.from({ length: copies }, (_, primary) =>
      this.blockedUntilMs.map((_, copy) =>
        Math.max(this.blockedUntilMs[primary], places?.held?.betweenMs[primary]?.[copy] ?? 0),
      ),
    );
  }

  /** By replica: delay of messages that a primary forwards. */
  through(primary: number): Float64Array {
    return this.throughMs[primary];
  }

  /** By replica: delay of such a message and of its response. */
  roundTripThrough(primary: number): Float64Array {
    return this.roundTripsMs[primary];
  }

  /** By replica: the earliest time at which a primary forwards a message [ms]. */
  blockedUntilThrough(primary: number): Float64Array {
    return this.blockedThroughUntilMs[primary];
  }
}
