import { z } from "zod";
import { type CustomNames, customName, NO_NAMES } from "../custom-names.ts";
import {
  assumed,
  choice,
  enumLeaf,
  type LeafMeta,
  leaf,
  positive,
  quantity,
  refersTo,
  text,
} from "../leaf.ts";
import { count, duration, share } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";
import { someRegions } from "./regions.ts";

/** Features that a set's rung can disable, least important first. */
export const GIVES = ["avatars", "details", "lists", "credit", "share", "open", "grab"] as const;
/** Features that a rung of the access servers can disable. */
const ACCESS_GIVES = ["pictures", "shakes"] as const;

const order: LeafMeta = {
  description:
    "The feature that the rung disables: a built-in one, or a named part of a request or a service, as in web/tips",
  mark: "derived",
  source: "derived from the article and the 2014 and 2017 decks: least important first",
};
const LEVELS = "no source gives the levels";

/** Further conditions that apply a rung, each in the unit of its figure. */
const also = z
  .array(
    choice("trigger", "queueWait", [
      z.strictObject({
        trigger: enumLeaf(
          ["queueWait"],
          "Condition on the mean time that requests wait for a server; of a queue, the age of its oldest message",
        ),
        on: positive(duration, assumed("Wait from which on the rung is applied", LEVELS)),
        off: positive(duration, assumed("Wait below which the rung may be lifted", LEVELS)),
      }),
      z.strictObject({
        trigger: enumLeaf(["failures"], "Condition on the share of requests that were refused or failed"),
        on: positive(share, assumed("Share from which on the rung is applied", LEVELS)),
        off: positive(share, assumed("Share below which the rung may be lifted", LEVELS)),
      }),
      z.strictObject({
        trigger: enumLeaf(
          ["queueDepth"],
          "Condition on the queue length: messages of a queue, or waiting requests of each server",
        ),
        on: positive(count, assumed("Queue length from which on the rung is applied", LEVELS)),
        off: positive(count, assumed("Queue length below which the rung may be lifted", LEVELS)),
      }),
    ]),
  )
  .prefault([]);

/** The parts of requests, and those of services with and without the service's name. */
function partNames({ parts, ofServices }: CustomNames = NO_NAMES): string[] {
  const full = ofServices.map((name) => name.replace(".does.", "/"));
  return [...new Set([...parts, ...full, ...full.map((name) => name.slice(name.indexOf("/") + 1))])];
}

/**
 * A built-in feature, or a named part of the scenario's work; with `defaults: neutral`, only the latter. For editors, which do
 * not know the names in a scenario, any text.
 */
function givesLeaf<const Gives extends readonly [string, ...string[]]>(
  gives: Gives,
  custom: CustomNames | undefined,
) {
  const features = enumLeaf([...gives, ...partNames(custom)] as unknown as Gives, order);
  if (custom?.isNeutral)
    return customName(
      partNames(custom),
      "a part of a request or a service",
      order,
    ) as unknown as typeof features;
  const open = leaf(z.string(), order, {
    unit: "word",
    example: gives[0],
    expected: "a word",
    examples: gives,
  });
  return custom === undefined ? (open as unknown as typeof features) : features;
}

/**
 * @param custom names the parts of the scenario's requests. A rung that disables such a part saves the part's work.
 */
function rung<const Gives extends readonly [string, ...string[]]>(
  gives: Gives,
  saved: string,
  custom: CustomNames | undefined,
) {
  const saves = quantity(share, assumed(`Share of ${saved} that the rung saves`, LEVELS));
  return z.strictObject({
    name: text("Name of the rung in reports"),
    gives: givesLeaf(gives, custom),
    on: quantity(share, {
      description:
        "Load from which on the rung is applied: of the part that it watches, of the servers whose work it saves, or of the whole set",
      assumed: LEVELS,
    }),
    off: quantity(share, assumed("Load below which the rung is lifted", LEVELS)),
    saves:
      custom !== undefined && partNames(custom).length === 0 && !custom.isNeutral
        ? saves
        : saves.prefault("0%"),
    also,
  });
}

const watches = text(
  "The service, database or queue whose load decides, or `sets`. By default the service that does the part; for a part of a request, the first service that it calls, or else its set",
).optional();

function dwell() {
  return quantity(
    duration,
    assumed("Minimum time between two changes of a rung", "against flapping"),
  ).prefault("10s");
}

function settle() {
  return quantity(
    duration,
    assumed("Time between lifting a rung and lifting the next rung", LEVELS),
  ).prefault("0s");
}

/** Rules for graceful degradation: features that are disabled in order under load, by each set and by each region's access servers. */
export function ladderSchema(custom?: CustomNames) {
  return z
    .strictObject({
      every: quantity(duration, assumed("Time between two evaluations of the load", LEVELS), {
        min: 10,
      }).prefault("1s"),
      window: positive(duration, {
        description: "Time over which the load of a set or a watched part is averaged",
        assumed: "short enough to act within a round, long enough to smooth out chance",
      }).prefault("30s"),
      dwell: dwell(),
      settle: settle(),
      catchUp: positive(
        duration,
        assumed("Time in which the shares that a rung has delayed are shown after it is lifted", LEVELS),
      ).prefault("10s"),
      rungs: z.array(rung(GIVES, "the logic servers' work", custom).extend({ watches })).prefault([
        { name: "avatars", gives: "avatars", on: "85%", off: "70%", saves: "8%" },
        { name: "detail pages", gives: "details", on: "90%", off: "75%", saves: "12%" },
        { name: "balance credit", gives: "credit", on: "95%", off: "80%", saves: "10%" },
      ]),
      access: z
        .strictObject({
          window: positive(duration, {
            description: "Time over which the access servers' load is averaged",
            assumed: "a round rises within ten seconds",
          }).prefault("5s"),
          dwell: dwell(),
          settle: settle(),
          rungs: z.array(rung(ACCESS_GIVES, "a shake's work", NO_NAMES)).prefault([]),
        })
        .prefault({}),
      byHand: byHand().prefault([]),
    })
    .prefault({});
}

/** Rungs that operators apply at any load. */
function byHand() {
  const byOperators = (description: string): LeafMeta => assumed(description, "a what-if of this scenario");
  return z.array(
    z.strictObject({
      rung: refersTo("rung", text(byOperators("Name of the rung that operators apply"))),
      at: momentLeaf(byOperators("Time from which on the rung is applied")),
      for: positive(duration, byOperators("Duration; by default, to the end of the run")).optional(),
      regions: someRegions(
        byOperators("A region in which the rung is applied"),
        byOperators("The regions in which the rung is applied, or all"),
      ),
    }),
  );
}
