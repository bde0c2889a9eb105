import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { isJsonRecord } from "../../../src/result/resolved.ts";
import { EditedText, type Path } from "../../../src/scenario/edit/edited-text.ts";
import { ROOT } from "../../house/sources.ts";

describe("an edit changes only the characters of its value", () => {
  test.each([
    ["a: 1    # one", ["a"], 20, "a: 20   # one"],
    ["a: {b: 1}", ["a", "c"], "x", "a: {b: 1, c: x}"],
    ["a:\n  b: 1  # one\n\nz: 2\n", ["a", "c"], "20:02", 'a:\n  b: 1  # one\n  c: "20:02"\n\nz: 2\n'],
    ["a:\r\n  b: 1\r\n", ["a", "c"], [{ logic: "1ms" }], "a:\r\n  b: 1\r\n  c: [logic: 1ms]\r\n"],
    ["budgets: []\n", ["services", "a"], { servers: 2 }, "budgets: []\nservices:\n  a: {servers: 2}\n"],
    [
      "requests: 1\n# Goals\nbudgets: 2\n",
      ["services", "a"],
      1,
      "requests: 1\nservices:\n  a: 1\n# Goals\nbudgets: 2\n",
    ],
    ["a:\n", ["a", "b"], 1, "a:\n  b: 1\n"],
    ["a: [call: shop]", ["a", 0, "times"], 2, "a: [{call: shop, times: 2}]"],
    ["a: |\n  one\n  two\nb: 2\n", ["a"], "one", "a: one\nb: 2\n"],
    ["", ["a", "b"], 1, "a: {b: 1}"],
    ["{}", ["a"], 1, "{a: 1}"],
    ["a: .inf\nb: 1\n", ["b"], 2, "a: .inf\nb: 2\n"],
  ] as [string, Path, unknown, string][])("%j with %j = %j", (text, path, value, expected) => {
    const file = new EditedText(text);
    file.set(path, value);
    expect(file.text).toBe(expected);
  });

  test("a change of a shared value leaves the others that share it", () => {
    const file = new EditedText("a: &x {b: 1}\nc: *x\n");
    file.set(["a", "b"], 2);
    expect(file.value()).toEqual({ a: { b: 2 }, c: { b: 1 } });
  });
});

const GALLERY = ["scenarios", "scenarios/outages"].flatMap((folder) =>
  readdirSync(join(ROOT, folder))
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => `${folder}/${name}`),
);

/** All paths into a value, except to elements of lists. */
function pathsIn(value: unknown, path: Path = []): Path[] {
  const members = isJsonRecord(value)
    ? Object.entries(value)
    : Array.isArray(value)
      ? [...value.entries()]
      : [];
  const below = members.flatMap(([key, member]) => pathsIn(member, [...path, key]));
  return typeof path.at(-1) === "string" ? [path, ...below] : below;
}

/** Sets a member of a plain value, or removes it. */
function withMember(value: unknown, [key = "", ...rest]: Path, put: unknown): unknown {
  if (Array.isArray(value)) return value.map((item, i) => (i === key ? withMember(item, rest, put) : item));
  const { [key]: old, ...others } = Object(value);
  const next = rest.length === 0 ? put : withMember(old, rest, put);
  return next === undefined ? others : { ...others, [key]: next };
}

test("in every file of the gallery, a changed value changes nothing else, and comments stay", () => {
  const valueIn = (text: string): unknown => parseDocument(text, { merge: true }).toJS();
  const commentsIn = (text: string) => text.match(/#.*/g);
  GALLERY.forEach((name, i) => {
    const text = readFileSync(join(ROOT, name), "utf8");
    const value = valueIn(text);
    const paths = pathsIn(value);
    const path = paths[(31 * i) % paths.length] ?? [];
    const isLeaf = typeof path.reduce<unknown>((at, key) => Object(at)[key], value) !== "object";
    const file = new EditedText(text);
    file.set(path, "new 1");
    expect(valueIn(file.text), `${name} ${path}`).toEqual(withMember(value, path, "new 1"));
    if (isLeaf) expect(commentsIn(file.text), name).toEqual(commentsIn(text));
  });
});

describe("a file that extends another one", () => {
  const base = {
    services: { shop: { servers: 4, does: [{ logic: "10ms" }] } },
    faults: [{ kind: "cutLine" }],
  };

  test("keeps inherited faults when it gets another one", () => {
    const file = new EditedText("extends: base.yaml\n", base);
    file.add(["faults"], { kind: "loseIdc" });
    expect(file.text).toBe("extends: base.yaml\nfaults:\n  - {kind: cutLine}\n  - {kind: loseIdc}\n");
  });

  test("gets only the changed value of an inherited part", () => {
    const file = new EditedText("extends: base.yaml\n", base);
    file.set(["services", "shop", "servers"], 6);
    expect(file.text).toBe("extends: base.yaml\nservices:\n  shop: {servers: 6}\n");
    expect(file.value(["services", "shop", "does"])).toEqual([{ logic: "10ms" }]);
  });

  test("removes an inherited part with null", () => {
    const file = new EditedText("extends: base.yaml\n", base);
    file.remove(["services", "shop"]);
    expect(file.value(["services"])).toEqual({});
  });
});

test("comments stay with their elements when an inherited element is removed", () => {
  const [a, b, c] = ["a", "b", "c"].map((id) => ({ id, min: 1, max: 9 }));
  const own = "\n  # ours\n  - {id: d, min: 4} # agreed\n";
  const changed = "  # stricter\n  - id: b\n    min: 2 # since May\n";
  const file = new EditedText(`budgets: # goals${own}${changed}`, { budgets: [a, b, c] });
  file.remove(["budgets", 2]);
  expect(file.items("budgets")).toEqual([a, { ...b, min: 2 }, { id: "d", min: 4 }]);
  for (const lines of ["budgets: # goals\n", own, changed]) expect(file.text).toContain(lines);
});

test("comments stay with their members when a whole map is set", () => {
  const file = new EditedText("servers:\n  us: 2 # old\n  eu: 3 # new\n  asia: 1\n");
  file.setWhole(["servers"], { us: 4, eu: 3 });
  expect(file.text).toBe("servers:\n  us: 4 # old\n  eu: 3 # new\n");
});
