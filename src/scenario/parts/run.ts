import { z } from "zod";
import { assumed, flag, type Meta, parsed, quantity } from "../schema/leaf.ts";
import { DATE_EXPECTED, parseDateTime, printDateTime } from "../units/clock.ts";
import { duration, isQuantity, scale } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";
import { zone } from "./zone.ts";

/** Seed of all random streams of a run: a text. A whole number is read as text. */
export function seed(meta: Meta) {
  const expected = "a text or a whole number";
  return parsed(meta, { unit: "text", example: "1", expected, type: ["string", "integer"] }, (input) => {
    if (typeof input === "string" && input !== "" && input.length <= 200) return input;
    return Number.isSafeInteger(input) ? String(input) : undefined;
  });
}

/** Start and end of the run, the time to finish open requests after it, and the scale of the simulation. */
export const runSchema = z
  .strictObject({
    from: start({
      description: "Date and time at which the scenario starts; all other times count from here",
      mark: "published",
      source: "the gala's evening began at 20:00 on 18 February 2015",
    }).prefault("2015-02-18 20:00"),
    zone: zone(
      "Time zone of the scenario's clock. Measured times in other zones are converted to it; without it, [[Unix times are read in UTC, and other times unchanged]]",
    ).optional(),
    begin: momentLeaf({
      description:
        "Time at which measuring begins. The simulation first warms up for at least a minute, or longer to include earlier faults and backlogs",
      assumed: "the whole scenario by default",
    }).prefault("0s"),
    to: momentLeaf({
      description: "Time at which the traffic ends: no new requests arrive after it",
      assumed: "half an hour past midnight, to include the peak of personal packets",
    }).prefault("2015-02-19 00:30"),
    drain: quantity(duration, {
      description:
        "How long the run may continue after the traffic ends, to finish open work; longer by default if that work may take longer",
      assumed: "long enough for repairs",
    }).prefault("10min"),
    scale: quantity(scale, {
      description: "At scale 1/k, each simulated request represents k real requests",
      assumed: "1/319 still leaves one whole access server in each of the two cities",
    }).prefault("1/1000"),
    seed: seed(
      assumed(
        "Seed of all random numbers. The same scenario and seed give the same result",
        "any text will do",
      ),
    ).prefault("gala-2015"),
    study: flag(
      "Marks a scenario that takes too long for CI, so that a check of several files skips it. Files that extend this file do not inherit the mark",
    ).prefault(false),
  })
  .prefault({});

/** "2015-02-18T20:00:00". This time stays a text, because all other times count from it. */
function start(meta: Meta) {
  const about = {
    unit: "date",
    example: "2015-02-18 20:00",
    expected: DATE_EXPECTED,
    type: "string",
    pattern: "^\\d{4}-\\d{2}-\\d{2}[ T]\\d{1,2}:\\d{2}(:\\d{2}(\\.\\d{1,3})?)?$",
  };
  return parsed(meta, about, (input) => {
    const dateMs = typeof input === "string" ? parseDateTime(input) : undefined;
    return dateMs !== undefined && isQuantity(dateMs) ? printDateTime(dateMs) : dateMs;
  });
}
