import type { Problem } from "../problem.ts";
import type { SourceNode } from "./located.ts";

/** The tree of a file, if it could be read, and its YAML errors. The package's declarations need this type, but must not need the parser's. */
export interface ParsedYaml {
  node?: SourceNode;
  problems: Problem[];
}
