import { listText } from "../text/listed.ts";

/** The names of what a run leaves out, and of the sizes that it enlarges. */
interface Suspects {
  readonly leftOut: readonly string[];
  readonly enlarged: readonly string[];
}

/** A name with more words may have an "and" of its own, so a list of such names gets a comma before its last one. */
const SHORT_NAME = 6;
/** Maximum number of names in a list. */
const NAMED_MAX = 8;

function namesText(names: readonly string[]): string {
  const isLong =
    names.length > 1 &&
    names.length <= NAMED_MAX &&
    names.some((name) => name.split(" ").length > SHORT_NAME);
  return isLong ? `${names.slice(0, -1).join(", ")}, and ${names.at(-1)}` : listText(names, NAMED_MAX);
}

/** "without A and B and with ten times the C". If nothing is left out, it is a noun phrase: "ten times the C". */
export function suspectsText({ leftOut, enlarged }: Suspects): string {
  const more = `ten times the ${namesText(enlarged)}`;
  if (leftOut.length === 0) return more;
  return `without ${namesText(leftOut)}${enlarged.length === 0 ? "" : ` and with ${more}`}`;
}

/** `suspectsText` as the name of a run: "with ten times the C". */
export const suspectsRunText = (suspects: Suspects): string =>
  `${suspects.leftOut.length === 0 ? "with " : ""}${suspectsText(suspects)}`;
