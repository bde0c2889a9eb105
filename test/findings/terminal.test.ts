import { expect, test } from "vitest";
import { faultClause, faultStatement } from "../../src/findings/first-screen/fault-words.ts";
import { brief, formOf } from "../../src/findings/form/form.ts";
import { openingLines } from "../../src/findings/form/opening-lines.ts";
import { runTitle } from "../../src/findings/form/tables.ts";
import { withoutNeedlessIds } from "../../src/findings/form/without-ids.ts";
import type { Result } from "../../src/result/result.ts";
import { defaultTexts } from "../../src/result/schema/deciding-defaults.ts";
import { type MissRow, rowText } from "../../src/result/schema/miss.ts";
import { withoutRepeatedRows } from "../../src/result/text/repeated-rows.ts";
import { stored } from "./stored.ts";

const night = stored("night");
const shop = stored("shop");

const openingKinds = (result: Result) => openingLines(result, formOf(result)).map(({ kind }) => kind);

test("A terminal leaves out impact that its tables repeat only if all budgets are met.", () => {
  // This older result does not say when packets were not shown.
  expect(openingKinds(night)).toEqual(["goals", "unseen", "beside"]);
  expect(formOf(night).lines.map(({ kind }) => kind)).toContain("unanswered");
  expect(openingKinds(shop)).toEqual(["goals", "unanswered", "waited", "outage"]);
});

test("The timeline numbers its faults if there are several.", () => {
  const labelsOf = (result: Result) =>
    formOf(result).timeline.flatMap(({ event, label }) => (event === "fault" ? label : []));
  expect(labelsOf(night)).toEqual(["Fault 1", "Fault 2", "Fault 3", "Fault 4", "Fault 5"]);
  expect(labelsOf(shop)).toEqual(["Fault"]);
});

test("Causes keep their letters only if there are several.", () => {
  const titlesOf = (result: Result) =>
    withoutNeedlessIds(brief(formOf(result))).columns.map(({ title }) => title);
  expect(titlesOf(shop)).toEqual(["this run", "without the cause", "with the fix"]);
  expect(titlesOf(stored("hall"))).toEqual([
    "this run",
    "without cause A",
    "without cause B",
    "with the fix",
  ]);
});

test("The title names a seed only if it is not that of the file.", () => {
  expect(runTitle(shop)).not.toContain("seed");
  expect(runTitle({ ...shop, seed: "1/4" })).toContain("run 4 of seed 1");
});

test("A fault is stated with its size, also in a result that did not store the size.", () => {
  const sizes = night.incidents?.map((incident) => faultStatement(night, incident).size);
  expect(sizes).toEqual([
    "67 % of its bandwidth left, 120 ms of extra round-trip time, 5 % packet loss",
    "",
    "",
    "600 times slower than normal",
    "",
    "",
  ]);
  const loss = night.incidents?.at(-1);
  expect(loss && faultStatement(night, loss).what).toBe("queue wallet loses 2 % of its messages");
});

test("Two brokers that go down together are told apart.", () => {
  const [incident] = shop.incidents ?? [];
  if (incident === undefined) throw new Error("the shop has a fault");
  const faults = [0, 1].map((broker) => ({ kind: "loseBroker", queue: "mails", broker, at: incident.atMs }));
  const incidents = faults.map(({ kind }, fault) => ({ ...incident, fault, kind, part: "mails" }));
  const resolved = { ...(shop.scenario.resolved as object), faults };
  const result = { ...shop, incidents, scenario: { ...shop.scenario, resolved } };
  expect(incidents.map((one) => faultClause(result, one))).toEqual([
    "broker 0 of queue mails was down",
    "broker 1 of queue mails was down",
  ]);
});

test("Defaults that decide a budget only together share a line.", () => {
  const keys = ["a", "b"].map((key) => ({ key, value: "1", lifted: "9" }));
  expect(
    defaultTexts({ id: "up", unit: "share", min: 0.9, max: null, defaults: { keys, value: 1 } }),
  ).toEqual(["“up” is met (100 %) if these defaults are changed together: a from 1 to 9; b from 1 to 9"]);
});

test("A later budget leaves out its rows on the components and faults that an earlier budget names.", () => {
  const rowsAt = (time: string, busy: string, fault = "from 20:01:00"): MissRow[] => [
    { kind: "when", what: time, detail: "" },
    { kind: "full", what: "db", detail: busy },
    { kind: "broken", what: "data centre c is down", detail: fault },
  ];
  const earlier = [{ id: "fast", rows: rowsAt("20:02:02", "97 % busy") }];
  expect(withoutRepeatedRows(rowsAt("20:02:26", "100 % busy"), earlier).map(rowText)).toEqual([
    "20:02:26",
    "same component and fault as for “fast”",
  ]);
  const ofLaterFault = rowsAt("20:04:00", "97 % busy", "from 20:04:00");
  expect(withoutRepeatedRows(ofLaterFault, earlier)).toEqual(ofLaterFault);
});
