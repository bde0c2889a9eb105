import { z } from "zod";
import { needSchema } from "../parts/need.ts";
import { billSchema } from "../schema/bill.ts";
import { componentLoadSchema } from "./component-load.ts";
import { budgetValuesSchema } from "./curve.ts";
import { demandSchema } from "./demand.ts";
import { orderItemSchema } from "./order.ts";

const positive = z.number().positive();
const share = z.number().nonnegative();

/** A value of `traffic.load`, and the number of requests that begin in its busiest second. */
const spike = z.strictObject({ load: positive, perSecond: positive });

/** How certain the load is at which a part is full: confirmed by a check, seen in a run, or estimated from the utilisation. */
const certainty = z.enum(["proven", "seen", "estimated"]);

/** A kind of part, or a single part with its own name. */
const part = z.strictObject({
  /** Its name in reports: "access servers", "payment provider". */
  name: z.string(),
  /** The load at which the first part of this kind is full; null if it had hardly any load, or if the search did not vary the load. */
  full: z
    .strictObject({
      load: positive,
      how: certainty,
      /** Its utilisation at the nearest tested load. It may be below 1, because a goal may break before a part is full. */
      busy: share,
      /** Whether that utilisation includes the times of faults. Only the first part of a scenario with faults has it. */
      when: z.enum(["fault", "calm"]).optional(),
    })
    .nullable(),
  /** The size that can be increased; null if the scenario has no number for it. */
  size: z
    .strictObject({
      key: z.string(),
      /** A noun that fits after "2 more" or "twice the". */
      what: z.string(),
      /** `what` for a single unit. */
      one: z.string(),
      count: positive,
      isCounted: z.boolean(),
      /** The contents of each unit, if the name does not say it: "a database with 12 logic servers". */
      holds: z.string().optional(),
      /** The cost of one more; null without a price. */
      each: share.nullable(),
      /** The largest useful number, and why: with more, callers would open more connections than a service takes, or consumers would lack partitions. Absent without such a limit. */
      most: z.strictObject({ count: positive, why: z.string() }).optional(),
    })
    .nullable(),
});

/** A component behind a missed budget, by its name in `parts`, and its utilisation during the miss. */
const bottleneck = z.strictObject({ part: z.string(), region: z.string().optional(), busy: share });

/** The system that a search examined: its load, parts and prices. */
export const systemSchema = z.strictObject({
  /** The scenario's own traffic. */
  own: spike,
  /** That traffic over time, if the search varied the load of an architecture. */
  demand: demandSchema.optional(),
  /** The planned traffic, if the command names one. */
  plan: spike.nullable(),
  /** If the search varied a count instead of the load: the number in the scenario, and the cost of one more. */
  varied: z.strictObject({ today: positive, each: share.nullable() }).optional(),
  /** The cost of the scenario's layout. */
  bill: billSchema.nullable(),
  /** The goals in words, by the ids of their budgets. */
  goals: z.record(z.string(), z.string()),
  /** Assumptions of the answer about sizes that the scenario does not set. */
  needs: z.array(needSchema),
  /** Parts whose load the scenario does not limit, with the limits that it could have: "cores", "threads". Absent without any. */
  unlimited: z.array(z.strictObject({ name: z.string(), limits: z.array(z.string()) })).optional(),
  /** An impact that the met goals hide, as a clause that fits after "but". */
  caveat: z.string().optional(),
  /** Why the input may have been misread, so that no load passes. */
  doubt: z.string().optional(),
  /** What the nodes or a quota lack just beyond the limit, as a clause. */
  clusterShortage: z.string().optional(),
  /** The kinds of parts, in the order in which they are full. */
  parts: z.array(part),
  /** The components behind the first budget, in a run beyond the limit that missed it. Absent without any. */
  bottlenecks: z.array(bottleneck).optional(),
  /** For each tested value, in the order of `tested.points`: the answered share of requests, and the peak utilisation of each part, faults included. */
  loads: z.array(z.strictObject({ answered: share, busy: z.array(share.nullable()) })),
  /** The utilisations in a run at today's load, and at the proven load or else the highest that met all goals. Absent for labs. */
  components: z
    .strictObject({
      today: z.array(componentLoadSchema).optional(),
      limit: z.strictObject({ load: positive, components: z.array(componentLoadSchema) }).optional(),
    })
    .optional(),
  /**
   * A larger layout. It carries the planned or current traffic, if today's layout does not. Otherwise it carries the load at which the
   * next part is full.
   */
  larger: z
    .strictObject({
      load: positive,
      /** The new size of each part that grows. */
      to: z.array(z.strictObject({ part: z.number().int().nonnegative(), count: positive })),
      /** The changed values, by place. Absent for labs and plans. */
      items: z.array(orderItemSchema).optional(),
      /** The overrides, in the form of `--set`. */
      sets: z.array(z.string()),
      /** The additional cost; null if a part has no price. */
      cost: share.nullable(),
      /** Whether a run met all goals; null without a run. */
      holds: z.boolean().nullable(),
      /** Absent without a run. */
      values: budgetValuesSchema.optional(),
      components: z.array(componentLoadSchema).optional(),
    })
    .nullable(),
  /** The planned or current traffic in a run after the loss of the largest data centre; null if there is only one. */
  lost: z
    .strictObject({ campus: z.string(), load: positive, answered: share, holds: z.boolean() })
    .nullable(),
  /** The goals that the scenario's faults break at any load. The search then leaves out the faults. */
  withoutFaults: z.array(z.string()).optional(),
  /** Set with a plan if the search used the end of `workRange` that needs the most CPU time. The options have the times of the file. */
  isAtMostWork: z.literal(true).optional(),
  /** Whether the runs have faults, and whether they have only one set. */
  hasFaults: z.literal(true).optional(),
  hasOneSet: z.literal(true).optional(),
  /** The lowest load that was tested with the faults, if the search left them out. */
  lowestWithFaults: positive.optional(),
  /** If no tested size meets all goals: whether a run of the unchanged system without its faults does. */
  isMetWithoutFaults: z.literal(true).optional(),
  /** The command of the search, to which `--set` can be added. */
  command: z.string(),
});

export type System = z.infer<typeof systemSchema>;
export type SystemPart = System["parts"][number];
export type Bottleneck = z.infer<typeof bottleneck>;
export type Larger = NonNullable<System["larger"]>;

/** Loads that differ by less than this factor count as equal. */
const STEP = 1.03;
/** The next step, as a factor on the load, if no other part is known to be full later. */
const ON = 1.25;

/** The next higher load at which another part is full. */
export function nextFull(parts: readonly SystemPart[], load: number): number {
  const later = parts.flatMap(({ full }) => (full !== null && full.load > STEP * load ? [full.load] : []));
  return Math.min(ON * load, ...later);
}

/** The largest useful number of a part. */
export const largestUseful = ({ most }: NonNullable<SystemPart["size"]>): number =>
  most?.count ?? Number.POSITIVE_INFINITY;

/** A part that is less busy at the limit may not be the bottleneck. */
export const BUSY_MIN = 0.7;
