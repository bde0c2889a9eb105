import { isJsonRecord } from "../../../../result/resolved.ts";
import type { EditedText, Path } from "../../../../scenario/edit/edited-text.ts";

/** Keys that name an element of a list, as in `--set budgets.browsing.min=99%`. */
const NAMES = ["id", "name", "part", "kind"];

/** The path of a key as `--set` and messages write it, which name the elements of lists. */
export function pathOf(file: EditedText, segments: readonly string[]): Path {
  const path: (string | number)[] = [];
  for (const segment of segments) {
    const list = file.value(path);
    const isNamed = (item: unknown) => isJsonRecord(item) && NAMES.some((name) => item[name] === segment);
    const place = Array.isArray(list) ? list.findIndex(isNamed) : undefined;
    path.push(place === undefined ? segment : place < 0 ? Number(segment) : place);
  }
  return path;
}
