import { z } from "zod";

/**
 * The result of a lab's run. Times are milliseconds, rates per second. A figure that no replication has (a wait where
 * nobody came) is `null`, never 0.
 */
export const LAB_RESULT_FORMAT = "hongbao-lab-result";
export const LAB_RESULT_VERSION = 1;

const count = z.number().nonnegative();
const bound = z.number().nullable();

/**
 * An estimate and its 95 % interval by Student's t over the replications. Means are means over replications;
 * quantiles are of all replications' requests together, with the spread of the replications' own quantiles. The error
 * and the bounds are `null` where there is a single replication.
 */
const estimate = z.strictObject({
  estimate: z.number(),
  standardError: bound,
  low: bound,
  high: bound,
  /** Replications that have the figure. */
  n: count,
});

const part = z.strictObject({
  id: z.string(),
  /**
   * Of the requests that count, over all replications: offered = done + refused + shed + lost + abandoned + timedOut
   * + inFlight.
   */
  counts: z.strictObject({
    offered: count,
    done: count,
    refused: count,
    /** Turned away by a station's overload control. */
    shed: count,
    /** Lost on a link without notice. */
    lost: count,
    abandoned: count,
    /** Figures of sources whose clients have a timeout. */
    timedOut: count,
    inFlight: count,
  }),
  figures: z.record(z.string(), estimate.nullable()),
});

const series = z.strictObject({
  /** Width of the windows, which begin at time 0 with the warm-up [ms]. */
  windowMs: z.number().positive(),
  windows: count,
  /**
   * Means over replications, one for each window. `offered` (first attempts), `attempts` and `done` (for a source:
   * answers in time, its goodput) are per second; `waiting` and `busy` are mean numbers in the window.
   */
  parts: z.array(
    z.strictObject({
      of: z.string(),
      quantity: z.enum(["offered", "attempts", "done", "waiting", "busy"]),
      values: z.array(z.number()),
    }),
  ),
});

/**
 * Advice on the length of a run; `null` if the run is too short for advice, or if its beginning is part of the experiment.
 */
const advice = z.strictObject({
  source: z.string(),
  /** Requests of the lab after which the warm-up is over, by MSER-5. */
  warmup: count.nullable(),
  /** Relative change of the mean response time if this warm-up is left out instead of the run's own, shorter one. */
  change: z.number().nullable(),
  /**
   * Half of the 95 % interval of the mean response time, as a share of the mean, and the factor on the requests that would reduce it to 1
   * %.
   */
  precision: count.nullable(),
  longer: count.nullable(),
  /** Why there is no advice on the warm-up. */
  tooShort: z.string().nullable(),
});

export const labResultSchema = z.strictObject({
  format: z.literal(LAB_RESULT_FORMAT),
  version: z.literal(LAB_RESULT_VERSION),
  engine: z.strictObject({ name: z.literal("hongbao"), version: z.string() }),
  kind: z.literal("lab"),
  scenario: z.strictObject({
    name: z.string(),
    description: z.string(),
    sha256: z.string(),
    resolved: z.record(z.string(), z.unknown()),
  }),
  seed: z.string(),
  command: z.string(),
  replications: count,
  /** Requests of each replication that count, and those before them. */
  requests: count,
  warmup: count,
  complete: z.boolean(),
  incompleteBecause: z.array(z.string()),
  /** A sentence for each part whose queue grows for ever; left out where there is none. */
  unsettled: z.array(z.string()).optional(),
  events: count,
  sources: z.array(part),
  stations: z.array(part),
  replicaGroups: z.array(part),
  links: z.array(part),
  /** Packets of sets, where the lab has any. */
  packets: z.array(part).optional(),
  /** Whether the run is long enough for its figures, for each source. */
  advice: z.array(advice),
  /** Series over time; null where no replication finished a window. */
  series: series.nullable(),
  /** Figures with an exact value in the scenario: see `judgeExact` for when one holds. */
  exact: z.array(
    z.strictObject({
      of: z.string(),
      figure: z.string(),
      exact: z.number(),
      tolerance: z.number(),
      estimate: estimate.nullable(),
      /**
       * The bounds that decide: they contain the true value in 99.99 % of all runs. Null where there is a single
       * replication.
       */
      bounds: z.strictObject({ low: z.number(), high: z.number() }).nullable().optional(),
      verdict: z.enum(["holds", "fails", "undecided"]),
    }),
  ),
});

export type LabResult = z.infer<typeof labResultSchema>;
export type LabAdvice = z.infer<typeof advice>;
export type LabSeries = z.infer<typeof series>;
export type LabPart = LabResult["stations"][number];
export type LabEstimate = z.infer<typeof estimate>;
export type LabExact = LabResult["exact"][number];
