import type { Rerun } from "../schema/reruns.ts";

/** The names of what a rerun leaves out, and of the sizes that it enlarges. Older results have them only in the words of `what`. */
export function suspectsOf({
  what,
  leftOut,
  enlarged,
}: Rerun): Record<"leftOut" | "enlarged", readonly string[]> {
  if (leftOut && enlarged) return { leftOut, enlarged };
  const [, without, more] =
    /^(?:without (.*?))?(?:(?:^| and with )ten times the (.*))?$/s.exec(what ?? "") ?? [];
  // The name of a fault, and the list of its parts, may have an "and" of their own.
  const names = (list?: string) => list?.split(/,? and (?![^“]*”|[^(]*\))/) ?? [];
  return { leftOut: names(without), enlarged: names(without === undefined ? (more ?? what) : more) };
}
