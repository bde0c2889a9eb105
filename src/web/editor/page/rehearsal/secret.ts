import { shuffler } from "d3-array";
import type { SystemParts } from "../../../../report/map/parts.ts";
import type { Span } from "../../../../result/span.ts";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { allFailures, faultsAt, firstOfLike } from "../../../../scenario/reasoning/failures/catalogue.ts";
import type { GivenFiles } from "../../messages.ts";
import { BURST_FACTORS, burst } from "../changes/bursts.ts";
import { partPath } from "../changes/calls.ts";
import { Draft } from "../draft.ts";
import { clockOf, lengthText } from "../run-clock.ts";

/** Writes what breaks a rehearsal into its file. */
type Secret = (file: EditedText, time: Span) => void;

/**
 * The failures of the catalogue and the spikes of requests, in a random order.
 *
 * @param random returns a number from 0 to 1
 */
export function possibleSecrets({ scenario, file }: Draft, random: () => number): Secret[] {
  if (scenario === undefined) return [];
  const shuffled = shuffler(random);
  const all = shuffled(allFailures(scenario)).filter(({ isAssumed }) => !isAssumed);
  // Otherwise a system with many sets would hardly rehearse anything else.
  const failures = firstOfLike(all).map(
    (failure): Secret =>
      (edited, { fromMs, toMs }) => {
        const at = clockOf(scenario).text(fromMs);
        const length = lengthText(toMs - fromMs);
        for (const fault of faultsAt(failure, at, length)) edited.add(["faults"], fault);
      },
  );
  const spikes = file.keys("requests").flatMap((request) =>
    BURST_FACTORS.map(
      (times): Secret =>
        (edited, time) =>
          burst(scenario, request, times, time)?.(edited),
    ),
  );
  return shuffled([...failures, ...spikes]);
}

/** The text without its faults, and without the goals that name them. */
export function withoutFaults(text: string, files: GivenFiles): string {
  const outcome = new Draft(text, files).after((file) => file.remove(["faults"]), { isRemoval: true });
  // The engine reports the problems of an invalid text.
  return "draft" in outcome ? outcome.draft.text : text;
}

/** Players may change the timeout of any call, but only calls with an entry in the file have one. An empty entry changes no figure. */
export function addCallEntries(file: EditedText, { links }: SystemParts): void {
  for (const { from, to, kind } of links.values()) {
    const [section, caller] = partPath(from);
    const path = [section, caller, "calls", partPath(to)[1]];
    if (section === "services" && kind === "call" && file.value(path) === undefined) file.set(path, {});
  }
}
