import { greatest, groups, sum } from "d3-array";
import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { incidentsOf } from "../../../findings/first-screen/fault-groups.ts";
import { regionName } from "../../../findings/first-screen/words.ts";
import { hits, maskingOf } from "../../../findings/form/reactions.ts";
import { count } from "../../../findings/run/count-text.ts";
import { actsOn, hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { scenarioList } from "../../../result/resolved.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { hasPackets } from "../../../result/steps.ts";
import { constant, msg, type Sentence } from "../../../result/text/message.ts";
import { regionOfSet } from "../../map/faults.ts";
import { type Interval, intervals } from "../../spans.ts";
import {
  clippedRates,
  highestOf,
  lengthMs,
  levelsOf,
  overlaps,
  spanOf,
  splitAt,
  summed,
  wholeRun,
  withScale,
} from "../columns.ts";
import type { Lane, StripSource } from "../strip.ts";
import { gapsOf, isNotable, type Reaction, slowestOf, startsOf, timesFact } from "./reaction.ts";

/** Height of the lane of the failed sets [px]. */
const FAILED_PX = 18;
/** Maximum height of the lane of the other sets [px]. */
const OTHERS_PX = 48;
/** Errors below this share of a lane's height are hardly visible. */
const VISIBLE_MIN = 0.1;

/** Failed sets share one lane if they would need more. */
const LANES_MAX = 3;

interface SetFailure extends Reaction {
  readonly hit: readonly string[];
  /** The sets that stayed in use, although the fault had an impact. */
  readonly unmasked: readonly string[];
}

/** One strip for all sets that failed or were masked, above the sets that could take their work. */
export const maskingStrips: StripSource = (result, faults) => {
  const sets = Object.keys(result.series.parts.sets ?? {});
  if (sets.length < 2) return [];
  const masks = intervals(result, "mask", result.clock.endedMs, "unmask")
    .filter((mask) => overlaps(mask, wholeRun(result)))
    .filter(({ part }) => sets.includes(part));
  const failures = faults.flatMap((fault) => failureOf(result, sets, masks, fault) ?? []);
  const failed = sets.filter(
    (set) => masks.some(({ part }) => part === set) || failures.some(({ hit }) => hit.includes(set)),
  );
  if (failed.length === 0) return [];

  // A set that was masked before its fault needed no reaction.
  const reactions = failures.flatMap(({ fault, after, unmasked }): Reaction[] =>
    unmasked.length > 0 ? [{ fault, after: undefined }] : after ? [{ fault, after }] : [],
  );
  const own = failures.map(({ fault }) => fault);
  const masked = mergedSpans(masks);
  const alike = groups(failed, (set) =>
    failures.map(({ hit, unmasked }) => [hit.includes(set), unmasked.includes(set)]).join(),
  ).map(([, some]) => some);
  const lanes = (alike.length > LANES_MAX ? [failed] : alike).map((some) =>
    failedLane(result, some, masks, failures),
  );
  const max = highestOf(lanes.flatMap(({ columns }) => columns));
  const peers = peersOf(result, sets, failed);
  const which = failed.length === 1 ? "set was" : "sets were";
  return [
    {
      ...startsOf(own, masked),
      kind: "masking",
      title: "Set masking",
      about: [
        `${hasPackets(result) ? "New packets" : hasServiceCalls(result) ? "Calls" : "Database calls"}, by set: servers with their own data. Masking sends new work to the region's other sets.`,
      ],
      lanes: [
        ...lanes.map((lane) => ({ ...lane, max })),
        ...(peers.length === 0 ? [] : [peersLane(result, peers, failed, masked, max)]),
      ].map((lane, i, all) => (i === all.length - 1 ? withScale(lane) : lane)),
      figure:
        slowestOf(reactions, {
          until: [`until the failed ${which} masked`],
          never: [masked.length > 0 ? "masked all failed sets" : "masked automatically"],
        }) ?? timesFact(masked.length, "masked, although the set had no fault"),
      facts: [],
    },
  ];
};

function failureOf(
  result: Result,
  sets: readonly string[],
  masks: readonly Interval[],
  fault: FaultGroup,
): SetFailure | undefined {
  const after = maskingOf(result, fault)?.after;
  const broken = incidentsOf(result, fault).flatMap((incident) => brokenSets(result, sets, incident));
  const hasImpact = broken.length > 0 && isNotable(result, { fault, after: undefined });
  if (after === undefined && !hasImpact) return undefined;
  const masked = new Set(
    masks.filter((mask) => overlaps(mask, spanOf(result, fault))).map(({ part }) => part),
  );
  return {
    fault,
    after,
    hit: sets.filter((set) => broken.includes(set) || (masked.has(set) && hits(result, fault, set))),
    unmasked: hasImpact ? broken.filter((set) => !masked.has(set)) : [],
  };
}

function failedLane(
  result: Result,
  sets: readonly string[],
  masks: readonly Interval[],
  failures: readonly SetFailure[],
): Lane {
  const isHere = (set: string) => sets.includes(set);
  const own = failures.filter(({ hit }) => hit.some(isHere));
  const inUse = own.filter(({ unmasked }) => unmasked.some(isHere));
  const masked = mergedSpans(masks.filter(({ part }) => isHere(part)));
  const unmasked = inUse.map(({ fault }) => spanOf(result, fault));
  const gaps = gapsOf(own.filter((failure) => !inUse.includes(failure)));
  const rates = callRates(result, sets);
  const errorRates = levelsOf(result, errorRatesOf(result, sets));
  const broken = mergedSpans([...masked, ...unmasked, ...gaps]);
  const isBroken = (span: Span) => broken.some((other) => overlaps(other, span));
  // Requests that need the data of a failed set still reach it. A window's errors belong to the time in which the set had failed.
  const columns = clippedRates(result, rates, broken).map(({ value, ...span }) => {
    const window = isBroken(span) ? errorRates.find((other) => overlaps(other, span)) : undefined;
    const lost = window
      ? Math.min(
          value,
          (window.value * lengthMs(window)) / sum(splitAt(window, broken).filter(isBroken), lengthMs),
        )
      : 0;
    return { ...span, served: value - lost, lost };
  });
  const highest = highestOf(columns);
  const maskTexts = (mask: Span): Sentence[] =>
    !hasPackets(result) &&
    columns.some(
      (one) => one.fromMs > mask.fromMs && one.toMs <= mask.toMs && one.lost > VISIBLE_MIN * highest,
    )
      ? [["masked; its remaining calls fail"]]
      : [["masked"]];
  return {
    heightPx: FAILED_PX,
    columns,
    gaps,
    outages: [...masked, ...unmasked],
    labels: [
      ...masked.slice(0, 1).map((span) => ({ ...span, tone: "lost" as const, texts: maskTexts(span) })),
      ...unmasked.slice(0, 1).map((span) => ({ ...span, tone: "lost" as const, texts: [["failed"]] })),
      { ...wholeRun(result), prefers: "start", tone: "served", texts: [setsText(sets, "sets")] },
    ],
    faults: own.map(({ fault }) => fault),
  };
}

/** The sets that masking should avoid. It cannot help if a service fails in all sets. */
function brokenSets(result: Result, all: readonly string[], incident: Incident): string[] {
  const { sets, shards } = incident.hit;
  if (actsOn(incident, "setDatabase") || (takesCampuses(incident.kind) && hasPackets(result))) return sets;
  const broken = shards.flatMap(({ set, isWhole }) => (isWhole ? (set ?? []) : []));
  return hasTrait(incident, "stops servers", "degrades servers") && broken.length < all.length ? broken : [];
}

/** Calls enter a set through its services, if it has any, and otherwise at its database. */
const hasServiceCalls = (result: Result): boolean =>
  !hasPackets(result) &&
  Object.values(result.series.parts.sets ?? {}).some((set) => set.serviceCallsRps?.some(Boolean));

const callRates = (result: Result, sets: readonly string[]): number[] =>
  summed(result, "sets", sets, hasServiceCalls(result) ? "serviceCallsRps" : "createsRps");

function errorRatesOf(result: Result, sets: readonly string[]): number[] {
  if (hasServiceCalls(result)) return summed(result, "sets", sets, "serviceErrorsRps");
  const failShares = summed(result, "sets", sets, "failShare");
  return callRates(result, sets).map((rate, w) => (rate * (failShares[w] ?? 0)) / sets.length);
}

/** New work goes only to the other sets of the region. */
function peersOf(result: Result, sets: readonly string[], failed: readonly string[]): string[] {
  const regions = new Set(failed.map((set) => regionOfSet(result, set)));
  return sets.filter((set) => !failed.includes(set) && regions.has(regionOfSet(result, set)));
}

const setsText = (sets: readonly string[], noun: string): Sentence =>
  sets.length === 1 ? [{ name: sets.join() }] : msg`${count(constant(sets.length))} ${noun}`;

/** "5 other sets in Shenzhen". The region explains why they are fewer than all other sets. */
function peersText(result: Result, peers: readonly string[]): Sentence {
  const text = setsText(peers, "other sets");
  const regions = new Set(peers.map((set) => regionOfSet(result, set)));
  const [region] = regions;
  return region && regions.size === 1 && scenarioList(result, "regions").length > 1
    ? msg`${text} in ${{ name: regionName(result, region) }}`
    : text;
}

/** During a mask, the work beyond the peers' even share is the work that they took over. */
function peersLane(
  result: Result,
  peers: readonly string[],
  failed: readonly string[],
  masked: readonly Span[],
  failedMax: number,
): Lane {
  const relieved = peersOf(result, failed, peers);
  const all = callRates(result, [...peers, ...relieved]);
  const share = peers.length / (peers.length + relieved.length);
  const columns = levelsOf(result, callRates(result, peers)).flatMap((level, w) =>
    splitAt(level, masked).map(({ value, ...span }) => {
      const served = masked.some((mask) => overlaps(mask, span))
        ? Math.max(0, value - share * (all[w] ?? 0))
        : 0;
      return { ...span, context: value - served, served };
    }),
  );
  const taken = greatest(mergedSpans(columns.filter(({ served }) => served > 0)), lengthMs);
  return {
    heightPx: Math.round(Math.min(OTHERS_PX, FAILED_PX * Math.max(1, highestOf(columns) / (failedMax || 1)))),
    columns,
    labels: [
      ...(taken === undefined ? [] : [{ ...taken, tone: "served" as const, texts: [["taken over"]] }]),
      { ...wholeRun(result), tone: "context", texts: [peersText(result, peers)] },
    ],
  };
}
