import { z } from "zod";
import { withoutOwner } from "../../result/component-id.ts";
import { type CustomNames, customName, NO_NAMES } from "../schema/custom-names.ts";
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
} from "../schema/leaf.ts";
import { count, duration, share } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";
import { someRegions } from "./regions.ts";

/** Features that a set's rung can disable, least important first. */
export const GIVES = ["avatars", "details", "lists", "credit", "share", "open", "grab"] as const;
/** Features that a rung of the access servers can disable. */
const ACCESS_GIVES = ["pictures", "shakes"] as const;

const order: LeafMeta = {
  description:
    "The feature that the degradation rule turns off: a built-in feature, or a `part` of a request type or a service, such as web/tips",
  mark: "derived",
  source: "derived from the article and the 2014 and 2017 decks: least important first",
};
const LEVELS = "no source gives the thresholds";

/** Further conditions that apply a rung, each in the unit of its figure. */
const also = z
  .array(
    choice("trigger", "queueWait", [
      z.strictObject({
        trigger: enumLeaf(
          ["queueWait"],
          "Also turns the feature off when requests wait too long for a server on average. For a queue, the age of its oldest message counts",
        ),
        on: positive(duration, assumed("Waiting time at which the feature is turned off", LEVELS)),
        off: positive(
          duration,
          assumed("Waiting time below which the feature may be turned on again", LEVELS),
        ),
      }),
      z.strictObject({
        trigger: enumLeaf(
          ["failures"],
          "Also turns the feature off when the error rate (refused plus failed requests) is too high",
        ),
        on: positive(share, assumed("Error rate at which the feature is turned off", LEVELS)),
        off: positive(share, assumed("Error rate below which the feature may be turned on again", LEVELS)),
      }),
      z.strictObject({
        trigger: enumLeaf(
          ["queueDepth"],
          "Also turns the feature off when a queue is too long: the messages of a message queue, or the waiting requests per server",
        ),
        on: positive(count, assumed("Queue length at which the feature is turned off", LEVELS)),
        off: positive(count, assumed("Queue length below which the feature may be turned on again", LEVELS)),
      }),
    ]),
  )
  .prefault([]);

/** The parts of requests, and those of services with and without the service's name. */
function partNames({ parts, ofServices }: CustomNames = NO_NAMES): string[] {
  const full = ofServices.map((name) => name.replace(".does.", "/"));
  return [...new Set([...parts, ...full, ...full.map(withoutOwner)])];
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
      "a feature (`part`) of a request type or a service",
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
  const saves = quantity(
    share,
    assumed(`Share of ${saved} that is saved while the feature is turned off`, LEVELS),
  );
  return z.strictObject({
    name: text("Name of the degradation rule in reports"),
    gives: givesLeaf(gives, custom),
    on: quantity(share, {
      description:
        "Utilisation at which the feature is turned off. It is measured at the component in `watches`, at the servers that run the feature, or for the whole set. Only a rule with `also` may leave out `on` and `off`, and then ignores utilisation",
      assumed: LEVELS,
    }).optional(),
    off: quantity(
      share,
      assumed("Utilisation below which the feature is turned on again", LEVELS),
    ).optional(),
    saves:
      custom !== undefined && partNames(custom).length === 0 && !custom.isNeutral
        ? saves
        : saves.prefault("0%"),
    also,
  });
}

const watches = text(
  "The service, database or queue whose utilisation triggers the rule, or `sets`. By default [[the service that runs the feature, or for a feature of a request type, the first service that it calls, or else its set]]",
).optional();

function dwell() {
  return quantity(
    duration,
    assumed("Minimum time for which a feature stays turned off, or turned on again", "against flapping"),
  ).prefault("10s");
}

function settle() {
  return quantity(
    duration,
    assumed("Time between turning one feature on again and turning on the next", LEVELS),
  ).prefault("0s");
}

/** Rules for graceful degradation: features that are disabled under load, by each set and by each region's access servers. */
export function ladderSchema(custom?: CustomNames) {
  return z
    .strictObject({
      every: quantity(duration, assumed("Time between two evaluations of the degradation rules", LEVELS), {
        min: 10,
      }).prefault("1s"),
      window: positive(duration, {
        description: "Time over which the utilisation of a set or a watched component is averaged",
        assumed: "short enough to act within a spike, long enough to smooth out noise",
      }).prefault("30s"),
      dwell: dwell(),
      settle: settle(),
      catchUp: positive(
        duration,
        assumed(
          "Time over which packets that were held back are shown to their groups, after `share` is turned on again",
          LEVELS,
        ),
      ).prefault("10s"),
      rungs: z.array(rung(GIVES, "the logic servers' work", custom).extend({ watches })).prefault([
        { name: "avatars", gives: "avatars", on: "85%", off: "70%", saves: "8%" },
        { name: "detail pages", gives: "details", on: "90%", off: "75%", saves: "12%" },
        { name: "balance credit", gives: "credit", on: "95%", off: "80%", saves: "10%" },
      ]),
      access: z
        .strictObject({
          window: positive(duration, {
            description: "Time over which the access servers' utilisation is averaged",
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
      rung: refersTo(
        "rung",
        text(byOperators("Name of the degradation rule whose feature operators turn off by hand")),
      ),
      at: momentLeaf(byOperators("Time at which the feature is turned off")),
      for: positive(
        duration,
        byOperators("How long the feature stays turned off; by default, [[to the end of the run]]"),
      ).optional(),
      regions: someRegions(
        byOperators("A region in which the feature is turned off"),
        byOperators("The regions in which the feature is turned off, or all"),
      ),
    }),
  );
}
