import { partLabel } from "../../first/words.ts";
import { REPORTED_SHARE_MIN } from "../../loss-windows.ts";
import { msg } from "../../message.ts";
import { scenarioValue } from "../../resolved.ts";
import type { Result } from "../../result.ts";
import { mergedSpans, type Span } from "../../span.ts";
import type { Moment } from "../finding.ts";
import { eventAt, moment, startOf } from "./moment.ts";

/** Services that lost servers to health checks while the remaining ones were too busy. */
export function leftOut(result: Result): Moment[] {
  const services = Object.entries(result.series.parts.services ?? {});
  return services.flatMap(([name, { serversLeftOut = [], refusedShare = [] }]) => {
    const crowded = refusedShare.findIndex(
      (share, window) => (serversLeftOut[window] ?? 0) > 0 && (share ?? 0) > REPORTED_SHARE_MIN,
    );
    if (crowded < 0) return [];
    // The checks failed when the servers went out, which may be long before the first rejection.
    const since = serversLeftOut.slice(0, crowded).findLastIndex((servers) => !servers) + 1;
    const start = startOf(result, "partWindowMs", since);
    const event = result.timeline.findIndex(({ kind, part }) => kind === "mask" && part === name);
    const first = eventAt(result, event);
    const isRestarted = scenarioValue(result, "services", name, "health", "restart") === true;
    const then = isRestarted ? "are restarted" : "are taken out of use";
    const called = { name: partLabel(result, name) };
    return [
      {
        ...moment(
          result,
          first.value > start.value ? first : start,
          "broke",
          msg`Servers of ${called} fail their health checks, and ${then}`,
          since < crowded ? [] : msg`${called} rejects requests`,
          name,
        ),
        full: {
          text: msg`Servers of ${called} are out of service`,
          spans: whileOut(result, name, isRestarted),
        },
      },
    ];
  });
}

/** When servers of a service got no requests. A restarted server also needs its start time. */
function whileOut(result: Result, name: string, isRestarted: boolean): Span[] {
  const { fromMs, partWindowMs, parts } = result.series;
  const takes = isRestarted ? scenarioValue(result, "services", name, "start", "takes") : 0;
  const startsMs = typeof takes === "number" ? takes : 0;
  return mergedSpans(
    (parts.services?.[name]?.serversLeftOut ?? []).flatMap((servers, window) => {
      const atMs = fromMs + window * partWindowMs;
      return (servers ?? 0) > 0 ? [{ fromMs: atMs, toMs: atMs + partWindowMs + startsMs }] : [];
    }),
  );
}
