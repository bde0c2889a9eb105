import { bandwidth } from "../units/unit.ts";
import { NEUTRAL } from "./defaults.ts";

const LINKS = ["uplink", "downlink"] as const;

/** Whether both links of a carrier have the bandwidth of `defaults: neutral`, which is too large to matter. */
export const hasNeutralBandwidth = (links: Record<(typeof LINKS)[number], { bandwidth: number }>): boolean =>
  LINKS.every((link) => links[link].bandwidth === bandwidth.parse(NEUTRAL.carriers[link].bandwidth));
