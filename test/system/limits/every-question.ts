import { parse, stringify } from "yaml";
import { questioned } from "../cases/ask.ts";
import { variedSystem } from "../cases/varied-system.ts";
import type { Answer } from "./reader/answer-runs.ts";
import { isLimit } from "./reader/limits.ts";
import { isRecovery } from "./reader/recoveries.ts";
import { runsOf } from "./runs-of.ts";

/** A random system with switches, and with goals that refer to its first fault, which questions shorten, stretch and leave out. */
export function systemWithReferences(seed: string): string {
  const system = parse(variedSystem(seed));
  system.switches = [
    { name: "more servers", set: "services.stock.servers", to: 6 },
    { name: "less browsing", set: "requests.browse.admit", to: "50%" },
  ];
  const [first] = system.faults;
  if (first?.for !== undefined) {
    first.name = "first";
    system.budgets.push(
      { id: "during", figure: "availability", when: { during: "first" }, min: "90%" },
      { id: "after", figure: "availability", when: { after: "first", for: "2s" }, min: "90%" },
      { id: "back", figure: "recovery", fault: "first", good: "90%", max: "3s" },
    );
  }
  return stringify(system);
}

/** The questions that answer with limits in sentences, and not with a table of runs. */
export const ASKED = ["room", "duration", "edge", "settings", "guesses"] as const;

/** Asks questions about a system, and tries the limits that the answers name, with the system's own seed and new ones. */
export async function withReadBack(text: string) {
  const { ask, read } = questioned(text);
  const runs = await runsOf(read);
  async function refuted(answer: Answer): Promise<string[]> {
    const wrong: string[] = [];
    for (const { kind, text, set } of answer.findings ?? []) {
      if (kind !== "limit" && kind !== "recovery") continue;
      const asked = { ...runs, answer };
      const verdict = await (kind === "limit" ? isLimit(asked, text) : isRecovery(asked, text, set));
      if (verdict !== true) wrong.push(`${text} (${verdict})`);
    }
    return wrong;
  }
  return { ask, refuted };
}
