/** The only wording of a fault's size, for the texts of scenarios and of results. */
import { type ByTrait, byTrait } from "../fault-traits.ts";
import { allDigitsText, durationText, factorText, percentText } from "../number-text.ts";

/** The keys of a fault in its scenario. */
export type FaultKeys = Readonly<Record<string, unknown>>;

/** "all calls", "30 % of calls" */
export const portionText = (share: number, things: string): string =>
  share === 1 ? `all ${things}` : `${percentText(share)} of ${things}`;

const multipleText = (factor: number): string =>
  `${Number.isInteger(factor) ? allDigitsText(factor) : factorText(factor)} times`;

export const timesSlower = (factor: number): string =>
  factor < 1
    ? `${multipleText(1 / factor)} faster than normal`
    : `${multipleText(factor)} slower than normal`;

const bandwidthLeft = (share: number): string | false =>
  share < 1 && `${percentText(share)} of its bandwidth left`;

/** What a fault with the key `share` does to that share. */
const SHARES: ByTrait<(share: number) => string> = {
  "loses messages": (share) => `${portionText(share, "messages")} lost`,
  "degrades messages": (share) => `${portionText(share, "messages")} delivered twice`,
  "stops callCache": (share) => `${portionText(share, "cache entries")} lost`,
};

/** The keys that set a fault's size. */
const SIZES: Readonly<Record<string, (value: number, kind: string) => string | false>> = {
  capacity: bandwidthLeft,
  bandwidth: bandwidthLeft,
  factor: timesSlower,
  slower: timesSlower,
  delay: (ms) => `calls take ${durationText(ms)} longer`,
  lag: (ms) => `${durationText(ms)} of extra lag`,
  extraDelay: (ms) => `${durationText(ms)} of extra delay`,
  extraRtt: (ms) => `${durationText(ms)} of extra round-trip time`,
  failures: (share) => `${portionText(share, "calls")} fail`,
  silent: (share) => `${portionText(share, "calls")} get no response`,
  loss: (share, kind) =>
    kind === "degradeCalls" ? `${portionText(share, "calls")} dropped` : `${percentText(share)} packet loss`,
  share: (share, kind) => byTrait(SHARES, kind)?.(share) ?? false,
  down: (ms) => `down for ${durationText(ms)}`,
  up: (ms) => `then up for ${durationText(ms)}`,
};

/** "calls take 20 s longer"; empty for a fault without a size, such as a cut line. */
export function faultSize(keys: FaultKeys): string {
  const sizes = Object.entries(SIZES).flatMap(([key, textOf]) => {
    const value = keys[key];
    return (typeof value === "number" && value > 0 && textOf(value, String(keys.kind))) || [];
  });
  const only = typeof keys.part === "string" && sizes.length > 0 ? ` (only its work “${keys.part}”)` : "";
  return `${sizes.join(", ")}${only}`;
}
