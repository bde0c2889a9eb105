import { type Meta, parsed } from "../schema/leaf.ts";
import { parseZone, printZone, ZONE_EXPECTED } from "../units/zone.ts";

/** A time zone as its offset from UTC: "+02:00". Names of places would need the daylight saving rules of each year. */
export const zone = (meta: Meta) =>
  parsed(meta, { unit: "text", example: "+02:00", expected: ZONE_EXPECTED, type: "string" }, (input) => {
    const aheadMs = typeof input === "string" ? parseZone(input) : undefined;
    return aheadMs === undefined ? undefined : printZone(aheadMs);
  });
