import { visit } from "yaml";
import { keyText, parsedText } from "../text/parse-yaml.ts";
import { endOf, type Splice, spliced, startOf } from "./spans.ts";

/** Whether a file is JSON. An empty map counts as YAML. */
export function isJsonText(text: string): boolean {
  try {
    return Object.keys(JSON.parse(text)).length > 0;
  } catch {
    return false;
  }
}

/** Adds the quotes and braces that YAML's flow style lacks to be JSON. The layout stays. */
export function asJsonText(text: string): string {
  const splices: Splice[] = [];
  const insert = (at: number, put: string) => splices.push({ from: at, to: at, put });
  visit(parsedText(text).document, {
    Map: (_, map) => {
      if (text[startOf(map)] === "{") return;
      insert(startOf(map), "{");
      insert(endOf(map.items.at(-1)), "}");
    },
    Scalar: (role, node) => {
      if (text[startOf(node)] === '"' || (role !== "key" && typeof node.value !== "string")) return;
      splices.push({ from: startOf(node), to: endOf(node), put: JSON.stringify(keyText(node)) });
    },
  });
  return splices.sort((a, b) => b.from - a.from || b.to - a.to).reduce(spliced, text);
}
