import { sum } from "d3-array";
import { isSelfOrPlaced, withoutPlace } from "../component-id.ts";
import { REPORTED_MIN, REPORTED_SHARE_MIN } from "../derived/loss-windows.ts";
import type { Result } from "../result.ts";
import { connectionRefusers } from "./bottlenecks.ts";
import { UTILISATION_CROWDED } from "./headroom.ts";

/** A service, or an instance of a database, that refused connections because of its `maxConnections`. */
interface RefusingPart {
  /** The name in the series, and the name in the scenario: "db:east-1" and "db". */
  readonly part: string;
  readonly name: string;
  /** By window: the share of attempts that got no connection. */
  readonly shares: readonly number[];
}

/**
 * The parts whose limit on connections was a bottleneck. Windows in which a part's cores or threads were crowded count as 0: then its calls hold
 * connections because they wait for these, and further connections would only let more calls wait.
 */
export function refusingParts({ series, scale }: Result): RefusingPart[] {
  const { connections = {}, services = {} } = series.parts;
  return Object.entries(connections).flatMap(([part, { crowdedOutShare = [], crowdedOutCount = [] }]) => {
    const busy = Object.entries(services)
      .filter(([service]) => isSelfOrPlaced(service, part))
      .flatMap(([, { coresUtilisation = [], threadsUtilisation = [] }]) => [
        coresUtilisation,
        threadsUtilisation,
      ]);
    const own = (values: readonly (number | null)[]) =>
      values.map((value, window) =>
        busy.some((shares) => (shares[window] ?? 0) >= UTILISATION_CROWDED) ? 0 : (value ?? 0),
      );
    const shares = own(crowdedOutShare);
    const isNotable =
      sum(own(crowdedOutCount)) >= REPORTED_MIN * scale.k &&
      shares.some((share) => share > REPORTED_SHARE_MIN);
    return isNotable ? { part, name: withoutPlace(part), shares } : [];
  });
}

/** Services and databases that left calls, or whole servers of their callers, without a connection. */
export const outOfConnections = (result: Result): string[] => [
  ...new Set([...connectionRefusers(result), ...refusingParts(result).map(({ name }) => name)]),
];
