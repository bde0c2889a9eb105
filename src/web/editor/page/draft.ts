import type { z } from "zod";
import type { SystemParts } from "../../../report/map/parts.ts";
import { architectureOf } from "../../../scenario/by-kind.ts";
import { schemaOf } from "../../../scenario/checks/check-tree.ts";
import { EditedText, type Path } from "../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../scenario/input-error.ts";
import { type Loaded, loadAny } from "../../../scenario/load.ts";
import { formatProblem, type Problem } from "../../../scenario/problem.ts";
import type { Reading } from "../../../scenario/read/reading.ts";
import type { AnyScenario, Scenario } from "../../../scenario/scenario.ts";
import { schemaAt } from "../../../scenario/schema/issues.ts";
import { defaultOf } from "../../../scenario/schema/schema-walk.ts";
import { nodeAt, plainValue } from "../../../scenario/text/located.ts";
import { onlyFiles, readerOf } from "../given-files.ts";
import type { GivenFiles } from "../messages.ts";
import { dependentOf } from "./changes/dependents.ts";
import { inheritedValue } from "./changes/inherited.ts";
import { namedPaths } from "./named-files.ts";
import { shownSystem } from "./shown-system.ts";

/** Changes the file. It throws an `InputError` if people ask for something impossible. */
export type Edit = (file: EditedText) => void;

export interface EditOptions {
  /** Whether faults, goals and actions go with the part that they are about. Otherwise they make the edit invalid. */
  readonly isRemoval?: boolean;
}

type Outcome =
  { readonly draft: Draft; readonly alsoRemoved: readonly string[] } | { readonly refusal: string };

/** The draft of an architecture without problems. */
export type ValidDraft = Draft & { readonly scenario: Scenario };

/** One state of the file, and what follows from it without a simulation. */
export class Draft {
  readonly text: string;
  readonly files: GivenFiles;
  /** The values as they are written. It is only for reading. */
  readonly file: EditedText;
  /** Undefined for a lab, and for a file with problems. */
  readonly scenario: Scenario | undefined;
  readonly problems: readonly Problem[];
  /** The parts that the file describes, without places. */
  readonly system: SystemParts;
  private readonly inherited: unknown;
  private readonly loaded: Loaded<AnyScenario>;
  private schema: z.core.$ZodType | undefined;

  constructor(text: string, files: GivenFiles = {}, inherited = inheritedValue(text, files)) {
    this.text = text;
    this.files = files;
    this.inherited = inherited;
    this.file = new EditedText(text, inherited);
    this.loaded = loadAny({ text, name: "system.yaml", filesRead: readerOf(files) });
    this.scenario = this.loaded.ok ? architectureOf(this.loaded.scenario) : undefined;
    this.problems = this.loaded.ok ? [] : this.loaded.problems;
    this.system = shownSystem(this.file.value());
  }

  /** The files that the text extends or measures. */
  get neededFiles(): GivenFiles {
    const { text, files, loaded } = this;
    return onlyFiles(files, loaded.ok ? loaded.source.files : namedPaths(text, (path) => files[path]));
  }

  /** What the measured files gave; nothing while the text has a problem. */
  get readings(): Reading[] {
    return (this.loaded.ok ? this.loaded.source.derived : []).flatMap(({ reading, key, list, doubts }) =>
      reading === undefined ? [] : { ...reading, key, values: plainValue(list), doubts },
    );
  }

  isValid(): this is ValidDraft {
    return this.scenario !== undefined;
  }

  /** The draft after an edit, or why the edit is refused. Each click comes through here, so none makes the file invalid. */
  after(edit: Edit, { isRemoval = false }: EditOptions = {}): Outcome {
    const [known] = this.problems;
    if (known !== undefined) return { refusal: `Fix the file first. ${formatProblem(known)}` };
    const file = new EditedText(this.text, this.inherited);
    try {
      edit(file);
    } catch (error) {
      if (error instanceof InputError) return { refusal: error.message };
      throw error;
    }
    const alsoRemoved: string[] = [];
    for (;;) {
      const draft = file.text === this.text ? this : new Draft(file.text, this.files, this.inherited);
      const [problem] = draft.problems;
      if (problem === undefined) return { draft, alsoRemoved };
      const dependent = isRemoval ? dependentOf(file, problem) : undefined;
      if (dependent !== undefined) file.remove(dependent.path);
      if (file.text === draft.text) return { refusal: refusalOf(problem, this.file, file) };
      if (dependent?.label !== undefined) alsoRemoved.push(dependent.label);
    }
  }

  schemaAt(path: Path): z.core.$ZodType | undefined {
    if (!this.loaded.ok) return undefined;
    const { tree } = this.loaded.source;
    this.schema ??= schemaOf(tree);
    return schemaAt(this.schema, tree, path);
  }

  /** The value of a key as a file writes it, also if it is a default. */
  presetAt(path: Path): unknown {
    const node = this.loaded.ok ? nodeAt(this.loaded.source.tree, path) : undefined;
    const schema = this.schemaAt(path);
    return node === undefined ? schema && defaultOf(schema) : plainValue(node);
  }
}

/** The problem without its line, which is in a text that nobody sees. If an untouched fault or budget has it, that is named instead of its key. */
function refusalOf({ line: _, ...problem }: Problem, before: EditedText, after: EditedText): string {
  const { path = [], label } = dependentOf(after, problem) ?? {};
  const isUntouched = JSON.stringify(before.value(path)) === JSON.stringify(after.value(path));
  return label !== undefined && isUntouched && problem.kind === "bad-reference"
    ? `Not changed: the ${label} needs ${problem.found}. Change or remove it first.`
    : formatProblem({ ...problem, file: "Not changed" });
}
