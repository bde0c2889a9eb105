import { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { bytesOf } from "../../file-content.ts";
import { fileText } from "../../file-text.ts";
import { GIVEN_GALLERY, type GivenFiles } from "../../messages.ts";

/** Longest chain of files that extend one another. */
const CHAIN_MAX = 16;

/**
 * The value of the files that a text extends; undefined if it extends none.
 *
 * @param files the other files, by their paths from the folder of the text
 * @param own the path of the text, if it is one of these files
 */
export function inheritedValue(text: string, files: GivenFiles, own = "", depth = 0): unknown {
  const name = new EditedText(text).value(["extends"]);
  if (typeof name !== "string") return undefined;
  const beside = joined(own.split("/").slice(0, -1).join("/"), name);
  const path = beside !== own && beside in files ? beside : joined(GIVEN_GALLERY, name);
  const content = files[path];
  if (content === undefined || depth >= CHAIN_MAX) return undefined;
  if (typeof content === "object" && "why" in content) return undefined;
  const other = fileText(bytesOf(content)).text;
  const base = inheritedValue(other, files, path, depth + 1);
  return new EditedText(other, base).value();
}

/** "outages" and "../shop.yaml" as "shop.yaml", "" and "../shop.yaml" as "../shop.yaml". */
function joined(folder: string, name: string): string {
  const steps: string[] = folder === "" ? [] : folder.split("/");
  for (const step of name.split("/"))
    if (step === ".." && steps.length > 0 && steps.at(-1) !== "..") steps.pop();
    else if (step !== ".") steps.push(step);
  return steps.join("/");
}
