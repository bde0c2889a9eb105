import { maxIndex } from "d3-array";
import { partLabel, placeName } from "../../../findings/first-screen/words.ts";
import { countIn, lasting, present } from "../../../findings/form/cells.ts";
import { hits } from "../../../findings/form/reactions.ts";
import { OUTAGE_MIN_MS } from "../../../result/derived/loss-windows.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { scenarioValue } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { msg, sumAt } from "../../../result/text/message.ts";
import {
  type Bars,
  barLanes,
  clippedRates,
  inTone,
  overlaps,
  spanOf,
  summed,
  wholeRun,
  withScale,
} from "../columns.ts";
import type { Fact, Lane, StripSource } from "../strip.ts";
import { faultsAt, faultsNear, faultsWith, isNotable, startsOf } from "./reaction.ts";

const LANE_PX = 44;

const NOT_RECOVERED: Fact = { value: "never", tone: "lost", what: ["accepted writes again"] };

/** A strip for each named database that stopped writing. */
export const databaseStrips: StripSource = (result, faults) =>
  Object.entries(result.databases ?? {}).flatMap(([name, { isDown, lostWrites, outages: recorded = [] }]) => {
    const failovers = result.timeline.filter(({ kind, part }) => kind === "failover" && part === name);
    const switches = failovers.map((event) => spanOf(result, event));
    const outages = mergedSpans([...switches, ...recorded]);
    if (outages.length === 0) return [];
    const unswitched = outages.filter((outage) => !switches.some((one) => overlaps(one, outage)));
    const own = faultsAt(
      faultsNear(result, faults, name),
      [...switches, ...unswitched].map(({ fromMs }) => fromMs + OUTAGE_MIN_MS),
    );
    const primaries = [
      scenarioValue(result, "databases", name, "primary"),
      ...failovers.filter(({ untilMs }) => untilMs !== null).map(({ instance }) => instance),
    ];
    const terms = primaries.map(
      (place, i): Bars => ({
        spans: [spanOf(result, { atMs: switches[i - 1]?.toMs ?? 0, untilMs: switches[i]?.fromMs })],
        tone: "context",
        texts:
          typeof place === "string"
            ? [placeName(result, place), place].map((name) => msg`primary in ${{ name }}`)
            : [["primary"]],
      }),
    );
    const lane = writesLane(result, summed(result, "databases", [name], "writesRps"), outages);
    const figure = (key: "rtoMs" | "rpoMs" | "lostWrites") => sumAt(result, "databases", name, key);
    return {
      ...startsOf(own, outages),
      kind: "failover",
      title: "Failover",
      about: msg`Writes a second to ${{ name: partLabel(result, name) }}`,
      lanes: [{ ...lane, faults: own }, ...barLanes(terms)],
      figure: isDown
        ? NOT_RECOVERED
        : {
            value: lasting(figure("rtoMs"), 2),
            tone: failovers.length > 0 ? "served" : "lost",
            what: ["without writes (RTO)"],
          },
      facts: [
        {
          value: countIn(result, figure("lostWrites")),
          tone: lostWrites > 0 ? "lost" : "served",
          what: [`acknowledged ${lostWrites === 1 ? "write" : "writes"} lost`],
        },
        ...present<Fact>([
          lostWrites > 0 && {
            value: lasting(figure("rpoMs"), 2),
            tone: "lost",
            what: ["of lost writes (RPO)"],
          },
        ]),
      ],
    };
  });

/** A strip for the slowest failover of a set's replicas, or for the failed database of an only set. */
export const leaderStrips: StripSource = (result, faults) => {
  const { failovers = [], series } = result;
  const place = maxIndex(failovers, ({ servesAfterMs }) => servesAfterMs);
  const sets = Object.keys(series.parts.sets ?? {});
  const set = failovers[place]?.set ?? sets[0] ?? "";
  const switches = failovers.flatMap((one) =>
    one.set === set ? { fromMs: one.atMs, toMs: one.atMs + one.servesAfterMs } : [],
  );
  const down = faultsWith(
    result,
    faults,
    (one) => hasTrait(one, "stops setDatabase") && sets.length === 1,
  ).filter((fault) => isNotable(result, { fault, after: undefined }));
  const outages = [...switches, ...down.map((fault) => spanOf(result, fault))];
  const commits = summed(result, "sets", [set], "commitsRps");
  if (outages.length === 0 || !commits.some(Boolean)) return [];
  const own = faultsAt(
    faults.filter((fault) => hits(result, fault, set)),
    outages.map(({ fromMs }) => fromMs),
  );
  return [
    {
      ...startsOf(own, outages),
      kind: "failover",
      title: "Failover",
      about: msg`Writes a second to ${{ name: partLabel(result, set) }}`,
      lanes: [{ ...writesLane(result, commits, outages), faults: own }],
      figure:
        down.length > 0
          ? { ...NOT_RECOVERED, what: ["failed over to a replica"] }
          : {
              value: lasting(sumAt(result, "failovers", place, "servesAfterMs"), 2),
              tone: "served",
              what: ["until the database had a primary again"],
            },
      facts: [],
    },
  ];
};

const writesLane = (result: Result, rates: readonly number[], outages: readonly Span[]): Lane =>
  withScale({
    heightPx: LANE_PX,
    columns: inTone(clippedRates(result, rates, outages), "served"),
    outages,
    labels: [{ ...(outages[0] ?? wholeRun(result)), tone: "lost", texts: [["no writes"]] }],
  });
