import { least } from "d3-array";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { instancesOf, primaryCampus } from "../../../scenario/databases/instances.ts";
import { callsWithSource } from "../../../scenario/databases/queries.ts";
import { accessToDatabase, readsAfterWrites } from "../../../scenario/databases/rereads.ts";
import { idcIds } from "../../../scenario/names.ts";
import type { DatabaseSpec, ReplicaSpec } from "../../../scenario/parts/databases.ts";
import { mainDelayMs, regionOfCampus } from "../../../scenario/places/locations.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { flowText } from "../../../scenario/text/flow-text.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { ACK_TIMEOUT_MS, campusesHit, failedDatabases } from "../protections/databases.ts";
import { FAILOVER_MS } from "../protections/protection.ts";
import type { SettingChange } from "./change.ts";

/** For each named database that the run shows to need them: a synchronous replica, another replica, reads from the primary. */
export function databaseChanges(scenario: Scenario, result: Result): SettingChange[] {
  const lost = campusesHit(scenario);
  const hit = failedDatabases({ scenario, result }).map(({ name }) => name);
  return Object.entries(scenario.databases ?? {}).flatMap(([name, database]) => {
    const { lostWrites = 0, staleReads = 0, rpoMs } = result.databases?.[name] ?? {};
    const ackTimeout = withAckTimeout(name, database, rpoMs ?? 0);
    return [
      ...(lostWrites > 0 ? synchronousReplicas(name, database, lost, ackTimeout) : []),
      ...(hit.includes(name) ? furtherReplicas(name, database, lost, ackTimeout, scenario) : []),
      ...(staleReads > 0 ? [readsFromPrimary(name, scenario)] : []),
    ];
  });
}

const lacksAckTimeout = ({ ackTimeout, replicas }: DatabaseSpec): boolean =>
  ackTimeout === undefined && !replicas.some(({ sync }) => sync);

const ackTimeoutOf = (name: string): string =>
  `databases.${name}.ackTimeout=${duration.print(ACK_TIMEOUT_MS)}`;

/** A primary that took writes without its replicas for nearly that long would go on alone, and lose writes again. */
const withAckTimeout = (name: string, database: DatabaseSpec, rpoMs: number): string[] =>
  lacksAckTimeout(database) && rpoMs < ACK_TIMEOUT_MS / 2 ? [ackTimeoutOf(name)] : [];

/** A commit needs only one synchronous replica, so the chosen one has to be the only one. */
const synchronousReplicas = (
  name: string,
  database: DatabaseSpec,
  lost: readonly string[],
  ackTimeout: readonly string[],
): SettingChange[] =>
  database.replicas.flatMap((chosen, _, all) => {
    const overrides = all.flatMap((replica, i) =>
      replica.sync === (replica === chosen)
        ? []
        : `databases.${name}.replicas.${i}.sync=${replica === chosen}`,
    );
    if (overrides.length === 0 || lost.includes(chosen.in)) return [];
    const what = `synchronous replication of ${name} to data centre ${chosen.in}`;
    const plain = { what, overrides: [...overrides, ...ackTimeout] };
    if (ackTimeout.length > 0 || database.failover === undefined || !lacksAckTimeout(database)) return plain;
    // With this rule, a primary that is cut off waits in spite of the timeout.
    const guarded = [ackTimeoutOf(name), `databases.${name}.promotion.candidates=sync`];
    return [
      { what: `${what}, with failover to that replica only`, overrides: [...overrides, ...guarded] },
      plain,
    ];
  });

/** A replica in the nearest campus that no fault takes, and that has no instance yet: an asynchronous one, then a synchronous one. */
function furtherReplicas(
  name: string,
  database: DatabaseSpec,
  lost: readonly string[],
  ackTimeout: readonly string[],
  scenario: Scenario,
): SettingChange[] {
  const taken = [...lost, ...instancesOf(scenario, database).map(({ campus }) => campus)];
  const home = regionOfCampus(scenario, primaryCampus(scenario, database));
  const campus = least(
    idcIds(scenario).filter((id) => !taken.includes(id)),
    (id) => mainDelayMs(scenario, home, regionOfCampus(scenario, id)),
  );
  if (campus === undefined) return [];
  const lacksFailover = database.failover === undefined;
  const { databaseInstance, databaseCore } = scenario.costs ?? {};
  const price = (databaseInstance?.amount ?? 0) + (database.cores ?? 0) * (databaseCore?.amount ?? 0);
  return [false, true].map((sync) => ({
    what: `a ${sync ? "synchronous " : ""}replica of ${name} in data centre ${campus}${lacksFailover ? `, with a failover after ${durationText(FAILOVER_MS)}` : ""}`,
    overrides: [
      `databases.${name}.replicas=${flowText([...database.replicas.map(written), { in: campus, ...(sync && { sync }) }])}`,
      ...(lacksFailover ? [`databases.${name}.failover=${duration.print(FAILOVER_MS)}`] : []),
      ...(sync ? ackTimeout : []),
    ],
    cost: price || undefined,
  }));
}

const written = ({ in: campus, sync, lag, applyRate, reads }: ReplicaSpec) => ({
  in: campus,
  ...(sync && { sync }),
  ...(lag > 0 && { lag: duration.print(lag) }),
  ...(applyRate !== undefined && { applyRate: rate.print(applyRate) }),
  ...(!reads && { reads }),
});

function readsFromPrimary(name: string, scenario: Scenario): SettingChange {
  const rereads = readsAfterWrites(scenario, accessToDatabase(scenario, name));
  return {
    what: `reading from the primary of ${name} after a write`,
    overrides: callsWithSource(scenario)
      .filter(({ step, from }) => from !== "primary" && rereads.some(({ operation }) => operation === step))
      .map(({ path }) => `${path.join(".")}=primary`),
  };
}
