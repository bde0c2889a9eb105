import type { Period } from "../measurements/spans.ts";

/** How much of a file a request type reads, and the period for which the file has its data. */
export interface FileUse extends Period {
  readonly file: string;
  readonly name: string;
  /** The value of `rows`. */
  readonly rows: string | undefined;
  readonly rowShare: number;
}

/** What one use of a measured file gave, beside its values. */
export interface ReadingFacts {
  readonly file: string;
  /** The parts of the scenario that decide the values, as JSON. */
  readonly dependsOn: string;
  readonly notes: readonly string[];
  /** Only for traffic. */
  readonly use?: FileUse;
  readonly zone?: "known" | "unknown" | "none";
}

/** One use of a measured file, as a browser keeps it in the place of a large file. Later releases must read this form. */
export interface Reading extends ReadingFacts {
  /** The key that has the list of values. */
  readonly key: string;
  readonly values: unknown;
  readonly doubts: readonly string[];
}
