import type { PageTable } from "../table-markup.ts";
import type { Frame, Ink } from "./tokens.ts";

/** A vega-lite specification as plain data. */
export type Spec = Readonly<Record<string, unknown>>;

/** One entry of a legend. */
export interface Key {
  readonly name: string;
  readonly ink: Ink;
}

/** Title of the value axis, and how far above the plot it is. */
export interface AxisTitle {
  readonly text: string;
  readonly abovePx: number;
}

/** A chart with axes, for sweeps, labs and capacities. */
export interface Drawing {
  /** The chart's news in a sentence, made from the figures. */
  readonly lead: string;
  /** One specification for wide screens (`desk`) and phones: widths and ticks are signals. */
  readonly spec: (desk: Frame) => Spec;
  /** Ticks of the horizontal axis, the signal `ticks` in the spec. */
  readonly ticks: (frame: Frame) => readonly number[];
  readonly axisTitle?: AxisTitle;
  /** Changes the size of the plot, if the number of rows decides the height. */
  readonly frame?: (frame: Frame) => Frame;
  readonly keys: readonly Key[];
  readonly table: PageTable;
}
