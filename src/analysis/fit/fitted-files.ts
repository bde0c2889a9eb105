import { parseDocument } from "yaml";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import { type Fitted, guessesIn, withFitted } from "./fitted-file.ts";
import type { RequestTime } from "./times.ts";

/** A file of a scenario: its own, or one that it extends. */
export interface ScenarioText {
  readonly file: string;
  readonly text: string;
}

/** The files of a scenario, in the order in which their values replace each other. Each time is fitted in the file that sets it. */
export class ScenarioFiles {
  private readonly files: readonly ScenarioText[];
  private readonly documents: readonly ReturnType<typeof parseDocument>[];
  private readonly guesses: readonly ReturnType<typeof guessesIn>[];
  /** Whether any file has times that were fitted before. */
  readonly wasFitted: boolean;

  /** @param files the scenario's own first */
  constructor(files: readonly ScenarioText[]) {
    this.files = files;
    this.documents = files.map(({ text }) => parseDocument(text));
    this.guesses = files.map(({ text }) => guessesIn(text));
    this.wasFitted = this.guesses.some(({ wasFitted }) => wasFitted);
  }

  /** Index of the file that sets the value at a path. */
  private fileOf(path: readonly (string | number)[]): number {
    return this.documents.findIndex((document) => document.getIn(path, true) !== undefined);
  }

  private fileOfWork(name: string): number {
    return Math.max(this.fileOf(["services", name, "does"]), this.fileOf(["databases", name]));
  }

  isUnknown(time: RequestTime): boolean {
    return this.guesses[this.fileOf(time.path)]?.isUnknown(time) ?? false;
  }

  /** The files with the fitted times. The spread of the latency of these requests is known from now on. */
  withFitted(
    { distributions, ranges, crowding = [] }: Fitted,
    requests: readonly string[],
    source: string,
  ): (ScenarioText & { readonly after: string })[] {
    return this.files.map(({ file, text }, i) => {
      const own: Fitted = {
        distributions: new Map([...distributions].filter(([{ path }]) => this.fileOf(path) === i)),
        ranges: new Map([...ranges].filter(([name]) => this.fileOfWork(name) === i)),
        crowding: crowding.filter(({ service }) => this.fileOfWork(service) === i),
      };
      // Removing a spread may rewrite its request, which would move the notes on fitted times.
      const after = withFitted(requests.reduce(withKnownSpread, text), own, source);
      return { file, text, after };
    });
  }
}

/** Removes `spread: unknown` from a request. */
function withKnownSpread(text: string, request: string): string {
  const file = new EditedText(text);
  file.remove(["requests", request, "spread"]);
  return file.text;
}
