import { z } from "zod";
import { FAILURE_VERDICTS } from "../../result/ask/failure-verdicts.ts";
import { enumLeaf, leaf, quantity, text } from "../leaf.ts";
import { count, duration, share } from "../units/unit.ts";

/** The latest start of the window in which goals must be met again [ms]. */
const WITHIN_MAX_MS = 3_600_000;

/** Names one or more failures of the catalogue. `checks/failures.ts` reports those that the system lacks. */
const selector = (description: string, example: string) =>
  leaf(z.string().min(1).max(200), description, {
    unit: "text",
    example,
    expected: "GROUP, GROUP/PART or GROUP/PART/MODE, such as server or partner/bank/hangs",
  });

/** The failure gate. It does not change a run; `hongbao check` judges it. */
export const failuresSchema = z
  .strictObject({
    survive: z
      .array(
        selector(
          "Failures after which all goals must be met again: `GROUP`, `GROUP/PART` or `GROUP/PART/MODE`, as `hongbao ask FILE failures` names them",
          "server",
        ),
      )
      .prefault([]),
    contain: z
      .array(selector("Failures that must not spread, lose data or keep the system down", "partner"))
      .prefault([]),
    within: quantity(
      duration,
      "Time after the start of a failure in `survive` from which goals must be met again; 30s by default, or longer if health checks or failovers take longer",
      { max: WITHIN_MAX_MS },
    ).optional(),
    accept: z
      .array(
        z.strictObject({
          failure: selector("A known weak point that does not fail the gate", "server/shop/hangs"),
          as: enumLeaf(FAILURE_VERDICTS, "The accepted outcome; a worse one fails the gate"),
          upTo: quantity(share, "The largest accepted loss of requests, as `hongbao check` shows it"),
          lostRecords: quantity(
            count,
            "The most writes and messages that may be lost, or stay stuck in a queue",
          ).prefault(0),
          why: text("The reason for accepting the risk"),
        }),
      )
      .prefault([]),
  })
  .optional();
