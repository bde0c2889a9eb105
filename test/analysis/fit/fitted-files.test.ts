import { expect, test } from "vitest";
import { changedLines } from "../../../src/analysis/fit/fitted-file.ts";
import { ScenarioFiles } from "../../../src/analysis/fit/fitted-files.ts";
import type { RequestTime } from "../../../src/analysis/fit/times.ts";

const OWN = `extends: shop.measured.yaml
services:
  web: {cores: 2}
  cart: {does: [wait: 5ms]}
`;
const MEASURED = `requests:
  web: {spread: unknown, does: [call: web]}
services:
  web:
    does:
      - logic: {exponential: 4ms}
      - wait: 30ms
  cart:
    does:
      - wait: 9ms
`;
const timeOf = (service: string, index: number, kind: "logic" | "wait"): RequestTime => ({
  path: ["services", service, "does", index, kind],
  kind,
  owner: service,
});
const WEB_WORK = timeOf("web", 0, "logic");
const WEB = timeOf("web", 1, "wait");
const CART = timeOf("cart", 0, "wait");
const files = new ScenarioFiles([
  { file: "shop.yaml", text: OWN },
  { file: "shop.measured.yaml", text: MEASURED },
]);

test("a time is fitted in the file that sets it", () => {
  const distributions = new Map([WEB, CART].map((time) => [time, { median: 90, sigma: 0.3 }]));
  const [own, measured] = files.withFitted({ distributions, ranges: new Map() }, [], "a.csv");
  expect(own?.after).toMatch(/cart: \{does: \[wait: \{lognormal/);
  expect(measured?.after).toMatch(/- wait: \{lognormal.*fitted to a\.csv\n {2}cart:/);
  expect(measured?.after).toContain("- wait: 9ms");
});

test("work that import measured is known", () => {
  expect([WEB_WORK, WEB, CART].map((time) => files.isUnknown(time))).toEqual([false, true, true]);
});

test.for([
  ["first", "requests: {web: {spread: unknown, does: []}}", "requests: {web: {does: []}}"],
  ["last", "requests: {web: {does: [], spread: unknown}}", "requests: {web: {does: []}}"],
  [
    "in a line of its own",
    "requests:\n  web:\n    does: []\n    spread: unknown\nservices: {}\n",
    "requests:\n  web:\n    does: []\nservices: {}\n",
  ],
] as const)("a fit removes spread: unknown that stands %s", ([, text, expected]) => {
  const [only] = new ScenarioFiles([{ file: "a.yaml", text }]).withFitted(
    { distributions: new Map(), ranges: new Map() },
    ["web", "other"],
    "a.csv",
  );
  expect(only?.after).toBe(expected);
});

test("a time stays open to later fits if its request had its spread from a merge key", () => {
  const text = `x-web: &web {spread: unknown}
requests:
  web:
    <<: *web
    does:
      - logic: 3ms
`;
  const time = { ...WEB, path: ["requests", "web", "does", 0, "logic"] };
  const fitted = { distributions: new Map([[time, { median: 12, sigma: 0.3 }]]), ranges: new Map() };
  const [only] = new ScenarioFiles([{ file: "a.yaml", text }]).withFitted(fitted, ["web"], "a.csv");
  expect(new ScenarioFiles([{ file: "a.yaml", text: only?.after ?? "" }]).isUnknown(time)).toBe(true);
});

test("the changes of a fit are only the lines that it added or removed", () => {
  expect(changedLines("a\nb\nc\nd", "a\nx\ny\nb\nd")).toEqual(["+x", "+y", "-c"]);
});
