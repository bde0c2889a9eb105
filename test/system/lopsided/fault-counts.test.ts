import { sum } from "d3-array";
import { expect, test } from "vitest";
import { observationsOf } from "../../../src/findings/run/impact-at-time.ts";
import { lateMessageCount } from "../../../src/result/derived/late-messages.ts";
import { unansweredRequests } from "../../../src/result/derived/unanswered.ts";
import { FAULT_KINDS, runLopsided } from "./systems.ts";

test.each(["1", "2"])(
  "the counts of a single fault are the difference from a run without it, in system %s",
  async (seed) => {
    const healthy = await runLopsided(seed);
    expect([unansweredRequests(healthy).value, lateMessageCount(healthy).value]).toEqual([0, 0]);
    for (const fault of FAULT_KINDS) {
      const result = await runLopsided(seed, fault);
      const observed = (kind: string, name: string) =>
        sum(
          observationsOf(result).flatMap((one) => (one.kind === kind ? one.parts : [])),
          ({ of, count }) => (of === name ? count.value : 0),
        );
      for (const type of ["give", "claim"])
        expect(observed("unanswered", type), `${fault}: ${type}`).toBe(
          unansweredRequests(result, type).value,
        );
      expect(observed("late", "payout"), fault).toBe(lateMessageCount(result).value);
      const { harm, unanswered = harm } = result.incidents?.[0] ?? {};
      expect(unanswered?.kind === "unanswered" ? unanswered.count : 0, fault).toBe(
        unansweredRequests(result).value,
      );
    }
  },
);
