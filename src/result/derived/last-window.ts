import type { Result } from "../result.ts";

/** Index of the window of `series.parts` that contains a time. */
export const partWindowAt = ({ series }: Pick<Result, "series">, ms: number): number =>
  Math.floor((ms - series.fromMs) / series.partWindowMs);

/** Index of the last window of `series.parts` that lies wholly before the end of the traffic. */
export const lastPartWindow = ({ series, clock }: Pick<Result, "series" | "clock">): number =>
  partWindowAt({ series }, clock.toMs) - 1;
