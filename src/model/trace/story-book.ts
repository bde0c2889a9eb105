import type { RegionIndex, RequestSlot, StepNumber } from "../base/numbers.ts";
import type { Ending, RequestTrace, TraceFilter } from "./story.ts";

/** An unfinished story. */
export interface Draft extends Omit<RequestTrace, "ending"> {
  ending: Ending | undefined;
  /** Time up to which the story is recorded [ms]. */
  atMs: number;
  /** Number of credits that are still missing. */
  owed: number;
  /** When its last call to a set left the access layer [ms]. */
  calledMs: number;
  /** One-way time of a message in the access network without losses [ms]. */
  airMs: number;
}

/** The story of the request that made the call with this tag; undefined if the request is not traced. */
export type DraftOf = (region: RegionIndex, slot: RequestSlot, tag: number) => Draft | undefined;

/**
 * Unfinished stories, and the requested number of finished ones, in the order in which the requests became known. Once
 * there are enough, only earlier requests are still traced.
 */
export class TraceRecorder {
  /** Traced requests that have ended, by how they ended. */
  readonly ended: Record<Ending, number> = { full: 0, degraded: 0, refused: 0, failed: 0 };
  private readonly wanted: TraceFilter;
  /** Unfinished stories, with their position in the order in which they became known. */
  private readonly live = new Map<Draft, number>();
  private begun = 0;
  /** Sorted by position. */
  private readonly found: { story: RequestTrace; place: number }[] = [];

  constructor(wanted: TraceFilter) {
    this.wanted = wanted;
  }

  /** Whether a request of this step that leaves its client at beganMs may be one of the requested stories. */
  follows(step: StepNumber, beganMs: number): boolean {
    return (
      step === this.wanted.step && beganMs >= this.wanted.fromMs && this.found.length < this.wanted.count
    );
  }

  begin(draft: Draft): Draft {
    this.live.set(draft, this.begun++);
    return draft;
  }

  /** Finishes a story if its request has ended and no credit is missing. */
  close(draft: Draft): void {
    const place = this.live.get(draft);
    const { ending } = draft;
    if (ending === undefined || draft.owed > 0 || place === undefined) return;
    this.live.delete(draft);
    this.ended[ending]++;
    const story = finished(draft, ending);
    if (!this.wanted.accepts(story)) return;
    const before = this.found.findLastIndex((other) => other.place < place);
    this.found.splice(before + 1, 0, { story, place });
    if (this.found.length > this.wanted.count) this.found.pop();
  }

  /** Finishes all ended stories at the end of the simulation, even if credits are missing. */
  closeAll(): void {
    for (const draft of [...this.live.keys()]) {
      draft.owed = 0;
      this.close(draft);
    }
  }

  /** Whether no unfinished story could replace one of the finished ones. */
  get isFull(): boolean {
    const last = this.found[this.wanted.count - 1];
    if (last === undefined) return false;
    for (const place of this.live.values()) if (place < last.place) return false;
    return true;
  }

  /** The requested stories, in the order in which the requests began. */
  get stories(): RequestTrace[] {
    return this.found.map(({ story }) => story).sort((story, other) => story.beganMs - other.beganMs);
  }
}

function finished(draft: Draft, ending: Ending): RequestTrace {
  const { step, region, carrier, access, order, sets, beganMs, endedMs, attempts, because, hops } = draft;
  return { step, region, carrier, access, order, sets, beganMs, endedMs, attempts, ending, because, hops };
}

/** Records an event that takes no time. */
export function addTraceEvent(draft: Draft, atMs: number, where: string, what: string): void {
  draft.hops.push({ fromMs: atMs, toMs: atMs, where, what });
  draft.atMs = Math.max(draft.atMs, atMs);
}

/**
 * Records a period from the story's current time until untilMs. If later events are already recorded, it begins and
 * ends at untilMs.
 */
export function addTraceSpan(draft: Draft, untilMs: number, where: string, what: string): void {
  draft.hops.push({ fromMs: Math.min(draft.atMs, untilMs), toMs: untilMs, where, what });
  draft.atMs = Math.max(draft.atMs, untilMs);
}

/** A time as text: "0.17 ms", "12.3 ms", "1.250 s". */
export function msText(ms: number): string {
  if (ms >= 1000) return `${(ms / 1000).toFixed(3)} s`;
  return `${ms.toFixed(ms >= 10 ? 1 : 2)} ms`;
}

/** The request for which a region's edge works now. All recorded work of its parts belongs to that request. */
export class Turn {
  draft: Draft | undefined;
  /** Time in the uplink [ms]. The access server's answer is delayed by it. */
  uplinkMs = 0;

  /** Runs a function as work for a request, or for an untraced request. */
  of<Answer>(draft: Draft | undefined, go: () => Answer): Answer {
    const before = this.draft;
    this.draft = draft;
    const answer = go();
    this.draft = before;
    return answer;
  }
}
