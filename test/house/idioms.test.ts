import { parseSync, Visitor } from "rolldown/utils";
import { expect, test } from "vitest";
import { type Source, sources } from "./sources.ts";

/** Only files that match are parsed, which saves most of the time. */
const CANDIDATE = /\.\.\.[{[]|\b(?:const|let) \[[^\]]*\][^=;{]*=\s*\[/;

test("no source spreads a literal or declares several names from a literal list, which only saves lines", () => {
  const typeScript = sources("src").filter(({ path }) => path.endsWith(".ts"));
  expect(typeScript.flatMap(idiomsIn)).toEqual([]);
});

test.each([
  "f({ ...{ a, b }, c });",
  "f(...[a, b]);",
  "const [a, b] = [x, y];",
  "const [a = 0, b] = [x, y];",
  "let [a, b]: number[] =\n  [x, y];",
])("an idiom is found in: %s", (text) => expect(idiomsIn({ path: "a.ts", text })).toHaveLength(1));

test.each([
  "[a, b] = [b, a];",
  "const [a, b] = [x, y].map(f);",
  "const [first] = [...set];",
  "f({ ...(isOn && { a }) }, ...[x, y].map(f));",
])("no idiom is found in: %s", (text) => expect(idiomsIn({ path: "a.ts", text })).toEqual([]));

/** The places of both idioms, as "path:line". */
function idiomsIn({ path, text }: Pick<Source, "path" | "text">): string[] {
  if (!CANDIDATE.test(text)) return [];
  const starts: number[] = [];
  new Visitor({
    SpreadElement({ start, argument }) {
      if (argument.type === "ObjectExpression" || argument.type === "ArrayExpression") starts.push(start);
    },
    VariableDeclarator({ start, id, init }) {
      if (id.type !== "ArrayPattern" || init?.type !== "ArrayExpression") return;
      if (init.elements.every((element) => element?.type !== "SpreadElement")) starts.push(start);
    },
  }).visit(parseSync(path, text).program);
  return starts.map((start) => `${path}:${text.slice(0, start).split("\n").length}`);
}
