/** The limits of the searches after a run. They count events, so that a result does not depend on the machine. A million take about a second. */
import type { Result } from "../../result/result.ts";
import { SEEDS_MAX } from "./base-run.ts";

type Run = Pick<Result, "events">;

/** The search for causes affords a run without each fault and one more. A large system gets three runs at most. */
const CAUSES = { eventsMin: 3e6, runsMax: 3 };
/** The search for fixes also affords one run that confirms a fix at the scenario's own scale. */
const FIXES = { runs: 7, eventsMin: 6e6, eventsMax: 8e6 };
/** Events for the other seeds of one change: if chance may decide its verdict, and if nothing suggests that. */
const SEED_EVENTS = { inDoubt: 3e6, usual: 6e5 };

/** With more events in a run, its searches keep a user waiting for half a minute or more. */
const LONG_EVENTS = 2e6;

export const isLongRun = ({ events }: Run): boolean => events > LONG_EVENTS;

/** Up to this size, the searches are quick enough to be made even if a run meets all budgets. */
const FEW_EVENTS = 3e5;

export const hasFewEvents = ({ events }: Run): boolean => events <= FEW_EVENTS;

/** Runs without a fault may have more events, so half a run is added. */
export const eventsForCauses = ({ events }: Run, faults = CAUSES.runsMax): number =>
  Math.max(CAUSES.eventsMin, (Math.min(faults + 1, CAUSES.runsMax) + 0.5) * events);

export const limitForFixes = ({ events }: Run) => ({
  eventsMax: Math.min(FIXES.eventsMax, Math.max(FIXES.eventsMin, FIXES.runs * events)),
  eventsForOwn: events,
});

/** Number of other seeds for a run of this size. */
export const seedsForChance = ({ events }: Run, verdict: keyof typeof SEED_EVENTS = "inDoubt"): number =>
  Math.min(SEEDS_MAX - 1, Math.floor(SEED_EVENTS[verdict] / events));

/** Maximum number of events of both searches. Most need far fewer. */
export const searchedEvents = (own: Run): number => eventsForCauses(own) + limitForFixes(own).eventsMax;
