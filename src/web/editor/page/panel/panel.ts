import type { Path } from "../../../../scenario/edit/edited-text.ts";
import type { ValidDraft } from "../draft.ts";
import type { Action, Button, Field } from "../fields/controls.ts";
import { fieldAt, keysBelow } from "../fields/schema-fields.ts";

/** What people can do with a part, as data. `PanelView` draws it, and finds controls by their labels, which differ within a section. */
export interface Panel {
  readonly name: string;
  /** "Service" */
  readonly kind: string;
  /** Where the file describes the part. */
  readonly path: Path;
  readonly rename?: ((typed: string) => Action) | undefined;
  readonly remove?: Action | undefined;
  readonly sections: readonly Section[];
}

export interface Section {
  readonly title: string;
  /** "break": buttons that add faults, beside their title. "folded": closed at first. "time": all fields in a line. */
  readonly style?: "break" | "folded" | "time";
  /** A fact that follows from the file, below the fields. */
  readonly note?: string | undefined;
  readonly fields?: readonly Field[];
  readonly buttons?: readonly Button[];
}

/** A field for each key that the schema has below a path. */
export const allKeys = (draft: ValidDraft, path: Path): Section => ({
  title: `All keys of ${path.join(".")}`,
  style: "folded",
  fields: keysBelow(draft, path).map((key) => fieldAt(draft, [...path, ...key.split(".")], key)),
});
