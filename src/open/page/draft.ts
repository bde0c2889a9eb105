import { architectureOf } from "../../scenario/by-kind.ts";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import { FilesRead } from "../../scenario/files-read.ts";
import { type Loaded, loadAny } from "../../scenario/load.ts";
import type { Problem } from "../../scenario/problem.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { givenFiles } from "../given-files.ts";
import type { GivenFiles } from "../messages.ts";
import { inheritedValue } from "./changes/inherited.ts";

/** One state of the file, and what follows from it without a simulation. */
export class Draft {
  readonly text: string;
  readonly files: GivenFiles;
  /** The values as they are written. It is only for reading. */
  readonly file: EditedText;
  private readonly loaded: Loaded<AnyScenario>;

  constructor(text: string, files: GivenFiles = {}) {
    this.text = text;
    this.files = files;
    this.file = new EditedText(text, inheritedValue(text, files));
    this.loaded = loadAny({ text, name: "system.yaml", filesRead: new FilesRead(givenFiles(files)) });
  }

  /** Undefined for a lab, and for a file with problems. */
  get scenario(): Scenario | undefined {
    return this.loaded.ok ? architectureOf(this.loaded.scenario) : undefined;
  }

  get problems(): readonly Problem[] {
    return this.loaded.ok ? [] : this.loaded.problems;
  }
}
