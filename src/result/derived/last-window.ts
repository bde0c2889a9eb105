import type { Result } from "../result.ts";

/** Index of the last window of `series.parts` that lies wholly before the end of the traffic. */
export const lastPartWindow = ({ series, clock }: Pick<Result, "series" | "clock">): number =>
  Math.floor((clock.toMs - series.fromMs) / series.partWindowMs) - 1;
