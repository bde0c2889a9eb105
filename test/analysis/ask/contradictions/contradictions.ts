import { examined } from "./examined.ts";
import { RULES, type RuleName } from "./rules.ts";

/** A contradiction between two answers about a random system. */
export interface Contradiction {
  readonly seed: string;
  readonly rule: RuleName;
  readonly text: string;
}

/** Compares answers about the random system of this seed. Each rule names the answers that it compares. */
export async function contradictionsOf(seed: string, rules: readonly RuleName[]): Promise<Contradiction[]> {
  const system = await examined(seed);
  const found: Contradiction[] = [];
  for (const rule of rules) for (const text of await RULES[rule](system)) found.push({ seed, rule, text });
  return found;
}
