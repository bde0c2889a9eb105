import { lastingOutageOf } from "../../../findings/run/outage.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { steadyMs } from "../../../run/recovery/recovered.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { goingOn } from "../../experiment/traffic.ts";
import type { Trials } from "../../search/trials.ts";

const failsAtEnd = (result: Result): boolean =>
  (lastingOutageOf(result)?.share.value ?? 0) > LOSS_SHARES.many;

/**
 * How long the scenario's own run was made longer, if it still failed then although its faults were over [ms]. The search moves faults and holds
 * traffic steady, so it may miss what this run shows.
 */
export async function staysDownMs(trials: Trials, scenario: Scenario): Promise<number | undefined> {
  const { window, seeds } = trials.setup;
  const own = await trials.result();
  const isOver = (own.incidents ?? []).every(
    ({ kind, untilMs }) => untilMs !== null || hasTrait({ kind }, "restarts servers"),
  );
  if (!isOver || !failsAtEnd(own)) return undefined;
  const forMs = steadyMs(scenario);
  const toMs = window.toMs + forMs;
  const longer = await trials.resultOf({
    ...window,
    toMs,
    scenario: goingOn(scenario, window.toMs, toMs),
    seed: seeds[0] ?? "",
  });
  return failsAtEnd(longer) ? forMs : undefined;
}
