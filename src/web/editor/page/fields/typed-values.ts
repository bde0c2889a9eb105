import { parse } from "yaml";
import { InputError } from "../../../../scenario/input-error.ts";
import { isQuantity, rate, type Unit } from "../../../../scenario/units/unit.ts";

/**
 * The value for the file of what people type: "2,000", "300 per second", "[a, b]". Undefined for an empty field. The schema checks it later.
 *
 * @param like the value before, whose unit a bare number gets
 */
export function typedValue(text: string, unit: Unit<number> | undefined, like: string): unknown {
  const typed = text.trim();
  if (typed === "") return undefined;
  if (/^[[{]/.test(typed)) return collectionIn(typed);
  if (unit === undefined) return /^\d+$/.test(typed) ? Number(typed) : typed;
  const plain = typed
    // No group of thousands follows a lone 0.
    .replace(/^0,(?=\d)/, "0.")
    .replaceAll(/(?<=\d)[, ](?=\d{3}(?!\d))/g, "")
    .replace(/ (?:per|an?) /, "/")
    .replace(/(?<=s)ec(?:ond)?s?$|(?<=min)(?:ute)?s?$|(?<=h)ours?$/, "");
  const joined = plain.replaceAll(/(?<=\d) +(?!\d)/g, "");
  // "300" in place of "2k/s" is 300/s, and in place of "30/min" it is 300/min.
  const suffixes = [like, String(unit.example)].map((value) => value.replace(/^[\d.]+(?:\w(?=\/))?/, ""));
  const readings = [plain, joined, ...suffixes.map((suffix) => joined + suffix)];
  const [reading = typed] = readings.filter((one) => isQuantity(unit.parse(one)));
  return /^\d+(?:\.\d+)?$/.test(reading) ? Number(reading) : reading;
}

function collectionIn(text: string): unknown {
  try {
    return parse(text, { logLevel: "error", maxAliasCount: 0 });
  } catch {
    throw new InputError(`“${text}” is not a list or map, such as [a, b] or {exponential: 5ms}.`);
  }
}

/** The number of a quantity; undefined for any other value. */
export function amountOf(value: unknown, unit: Unit<number>): number | undefined {
  const amount = unit.parse(String(value));
  return isQuantity(amount) ? amount : undefined;
}

/** "2.2k/s" as a number; infinite for a text that is no plain rate. */
export const perSecond = (text: unknown): number => amountOf(text, rate) ?? Number.POSITIVE_INFINITY;
