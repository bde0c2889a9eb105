import { z } from "zod";
import { enumLeaf, positive, quantity } from "../schema/leaf.ts";
import { count, duration, utilisation } from "../units/unit.ts";

/** An autoscaler changes nothing while the load is this close to its target, as a share of it. */
export const SCALING_TOLERANCE = 0.1;

/** Without any `behavior`, a check of Kubernetes at most doubles the pods, or raises them to this number. */
export const FIRST_SIZE = 4;

/** Ceilings on an autoscaler's changes in one direction, as in `behavior` of Kubernetes. */
const policiesSchema = (changed: "added" | "stopped") =>
  z.strictObject({
    policies: z
      .array(
        z.strictObject({
          servers: positive(count, `Maximum number of servers that are ${changed} within \`per\``).optional(),
          share: positive(
            utilisation,
            `Instead of \`servers\`: a share of the servers at the beginning of \`per\``,
          ).optional(),
          per: positive(
            duration,
            "Length of the period that the policy limits, counted back from each evaluation",
          ),
        }),
      )
      .optional(),
    select: enumLeaf(
      ["max", "min", "disabled"],
      `Whether the policy that allows the largest change applies (max), or the smallest (min), or no server is ${changed} at all (disabled); [[max]] by default`,
    ).optional(),
  });

export const scaleUpSchema = policiesSchema("added").extend({
  wait: quantity(
    duration,
    "Stabilisation window: how long more servers must have been needed before servers are added; [[0s]] by default",
  ).optional(),
});

export const scaleDownSchema = policiesSchema("stopped");
