import { expect, test } from "vitest";
import { findLimit } from "../../../src/analysis/capacity/find-limit.ts";
import { findLoad } from "../../../src/analysis/capacity/find-load.ts";
import { loadsBetween } from "../../../src/analysis/capacity/load-range.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { shopTrials } from "./order/order-of.ts";

/** Each request publishes a mail. The consumer processes 5 mails a second, and no budget covers its queue. */
function searchWith(background: string, ...overrides: string[]): SearchContext {
  const trials = shopTrials([
    `traffic.page.background=${background}`,
    "services.web.does=[logic: 10ms, publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: {constant: 200ms}}}",
    "budgets=[{id: up, figure: availability, min: 80%}]",
    ...overrides,
  ]);
  return { trials, limits: limitsOf(trials.scenarioAt([])), runsMax: 39, flags: [], command: "" };
}

const serversIn = (context: SearchContext) =>
  findLimit(
    "services.web.servers",
    { low: 2, high: 3, step: undefined, whole: true, text: String },
    context,
    1,
  );

test("No number of servers is enough if a queue without a budget keeps growing.", async () => {
  expect(await serversIn(searchWith("[{rate: 8/s}]"))).toMatchObject({
    status: "none holds",
    excluded: [
      { cause: "queue", names: ["mails"] },
      { cause: "queue", names: ["mails"] },
    ],
  });
});

test("A queue that lags after a spike excludes no size while it drains.", async () => {
  // The spike leaves about 500 mails, of which 300 are processed before the run ends.
  const context = searchWith("[{rate: 1/s}, {from: 5s, to: 15s, rate: 54/s}]", "run.to=90s");
  const { status, excluded, system } = await serversIn(context);
  expect([status, excluded, system?.own.perSecond]).toEqual(["all hold", undefined, 55]);
});

test("The largest load is below the load at which a queue without a budget keeps growing.", async () => {
  const { limit, first } = await findLoad(loadsBetween(1, 1.5), searchWith("[{rate: 4/s}]"));
  expect(limit?.low.number).toBeGreaterThan(1);
  expect(limit?.low.number).toBeLessThan(5 / 4);
  expect(first).toBeNull();
});
