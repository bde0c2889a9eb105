import { stringify } from "yaml";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { loadScenario } from "../load.ts";
import { flowText, scalarText } from "../text/flow-text.ts";
import { scenarioHash } from "./canonical.ts";
import { writtenScenario } from "./written.ts";

/** Keys that describe a system, in the order that people expect. Each of their parts has its own line. */
const PARTS = ["traffic", "requests", "services", "databases", "partners", "queues", "faults", "budgets"];
const FIRST = ["version", "name", "description", "defaults", "run", ...PARTS];
const LINE_MAX = 110;

/**
 * A scenario file with only the values that differ from the defaults. Reading it gives exactly the same scenario.
 *
 * @param resolved a scenario with all its defaults, as in a result
 */
export function shortestFile(resolved: unknown): string {
  const whole = writtenScenario(resolved) as JsonRecord;
  const hashOf = (file: JsonRecord): string => {
    const loaded = loadScenario({ text: stringify(file), name: "" });
    return loaded.ok ? scenarioHash(loaded.scenario) : "";
  };
  const hash = hashOf(whole);
  const isEnough = (file: JsonRecord): boolean => hash !== "" && hashOf(file) === hash;
  const withoutDefaults = shorter(whole, writtenScenario(resolved, true) as JsonRecord, isEnough);
  const short = shortened(withoutDefaults, isEnough);
  const first = FIRST.flatMap((key) => (key in short ? [[key, short[key]] as const] : []));
  const ordered = { ...Object.fromEntries(first), ...short };
  const timed = withTimes(ordered, String(ordered.run && (ordered.run as JsonRecord).from).slice(0, 10));
  const file = isEnough(timed as JsonRecord) ? (timed as JsonRecord) : ordered;
  return `${linesOf(file, "", (key) => !PARTS.includes(key)).join("\n")}\n`;
}

/** Replaces each value of a map by its shorter version, if that is enough. */
function shorter(map: JsonRecord, short: JsonRecord, isEnough: (map: JsonRecord) => boolean): JsonRecord {
  if (isEnough(short)) return short;
  let left = map;
  for (const key of Object.keys(map)) {
    const { [key]: _, ...others } = left;
    const other = key in short ? { ...left, [key]: short[key] } : others;
    if (isEnough(other as JsonRecord)) left = other as JsonRecord;
  }
  return left;
}

/** Leaves out each value of a map that is not needed. */
function shortened(map: JsonRecord, isEnough: (map: JsonRecord) => boolean): JsonRecord {
  let left = map;
  for (const [key, value] of Object.entries(map)) {
    const { [key]: _, ...others } = left;
    if (isEnough(others)) left = others;
    else if (isJsonRecord(value)) {
      const withValue = (changed: JsonRecord): JsonRecord => ({ ...left, [key]: changed });
      left = withValue(shortened(value, (changed) => isEnough(withValue(changed))));
    }
  }
  return left;
}

/** Writes moments of the first day without their date: "20:02". */
function withTimes(value: unknown, date: string): unknown {
  if (typeof value === "string") {
    const [day, time = ""] = value.split(" ");
    return day === date && /^\d\d:\d\d:\d\d$/.test(time) ? time.replace(/:00$/, "") : value;
  }
  if (Array.isArray(value)) return value.map((item) => withTimes(item, date));
  if (!isJsonRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, withTimes(member, date)]));
}

/** Writes lists and maps in one line where that is short enough. */
function linesOf(map: JsonRecord, indent: string, mayBeShort: (key: string) => boolean): string[] {
  return Object.entries(map).flatMap(([key, value]) => {
    const name = `${indent}${scalarText(key)}:`;
    const line = `${name} ${flowText(value)}`;
    const isLong = line.length > LINE_MAX || !mayBeShort(key);
    if (isLong && Array.isArray(value))
      return [name, ...value.map((item) => `${indent}  - ${flowText(item)}`)];
    return isLong && isJsonRecord(value) ? [name, ...linesOf(value, `${indent}  `, () => true)] : [line];
  });
}
