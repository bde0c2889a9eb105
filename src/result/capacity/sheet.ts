import { z } from "zod";

const amount = z.number().nonnegative();

/** A resource of a component, in the region, set or shard where it is busiest. */
export const sheetRowSchema = z.strictObject({
  /** Its names in reports: "primary of pg", "cores". */
  component: z.string(),
  resource: z.string(),
  /** Empty if the component has only one place. */
  place: z.string(),
  /** Of `needs`, `has` and `measured`. A rate is per second, and a bandwidth in bit/s. */
  unit: z.enum(["count", "rate", "bandwidth"]),
  /** The amount in use at the peak. */
  needs: amount,
  has: amount,
  /** Set if it has that amount only at the maximum of its autoscaler, or after an action. */
  isAtMaximum: z.literal(true).optional(),
  utilisation: amount,
  /** The utilisation once all degradation rules have acted, if that is lower. */
  degraded: amount.optional(),
  /** The utilisation without the data centre that it can least spare; null if it is down then. Absent with a single data centre. */
  afterLoss: amount.nullable().optional(),
  /** The multiple of today's traffic at which it is saturated; null if its demand does not grow with the traffic. */
  fullAt: amount.nullable(),
  /** What `needs` was in a run, apart from faults. Absent without a run, and if the resource was saturated in it. */
  measured: amount.optional(),
});

/** The sizing sheet. It is arithmetic on mean rates and times, without retries, bursts and faults, and gives no verdict. */
export const sheetSchema = z.strictObject({
  /** Its traffic: as a factor on today's, and in the busiest second. */
  growth: amount,
  perSecond: amount,
  /** Set if closed clients or a limited stock may keep the demand far lower. */
  isUpperBound: z.literal(true).optional(),
  /** Set if sets go down with their data centre. `afterLoss` is then about the other sets. */
  losesSets: z.literal(true).optional(),
  /** The busiest first. */
  rows: z.array(sheetRowSchema),
});

export type Sheet = z.infer<typeof sheetSchema>;
export type SheetRow = z.infer<typeof sheetRowSchema>;

/** The places of a resource that share a row of the sheet have the same name. */
export const rowNameOf = ({ component, resource }: Pick<SheetRow, "component" | "resource">): string =>
  `${component}, ${resource}`;
