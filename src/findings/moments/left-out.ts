import { REPORTED_SHARE_MIN } from "../../result/derived/loss-windows.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import type { Moment } from "../run/finding.ts";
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
    // The series may have windows without a server that is left out, although the first one has not passed a check since.
    const isStillOut = (result.timeline[event]?.untilMs ?? 0) > start.value;
    const called = { name: partLabel(result, name) };
    return [
      moment(
        result,
        first.value > start.value || isStillOut ? first : start,
        "health",
        failedChecksText(result, name),
        since < crowded || (isStillOut && first.value < start.value) ? [] : msg`${called} refuses requests`,
        name,
      ),
    ];
  });
}

const areRestarted = (result: Result, name: string): boolean =>
  scenarioValue(result, "services", name, "health", "restart") === true;

/** A plural would read as a cascade. The series has means of windows, so the timeline has to agree. It lacks servers that are restarting. */
export function isOneOut(result: Result, name: string): boolean {
  const { serversLeftOut } = result.series.parts.services?.[name] ?? {};
  return (
    !areRestarted(result, name) &&
    serversLeftOut?.every((servers) => (servers ?? 0) <= 1 + 1e-6) === true &&
    result.timeline.filter(({ kind, part }) => kind === "mask" && part === name).length === 1
  );
}

/** "servers of web fail their health checks and are restarted" */
export function failedChecksText(result: Result, name: string): Sentence {
  const called = { name: partLabel(result, name) };
  const then = areRestarted(result, name) ? "restarted" : "taken out of rotation";
  return isOneOut(result, name)
    ? msg`a server of ${called} fails its health checks and is ${then}`
    : msg`servers of ${called} fail their health checks and are ${then}`;
}
