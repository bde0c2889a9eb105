import { faultsOf } from "../../../answer/first/fault-words.ts";
import { countIn } from "../../../answer/form/cells.ts";
import { maskingOf } from "../../../answer/form/reactions.ts";
import { takesCampuses } from "../../../result/lost-places.ts";
import { constant, msg, type Sentence } from "../../../result/message.ts";
import { scenarioValue } from "../../../result/resolved.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { hasPackets } from "../../../result/steps.ts";
import { intervals } from "../../spans.ts";
import {
  clippedRates,
  extentOf,
  highestOf,
  inTone,
  levelsOf,
  overlaps,
  spanOf,
  splitAt,
  summed,
  wholeRun,
} from "../columns.ts";
import type { Lane, StripSource } from "../strip.ts";
import { gapsOf, isNotable, slowestOf, startsOf, timesFact } from "./reaction.ts";

/** Heights of the lane of the failed sets, and the most for the lane of the other sets. */
const [FAILED_PX, OTHERS_PX] = [18, 72];
/** Faults of a set that make its calls fail. */
const OF_SETS = ["setDatabaseDown", "graySet", "slowDatabase"];

/** One strip for all sets that failed or were masked, above the sets that could take their work. */
export const maskingStrips: StripSource = (result, faults) => {
  const sets = Object.keys(result.series.parts.sets ?? {});
  if (sets.length < 2) return [];
  const masks = intervals(result, "mask", result.clock.endedMs, "unmask")
    .filter((mask) => overlaps(mask, wholeRun(result)))
    .filter(({ part }) => sets.includes(part));
  const reactions = faults
    .map((fault) => ({
      fault,
      after: maskingOf(result, fault)?.after,
      hit: fault.places.flatMap((place) => setsHit(result, sets, result.incidents?.[place])),
    }))
    .filter((one) => one.after !== undefined || (one.hit.length > 0 && isNotable(result, one)));
  const failed = sets.filter(
    (set) => masks.some(({ part }) => part === set) || reactions.some(({ hit }) => hit.includes(set)),
  );
  if (failed.length === 0) return [];

  const own = reactions.map(({ fault }) => fault);
  const masked = mergedSpans(masks);
  const unmasked = reactions.flatMap(({ fault, after }) => (after ? [] : spanOf(result, fault)));
  const rates = summed(result, "sets", failed, "createsRps");
  const lane: Lane = {
    heightPx: FAILED_PX,
    columns: inTone(clippedRates(result, rates, [...masked, ...unmasked, ...gapsOf(reactions)]), "served"),
    gaps: gapsOf(reactions),
    outages: [...masked, ...unmasked],
    labels: [
      ...masked.slice(0, 1).map((span) => ({ ...span, tone: "lost" as const, texts: [["masked"]] })),
      ...unmasked.slice(0, 1).map((span) => ({ ...span, tone: "lost" as const, texts: [["failed"]] })),
      { ...wholeRun(result), prefers: "start", tone: "served", texts: [setsText(result, failed, "sets")] },
    ],
    faults: own,
  };
  const peers = peersOf(result, sets, failed);
  const which = failed.length === 1 ? "set was" : "sets were";
  return [
    {
      ...startsOf(own, masked),
      kind: "masking",
      title: "Set masking",
      about: [
        `New ${hasPackets(result) ? "packets" : "work"}, by set. A set is a group of servers with its own data.`,
      ],
      lanes:
        peers.length === 0
          ? [lane]
          : [lane, peersLane(result, peers, failed, masked, highestOf(lane.columns))],
      figure:
        slowestOf(reactions, {
          until: [`until the failed ${which} masked`],
          never: ["masked automatically"],
        }) ?? timesFact(result, masked.length, "masked, without a fault of the set"),
      facts: [],
    },
  ];
};

const placeOf = ({ topology }: Result, part: string): string =>
  topology.nodes.find(({ id }) => id === part)?.in ?? "";

function setsHit(result: Result, sets: readonly string[], incident: Incident | undefined): string[] {
  if (incident === undefined) return [];
  const { kind, part } = incident;
  if (OF_SETS.includes(kind)) return sets.filter((set) => set === part);
  if (takesCampuses(kind))
    return hasPackets(result) ? sets.filter((set) => placeOf(result, set) === part) : [];
  if (scenarioValue(result, "services", part, "shards") !== "sets") return [];
  return faultsOf(result, incident).flatMap(({ shards }) => sets.slice(0, Number(shards ?? 0)));
}

/** New work goes to the other sets of the region, as long as it has any. */
function peersOf(result: Result, sets: readonly string[], failed: readonly string[]): string[] {
  const regionOf = (set: string) => placeOf(result, placeOf(result, set));
  const regions = new Set(failed.map(regionOf));
  const others = sets.filter((set) => !failed.includes(set));
  const near = others.filter((set) => regions.has(regionOf(set)));
  return near.length > 0 ? near : others;
}

const setsText = (result: Result, sets: readonly string[], noun: string): Sentence =>
  sets.length === 1 ? [{ name: sets.join() }] : msg`${countIn(result, constant(sets.length))} ${noun}`;

/** During a mask, the work beyond the peers' even share is the work that they took over. */
function peersLane(
  result: Result,
  peers: readonly string[],
  failed: readonly string[],
  masked: readonly Span[],
  failedMax: number,
): Lane {
  const all = summed(result, "sets", [...peers, ...failed], "createsRps");
  const share = peers.length / (peers.length + failed.length);
  const columns = levelsOf(result, summed(result, "sets", peers, "createsRps")).flatMap((level, w) =>
    splitAt(level, masked).map(({ value, ...span }) => {
      const served = masked.some((mask) => overlaps(mask, span))
        ? Math.max(0, value - share * (all[w] ?? 0))
        : 0;
      return { ...span, context: value - served, served };
    }),
  );
  const taken = columns.filter(({ served }) => served > 0);
  return {
    heightPx: Math.round(Math.min(OTHERS_PX, FAILED_PX * Math.max(1, highestOf(columns) / (failedMax || 1)))),
    columns,
    labels: [
      ...(taken.length === 0
        ? []
        : [{ ...extentOf(taken), tone: "served" as const, texts: [["taken over"]] }]),
      { ...wholeRun(result), tone: "context", texts: [setsText(result, peers, "other sets")] },
    ],
  };
}
