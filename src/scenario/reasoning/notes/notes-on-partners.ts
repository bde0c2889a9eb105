import type { ScenarioSource } from "../../load.ts";
import type { Scenario } from "../../scenario.ts";
import { nodeAt } from "../../text/located.ts";

/** The period of a rate's text, unless it is a second: "h" for "1000/h". */
const PERIOD = /\/\s*(min|h|d)/;
const NAMES: Readonly<Record<string, string>> = { min: "a minute", h: "an hour", d: "a day" };

/** Notes on limits for an hour or a minute: partners differ in how many of these calls they take at once, which can decide a goal. */
export function notesOnQuotas({ partners = {} }: Scenario, source: ScenarioSource | undefined): string[] {
  return Object.entries(partners).flatMap(([name, { limit, burst }]) => {
    const written = nodeAt(source?.tree, ["partners", name, "limit"]);
    const [, period] = (written?.kind === "scalar" ? PERIOD.exec(written.text) : null) ?? [];
    if (limit === undefined || burst !== undefined || period === undefined || written?.kind !== "scalar")
      return [];
    const calls = written.text.replace(/\/.*/, "").trim();
    return [
      `partners.${name}.limit: the file does not say how large a burst of calls ${name} accepts, and that decides whether calls get through. ` +
        `One second's worth is assumed. If ${name} counts calls over ${NAMES[period]}, set partners.${name}.burst=${calls}`,
    ];
  });
}
