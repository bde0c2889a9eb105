import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { scenarioJsonSchema } from "../../../src/scenario/reference/json-schema.ts";
import { ownTemplate, scenarioTemplate } from "../../../src/scenario/write/template.ts";
import { obeys } from "../draft-7.ts";

/** As an editor reads it from a file. */
const SCHEMA: Schema = JSON.parse(JSON.stringify(scenarioJsonSchema()));
const GALLERY = readdirSync("scenarios", { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".yaml"))
  .map((name) => `scenarios/${name}`);

test("the JSON Schema declares draft 7, which YAML editors understand", () => {
  expect(SCHEMA.$schema).toBe("http://json-schema.org/draft-07/schema#");
});

test.each(GALLERY)("an editor finds no fault with %s", (name) => {
  expect(obeys(parse(readFileSync(name, "utf8")), SCHEMA)).toBe(true);
});

test("the JSON Schema accepts the template", () => {
  expect(obeys(parse(scenarioTemplate()), SCHEMA)).toBe(true);
  expect(obeys(parse(ownTemplate()), SCHEMA)).toBe(true);
});

test.each([
  "extends: x.yaml\naccess: {servers: null, overload: {step: 1%}}",
  "extends: x.yaml\nlines: [{id: a, bandwidth: 1Gbps}]",
  "extends: x.yaml\nbudgets: [{id: up, min: 99%}, {id: fast, severity: warn}, {id: late, when: {to: 1min}}]",
  "extends: x.yaml\nservices: {web: {overload: {limit: 5}}}",
  "extends: x.yaml\nexact: [{of: desk, figure: wait.mean, is: 204.6ms}]",
  "access: {serviceTime: {mixture: [{weight: 50%, of: 1ms}, {weight: 50%, of: {exponential: 2ms}}]}}",
  "access: {overload: {kind: none}, servers: 1k}",
  "faults: [{kind: slowReplicas, sets: [set-00], factor: 1.5, at: 20:01}]",
  "faults: [{kind: partitionReplicas, sets: all, replicas: [2], callers: 10%, at: 20:01}]",
  "extends: x.yaml\nservices: {web: {servers: 3}, old: null}",
  "defaults: neutral\nqueues: {orders: {partitions: 6, readBy: owner}}",
  "packets: {won: {shares: {1: 50%, 2: 50%}}}",
  "x-few: {servers: 5}\naccess: {x-note: few, <<: {servers: 5}}",
  "access: {serviceTime: {file: results.jtl, column: elapsed}}",
  "access: {serviceTime: {histogram: [{le: 1ms, count: 98}, {le: +Inf, count: 98}]}}",
])("the JSON Schema accepts %j", (text) => {
  expect(obeys(parse(`version: 1\n${text}`), SCHEMA)).toBe(true);
});

test.each([
  "acess: {servers: 5}",
  "access: {sevrers: 5}",
  "access: {servers: many}",
  "client: {jitter: 0.5}",
  "network: {callTimeout: 1 s}",
  "network: {callTimeout: 5}",
  "access: {overload: {kind: nobody}}",
  "access: {serviceTime: {exponential: 5}}",
  "faults: [{kind: cutLine, at: 20:01}]",
  "faults: [{kind: cutLin, line: a, at: 20:01}]",
  "lines: [{bandwidth: 1Gbps}]",
  "extends: x.yaml\nbudgets: [{id: up, mni: 99%}]",
  "extends: x.yaml\nbudgets: [{min: 99%}]",
  "budgets: [{id: up, figure: availability, quantile: 99%}]",
  "run: {to: 22}",
  "services: {web: {thraeds: 3}}",
  "ladder: {rungs: [{name: tips}]}",
])("the JSON Schema refuses %j", (text) => {
  expect(obeys(parse(`version: 1\n${text}`), SCHEMA)).toBe(false);
});

test("every key with a value has a description", () => {
  expect(undescribed(scenarioJsonSchema(), "")).toEqual(["version", "kind", "version", "kind"]);
});

type Schema = { [key: string]: unknown };

/** Paths of properties without members of their own that have no description. */
function undescribed(schema: object, path: string): string[] {
  const { properties, items, oneOf, if: condition } = schema as Schema;
  if (condition !== undefined) {
    const { then: lab, else: architecture } = schema as { then?: object; else?: object };
    return [...undescribed(architecture ?? {}, path), ...undescribed(lab ?? {}, path)];
  }
  const below = Object.entries((properties as Schema | undefined) ?? {}).flatMap(([key, of]) =>
    undescribed(of as object, path === "" ? key : `${path}.${key}`),
  );
  if (properties !== undefined) return below;
  if (Array.isArray(oneOf)) return oneOf.flatMap((option) => undescribed(option, path));
  const { description, anyOf, type } = schema as Schema;
  if (description !== undefined || "const" in schema)
    return description === undefined && !path.includes(".") ? [path] : [];
  if (Array.isArray(anyOf) && anyOf.some((option) => option.description ?? option.items)) return [];
  if (Array.isArray(anyOf)) return anyOf.flatMap((option) => undescribed(option, path));
  if (items !== undefined && !Array.isArray(items)) return undescribed(items as object, path);
  return type === "null" || Array.isArray(items) ? [] : [path];
}
