import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { FormattedNumber, Sentence } from "../../result/text/message.ts";

/** What a colour means, in the order in which areas are stacked. */
export const TONES = ["context", "served", "degraded", "late", "lost", "waiting"] as const;
export type Tone = (typeof TONES)[number];

/** The stacked values of a period. */
export type Column = Span & { readonly [tone in Tone]?: number };

export interface Gap extends Span {
  /** The values between which the failed parts are drawn. Default: the whole height of the lane. */
  readonly between?: readonly [low: number, high: number];
}

/** Words about a period of a lane. */
export interface Label extends Span {
  /** The first text that has room is shown. */
  readonly texts: readonly Sentence[];
  /** The area that the label names. The label stands in this area if it fits, otherwise next to it. */
  readonly tone?: Tone;
  /** Its best place in the period. Default: the middle. */
  readonly prefers?: "start" | "end";
}

/** A chart of one quantity over time. It has labels instead of a legend and a value axis. */
export interface Lane {
  readonly columns: readonly Column[];
  /** The height of `max`. */
  readonly heightPx: number;
  /** Default: the highest column. */
  readonly max?: number;
  /** Bars have no space for labels above them, and no base line. */
  readonly isBar?: boolean;
  /** Whether a line runs along the tops of the columns. */
  readonly hasLine?: boolean;
  /** Periods in which the part had failed, and the system had not yet reacted. */
  readonly gaps?: readonly Gap[];
  /** Periods in which the part was out of use. */
  readonly outages?: readonly Span[];
  /** Dashed lines at values, which give the lane its scale. */
  readonly levels?: readonly ({ readonly value: number } & Pick<Label, "texts">)[];
  /** Moments that a label names. Each has a vertical line. */
  readonly momentsMs?: readonly number[];
  readonly labels: readonly Label[];
  /** The faults that are marked in this lane. */
  readonly faults?: readonly FaultGroup[];
}

/** A figure and the words that follow it. */
export interface Fact {
  readonly value: FormattedNumber | string;
  readonly tone: Tone;
  readonly what: Sentence;
  /** Whether the value is a number of errors. A strip shows the same number of errors only once. */
  readonly isErrorCount?: boolean;
  /** The faults whose impact it is. */
  readonly faults?: readonly FaultGroup[];
}

/** One mechanism of the system over time: a name, a chart, one large figure, and the impact. */
export interface Strip {
  readonly kind:
    | "traffic"
    | "beside"
    | "carriers"
    | "routes"
    | "masking"
    | "failover"
    | "breaker"
    | "lag"
    | "scaling"
    | "latency"
    | "goal";
  readonly title: string;
  /** What the chart shows. */
  readonly about: Sentence;
  readonly lanes: readonly Lane[];
  readonly figure: Fact;
  readonly facts: readonly Fact[];
}

/** A strip that a run has only if something happened. Its span reaches from the first event to the last one that must be visible. */
export type EventStrip = Strip & Span;

/** Finds the strips of one kind in the events of a run. */
export type StripSource = (result: Result, faults: readonly FaultGroup[]) => EventStrip[];

export const faultsIn = ({ lanes }: Strip): FaultGroup[] => lanes.flatMap(({ faults = [] }) => faults);
