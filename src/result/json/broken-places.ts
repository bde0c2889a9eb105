import type { z } from "zod";

/** Maximum number of errors to list. */
const LISTED_MAX = 5;

/** Errors of a document's schema, one a line: "seeds: expected array, but it is missing". */
export function brokenPlaces(issues: readonly z.core.$ZodIssue[]): string[] {
  const lines = issues.slice(0, LISTED_MAX).map(({ path, message }) => {
    const what = message
      .replace(/^Invalid \w+: /, "")
      .replace(/received undefined$/, "but it is missing")
      .replace(/received null$/, "found nothing");
    return `${path.join(".") || "the whole"}: ${what}`;
  });
  return issues.length > LISTED_MAX ? [...lines, `and ${issues.length - LISTED_MAX} more`] : lines;
}
