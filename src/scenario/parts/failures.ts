import { z } from "zod";
import { FAILURE_VERDICTS } from "../../result/ask/failure-verdicts.ts";
import { enumLeaf, leaf, quantity, text } from "../schema/leaf.ts";
import { count, duration, share } from "../units/unit.ts";

/** The latest start of the window in which goals must be met again [ms]. */
const WITHIN_MAX_MS = 3_600_000;

/** Names one or more failures of the catalogue. `checks/failures.ts` reports those that the system lacks. */
const selector = (description: string, example: string) =>
  leaf(z.string().min(1).max(200), description, {
    unit: "text",
    example,
    expected: "GROUP, GROUP/COMPONENT or GROUP/COMPONENT/MODE, such as server or partner/bank/hangs",
  });

/** The failure gate. It does not change a run; `hongbao check` judges it. */
export const failuresSchema = z
  .strictObject({
    survive: z
      .array(
        selector(
          "Single failures during which all budgets must be met again after `within`. Write `GROUP`, `GROUP/COMPONENT` or `GROUP/COMPONENT/MODE`, as `hongbao ask FILE failures` names them",
          "server",
        ),
      )
      .prefault([]),
    contain: z
      .array(
        selector(
          "Single failures that may cause errors, but must not spread, lose data or keep the system down after they end",
          "partner",
        ),
      )
      .prefault([]),
    within: quantity(
      duration,
      "Time after the start of a failure in `survive` by which budgets must be met again; by default [[30s, or up to 2min if health checks or failovers take longer]]",
      { max: WITHIN_MAX_MS },
    ).optional(),
    accept: z
      .array(
        z.strictObject({
          failure: selector(
            "A failure that is an accepted risk, so that it does not fail the gate",
            "server/shop/hangs",
          ),
          as: enumLeaf(FAILURE_VERDICTS, "The accepted outcome; a worse outcome fails the gate"),
          upTo: quantity(share, "The highest accepted error rate, as `hongbao check` shows it"),
          lostRecords: quantity(
            count,
            "Maximum number of writes and messages that may be lost, or stay stuck in a queue",
          ).prefault(0),
          why: text("The reason for accepting the risk"),
        }),
      )
      .prefault([]),
  })
  .optional();
