import { withoutPlace } from "../../result/component-id.ts";
import { lateQueues } from "../../result/derived/late-messages.ts";
import { windowsOf } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { Moment } from "../run/finding.ts";
import { answeredWithout } from "./answered-without.ts";
import { ends } from "./ending.ts";
import {
  byHand,
  failedChecks,
  givenUp,
  masks,
  money,
  overloads,
  refusedConnections,
  scaled,
} from "./events.ts";
import { faults } from "./faults.ts";
import { leftOut } from "./left-out.ts";
import { firstLosses, silence, troubleOf } from "./losses.ts";
import { saturationMoments } from "./saturation.ts";
import { throttled } from "./throttled.ts";
import { callsAgain, retries, surges } from "./traffic.ts";

/** The course of the run in order of time: faults, overloaded parts, retries, degraded features, masked sets, outages and recovery. */
export function moments(result: Result): Moment[] {
  const windows = windowsOf(result);
  const trouble = troubleOf(result, windows);
  const { troubled } = trouble;
  const faultMoments = faults(result);
  const late = lateQueues(result).map(({ queue }) => queue);
  const isHarmed =
    troubled.length + late.length > 0 || result.goals?.some(({ isKept }) => isKept === false) === true;
  const withoutServers = leftOut(result);
  const earlier = [
    ...faultMoments,
    ...byHand(result),
    ...(isHarmed
      ? [
          ...scaled(result, troubled),
          ...surges(result, trouble),
          ...refusedConnections(result),
          ...failedChecks(result).filter(
            ({ part }) =>
              !withoutServers.some((one) => one.part !== undefined && withoutPlace(one.part) === part),
          ),
        ]
      : []),
    ...throttled(result),
    ...(isHarmed ? saturationMoments(result, windows, late) : []),
    ...(troubled.length > 0
      ? [...retries(result, windows), ...callsAgain(result), ...silence(result, windows)]
      : []),
    // A breaker may make an outage far longer than its fault.
    ...(faultMoments.length === 0
      ? overloads(result)
      : troubled.length > 0
        ? overloads(result, ["breaker"])
        : []),
    ...givenUp(result),
    ...masks(result),
    ...withoutServers,
    ...answeredWithout(result),
    ...money(result),
  ];
  return [...earlier, ...firstLosses(result, trouble, earlier), ...ends(result, windows, trouble)].sort(
    (a, b) => a.atMs - b.atMs,
  );
}
