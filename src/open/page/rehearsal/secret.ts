import { shuffler } from "d3-array";
import type { SystemParts } from "../../../report/map/parts.ts";
import type { EditedText } from "../../../scenario/edit/edited-text.ts";
import { allFailures, faultsAt, firstOfLike } from "../../../scenario/failures/catalogue.ts";
import type { GivenFiles } from "../../messages.ts";
import { type Break, breaksOf } from "../changes/breaks.ts";
import { partPath } from "../changes/calls.ts";
import { Draft } from "../draft.ts";
import { shownSystem } from "../shown-system.ts";

/** Writes what breaks a rehearsal into its file. */
type Secret = Break["apply"];

/**
 * The failures of the catalogue and the rushes of requests, in a random order.
 *
 * @param random returns a number from 0 to 1
 */
export function possibleSecrets({ scenario, file }: Draft, random: () => number): Secret[] {
  const shuffled = shuffler(random);
  const all = shuffled(scenario === undefined ? [] : allFailures(scenario)).filter(
    ({ isAssumed }) => !isAssumed,
  );
  // Otherwise a system with many sets would hardly rehearse anything else.
  const failures = firstOfLike(all).map(
    (failure): Secret =>
      (edited, { at, length }) => {
        for (const fault of faultsAt(failure, at, length)) edited.add(["faults"], fault);
      },
  );
  const users = [...shownSystem(file.value()).parts.values()].filter(({ kind }) => kind === "users");
  return shuffled([...failures, ...users.flatMap(breaksOf).map(({ apply }) => apply)]);
}

/** The text of a system in which nothing breaks. */
export function withoutFaults(text: string, files: GivenFiles): string {
  const { file } = new Draft(text, files);
  file.remove(["faults"]);
  return file.text;
}

/** Players may change the timeout of any call, but only calls with an entry in the file have one. An empty entry changes no figure. */
export function addCallEntries(file: EditedText, { links }: SystemParts): void {
  for (const { from, to, kind } of links.values()) {
    const [section, caller] = partPath(from);
    const path = [section, caller, "calls", partPath(to)[1]];
    if (section === "services" && kind === "call" && file.value(path) === undefined) file.set(path, {});
  }
}
