import type { SystemPart } from "../../result/capacity/system.ts";
import { countText, percentText, wholeText } from "../../result/number-text.ts";
import { sizeAt, withName } from "../../result/parts/kinds.ts";
import { amountText } from "../../result/schema/bill.ts";

/** Finds the counted noun in the words of a size: "connections to provider". */
const COUNTED = /^(.*?\b(?:gateway|server|set|thread|connection|worker|consumer|row|core))s\b(.*)$/;

/** The noun for the number at a key of the scenario: "access server" and " in fra"; undefined if the key is not a count. */
export function nounAt(path: string): { one: string; where: string } | undefined {
  const [, station] = /^stations\.(.+)\.servers$/.exec(path) ?? [];
  if (station !== undefined) return { one: "server", where: ` of ${station}` };
  const [, above = path, region] = /^(.+\.servers)\.([^.]+)$/.exec(path) ?? [];
  const found = sizeAt(above);
  if (found === undefined || !found.size.isCounted) return undefined;
  const [, one, where = ""] = COUNTED.exec(found.size.what) ?? [];
  if (one === undefined) return undefined;
  const named = (text: string) => withName(text, found.name);
  return { one: named(one), where: `${named(where)}${region === undefined ? "" : ` in ${region}`}` };
}

/** A number from `--set` with a thousands separator: "1,077". */
export const groupedText = (value: string): string =>
  /^\d+$/.test(value) ? wholeText(Number(value)) : value;

/** "40 access servers in fra", "1 set", "lines.atlantic.bandwidth 10Gbps" */
export function partText(path: string, value: string): string {
  const thing = nounAt(path);
  if (thing === undefined) return `${path} ${value}`;
  return `${groupedText(value)} ${thing.one}${value === "1" ? "" : "s"}${thing.where}`;
}

/** "2 more access servers", "1 more set", "20 % more bandwidth of atlantic" */
export function moreText({ what, isCounted, count }: NonNullable<SystemPart["size"]>, to: number): string {
  if (isCounted) return `${amountText(to - count)} more ${nounFor(what, to - count)}`;
  return to < 2 * count
    ? `${percentText(to / count - 1, 2)} more ${what}`
    : `${countText(to / count, 2)} times the ${what}`;
}

/** "2 access servers", "1 set" */
export const unitsText = (what: string, count: number): string =>
  `${amountText(count)} ${nounFor(what, count)}`;

function nounFor(what: string, count: number): string {
  const [, one = what, rest = ""] = COUNTED.exec(what) ?? [];
  return count === 1 ? `${one}${rest}` : what;
}
