import { max, range, sum } from "d3-array";
import {
  columnOfGroup,
  GROUP_BOUND,
  GROUP_MASKED,
  GROUP_OTHER,
  GROUP_UNMASKED,
} from "../../model/measure/set-requests.ts";
import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import type { RequestsBySet } from "../../result/schema/fault-hit.ts";
import { WindowedCounts } from "../../stats/time-series.ts";

/** For each request type that used sets during a fault: how its requests depended on the sets that the fault hit. */
export function requestsBySet({ params }: WorldSnapshot, { setRequests }: IncidentSnapshot): RequestsBySet[] {
  const regions = setRequests.map(WindowedCounts.of);
  const seconds = range(max(regions, ({ windows }) => windows) ?? 0);
  const seriesOf = (column: number) =>
    seconds.map((second) => params.k * sum(regions, (counts) => counts.at(column, second)));
  return params.steps.flatMap((step, number) => {
    const requestsIn = (group: number) => sum(seriesOf(columnOfGroup(number, group)));
    const errorsIn = (group: number) => {
      const errors = seriesOf(columnOfGroup(number, group) + 1);
      return errors.slice(0, 1 + errors.findLastIndex((count) => count > 0));
    };
    const counts = {
      step,
      bound: requestsIn(GROUP_BOUND),
      movable: requestsIn(GROUP_UNMASKED) + requestsIn(GROUP_MASKED),
      other: requestsIn(GROUP_OTHER),
      unmaskedErrors: errorsIn(GROUP_UNMASKED),
      otherErrors: errorsIn(GROUP_OTHER),
    };
    return counts.bound + counts.movable + counts.other > 0 ? counts : [];
  });
}
