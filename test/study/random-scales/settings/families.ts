import { diceOf } from "../dice.ts";
import { BROKERS } from "./brokers.ts";
import { DETECTORS } from "./detectors.ts";
import { EQUAL_SETS } from "./equal-sets.ts";
import type { Settings } from "./settings.ts";
import { SIDE_SERVICES } from "./side-services.ts";
import { STATIONS } from "./stations.ts";

/** By the first number of the thousand systems that have only this family. */
const FAMILIES: Record<number, Settings> = {
  20000: BROKERS,
  21000: DETECTORS,
  22000: EQUAL_SETS,
  23000: SIDE_SERVICES,
  24000: STATIONS,
};

/** From this number on, systems have a random choice of the families. */
const FIRST_MIXED = 30_000;

export function settingsOf(number: number): Settings[] {
  if (number >= FIRST_MIXED)
    return Object.values(FAMILIES).filter(({ name, share }) => diceOf(number, `has ${name}`).chance(share));
  const only = FAMILIES[number - (number % 1000)];
  return only === undefined ? [] : [only];
}
