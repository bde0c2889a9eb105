import { expect, test } from "vitest";
import { CaseSimulator, PLANNED } from "../../../../src/analysis/capacity/order/cases.ts";
import { marginsOf } from "../../../../src/analysis/capacity/order/more-work.ts";
import { shopTrials } from "./order-of.ts";

test.each([
  ["200ms", ["sets.storage.workers.commit=240ms"]],
  ["1ms", []],
])(
  "Longer processing includes the database of a set if it is busy: commits of %s",
  async (commit, longer) => {
    const trials = shopTrials([
      "services.web.does=[logic: 100ms, write: 1]",
      `sets.storage.workers={count: 4, commit: ${commit}}`,
    ]);
    const simulator = new CaseSimulator(trials, "hongbao capacity shop.yaml");
    const outcome = await simulator.outcome([], PLANNED, "run");
    const cores = outcome.rooms.flatMap(({ load }) => (load.kind.metric === "coresUtilisation" ? load : []));
    const { overrides } = marginsOf(simulator.read, outcome, cores, 0.2).more;
    expect(overrides.filter((set) => set.includes(".commit="))).toEqual(longer);
  },
);
