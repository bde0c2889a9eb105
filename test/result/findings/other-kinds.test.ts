import { expect, test } from "vitest";
import { findingRecords } from "../../../src/answer/findings/records.ts";
import { first } from "../../../src/report/first/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import { unansweredRequests } from "../../../src/result/unanswered.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching } from "./claims-of.ts";

/** Most searches fail all the time. The bank is silent from 20 s to 30 s, and payments time out 5 s later. */
const own = await run(
  scenarioOf(`
version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  search: {background: [{from: 0s, to: 60s, rate: 300/s}]}
requests: {pay: {does: [call: bank]}, search: {admit: 20%, does: [logic: 1ms]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, silent: 100%, at: 20s, for: 10s}]
budgets: [{id: paid, figure: availability, steps: [pay], min: 99%}]
`),
);
const texts = (result = own) => findingRecords(result).map(({ text }) => text);

test("The harm at the time of a fault says that it includes the aftermath, and that other requests failed, too.", () => {
  expect(texts()).toContainEqual(
    matching(/^When .*, and afterwards, \d+ pay requests went unanswered, besides [\d,]+ other requests\.$/),
  );
  const words = first(viewOf(own)).text.replace(/<[^>]*>/g, "");
  expect(words).toMatch(
    /\d+ pay requests unanswered at this time and after it, besides [\d,]+ other requests/,
  );
});

test("A fix that is told by one kind of requests names the kind that loses as many.", () => {
  const askedBy = Object.fromEntries(
    Object.entries(own.totals).map(([step, { offered }]) => [step, offered]),
  );
  // The additional losses are not significant among all unanswered requests, but they undo most of the gain of payments.
  const search = unansweredRequests(own, "search").value + 300;
  const cure = {
    ...{ what: "a change", set: ["a=1"], more: [], goals: ["paid"] },
    ...{ unanswered: search, unansweredBy: { pay: 0, search }, askedBy },
  };
  expect(texts({ ...own, cures: [cure] })).toContainEqual(
    matching(
      /Then all pay requests would have been answered\. This meets the goal “paid”\. But more search requests would have gone unanswered/,
    ),
  );
});
