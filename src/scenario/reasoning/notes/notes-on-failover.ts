import { sum } from "d3-array";
import { ackTimeoutMs } from "../../databases/ack-timeout.ts";
import { activeFaults } from "../../names.ts";
import { campusesOfSets, campusesTakenBy } from "../../places/locations.ts";
import { movesWithoutQuorum } from "../../places/write-quorum.ts";
import type { Scenario } from "../../scenario.ts";
import type { LoadEstimate } from "../flow/flow.ts";

/** A note on a primary with one standby that never takes over, because one copy of two is no majority. */
export function notesOnFailover({ sets }: Scenario, { storage: { loads } }: LoadEstimate): string[] {
  const { mode, replicas, failover, write } = sets.storage;
  if (mode !== "leader" || replicas !== 2) return [];
  if (sum(loads, ({ rateRps }) => rateRps) === 0) return [];
  if (failover.decidedBy === "outside")
    return write === 2 && ackTimeoutMs(sets.storage) === undefined
      ? [
          "sets.storage.write: each write needs both replicas, so no write succeeds while a replica is down, even after a failover. Set sets.storage.ackTimeout, or describe the database in `databases`",
        ]
      : [];
  return [
    "sets.storage.replicas: if the primary of two replicas goes down, the other never takes over, because one of two is not a majority. " +
      "If a separate system promotes the standby, as with managed databases, set sets.storage.failover.decidedBy=outside",
  ];
}

/** A note on sets that can move to a data centre in which they cannot write. */
export function notesOnMovedSets(scenario: Scenario, { storage: { loads } }: LoadEstimate): string[] {
  if (sum(loads, ({ rateRps }) => rateRps) === 0) return [];
  const losses = activeFaults(scenario).map((fault) => campusesTakenBy(fault, scenario));
  const home = campusesOfSets(scenario).find((campus) =>
    [[campus], ...losses].some((lost) => movesWithoutQuorum(scenario, campus, lost)),
  );
  if (home === undefined) return [];
  return [
    `sets.elsewhere: a set that moves from data centre ${home} has too few replicas left for a write. Its writes wait until ${home} is back. Spread its replicas over more data centres`,
  ];
}
