import { sum } from "d3-array";
import { compileDistribution } from "../kernel/compile-distribution.ts";
import { bisect } from "../result/bisect.ts";
import type { Scenario } from "./scenario.ts";

export const NETWORK_TYPES = ["wifi", "4g", "3g", "2g"] as const;

/** The users of each type of network, in any unit, and the properties of these networks. */
export type Networks = Pick<Scenario["carriers"], "mix" | "access">;

/** A message is counted as lost at most once, so times in this file are lower bounds. */
const typesOf = ({ mix, access }: Networks) =>
  NETWORK_TYPES.map((type) => {
    const { rtt, loss, retransmit } = access[type];
    return {
      users: mix[type],
      distribution: compileDistribution(rtt),
      lost: 1 - (1 - loss) ** 2,
      retransmit,
    };
  }).filter(({ users }) => users > 0);

/** A quantile of the round trip in the users' networks, to the next millisecond [ms]. */
export function networkQuantileMs(networks: Networks, quantile: number): number {
  const types = typesOf(networks);
  const allUsers = sum(types, ({ users }) => users);
  const usersWithin = (ms: number) =>
    sum(
      types,
      ({ users, distribution, lost, retransmit }) =>
        users * ((1 - lost) * distribution.cdf(ms) + lost * distribution.cdf(ms - retransmit)),
    );
  return bisect({ fails: 0, holds: 60_000 }, (ms) => usersWithin(ms) >= quantile * allUsers, {
    precision: 1,
  });
}

/** The mean round trip in the users' networks [ms]. */
export function networkMeanMs(networks: Networks): number {
  const types = typesOf(networks);
  const totalMs = sum(
    types,
    ({ users, distribution, lost, retransmit }) => users * (distribution.mean + lost * retransmit),
  );
  return totalMs / sum(types, ({ users }) => users);
}
