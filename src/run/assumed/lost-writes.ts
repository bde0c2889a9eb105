/** Without `ackTimeout`, a primary waits for its replicas forever. MySQL's goes on alone, and these writes are lost with it. */

import { hasTrait } from "../../result/fault-traits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { durationText } from "../../result/number-text.ts";
import { isOnLostWrites, isOnLostWritesOfSet } from "../../scenario/budgets/lost-writes.ts";
import { DECIDED_BY } from "../../scenario/defaults/omitted-keys.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { campusesTakenBy } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import type { AssumptionSource } from "./source.ts";

/** MySQL's default for rpl_semi_sync_source_timeout [ms]. */
const USUAL_TIMEOUT_MS = 10_000;

const ackTimeoutAssumption = (owner: string, key: string) => ({
  key,
  text: `the primary of ${owner} acknowledges no write while it cannot reach a synchronous replica`,
  advice: `MySQL's primary continues without a replica after ${durationText(USUAL_TIMEOUT_MS)}, and those writes are lost if it fails. If yours does the same, set ${key}=${USUAL_TIMEOUT_MS / 1000}s, and otherwise none.`,
  usual: [`${key}=${USUAL_TIMEOUT_MS / 1000}s`],
});

const DECIDED_BY_ASSUMPTION = {
  key: DECIDED_BY,
  text: "the primary of a set stops as soon as it has no majority of the replicas",
  advice: `MySQL's primary continues without a majority, and those writes are lost if it fails. If yours does the same, set ${DECIDED_BY}=outside; if the replicas elect the primary, set it to copies.`,
  usual: [`${DECIDED_BY}=outside`],
};

export const waitingPrimary: AssumptionSource = (budget, _, { world, result }) => {
  const { scenario } = world.params;
  return Object.entries(scenario.databases ?? {}).flatMap(([name, { replicas, ackTimeout, promotion }]) => {
    // If only synchronous replicas are promoted, a timeout loses no write in a failover.
    const isOpen =
      ackTimeout === undefined && promotion?.candidates !== "sync" && replicas.some(({ sync }) => sync);
    if (!isOnLostWrites(budget, name) || !isOpen || result.databases?.[name]?.exposedMs === undefined)
      return [];
    const waits = collectDatabases(world).find((one) => one.name === name)?.lostWaits ?? [];
    const hasLongWait = waits.some(({ fromMs, toMs }) => toMs - fromMs > USUAL_TIMEOUT_MS);
    return hasLongWait ? ackTimeoutAssumption(name, `databases.${name}.ackTimeout`) : [];
  });
};

/** A set's primary also stops if it is cut off from most replicas, unless a separate system chooses the primary. */
export const waitingSetPrimary: AssumptionSource = (budget, _, { world }) => {
  const { scenario, plan } = world.params;
  const { mode, replicas, ackTimeout, failover } = scenario.sets.storage;
  const isOfItem = isOn(budget, "wrong records") && Object.hasOwn(scenario.items ?? {}, budget.of);
  if (mode !== "leader") return [];
  const sets = plan.sets.filter(({ name }) => isOfItem || isOnLostWritesOfSet(budget, name, scenario));
  const cutOffCounts = sets.flatMap(({ name }) => isolationsOf(name, scenario));
  if (cutOffCounts.length === 0) return [];
  const ofTimeout =
    ackTimeout === undefined ? [ackTimeoutAssumption("a set", "sets.storage.ackTimeout")] : [];
  const stopsAnyway =
    failover.decidedBy === "copies" && cutOffCounts.some((cutOff) => 2 * cutOff >= replicas);
  if (!stopsAnyway) return ofTimeout;
  return scenario.silent?.includes(DECIDED_BY) ? [...ofTimeout, DECIDED_BY_ASSUMPTION] : [];
};

/** For each loss of a set's first primary after it lacked the replicas for a write for longer than its timeout: how many were cut off. */
function isolationsOf(set: string, scenario: Scenario): number[] {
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
    return new Set(lasting.flatMap(cutOff)).size;
  });
}
