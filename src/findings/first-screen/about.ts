import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { overridesInCommand } from "../../result/text/command-text.ts";

const ABOUT_MAX = 160;
const GAME = "Viewers of a TV gala shake their phones to win a packet of money.";

/** Introduces a run to a new reader: the gala's game or the short part of the scenario's description, and what the command changed. */
export function aboutOf(result: Result): string {
  const about = hasPackets(result) ? [GAME] : describedIn(result, ABOUT_MAX);
  const overrides = overridesInCommand(result.command);
  const changed = overrides.length === 0 ? [] : [`Changed: ${overrides.join(", ")}.`];
  return [...about, ...changed].join(" ");
}

/** The first sentences of the scenario's description, up to `lengthMax` characters. */
export function describedIn({ scenario }: Result, lengthMax: number): string[] {
  const sentences = scenario.description.match(/.+?[.!?](?=\s|$)/gs) ?? [];
  const fitting: string[] = [];
  for (const sentence of sentences.map((text) => text.trim())) {
    if ([...fitting, sentence].join(" ").length > lengthMax) break;
    fitting.push(sentence);
  }
  return fitting;
}
