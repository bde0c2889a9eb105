/** Names a side of a comparison by the setting in which it differs. */
import type { Comparison } from "../../result/compare/comparison.ts";
import { ABSENT } from "../../result/compare/scenario-changes.ts";
import { clip } from "../../result/text/terminal-text.ts";

/** Maximum length of a name or value from the user's file. */
const LENGTH_MAX = 40;

const clipped = (text: string): string => clip(text, LENGTH_MAX);

/** The changes of settings, without the name and description. */
export const settingsIn = (changes: Comparison["changes"]): Comparison["changes"] =>
  changes.filter(({ path }) => path !== "name" && path !== "description");

/** A name for a side by its only changed setting, "with 6 call retries"; null if several settings changed. */
export function calledBy(changes: Comparison["changes"], side: "before" | "after"): string | null {
  const [change, other] = settingsIn(changes);
  return change === undefined || other !== undefined ? null : settingText(change.path, change[side]);
}

/**
 * A setting in words: "with 6 call retries", "with call timeout 2s", "without hedging". Some paths have words of their own; all others are
 * described by their last key.
 *
 * @param path the setting's place in the scenario, such as "services.web.calls.store.retries"
 * @param written its value as text, such as "2s", or `ABSENT`
 */
export function settingText(path: string, written: string): string {
  const keys = path.split(".");
  const [family = "", component = ""] = keys;
  const key = keys.at(-1) ?? "";
  const parentKey = keys.at(-2) ?? "";
  const owner = clipped(component);

  if (family === "queues" && ["consumers", "min", "max"].includes(parentKey) && key === "all")
    return settingText(keys.slice(0, -1).join("."), written);
  if (parentKey === "servers") return `${settingText(parentKey, written)} in ${clipped(key)}`;
  if (keys.length === 5 && keys[2] === "calls")
    return `${settingText(key, written)} for calls from ${owner} to ${clipped(parentKey)}`;
  if (parentKey === "scaling" && ["min", "max"].includes(key) && /^\d+$/.test(written)) {
    const bound = key === "min" ? "at least" : "at most";
    return `with ${bound} ${written} ${family === "queues" ? "consumer" : "server"}${written === "1" ? "" : "s"} of ${owner}`;
  }
  if (family === "budgets" && keys.length === 3 && ["min", "max"].includes(key)) {
    const bound = key === "min" ? "a minimum" : "a maximum";
    return `${written === ABSENT ? `without ${bound}` : `with ${bound} of ${clipped(written)}`} in “${owner}”`;
  }
  if (path === "traffic.load" && written === ABSENT) return "with the traffic as written";
  if (path === "traffic.load" && isNumber(written)) return `with ${written} times the traffic`;
  if (keys.length === 3 && key === "admit") return `with ${written} of ${owner} requests admitted`;
  if (keys.length === 3 && ["services", "partners", "queues", "requests"].includes(family))
    return `${settingText(key, written)} of ${owner}`;

  const value = clipped(written.replace(/^"(.*)"$/, "$1"));
  if (/^faults\..*\.off$/.test(path)) return value === "true" ? "without the fault" : "with the fault";
  if (/^faults\..*\.for$/.test(path)) return `with a fault that lasts ${value}`;
  return keyText(key === "count" ? parentKey : key, value);
}

/** Turns a key in camel case into words, and places the value where English has it. */
function keyText(key: string, value: string): string {
  const words = clipped(key.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase());
  if (value === "true") return `with ${words}`;
  if (value === "false" || value === ABSENT) return `without ${words}`;
  const isWord = /^[a-z]+$/i.test(value);
  if (isWord && words !== key) return `with ${clipped(key)}: ${value}`;
  const isCount = isNumber(value) && words.endsWith("s");
  if (!isCount) return `with ${words} ${value}`;
  return `with ${value} ${value === "1" ? singularOf(words) : words}`;
}

const isNumber = (text: string): boolean => /^[\d.]+$/.test(text);

const singularOf = (plural: string): string => plural.replace(/ies$/, "y").replace(/s$/, "");
