import { timesText } from "../../../findings/sizes-text.ts";
import { memberId } from "../../../result/component-id.ts";
import { durationText } from "../../../result/number-text.ts";
import { maxAt } from "../../../result/text/message.ts";
import { ackTimeoutMs } from "../../../scenario/databases/ack-timeout.ts";
import { instancesHit, instancesOf } from "../../../scenario/databases/instances.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { DatabaseSpec } from "../../../scenario/parts/databases.ts";
import { campusesTakenBy } from "../../../scenario/places/locations.ts";
import { lostPlaces } from "../../../scenario/places/surviving.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { meanMs } from "../../../scenario/services/times.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "../settings/change.ts";
import { afterText, failoverTimesMs, omittedIf, type Protection, type Symptoms } from "./protection.ts";
import { isOnlySlow } from "./services.ts";

/** What managed databases do, and a new synchronous replica needs: without it, that replica's loss would stop all writes. */
export const ACK_TIMEOUT_MS = 10_000;

/** A named database with an instance on which a fault acts. */
interface FailedDatabase {
  readonly name: string;
  readonly database: DatabaseSpec;
  /** The numbers of the instances that stop working; the primary has 0. */
  readonly down: readonly number[];
}

export const campusesHit = (scenario: Scenario): string[] =>
  activeFaults(scenario).flatMap((fault) => ("idc" in fault ? fault.idc : campusesTakenBy(fault, scenario)));

export function failedDatabases({
  scenario,
  result,
}: Pick<Symptoms, "scenario" | "result">): FailedDatabase[] {
  return Object.entries(scenario.databases ?? {}).flatMap(([name, database]) => {
    const instancesIn = (places: readonly string[]) =>
      instancesOf(scenario, database).flatMap(({ campus }, i) => (places.includes(campus) ? i : []));
    const faults = activeFaults(scenario).flatMap((fault) =>
      "service" in fault && fault.service === name ? fault : [],
    );
    const hasFailover = result?.timeline.some(({ kind, part }) => kind === "failover" && part === name);
    if (!hasFailover && faults.length === 0 && instancesIn(campusesHit(scenario)).length === 0) return [];
    const down = [
      ...(hasFailover ? [0] : []),
      ...instancesIn(lostPlaces(scenario)),
      ...faults.flatMap((fault) => (isOnlySlow(fault) ? [] : instancesHit(scenario, fault))),
    ];
    return { name, database, down };
  });
}

export const limitedWait = (name: string, key: string): SettingChange => ({
  what: `commits of ${name} that wait at most ${durationText(ACK_TIMEOUT_MS)} for a synchronous replica`,
  overrides: [`${key}.ackTimeout=${duration.print(ACK_TIMEOUT_MS)}`],
  condition: onlyIf("mayCommitAlone", name),
});

export function ackTimeout({ name, database, down }: FailedDatabase): Protection[] {
  if (ackTimeoutMs(database) !== undefined || !database.replicas.some(({ sync }) => sync)) return [];
  const standbys = database.replicas.filter(({ sync }, i) => sync && !down.includes(i + 1));
  // A failover uses up one standby.
  const lacksStandby = standbys.length <= Number(down.includes(0));
  const isOmitted = lacksStandby && database.ackTimeout === undefined;
  return [...omittedIf(isOmitted, `databases.${name}.ackTimeout`), limitedWait(name, `databases.${name}`)];
}

export function promotion({ name, database: { replicas, failover }, down }: FailedDatabase): Protection[] {
  if (!down.includes(0) || replicas.length === 0) return [];
  const key = `databases.${name}.failover`;
  return [
    ...omittedIf(failover === undefined, key),
    ...failoverTimesMs(failover).map((ms) => ({
      what: `a failover of ${name} ${afterText(ms, failover)}`,
      overrides: [`${key}=${duration.print(ms)}`],
      condition: onlyIf("fastDatabaseFailover"),
    })),
  ];
}

/** The replicas of one database, or of all sets, whose `applyRate` was too low. */
interface LaggingReplicas {
  readonly owner: string;
  readonly rates: readonly { readonly key: string; readonly rps: number }[];
}

/** A shorter backlog of writes arises by chance. */
const BACKLOG_MIN = 10;

export function laggingReplicas({ scenario, result }: Symptoms): LaggingReplicas[] {
  if (result === undefined) return [];
  const ifBehind = (key: string, id: string, usualLagMs: number, rps = 0) => {
    const lagMs = maxAt(result, "series", "parts", "replicas", id, "lagMaxMs").value;
    return ((lagMs - usualLagMs) * rps) / 1000 >= BACKLOG_MIN ? [{ key: `${key}.applyRate`, rps }] : [];
  };
  const named = Object.entries(scenario.databases ?? {}).map(([owner, database]) => {
    const [, ...ids] = instancesOf(scenario, database).map(({ name }) => memberId(owner, name));
    const rates = database.replicas.flatMap(({ lag, applyRate }, i) =>
      ifBehind(`databases.${owner}.replicas.${i}`, ids[i] ?? "", lag, applyRate),
    );
    return { owner, rates };
  });
  const { asyncLag, applyRate } = scenario.sets.storage;
  const ofSets = { owner: "each set", rates: ifBehind("sets.storage", "*", meanMs(asyncLag), applyRate) };
  return [...named, ofSets].filter(({ rates }) => rates.length > 0);
}

const APPLY_FACTORS = [2, 4, 10];

/** The slowest replica decides a budget, so all lagging replicas change together. */
export const higherApplyRate = ({ owner, rates }: LaggingReplicas): Protection[] =>
  APPLY_FACTORS.map((factor) => ({
    what: `replicas of ${owner} that apply writes ${timesText(factor)} as fast`,
    overrides: rates.map(({ key, rps }) => `${key}=${rate.print(factor * rps)}`),
    condition: onlyIf("canApplyFaster"),
  }));
