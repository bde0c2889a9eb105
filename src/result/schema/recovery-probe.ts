import { z } from "zod";

export const RECOVERY_FORMAT = "hongbao-recovery";
export const RECOVERY_VERSION = 1;

/** A temporary disturbance, and which load follows it. */
const trigger = z.strictObject({
  name: z.string(),
  /** Its end [ms since the scenario's start]. */
  overMs: z.number(),
  /** Which load the probe varies afterwards: all traffic after a fault, steady traffic after a round. */
  varied: z.enum(["traffic", "background"]),
});

const tried = z.strictObject({
  /** Factor on the scenario's own load. */
  factor: z.number(),
  /** Time from the trigger's end to the recovery [ms]; null if the system did not recover. */
  afterMs: z.number().nullable(),
});

/** The content of recovery.json: at which loads a system recovers by itself. */
export const recoveryProbeSchema = z.strictObject({
  format: z.literal(RECOVERY_FORMAT),
  version: z.literal(RECOVERY_VERSION),
  trigger,
  /** The end of the observation [ms since the scenario's start]. */
  untilMs: z.number(),
  /** Steady requests a second after the trigger, in the scenario; in the gala, only shakes. */
  steadyRps: z.number(),
  /** By load. */
  tries: z.array(tried),
  /** The largest load at which it recovered, and the smallest at which it did not; null if unknown. */
  holds: z.number().nullable(),
  fails: z.number().nullable(),
});

export type RecoveryProbe = z.infer<typeof recoveryProbeSchema>;
export type RecoveryTry = RecoveryProbe["tries"][number];
export type Trigger = RecoveryProbe["trigger"];
