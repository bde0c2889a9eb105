import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { CASES, caseResultOf } from "../../src/result/capacity/order.ts";
import { choiceFor } from "../analysis/capacity/order/order-of.ts";
import { documentOf, passes } from "../analysis/capacity/order/repeat.ts";

/** `npm run study -- test/study/order.study.ts`. A second study reuses the runs of the orders, but not those of the checks. */
test.each([
  ["shop", "test/analysis/capacity/order/black-friday.yaml"],
  ["gala", "scenarios/next-gala.yaml"],
])(
  "Checks agree with the order for the %s.",
  async (name, file) => {
    const out = join(tmpdir(), `hongbao-order-${name}`);
    const { order } = capacityResultSchema.parse(await documentOf("capacity", file, "--out", out));
    if (order === undefined) throw new Error(`${file} has no order`);
    const expectCheck = async (title: string, isMet: boolean, command = "", ...overrides: string[]) => {
      const hasPassed = await passes(command, ...overrides);
      process.stdout.write(`${name}, ${title}: ${hasPassed ? "passes" : "does not pass"}\n`);
      expect.soft(hasPassed, title).toBe(isMet);
    };

    const recommended = order.choices[order.recommended ?? -1];
    await expectCheck(
      "recommended, more work, other seeds",
      true,
      caseResultOf(recommended, "moreWork")?.command,
      "run.seed=other",
    );

    // Today's system may be the minimum.
    const isBought = choiceFor(order, "minimum") !== order.choices[0];
    const smallest = choiceFor(order, isBought ? "minimum" : "reserve");
    const fewer = (servers: string) =>
      String(Number(servers) - Math.max(1, Math.round(Number(servers) / 10)));
    const smaller = smallest?.sets.map((set) => set.replace(/(?<=[= ])\d+/g, fewer)) ?? [];
    await expectCheck(
      smaller.join(" "),
      false,
      caseResultOf(smallest, isBought ? "planned" : "moreWork")?.command,
      ...smaller,
    );

    for (const choice of order.choices)
      await Promise.all(
        CASES.map((kind) => {
          const { verdict, command } = caseResultOf(choice, kind) ?? {};
          // Any other "met" may rest on fewer seeds than a check takes.
          const isChecked = choice === recommended || (choice === order.choices[0] && kind === "planned");
          if (verdict === "met" && !isChecked) return undefined;
          return expectCheck(`${choice.purposes.join("+")}, ${kind}, ${verdict}`, verdict === "met", command);
        }),
      );
  },
  3_600_000,
);
