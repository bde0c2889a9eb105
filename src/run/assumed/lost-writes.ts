/** Without `ackTimeout`, a primary waits for its replicas forever. MySQL's goes on alone, and these writes are lost with it. */

import { max, min, sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { durationText } from "../../result/number-text.ts";
import { isOnLostWrites, isOnLostWritesOfSet } from "../../scenario/budgets/lost-writes.ts";
import { expectedWrites } from "../../scenario/databases/expected-writes.ts";
import { DECIDED_BY } from "../../scenario/defaults/omitted-keys.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { campusesTakenBy } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import { withLevel } from "../left-open/doubt.ts";
import type { AssumptionSource } from "./source.ts";

/** MySQL's default for rpl_semi_sync_source_timeout [ms]. */
const USUAL_TIMEOUT_MS = 10_000;

const ackTimeoutAssumption = (owner: string, key: string, worst: Figure) => ({
  key,
  text: `the primary of ${owner} acknowledges no write while it cannot reach a synchronous replica`,
  advice: `MySQL's primary continues without a replica after ${durationText(USUAL_TIMEOUT_MS)}, and those writes are lost if it fails. If yours does the same, set ${key}=${USUAL_TIMEOUT_MS / 1000}s.`,
  worst,
});

export const waitingPrimary: AssumptionSource = (budget, figure, { world, result }) => {
  const { scenario } = world.params;
  return Object.entries(scenario.databases ?? {}).flatMap(([name, { replicas, ackTimeout, promotion }]) => {
    // If only synchronous replicas are promoted, a timeout loses no write in a failover.
    const isOpen =
      ackTimeout === undefined && promotion?.candidates !== "sync" && replicas.some(({ sync }) => sync);
    if (!isOnLostWrites(budget, name) || !isOpen || result.databases?.[name]?.exposedMs === undefined)
      return [];
    const waits = (collectDatabases(world).find((one) => one.name === name)?.lostWaits ?? []).filter(
      ({ fromMs, toMs }) => toMs - fromMs > USUAL_TIMEOUT_MS,
    );
    if (waits.length === 0) return [];
    const worst = withLevel(figure, (lost) =>
      budget.figure === "rpo"
        ? Math.max(lost, ...waits.map(({ fromMs, toMs }) => toMs - fromMs))
        : lost + sum(waits, (wait) => expectedWrites(scenario, name, wait)),
    );
    return ackTimeoutAssumption(name, `databases.${name}.ackTimeout`, worst);
  });
};

/** A set's primary also stops if it is cut off from most replicas, unless a separate system chooses the primary. */
export const waitingSetPrimary: AssumptionSource = (budget, figure, { world, result }) => {
  const { scenario, plan } = world.params;
  const { mode, replicas, ackTimeout } = scenario.sets.storage;
  const isOfItem = budget.figure === "wrongRecords" && Object.hasOwn(scenario.items ?? {}, budget.of);
  if (mode !== "leader") return [];
  const sets = plan.sets.filter(({ name }) => isOfItem || isOnLostWritesOfSet(budget, name, scenario));
  const isolations = sets.flatMap(({ name }) => {
    const rateRps = max(result.series.parts.sets?.[name]?.commitsRps ?? [], Number) ?? 0;
    return isolationsOf(name, scenario).map(({ lengthMs, cutOff }) => ({
      cutOff,
      lengthMs,
      writes: (rateRps * lengthMs) / 1000,
    }));
  });
  if (isolations.length === 0) return [];
  const worst = withLevel(figure, (lost) =>
    budget.figure === "rpo"
      ? Math.max(lost, ...isolations.map(({ lengthMs }) => lengthMs))
      : lost + sum(isolations, ({ writes }) => writes),
  );
  const lacksMajority = isolations.some(({ cutOff }) => 2 * cutOff >= replicas);
  if (
    lacksMajority &&
    scenario.sets.storage.failover.decidedBy === "copies" &&
    !scenario.silent?.includes(DECIDED_BY)
  )
    return [];
  return [
    ...(ackTimeout === undefined ? [ackTimeoutAssumption("a set", "sets.storage.ackTimeout", worst)] : []),
    ...(lacksMajority && scenario.silent?.includes(DECIDED_BY)
      ? [
          {
            key: DECIDED_BY,
            text: "the primary of a set stops as soon as it has no majority of the replicas",
            advice: `MySQL's primary continues without a majority, and those writes are lost if it fails. If yours does the same, set ${DECIDED_BY}=outside; if the replicas elect the primary, set it to copies.`,
            worst,
          },
        ]
      : []),
  ];
};

/** The periods before a loss of a set's first primary in which it lacked the replicas for a write, if they outlast its timeout. */
function isolationsOf(set: string, scenario: Scenario): { lengthMs: number; cutOff: number }[] {
  const { replicas, write, ackTimeout = USUAL_TIMEOUT_MS } = scenario.sets.storage;
  const faults = activeFaults(scenario);
  const crashed = (fault: Fault) =>
    hasTrait(fault, "stops replica") && fault.set === set ? [fault.replica] : [];
  const cutOff = (fault: Fault) =>
    hasTrait(fault, "partitions replica") && (fault.sets === "all" || fault.sets.includes(set))
      ? fault.replicas
      : [];
  const losses = faults.filter(
    (fault) => crashed(fault).includes(0) || campusesTakenBy(fault, scenario).length > 0,
  );
  return losses.flatMap(({ at: lostMs }) => {
    const lasting = faults.filter(
      (fault) =>
        crashed(fault).length + cutOff(fault).length > 0 &&
        fault.at + ackTimeout < lostMs &&
        lostMs <= periodOfFault(fault).toMs,
    );
    const away = new Set<number>([...lasting.flatMap(crashed), ...lasting.flatMap(cutOff)]);
    if (away.has(0) || replicas - away.size >= write) return [];
    return {
      lengthMs: lostMs - (min(lasting, ({ at }) => at) ?? lostMs),
      cutOff: new Set(lasting.flatMap(cutOff)).size,
    };
  });
}
