import { percentText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import type { Sentence } from "../../result/text/message.ts";
import type { Markup } from "../markup.ts";

/** A value for each window from `fromMs` on; null without a sample. */
export interface WindowValues {
  readonly fromMs: number;
  readonly windowMs: number;
  readonly values: readonly (number | null)[];
}

export type Unit = "count" | "rate" | "share" | "ms";

/** How a curve is drawn. Cells fill the height of their row, and show a value only by their shade. */
export interface Look {
  readonly mark: "area" | "line" | "cells";
  /** The colour from each value on, in ascending order. Values below the first one are not drawn. */
  readonly shades: readonly (readonly [from: number, colour: string])[];
}

/** A quantity over time. Without a look, it appears only under the pointer. */
export interface Curve extends WindowValues {
  readonly name: string;
  readonly unit: Unit;
  readonly look?: Look | undefined;
  /** Whether it is drawn only where work was late or lost. */
  readonly isProblem?: boolean;
}

/** One kind of request or one part over time, with its figures of the whole run. */
export interface Row {
  readonly name: string;
  /** The name under the pointer and for screen readers. Default: `name`. */
  readonly fullName?: string;
  /** The heading of this row and of the rows that follow it. */
  readonly family?: string | undefined;
  /** The value at the top of the row. A row of cells has none. */
  readonly max?: number;
  /** Later curves cover earlier ones. */
  readonly curves: readonly Curve[];
  readonly peak?: Peak | undefined;
  readonly outages?: readonly Outage[];
  /** One for each head of the group. */
  readonly figures: readonly Sentence[];
  /** In a comparison, the figures of the run before the change. */
  readonly figuresBefore?: readonly Sentence[] | undefined;
  /** Whether a row of cells stands out among those of its family. */
  readonly isStrong?: boolean;
}

/** A period in which a part was broken or out of use. */
export interface Outage extends Span {
  readonly text: string;
  /** The number of its fault on the time axis. */
  readonly number?: number | undefined;
}

/** The highest value of a row. Its label gives the row a scale. */
export interface Peak extends Span {
  readonly curve: Curve;
  readonly value: number;
  /** A word before the value: "p99". */
  readonly prefix?: string;
  readonly isLoss?: boolean;
}

/** Rows of one quantity. */
export interface RowGroup {
  readonly about: Markup | string;
  readonly keys: readonly Key[];
  readonly heads: readonly string[];
  /** The head whose figures matter most. */
  readonly mainHead?: string;
  readonly rows: readonly Row[];
}

/** An entry of a legend. */
export interface Key {
  readonly text: string;
  readonly colour: string;
  readonly isLine?: boolean;
}

/** A section of the report with rows on the time axis. */
export interface Panel {
  readonly id: string;
  readonly title: string;
  readonly groups: readonly RowGroup[];
  /** Follows the rows. */
  readonly notes?: Markup | null;
}

/** Two digits, unless a share would be rounded to all. */
export const twoDigitPercentText = (share: number): string => percentText(share, share > 0.99 ? 3 : 2);

export const area = (colour: string): Look => ({ mark: "area", shades: [[Number.MIN_VALUE, colour]] });

export const line = (colour: string): Look => ({ mark: "line", shades: [[0, colour]] });
