import { allDigitsText } from "../../result/number-text.ts";
import { mapWords, type SizeWords, sizeAt, units, withName, wordsOfSize } from "../../result/parts/kinds.ts";

/** The noun for the number at a key of the scenario: "access servers in fra"; undefined if the key is not a count. */
export function nounAt(path: string, isUndivided = false): Required<SizeWords> | undefined {
  const [, station] = /^stations\.(.+)\.servers$/.exec(path) ?? [];
  if (station !== undefined) return units("server", ` of ${station}`);
  const [, above = path, region] = /^(.+\.servers)\.([^.]+)$/.exec(path) ?? [];
  const found = sizeAt(above);
  if (found?.size.one === undefined || !found.size.isCounted) return undefined;
  const where = region === undefined ? "" : ` in ${region}`;
  return mapWords(wordsOfSize(found.size, isUndivided), (text) => `${withName(text, found.name)}${where}`);
}

/** A number from `--set` with a thousands separator: "1,077". */
export const groupedText = (value: string): string =>
  /^\d+$/.test(value) ? allDigitsText(Number(value)) : value;

/** "40 access servers in fra", "1 set", "lines.atlantic.bandwidth 10Gbps" */
export function partText(path: string, value: string, isUndivided = false): string {
  const thing = nounAt(path, isUndivided);
  if (thing === undefined) return `${path} ${value}`;
  return `${groupedText(value)} ${value === "1" ? thing.one : thing.what}`;
}
