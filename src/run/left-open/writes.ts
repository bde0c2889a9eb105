/** Doubts about databases and their replicas. */

import { greatest } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import { memberId } from "../../result/component-id.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { REPLICA_LAG } from "../../result/figures/part-levels.ts";
import { countText, durationText } from "../../result/number-text.ts";
import { exposedDatabases, SET_STORAGE } from "../../result/schema/exposure.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { isOnLostWrites, isOnLostWritesOfSet } from "../../scenario/budgets/lost-writes.ts";
import { isWithin } from "../../scenario/names.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import { databasesOf } from "../databases/database-budgets.ts";
import { doubtfulPromotions } from "../databases/promotion-rules.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { coversPart, type Doubt, reachesEnd, type Source, withLevel } from "./doubt.ts";

/** A replica stands still if its lag grows by more than this share of the time. */
const STALLED = 0.8;

const stillBehind = (name: string | undefined): Doubt | undefined =>
  name === undefined
    ? undefined
    : {
        why: `a replica of ${name} still lags when the run ends, so a later \`run.to\` may show a longer lag`,
        about: [name],
      };

/** Writes that a running replica of a named database lacks when the traffic ends. */
export const pendingWrites: Source<BudgetOn<"replica lag">> = (budget, figure, run) => {
  const { of, sets, except, max = NEVER } = budget;
  if (sets !== undefined || !reachesEnd(budget, figure, run)) return undefined;
  const pending =
    except === undefined
      ? Object.entries(run.result.databases ?? {}).map(([name, { pendingLagMs }]) => ({
          name,
          ms: pendingLagMs,
        }))
      : collectDatabases(run.world).map(({ name, pendingLagWithout }) => ({
          name,
          ms: pendingLagWithout(except),
        }));
  return stillBehind(
    pending.find(({ name, ms }) => (of ?? name) === name && coversPart(figure, name) && (ms ?? NEVER) > max)
      ?.name,
  );
};

/** A replica that is down shows no lag. If no other is left, the writes of all that time are on the primary alone. */
export const lostReplica: Source<BudgetOn<"replica lag">> = (budget, figure, run) => {
  const { of, sets, except, max = NEVER } = budget;
  const hasLoss = ({ withoutReplicaMs }: { withoutReplicaMs?: number | undefined }) => withoutReplicaMs;
  if (sets !== undefined || !(except || Object.values(run.result.databases ?? {}).some(hasLoss)))
    return undefined;
  const endMs = reachesEnd(budget, figure, run) ? NEVER : figure.toMs;
  const isTooLong = ({ fromMs, toMs }: Span) =>
    isWithin(fromMs, toMs, { ...figure, toMs: Math.min(figure.toMs, run.result.clock.toMs) }) &&
    Math.min(toMs, endMs) - fromMs > max;
  const alone = collectDatabases(run.world).find(
    ({ name, withoutReplica }) =>
      (of ?? name) === name && coversPart(figure, name) && withoutReplica(except).some(isTooLong),
  );
  return (
    alone && {
      why: `${alone.name} has no running replica for longer than the limit, and a replica that is down shows no lag`,
      about: [alone.name],
    }
  );
};

export const stalledSetReplica: Source<BudgetOn<"replica lag">> = (budget, figure, run) => {
  const { series, databases = {} } = run.result;
  if (!reachesEnd(budget, figure, run)) return undefined;
  // A short drain cuts the last window off.
  const lastWindowMs = (windows: number) =>
    Math.min(PART_WINDOW_MS, run.world.nowMs - series.fromMs - (windows - 1) * PART_WINDOW_MS);
  const backlogged = run.world.idcs.flatMap(({ cells }) =>
    cells.flatMap(({ parts }) => parts.replicas.backlogged.map((replica) => memberId(parts.name, replica))),
  );
  const stalled = Object.entries(series.parts.replicas ?? {})
    .filter(
      ([replica, { lagMaxMs = [] }]) =>
        backlogged.includes(replica) ||
        (lagMaxMs.at(-1) ?? 0) - (lagMaxMs.at(-2) ?? 0) > STALLED * lastWindowMs(lagMaxMs.length),
    )
    .flatMap(([replica]) => (budget.except?.includes(replica) ? [] : (REPLICA_LAG.partOf(replica) ?? [])));
  const isAsked = (set: string) => budget.sets?.includes(set) ?? budget.of === undefined;
  return stillBehind(
    stalled.find((set) => !Object.hasOwn(databases, set) && isAsked(set) && coversPart(figure, set)),
  );
};

export const lostDatabase: Source<BudgetOn<"write outage" | "lost writes">> = (budget, _, run) => {
  const lost = databasesOf(budget, run).find(({ isLost }) => isLost);
  return (
    lost && {
      why: `every instance of ${lost.name} is permanently down, and backups are not simulated`,
      about: [lost.name],
    }
  );
};

export const unendedOutage: Source<BudgetOn<"write outage">> = (budget, figure, run) => {
  const down = databasesOf(budget, run).find(({ isDown }) => isDown);
  if (down) return { why: `${down.name} still accepts no writes when the run ends`, about: [down.name] };
  const { of } = budget;
  const unappliedMs = run.result.databases?.[of]?.unappliedMs;
  if (unappliedMs === undefined) return undefined;
  return {
    why: `the promoted replica of ${of} would first need ${durationText(unappliedMs, 2)} to apply its log: add that to \`databases.${of}.failover\``,
    about: [of],
    worst: withLevel(figure, (ms) => ms + unappliedMs),
  };
};

/** What the same failure would have lost at a less lucky moment: at least one simulated write, and the time for which it was exposed. */
export const exposedWrites: Source = (budget, figure, run) => {
  const exposed = greatest(exposuresOf(budget, run), ({ exposedMs }) => exposedMs);
  if (exposed === undefined) return undefined;
  const { name, exposedMs } = exposed;
  const { k } = run.result.scale;
  const isCount = figure.unit === "count";
  const remedy =
    isCount && (budget.max ?? 0) >= 1
      ? `each simulated write represents ${countText(k)} real writes, so use a finer --scale`
      : `${name === SET_STORAGE ? "raise `sets.storage.write`" : "use `sync: true`"}, or allow that loss`;
  return {
    why: `${name} acknowledged writes up to ${durationText(exposedMs, 2)} before a surviving replica had them, so only luck kept the loss within the limit: ${remedy}`,
    about: [name],
    worst: withLevel(figure, (lost) => Math.max(lost, isCount ? k : exposedMs)),
  };
};

/** The databases and sets with exposed writes that a budget covers. The wrong records of an item include its lost writes. */
function exposuresOf(budget: Budget, { world, result }: ObservedRun): { name: string; exposedMs: number }[] {
  const { scenario, own } = world.params;
  const item = isOn(budget, "wrong records")
    ? (own?.items.findIndex(({ name }) => name === budget.of) ?? -1)
    : -1;
  const sets = world.idcs
    .flatMap(({ cells }) => cells.map(({ parts }) => parts))
    .filter(
      (set) => isOnLostWritesOfSet(budget, set.name, scenario) || (set.own?.rows[item]?.turns ?? 0) > 0,
    );
  return [
    ...exposedDatabases(result).filter(({ name }) => name !== SET_STORAGE && isOnLostWrites(budget, name)),
    ...sets.flatMap(({ replicas: { exposedMs } }) => (exposedMs > 0 ? { name: SET_STORAGE, exposedMs } : [])),
  ];
}

/** At a coarse scale, and for writes from before the simulated time, a promotion depends on an estimate of the lag, which can be too low. */
export const forbiddenPromotion: Source = (_, __, { world, result }) => {
  const broken = doubtfulPromotions(world.params.scenario, result).find(({ isStated }) => isStated);
  return (
    broken && {
      why: `the run promoted a replica that lagged more than \`${broken.key}\` allows, and a real database would stay down: remove \`failover\` to simulate that`,
    }
  );
};
