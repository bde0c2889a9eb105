import type { Figure } from "../../result/figures/figure.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { isKeptWell, withAnySamples } from "../budgets.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { ignoredSize } from "./carriers.ts";
import { nginxConnectTimeout } from "./connect-timeout.ts";
import { severalCores } from "./cores.ts";
import { waitingPrimary, waitingSetPrimary } from "./lost-writes.ts";
import { spreadUsers } from "./moved-users.ts";
import { furtherPods } from "./pods.ts";
import { waitingPool } from "./pools.ts";
import { unrestrictedPromotion } from "./promotions.ts";
import { fewCopies, instantRebalance, longHold, sharedBacklog, unawaitedFollower } from "./queues.ts";
import { instantReplay, instantSetReplay } from "./replay.ts";
import type { AssumptionSource } from "./source.ts";

const SOURCES: readonly AssumptionSource[] = [
  unawaitedFollower,
  fewCopies,
  longHold,
  sharedBacklog,
  instantRebalance,
  waitingPrimary,
  waitingSetPrimary,
  unrestrictedPromotion,
  instantReplay,
  instantSetReplay,
  ignoredSize,
  severalCores,
  furtherPods,
  waitingPool,
  nginxConnectTimeout,
  spreadUsers,
];

/**
 * The assumptions without which this run might miss a budget that it meets. A doubt (`left-open`) withholds the pass; an assumption
 * stands beside it, until a check has simulated the usual other value.
 */
export function assumptionsOfPass(budget: Budget, seen: Figure, run: ObservedRun): Pick<Figure, "assumes"> {
  const figure = withAnySamples(budget, seen);
  if (!isKeptWell(budget, figure)) return {};
  return mergedAssumptions([{ assumes: SOURCES.flatMap((source) => source(budget, figure, run)) }]);
}
