import { lateQueues } from "../../result/derived/late-messages.ts";
import { REPORTED_SHARE_MIN, windowsOf } from "../../result/derived/loss-windows.ts";
import { outagesOf } from "../../result/derived/outages.ts";
import { oncePer } from "../../result/once-per.ts";
import type { Result } from "../../result/result.ts";
import { answeredWithout } from "./answered-without.ts";
import { refusedConnections } from "./connections.ts";
import { ends } from "./ending.ts";
import {
  degradations,
  failedChecks,
  latePayments,
  masks,
  operatorActions,
  overloads,
  rebalances,
  scalings,
} from "./events.ts";
import { faults } from "./faults.ts";
import { errorStarts, stalls } from "./losses.ts";
import type { Moment } from "./moment.ts";
import { queueLags } from "./queue-lag.ts";
import { retries, serviceRetries } from "./retries.ts";
import { saturationMoments } from "./saturation.ts";
import { surges } from "./surges.ts";
import { throttled } from "./throttled.ts";

/** The course of the run in order of time: faults, overloaded parts, retries, degraded features, masked sets, outages and recovery. */
export const momentsOf = oncePer((result: Result): readonly Moment[] => {
  const windows = windowsOf(result);
  const outages = outagesOf(result);
  const reportedOutages = outagesOf(result, REPORTED_SHARE_MIN);
  const faultMoments = faults(result);
  const degraded = degradations(result);
  const late = lateQueues(result).map(({ queue }) => queue);
  const isAffected =
    reportedOutages.length + late.length > 0 || result.goals?.some(({ isKept }) => isKept === false) === true;
  const earlier = [
    ...faultMoments,
    ...operatorActions(result),
    ...(isAffected
      ? [
          ...scalings(result, reportedOutages),
          ...rebalances(result),
          ...refusedConnections(result),
          ...failedChecks(result),
        ]
      : []),
    ...surges(result, [...reportedOutages.map(({ fromMs }) => fromMs), ...degraded.map(({ atMs }) => atMs)]),
    ...throttled(result),
    ...(isAffected ? saturationMoments(result, reportedOutages) : []),
    ...queueLags(result, late),
    ...(reportedOutages.length > 0
      ? [...retries(result, windows), ...serviceRetries(result), ...stalls(result, outages)]
      : []),
    // A breaker may make an outage far longer than its fault.
    ...(faultMoments.length === 0
      ? overloads(result)
      : reportedOutages.length > 0
        ? overloads(result, ["breaker"])
        : []),
    ...degraded,
    ...masks(result),
    ...answeredWithout(result),
    ...latePayments(result),
  ];
  return [...earlier, ...ends(result, outages), ...errorStarts(result, reportedOutages, earlier)].sort(
    (a, b) => a.atMs - b.atMs,
  );
});
