import { NO_LIMIT } from "../units/unit.ts";

/** How long the primary of a database or a set waits for a synchronous replica; undefined if it waits forever [ms]. */
export const ackTimeoutMs = ({
  ackTimeout,
}: {
  readonly ackTimeout?: number | undefined;
}): number | undefined => (ackTimeout === NO_LIMIT ? undefined : ackTimeout);
