import { isJsonRecord } from "../result/resolved.ts";
import { setCount, setName } from "./names.ts";
import type { Scenario } from "./scenario.ts";

/** The keys of faults, actions and budgets that can name a set, or a component in a set: set-07, set-07/1. */
const NAMING_KEYS = new Set(["set", "sets", "cell", "to", "of", "parts", "except"]);

/** Gives each set that a scenario names the leading zeros of its name in results. Their number changes with the number of sets. */
export function withSetNames(scenario: Scenario): Scenario {
  const { faults, actions, switches, budgets, words, services, databases, queues, partners, items } =
    scenario;
  const count = setCount(scenario);
  const ownNames = { ...services, ...databases, ...queues, ...partners, ...items };
  const spelled = (text: string) =>
    text.replace(/^set-(\d+)(?=\/|$)/, (name, number) =>
      name in ownNames || Number(number) >= count ? name : setName(Number(number), count),
    );
  const within = (value: unknown, key: string): unknown => {
    if (typeof value === "string") return NAMING_KEYS.has(key) ? spelled(value) : value;
    if (Array.isArray(value)) return value.map((item) => within(item, key));
    if (!isJsonRecord(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, within(member, name)]));
  };
  const renamed = {
    ...scenario,
    ...(within({ faults, actions, budgets, ...(switches && { switches }) }, "") as object),
  };
  if (words === undefined) return renamed;
  return {
    ...renamed,
    words: Object.fromEntries(Object.entries(words).map(([name, word]) => [spelled(name), word])),
  };
}
