import { groups, sum } from "d3-array";
import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { present } from "../../../findings/form/cells.ts";
import { hits, isDuring, timeAfter } from "../../../findings/form/reactions.ts";
import { calleeOf } from "../../../result/component-id.ts";
import type { Result } from "../../../result/result.ts";
import { mergedSpans } from "../../../result/span.ts";
import { msg } from "../../../result/text/message.ts";
import { barLanes, combined, extentOf, levelsOf, spanOf, wholeRun, withScale } from "../columns.ts";
import type { Label, Lane, StripSource } from "../strip.ts";
import { eventsByCallee } from "./callees.ts";
import { isNotable, slowestOf, startsOf, timesFact } from "./reaction.ts";

const LANE_PX = 44;
/** A smaller share of failed calls is too thin for a label. */
const FAILED_MIN = 0.02;

/** A strip for each part whose circuit breaker opened, and for each failed partner that services call. */
export const breakerStrips: StripSource = (result, faults) => {
  const eventsOf = eventsByCallee(result, "breaker");
  const partners = Object.keys(result.partners ?? {}).filter((name) => callsTo(result, name).length > 0);
  return [...new Set([...eventsOf.keys(), ...partners])].flatMap((name) => {
    const events = eventsOf.get(name) ?? [];
    const spans = mergedSpans(
      groups(events, ({ part, observer }) => `${part} ${observer}`).flatMap(([, some]) =>
        some.flatMap(({ atMs, openedBy }, i) =>
          openedBy === undefined ? [] : spanOf(result, { atMs, untilMs: some[i + 1]?.atMs }),
        ),
      ),
    );
    const reactions = faults
      .filter(
        (fault) =>
          hits(result, fault, name) &&
          !spans.some(({ fromMs, toMs }) => fromMs < fault.atMs && fault.atMs < toMs),
      )
      .map((fault) => {
        const opening = events.find(({ atMs, openedBy }) => openedBy !== undefined && isDuring(fault, atMs));
        return { fault, after: opening && timeAfter(fault, opening.at) };
      })
      .filter((reaction) => isNotable(result, reaction));
    if (reactions.length + spans.length === 0) return [];
    const unstopped = reactions.flatMap(({ fault, after }) => (after ? [] : spanOf(result, fault)));
    const own = reactions.map(({ fault }) => fault);
    return {
      ...startsOf(own, spans),
      kind: "breaker",
      title: "Circuit breaker",
      about: msg`Calls to ${{ name: partLabel(result, name) }}`,
      lanes: [
        withScale(callsLane(result, name, own)),
        ...barLanes([
          { spans, tone: "degraded", texts: [["breaker open"], ["open"]] },
          { spans: unstopped, tone: "lost", texts: [["calls not stopped"]] },
        ]),
      ],
      figure:
        slowestOf(reactions, {
          until: ["until a circuit breaker opened"],
          never: ["stopped the calls during the fault"],
        }) ?? timesFact(spans.length, "open"),
      facts: [],
    };
  });
};

const callsTo = ({ series }: Result, name: string) =>
  Object.entries(series.parts.calls ?? {}).flatMap(([part, { callsRps, failShare = [] }]) =>
    callsRps !== undefined && calleeOf(part) === name ? { callsRps, failShare } : [],
  );

/** Successful and failed calls. Calls to sets have no such series, so their lane only marks the faults. */
function callsLane(result: Result, name: string, faults: readonly FaultGroup[]): Lane {
  const calls = callsTo(result, name);
  const failed = combined(
    calls.map(({ callsRps, failShare }) => callsRps.map((rate, w) => (rate ?? 0) * (failShare[w] ?? 0))),
    sum,
  );
  const columns = levelsOf(
    result,
    combined(
      calls.map(({ callsRps }) => callsRps),
      sum,
    ),
  ).map(({ value, ...span }, w) => {
    const lost = failed[w] ?? 0;
    return { ...span, served: value - lost, lost };
  });
  const bad = columns.filter(({ served, lost }) => lost > FAILED_MIN * served);
  return {
    heightPx: calls.length === 0 ? 0 : LANE_PX,
    columns,
    labels: present<Label>([
      bad.length > 0 && { ...extentOf(bad), tone: "lost", texts: [["failed"]] },
      columns.some(({ served }) => served > 0) && {
        ...wholeRun(result),
        prefers: "start",
        tone: "served",
        texts: [["succeeded"]],
      },
    ]),
    faults,
  };
}
