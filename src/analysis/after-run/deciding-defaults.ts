import { hasReversedLimit } from "../../findings/first-screen/budget-words.ts";
import { isBeyondItsLimit } from "../../findings/run/slow-answers.ts";
import type { Replication } from "../../result/figures/figure.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { DecidingDefaults, LiftedDefault } from "../../result/schema/deciding-defaults.ts";
import { verdictOn } from "../../run/budgets.ts";
import { InputError } from "../../scenario/input-error.ts";
import { searchedEvents } from "../search/event-budget.ts";
import type { SearchSetup } from "../search/search-setup.ts";

/** A budget whose metric is beyond its limit with this seed. */
export interface MissedBudget extends Pick<Goal, "id" | "max" | "min"> {
  readonly seed: string;
}

type Setup = Pick<SearchSetup, "read" | "window" | "executor" | "signal" | "defaults">;

/** Adds to each budget that a run misses the defaults without which it is met. */
export async function withDecidingDefaults(own: Result, setup: Setup): Promise<Result> {
  const { goals = [], seed, scale, events } = own;
  const missed = goals.flatMap((goal) =>
    isBeyondItsLimit(goal) && !hasReversedLimit(goal) ? { ...goal, seed } : [],
  );
  const found = await decidingDefaults(missed, events, { ...setup, window: { ...setup.window, k: scale.k } });
  return found.size === 0 ? own : { ...own, goals: goals.map((goal) => withDefaultsIn(found, goal)) };
}

/** A budget with the defaults that were found for it. */
export function withDefaultsIn<Budget extends { readonly id: string }>(
  found: ReadonlyMap<string, DecidingDefaults>,
  budget: Budget,
): Budget {
  return found.has(budget.id) ? { ...budget, defaults: found.get(budget.id) } : budget;
}

/**
 * Finds the defaults without which missed budgets are met, by budget id. One or two runs lift all defaults; only the budgets that they meet
 * take further runs. Lifting a limit can also make things worse, so a budget without an entry may still depend on a default.
 *
 * @param events number of events of one run without changes
 */
export async function decidingDefaults(
  missed: readonly MissedBudget[],
  events: number,
  setup: Setup,
): Promise<Map<string, DecidingDefaults>> {
  const { defaults = [] } = setup;
  const runs = new LiftedRuns(setup, events);
  const found = new Map<string, DecidingDefaults>();
  // The timeout also protects callers from a set that hangs, so lifting it at once could hide the other defaults.
  const limits = defaults.filter(({ key }) => key !== "network.callTimeout");
  for (const budget of missed) {
    const searchIn = (candidates: readonly LiftedDefault[]) =>
      candidates.length === 0
        ? undefined
        : narrowDown(candidates, (lifted) => runs.metricIfMet(budget, lifted));
    const deciding = (await searchIn(limits)) ?? (await searchIn(defaults));
    if (deciding !== undefined) found.set(budget.id, deciding);
  }
  return found;
}

/** A budget's metric if a run meets it. "unknown": the limit on events allows no further run. */
type Outcome = number | "notMet" | "unknown";

/**
 * Halves the list to find its shortest beginning that meets the budget. The last default of that beginning is needed; if it is not enough, the
 * defaults before it are halved again. The returned defaults have always met the budget in a run.
 */
export async function narrowDown(
  all: readonly LiftedDefault[],
  lift: (lifted: readonly LiftedDefault[]) => Promise<Outcome>,
): Promise<DecidingDefaults | undefined> {
  const withAll = await lift(all);
  if (typeof withAll !== "number") return undefined;
  let value = withAll;
  const needed: LiftedDefault[] = [];
  // Together with `needed`, the first `enough` defaults meet the budget, and the first `tooFew` do not.
  let tooFew = 0;
  let enough = all.length;
  while (enough > 0) {
    const isFound = enough - tooFew === 1;
    if (isFound) {
      needed.unshift(...all.slice(tooFew, enough));
      [tooFew, enough] = [0, tooFew];
      if (enough === 0) break;
    }
    const count = isFound ? 0 : Math.floor((tooFew + enough) / 2);
    const outcome = await lift([...all.slice(0, count), ...needed]);
    if (outcome === "unknown") return { keys: [...all.slice(0, enough), ...needed], value, isLimited: true };
    if (outcome === "notMet") tooFew = count;
    else [enough, value] = [count, outcome];
  }
  return { keys: needed, value };
}

/** Runs with lifted defaults, each made once, within a limit on the events of all. */
class LiftedRuns {
  private readonly setup: Setup;
  private readonly eventsEach: number;
  private eventsLeft: number;
  private readonly done = new Map<string, Replication | undefined>();

  constructor(setup: Setup, events: number) {
    this.setup = setup;
    this.eventsEach = events;
    this.eventsLeft = searchedEvents({ events });
  }

  async metricIfMet(budget: MissedBudget, lifted: readonly LiftedDefault[]): Promise<Outcome> {
    const overrides = lifted.map((one) => `${one.key}=${one.lifted}`);
    const key = JSON.stringify([budget.seed, overrides]);
    if (!this.done.has(key)) {
      if (this.eventsLeft < this.eventsEach) return "unknown";
      this.done.set(key, await this.simulate(overrides, budget.seed));
    }
    if (this.setup.signal?.aborted) return "unknown";
    const run = this.done.get(key);
    const figure = run?.complete ? run.budgets.find(({ id }) => id === budget.id) : undefined;
    const { isKept, value = null } = figure === undefined ? {} : verdictOn(figure, budget);
    return isKept === true && value !== null ? value : "notMet";
  }

  /** Undefined if the lifted values do not fit the rest of the file, or if the run fails: neither may change the verdict. */
  private async simulate(overrides: readonly string[], seed: string): Promise<Replication | undefined> {
    const { read, window, executor, signal } = this.setup;
    try {
      const [outcome] = await executor.execute(
        [{ scenario: read(overrides), seed, ...window }],
        signal && { signal },
      );
      const run = outcome?.kind === "done" ? outcome.replication : undefined;
      this.eventsLeft -= run?.events ?? this.eventsEach;
      return run;
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }
}
