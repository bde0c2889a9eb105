import { z } from "zod";
import { enumLeaf, positive, quantity } from "../leaf.ts";
import { count, duration, utilisation } from "../units/unit.ts";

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
          per: positive(duration, "The period, which ends at each evaluation"),
        }),
      )
      .optional(),
    select: enumLeaf(
      ["max", "min", "disabled"],
      `Whether the policy with the largest or the smallest change counts, or no server is ${changed} at all; max by default`,
    ).optional(),
  });

export const scaleUpSchema = policiesSchema("added").extend({
  wait: quantity(
    duration,
    "How long more servers must have been needed before servers are added; 0s by default",
  ).optional(),
});

export const scaleDownSchema = policiesSchema("stopped");
