import { expect, test } from "vitest";
import { failureLimits } from "../../../src/analysis/capacity/failure-limits.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import { shopTrials } from "./order/order-of.ts";

test.each([
  [2, { met: { load: 0.4 }, missed: { load: 1 } }],
  [3, { met: { load: 1 }, missed: null }],
])(
  "Today's load gets a verdict after a failure, although faults set a lower limit: %i servers",
  async (servers, limit) => {
    const trials = shopTrials([
      `services.web.servers=${servers}`,
      "faults=[{kind: grayService, service: web, slower: 5, at: 5s}]",
    ]);
    const searching = { trials, command: "hongbao capacity shop.yaml" } as SearchContext;
    expect(await failureLimits(searching, 0.4, 80)).toMatchObject([limit]);
  },
);
