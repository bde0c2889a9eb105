import { greatest, groups, max, sort, sum } from "d3-array";
import { oncePer } from "../../result/once-per.ts";
import { allFailures, type Failure, failuresNamed } from "../../scenario/reasoning/failures/catalogue.ts";
import { type RequiredFailure, requiredFailures } from "../../scenario/reasoning/failures/required.ts";
import { estimateLoad, utilisationOf } from "../../scenario/reasoning/flow/flow.ts";
import { shardLoads } from "../../scenario/reasoning/flow/shard-loads.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { lostServers } from "../experiment/lost-servers.ts";

/** A failure that a limit or an order has to survive. */
export interface FailureCase {
  readonly id: string;
  readonly label: string;
  /** It stands for its like parts while a search only screens. */
  readonly failure: Failure;
  /** The campus, if that is what fails. */
  readonly campus?: string;
  /** Whether `failures.survive` names it. */
  readonly isRequired: boolean;
  /** Its rows of the gate: its own, and those of like parts. */
  readonly rows: readonly RequiredFailure[];
}

/** The failures that must be survived; without any, the loss of each campus, or else of one server of each service. */
export const failureCases = oncePer((scenario: Scenario): FailureCase[] => {
  const required = requiredCases(scenario);
  if (required.length > 0) return required;
  const all = allFailures(scenario);
  const campuses = campusLosses(scenario, all);
  return (campuses.length > 0 ? campuses : failuresNamed(all, "server/*/down")).map((failure) =>
    caseOf(failure),
  );
});

/** The failures that `failures.survive` names. */
export function requiredCases(scenario: Scenario): FailureCase[] {
  if (scenario.failures === undefined) return [];
  const required = requiredFailures(scenario).filter(({ rule, accepted }) => rule === "survive" && !accepted);
  return groups(required, ({ failure: { group, like, mode } }) => `${group}/${like[0]}/${mode}`).map(
    ([, rows]) => caseOf((rows[0] as RequiredFailure).failure, rows),
  );
}

/** The loss of the largest campus; undefined unless the file describes several. */
export function campusCase(scenario: Scenario): FailureCase | undefined {
  const [largest] = campusLosses(scenario, allFailures(scenario));
  return largest && caseOf(largest);
}

/** The loss of each campus, if the file describes several. Those with most users come first, and then those with most servers. */
function campusLosses(scenario: Scenario, all: readonly Failure[]): Failure[] {
  const losses = all.filter(
    ({ group, mode, isAssumed }) => group === "campus" && mode === "down" && !isAssumed,
  );
  if (losses.length < 2) return [];
  const serversOf = (loss: Failure) => sum(lostServers(scenario, loss), ({ lost }) => lost);
  const usersOf = ({ part }: Failure) =>
    sum(scenario.regions, ({ users, campuses }) => (campuses.includes(part) ? users / campuses.length : 0));
  return sort(
    losses,
    (loss) => -usersOf(loss),
    (loss) => -serversOf(loss),
  );
}

const caseOf = (failure: Failure, required?: readonly RequiredFailure[]): FailureCase => ({
  id: failure.id,
  label: `${failure.label}${required && required.length > 1 ? " (or a similar component)" : ""}`,
  failure,
  ...(failure.group === "campus" && { campus: failure.part }),
  isRequired: required !== undefined,
  rows: required ?? [{ failure, rule: "survive", path: [] }],
});

/** The failure that leaves the least headroom, among those that the system may survive. */
export const hardestCase = (scenario: Scenario): FailureCase | undefined =>
  greatest(
    failureCases(scenario).filter(({ failure, campus }) => failure.hasSpare || campus !== undefined),
    (failureCase) => -shareOfLimitLeft(scenario, failureCase),
  );

/**
 * Guesses without a run which share of the limit a failure leaves. If it takes one of four servers of the busiest service, that is 0.75.
 * The share is above 1 if the servers that are left are still less busy than another component.
 */
export function shareOfLimitLeft(scenario: Scenario, { failure, campus = "" }: FailureCase): number {
  const flow = estimateLoad(scenario);
  // The loss of a data centre takes its share of the region's access servers.
  const dataCentres = scenario.regions.find((region) => region.campuses.includes(campus))?.campuses ?? [];
  const accessServers = { utilisation: utilisationOf(flow.access), servers: dataCentres.length, lost: 1 };
  const shards = lostServers(scenario, failure).flatMap(({ service, region, servers, lost, shard }) =>
    shardLoads(scenario, flow, service, region).map((shardLoad, index) => ({
      utilisation: utilisationOf(shardLoad),
      servers: shard?.servers ?? servers,
      lost: shard === undefined || shard.index === index ? lost : 0,
    })),
  );
  const components = [accessServers, ...shards];
  const peakBefore = max(components, ({ utilisation }) => utilisation) ?? 0;
  const weakenedComponents = components.filter(({ servers, lost }) => lost > 0 && lost < servers);
  const peakAfter = max(
    weakenedComponents,
    ({ utilisation, servers, lost }) => (utilisation * servers) / (servers - lost),
  );
  return peakAfter ? peakBefore / peakAfter : 1;
}
