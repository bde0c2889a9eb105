import { schemaOf } from "../../../scenario/checks/check-tree.ts";
import { EditedText } from "../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../scenario/input-error.ts";
import { loadAny } from "../../../scenario/load.ts";
import { measuredMembers } from "../../../scenario/parts/traffic.ts";
import { type Derived, derivedText } from "../../../scenario/read/derived-file.ts";
import { readExtended } from "../../../scenario/read/extend.ts";
import { plainValue } from "../../../scenario/text/located.ts";
import { onlyFiles, readerOf } from "../given-files.ts";
import { inheritedValue } from "./changes/inherited.ts";
import type { SharedSystem } from "./shared-system.ts";

/**
 * What other people need to get the same result: the text, the files that it extends, and the values that were derived from its measured
 * files. Logs may contain personal data and tokens, so no other file is shared.
 *
 * @throws InputError if the text is no valid scenario, because it may then be anything
 */
export function withoutMeasurements(system: SharedSystem): SharedSystem {
  const input = { text: system.text, name: "", filesRead: readerOf(system.files) };
  const loaded = loadAny(input);
  if (!loaded.ok)
    throw new InputError("Not shared: the file has a problem. Fix it first, or save the scenario file.");

  const files = { ...onlyFiles(system.files, readExtended(input, schemaOf, input.filesRead).files) };
  const file = new EditedText(system.text, inheritedValue(system.text, system.files));
  for (const [i, { path, key, list, doubts }] of loaded.source.derived.entries()) {
    const name = `derived-${i + 1}.json`;
    files[name] = derivedText({ key, values: plainValue(list) as Derived["values"], doubts: [...doubts] });
    const others = Object.entries(Object(file.value(path))).filter(([key]) => !(key in measuredMembers()));
    file.set(path, { file: name, ...Object.fromEntries(others) });
  }
  return { ...system, text: file.text, files };
}
