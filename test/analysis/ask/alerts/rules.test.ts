import { expect, test } from "vitest";
import { readRules } from "../../../../src/analysis/ask/alerts/rules.ts";

const read = (text: string) => readRules([{ file: "rules.yml", text }]);

test("Rules come from files of Prometheus and from resources of Kubernetes", () => {
  const groups = "groups: [{name: a, rules: [{alert: X, expr: up == 0, for: 1m}, {record: r, expr: 1}]}]";
  expect(read(groups).map(({ alert, record }) => alert ?? record)).toEqual(["X", "r"]);
  const resource = `kind: PrometheusRule\nspec:\n  ${groups}\n`;
  expect(read(`${resource}---\n${resource}`).map(({ place }) => place)).toEqual([
    "rules.yml:3",
    "rules.yml:3",
    "rules.yml:7",
    "rules.yml:7",
  ]);
});

test("A list of resources, as kubectl prints it, has the rules of all", () => {
  const item = (alert: string) => ({
    kind: "PrometheusRule",
    spec: { groups: [{ name: "a", rules: [{ alert, expr: "up == 0" }] }] },
  });
  const list = { kind: "List", items: [item("X"), { kind: "Service", spec: { ports: [] } }, item("Y")] };
  const rules = read(JSON.stringify(list));
  expect(rules.map(({ alert }) => alert)).toEqual(["X", "Y"]);
});

test("Whole files count: other resources between the rules, rules of VictoriaMetrics, and lists without groups", () => {
  const service = "kind: Service\nspec: {ports: [{port: 80}]}\n";
  const groups = "groups: [{name: a, rules: [{alert: X, expr: up == 0}]}]";
  expect(read(`---\n# Source: a\n${service}---\nkind: PrometheusRule\nspec: {${groups}}\n`)).toHaveLength(1);
  expect(read(`kind: List\nitems: [{kind: VMRule, spec: {${groups}}}]`)).toHaveLength(1);
  expect(read("- {alert: X, expr: up == 0}\n- {record: r, expr: up}").map(({ place }) => place)).toEqual([
    "rules.yml:1",
    "rules.yml:2",
  ]);
  expect(read("- {name: a, interval: 1m, rules: [{alert: X, expr: up == 0}]}")[0]?.intervalS).toBe(60);
});

test("Grafana's own rules, and aliases that multiply, are refused by name", () => {
  const grafana =
    "groups: [{name: a, rules: [{uid: a1, title: Errors, data: [{refId: A, model: {expr: up}}]}]}]";
  expect(() => read(grafana)).toThrow(/^rules\.yml:1: Grafana's own rules/);
  const ten = (name: string) => `[${Array.from({ length: 10 }, () => name).join(",")}]`;
  const levels = ["b", "c", "d", "e", "f"].map((name, i) => `${name}: &${name} ${ten(`*${"abcde"[i]}`)}`);
  expect(() => read(`a: &a ${ten("x")}\n${levels.join("\n")}\ngroups: *f`)).toThrow(
    /^rules\.yml: its aliases/,
  );
});

test("A wrong rule file is refused with its line and what was expected", () => {
  const rule = (text: string) => `groups:\n- name: a\n  rules:\n  - ${text}\n`;
  expect(() => read(rule("{alert: X, expr: up, for: 5 minutes}"))).toThrow(
    /^rules\.yml:4: X: for: .*5 minutes.*5m/,
  );
  expect(() => read(rule("{alert: X, exp: up}"))).toThrow(/^rules\.yml:4: .*"expr"/);
  expect(() => read(rule('{alert: X, expr: "up"'))).toThrow(/^rules\.yml:\d: /);
  expect(() => read("alerts: [a]")).toThrow(/^rules\.yml: .*"groups"/);
  expect(() => read(rule("{record: X, expr: up}"))).toThrow(/rules\.yml: .*"alert"/);
});
