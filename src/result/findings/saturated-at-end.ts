import { msg, type Sentence } from "../message.ts";
import { FULL, partLoads } from "../parts/part-loads.ts";
import type { Result } from "../result.ts";
import { stepsOf } from "../steps.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** A service or an item that is saturated when the traffic ends. Goals may be met only because its queue had no time to grow. */
export function saturatedAtEndText(result: Result): Sentence | undefined {
  const { series, clock } = result;
  // Clients that wait for their answers keep a service busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return undefined;
  const last = Math.floor((clock.toMs - series.fromMs) / series.partWindowMs) - 1;
  const found = partLoads(result).find(
    ({ kind, full }) => ["services", "items"].includes(kind.family) && (full[last] ?? 0) > FULL,
  );
  return found && msg`${{ name: found.name }} was saturated, so a longer run may miss goals`;
}
