import { durationText, factorText, percentText } from "../../result/number-text.ts";
import type { JsonRecord } from "../../result/resolved.ts";

const timesSlower = (factor: number): string => `${factorText(factor)} times slower than normal`;
const bandwidthLeft = (share: number): string => `${percentText(share)} of its bandwidth left`;

/** What the key `share` of a fault is a share of. */
const SHARES: Readonly<Record<string, string>> = {
  loseMessages: "of messages lost",
  duplicateMessages: "of messages duplicated",
  loseCallCache: "of its entries lost",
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
  failures: (share) => share < 1 && `${percentText(share)} of calls fail`,
  silent: (share) => share < 1 && `${percentText(share)} of calls get no response`,
  loss: (share, kind) =>
    `${percentText(share)} ${kind === "degradeCalls" ? "of calls dropped" : "packet loss"}`,
  share: (share, kind) => kind in SHARES && `${percentText(share)} ${SHARES[kind]}`,
  down: (ms) => `down for ${durationText(ms)}`,
  up: (ms) => `then up for ${durationText(ms)}`,
};

/** "calls take 20 s longer"; empty for a fault without a size, such as a cut line. */
export function faultSize(keys: JsonRecord): string {
  const sizes = Object.entries(SIZES).flatMap(([key, textOf]) => {
    const value = keys[key];
    return (typeof value === "number" && value > 0 && textOf(value, String(keys.kind))) || [];
  });
  const only = typeof keys.part === "string" && sizes.length > 0 ? ` (only its work “${keys.part}”)` : "";
  return `${sizes.join(", ")}${only}`;
}
