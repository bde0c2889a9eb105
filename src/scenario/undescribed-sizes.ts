/** Under `defaults: neutral`, the size of a component that the file does not describe only means "enough". Nothing buys, bills or blames it. */
import type { Scenario } from "./scenario.ts";

export const ACCESS_SERVERS = "access.servers";
export const BANK_PAYMENTS = "bank.payments";
export const WAYS = ["up", "down"] as const;
export type Way = (typeof WAYS)[number];

export const carrierLinkKey = (way: Way): string => `carriers.${way}link.bandwidth`;
export const interconnectKey = (way: Way): string => `carriers.interconnect.${way}`;
export const lineKey = (id: string): string => `lines.${id}.bandwidth`;

/** The keys of the sizes that a file leaves to the defaults. */
export function undescribedSizes(
  { defaults, lines }: Scenario,
  isOmitted: (key: string) => boolean,
): string[] {
  if (defaults !== "neutral") return [];
  const sizes = [...WAYS.map(carrierLinkKey), ...WAYS.map(interconnectKey), BANK_PAYMENTS].filter(isOmitted);
  // Either key describes the access servers, and so changes the defaults of their cores and of `blocking`.
  const accessKeys = [ACCESS_SERVERS, "access.workers"];
  if (accessKeys.every(isOmitted)) sizes.push(...accessKeys);
  // A written line needs a bandwidth, so a stored scenario can only omit all lines together.
  if (lines.length > 0 && isOmitted("lines")) sizes.push("lines", ...lines.map(({ id }) => lineKey(id)));
  return sizes;
}

/** Whether the file leaves the size with this key to the defaults. */
export const isUndescribed = ({ silent = [] }: Scenario, key: string): boolean => silent.includes(key);
