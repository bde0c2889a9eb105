/** Limits on the k of a scale 1/k from the transactions of red packets, and from their winners. */

import { max } from "d3-array";
import type { DistributionSpec } from "../../../kernel/distribution.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import type { Scenario } from "../../scenario.ts";
import { meanMs, quantileMs } from "../../services/times.ts";
import { begunIn } from "../flow/rates.ts";
import { skewOfSets } from "../flow/set-loads.ts";
import { COARSE_BURST } from "./partners.ts";
import { BUSY_MIN } from "./pools.ts";

/** Minimum number of simulated connections. A coarse database has `COARSE_BURST` more, which then add a tenth at most. */
const CONNECTIONS_MIN = 10 * COARSE_BURST;

/** Limits from a set's connections, and from its lock manager, which has a k-th of its capacity for the queue of a whole group. */
export function ofTransactions(scenario: Scenario): number[] {
  const { work, legs, flush = 0, workers, connections, deadlockCheck, regions } = scenario.sets.storage;
  const heldMs =
    meanMs(work) + meanMs(legs.write) + meanMs(legs.ack) + flush + (workers ? meanMs(workers.commit) : 0);
  const waiters = waitersOfHotRow(scenario, heldMs);
  const ofLocks = waiters > 0 ? [heldMs / (waiters * deadlockCheck)] : [];
  if (connections === undefined) return ofLocks;
  const inSetRps = (skewOfSets(scenario).busiest * transactionsRps(scenario)) / scenario.sets.count;
  const busy = (inSetRps / 1000) * slowestMs(scenario, heldMs);
  const mayRunOut = busy >= BUSY_MIN * connections || waiters > 0 || regions !== undefined;
  return mayRunOut ? [...ofLocks, connections / CONNECTIONS_MIN] : ofLocks;
}

/** Peak rate of the transactions of all sets. */
function transactionsRps(scenario: Scenario): number {
  const { release, won, personal } = scenario.packets;
  const { shake, send, grab, open } = begunIn(scenario, undefined).steps;
  const ofOwners = Math.min(shake, release.rate) * (1 + won.kept) + send * (1 + personal.kept);
  return ofOwners + (scenario.sets.grab.engine === "db" ? grab : open);
}

/** How long a transaction takes if all slowdowns coincide. */
const slowestMs = (scenario: Scenario, heldMs: number): number =>
  activeFaults(scenario).reduce((ms, fault) => {
    if (hasTrait(fault, "slows replica")) return ms * (fault.factor ?? 1) + (fault.lag ?? 0);
    return hasTrait(fault, "slows setDatabase") ? ms * fault.factor : ms;
  }, heldMs);

/** The time within which the middle half of a distribution's values lie. */
const spreadMs = (spec: DistributionSpec): number => quantileMs(0.75)(spec) - quantileMs(0.25)(spec);

/** Maximum number of transactions of an average group that wait for their packet's row; 0 if the row is seldom busy. */
function waitersOfHotRow({ sets: { grab }, packets }: Scenario, heldMs: number): number {
  const { group, won, personal, reaction, openDelay } = packets;
  const shares = max([...won.shares, ...personal.shares], ({ shares }) => shares) ?? 1;
  const grabs = Math.max(shares, Math.min(group.max, meanMs(group.members)) * group.taking);
  const locksOnGrab = grab.engine === "db";
  const transactions = locksOnGrab ? grabs : shares;
  const withinMs = Math.max(spreadMs(reaction), locksOnGrab ? 0 : spreadMs(openDelay));
  if ((transactions / 2) * heldMs <= BUSY_MIN * withinMs) return 0;
  return Math.min(transactions, grab.engine === "fifo" ? grab.transactionsMax : transactions) - 1;
}

/** Simulated users of a carrier that chance replaces during one `shakeGap`, at most. It follows from the rules of `Population`. */
const REPLACED_PER_GAP = 10;
/** Maximum share by which these new users may raise the number of wins. */
const EXTRA_WINS_MAX = 0.2;

/** If the active users use up their wins, only new users win. Each user who joins by chance then wins for k real users. */
export function ofWinLimit(scenario: Scenario): number[] {
  const { population, packets, traffic, run, regions, carriers } = scenario;
  const { shake } = begunIn(scenario, undefined).steps;
  const roundMs = max(traffic.shake.rounds, ({ frames }) => frames.at(-1)?.after) ?? 0;
  const releaseMs = Math.min(run.to - run.begin, packets.release.during === "always" ? run.to : roundMs);
  const active = (shake * population.shakeGap) / 1000;
  const winsOfActive = active * population.winsPerUser;
  const winsMax = Math.min(
    (Math.min(shake, packets.release.rate) * releaseMs) / 1000,
    population.users * population.winsPerUser,
  );
  if (winsOfActive === 0 || winsMax <= (1 + EXTRA_WINS_MAX) * winsOfActive) return [];
  const replaced =
    (regions.length * carriers.entries.length * REPLACED_PER_GAP * releaseMs) / population.shakeGap;
  return [(EXTRA_WINS_MAX * active) / replaced];
}
