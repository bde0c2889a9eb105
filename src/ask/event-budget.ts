import type { Result } from "../result/result.ts";

type Run = Pick<Result, "events">;

/** The search for causes affords a run without each of at most three faults, and one more, or about two seconds of work. */
const CAUSES = { faultsMax: 3, events: 3e6 };
/** The search for fixes affords a multiple of the run's own events, or some seconds of work. */
const FIXES = { times: 7, events: 6e6 };

export const eventsForCauses = ({ events }: Run, faults = CAUSES.faultsMax): number =>
  Math.max(CAUSES.events, (1.5 + Math.min(faults, CAUSES.faultsMax)) * events);

export const limitForFixes = ({ events }: Run) => ({
  eventsMax: Math.max(FIXES.events, FIXES.times * events),
  eventsForOwn: events,
});

/** Maximum number of events of both searches. Most need far fewer. */
export const searchedEvents = (own: Run): number => eventsForCauses(own) + limitForFixes(own).eventsMax;
