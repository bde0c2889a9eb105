import { partLabel } from "../first/words.ts";
import { msg, type Sentence } from "../message.ts";
import type { Result } from "../result.ts";

/** "no request needed the database during its fault": goals that were met say nothing about a fault of a database that nobody uses. */
export function idleFaultText(result: Result): Sentence | undefined {
  const idle = result.incidents?.find(
    ({ part, blast }) =>
      /^set-\d+/.test(part) && blast != null && blast.inside.requests + blast.outside.requests === 0,
  );
  return (
    idle &&
    msg`no request needed ${{ name: partLabel(result, idle.part).replace(/^database$/, "the database") }} during its fault`
  );
}
