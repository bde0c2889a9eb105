import { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { valueOfBase } from "../../../../scenario/edit/inherited.ts";
import { SCENARIO_VERSION } from "../../../../scenario/scenario.ts";
import { readerOf } from "../../given-files.ts";
import type { GivenFiles } from "../../messages.ts";

/**
 * The value of the files that a text extends; undefined if it extends none.
 *
 * @param files the other files, by their paths from the folder of the text
 */
export function inheritedValue(text: string, files: GivenFiles): unknown {
  const name = new EditedText(text).value(["extends"]);
  if (typeof name !== "string") return undefined;
  const variant = { text: JSON.stringify({ version: SCENARIO_VERSION, extends: name }), name: "" };
  return valueOfBase(variant, readerOf(files));
}
