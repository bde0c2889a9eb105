import { nearest } from "../result/text/nearest.ts";
import type { Complaint } from "./problem.ts";

export type KeyPath = readonly (string | number)[];

/** An error in a scenario whose single values are all valid. */
export interface Finding {
  /** Path of the wrong value. */
  path: KeyPath;
  complaint: Complaint;
  /** Paths of other values that the check uses. If one of them is invalid itself, the finding is dropped. */
  uses: readonly KeyPath[];
}

/** A name that no part has. */
export function badReference(
  path: KeyPath,
  found: string,
  what: string,
  names: readonly string[],
  uses: readonly KeyPath[],
): Finding {
  const suggestion = nearest(found, names);
  const complaint: Complaint = {
    kind: "bad-reference",
    expected: names.length === 0 ? `the ${what}, but there is none` : `the ${what}: ${listedNames(names)}`,
    suggestion,
  };
  return { path, complaint, uses };
}

/** Two values that exclude each other. */
export function contradiction(
  path: KeyPath,
  expected: string,
  uses: readonly KeyPath[] = [],
  found?: string,
): Finding {
  return {
    path,
    complaint: { kind: "contradiction", expected, found },
    uses,
  };
}

const LISTED_MAX = 12;

/** The names as a list; of more than `LISTED_MAX`, only the first three and the last. */
export function listedNames(names: readonly string[]): string {
  if (names.length <= LISTED_MAX) return names.join(", ");
  return `${names.slice(0, 3).join(", ")} ... ${names.at(-1)}`;
}
