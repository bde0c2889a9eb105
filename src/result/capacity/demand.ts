import { z } from "zod";

const rate = z.number().nonnegative();
const span = { fromMs: z.number(), toMs: z.number() };

/** The highest rate of requests in each of many equal parts of a period [1/s]. */
const curve = z.strictObject({ ...span, perSecond: z.array(rate) });

/** The traffic of a scenario over time. It follows from the file, without a run. */
export const demandSchema = z.strictObject({
  /** The scenario's start, from which all times count: "2015-02-18T20:00:00". */
  start: z.string(),
  whole: curve,
  /** The largest spike, if it is too short to be seen in the whole. */
  rush: curve.optional(),
  /** The period that runs cover, and its highest rate. */
  simulated: z.strictObject({ ...span, peakPerSecond: rate }),
});

export type Demand = z.infer<typeof demandSchema>;
export type DemandCurve = z.infer<typeof curve>;

export const peakOf = ({ whole }: Demand): number => Math.max(...whole.perSecond);

/** Whether the traffic after the simulated period is still as high as at any time in it. */
export function endsDuringPeak({ whole: { fromMs, toMs, perSecond }, simulated }: Demand): boolean {
  const next = Math.ceil((perSecond.length * (simulated.toMs - fromMs)) / (toMs - fromMs));
  return (perSecond[next] ?? 0) >= simulated.peakPerSecond;
}
