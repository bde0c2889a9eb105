import { parseSync, Visitor } from "rolldown/utils";
import type { Source } from "./sources.ts";

export interface Text {
  /** "src/cli/main.ts:12" */
  readonly place: string;
  readonly text: string;
}

/** Stands for a value that a template inserts. */
const VALUE = "…";

/** The texts of a source's string literals and templates. Literals in types are left out, because nobody prints them. */
export function literalsOf({ path, text: source }: Source): Text[] {
  const texts: Text[] = [];
  const inTypes = new Set<number>();
  const add = (start: number, text: string) => {
    if (!inTypes.has(start))
      texts.push({ place: `${path}:${source.slice(0, start).split("\n").length}`, text });
  };
  new Visitor({
    TSLiteralType: ({ start }) => void inTypes.add(start),
    Literal: ({ start, value }) => void (typeof value === "string" && add(start, value)),
    TemplateLiteral: ({ start, quasis }) => add(start, quasis.map(({ value }) => value.cooked).join(VALUE)),
  }).visit(parseSync(path, source).program);
  return texts;
}
