import { sum } from "d3-array";
import { instancesOf } from "../../scenario/databases/instances.ts";
import { mainLine } from "../../scenario/places/locations.ts";
import type { LoadEstimate } from "../../scenario/reasoning/flow/flow.ts";
import { perSetRps } from "../../scenario/reasoning/flow/set-loads.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { commitsOf } from "../../scenario/services/operations.ts";

/** The writes that each replica gets, and those that it can apply and that its line can carry. The log has room for any backlog. */
export const replicasAsked = (scenario: Scenario, flow: LoadEstimate) => [
  ...ofSets(scenario, flow),
  ...ofDatabases(scenario, flow),
];

function ofSets(scenario: Scenario, flow: LoadEstimate) {
  const { applyRate, commits } = scenario.sets.storage;
  if (applyRate === undefined) return [];
  const leastRps = Math.min(commits, perSetRps(scenario, flow, flow.storage, commitsOf));
  const label = "a replica of a set's database";
  return [{ id: "sets", label, leastRps, capacityRps: applyRate, room: Number.POSITIVE_INFINITY }];
}

function ofDatabases(scenario: Scenario, flow: LoadEstimate) {
  const streams = Object.entries(scenario.databases ?? {}).flatMap(([id, database]) => {
    const [primary, ...replicas] = instancesOf(scenario, database);
    const leastRps = flow.databases.get(id)?.writesRps ?? 0;
    return replicas.map(({ name, region }, i) => ({
      asked: { id, label: `the replica of ${id} in ${name}`, leastRps, room: Number.POSITIVE_INFINITY },
      applyRps: database.replicas[i]?.applyRate ?? Number.POSITIVE_INFINITY,
      line: mainLine(scenario, primary?.region ?? 0, region),
      region,
      bitsPerSecond: 8 * database.logBytes * leastRps,
    }));
  });
  return streams.flatMap(({ asked, applyRps, line, region }) => {
    const ofReplica = { ...asked, capacityRps: applyRps, isReplay: true };
    if (line === undefined || asked.leastRps === 0) return [ofReplica];
    const all = sum(streams, (other) =>
      other.line === line && other.region === region ? other.bitsPerSecond : 0,
    );
    const label = `the stream over ${line.id} to ${asked.label}`;
    return [
      ofReplica,
      { ...asked, label, line: line.id, capacityRps: (asked.leastRps * line.bandwidth) / all },
    ];
  });
}
