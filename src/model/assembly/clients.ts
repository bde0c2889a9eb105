import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream } from "../../kernel/random.ts";
import { activeActions } from "../../scenario/names.ts";
import { retriesOf, timeoutOf, triesForMs } from "../../scenario/patience.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import type { KnownKeys } from "../base/known-keys.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN } from "../base/step.ts";
import { ACCESS_TYPES, WIFI } from "../carriers/access-type.ts";
import { accessOf } from "../carriers/air-path.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { ComeBack, OpenLater, ShakeAgain } from "../red-packets/come-back.ts";
import type { ShakeGap } from "../red-packets/coming-shakes.ts";
import type { Journey } from "../requests/journey.ts";
import { Client, type ClientPolicy, RetryBudget } from "../traffic/client.ts";

/** How long a user's device, or a client in the data centre, waits for the answer to one attempt, by access type [ms]. */
function timeoutsMs({ wifi, cellular }: Scenario["client"]["timeout"]): number[] {
  return [...ACCESS_TYPES.map((_, type) => (type === WIFI ? wifi : cellular)), wifi];
}

/** Timeouts by step number: own requests may have their own timeouts. */
export function timeoutsByStep({ scenario, steps }: WorldParams): number[][] {
  return steps.map((step) => timeoutsMs(timeoutOf(scenario, step)));
}

/** By access type: the longest time that any request waits for an attempt [ms]. */
export function longestTimeoutsMs(params: WorldParams): number[] {
  const used = timeoutsByStep(params).slice(hasOnlyCustomRequests(params.scenario) ? FIRST_OWN : 0);
  return ACCESS_TYPES.map((_, type) => Math.max(...used.map((timeouts) => timeouts[type])));
}

/** How the clients of a region handle missing answers, by step. They share a retry budget. */
export function makeClients(params: WorldParams, region: string): Client[] {
  const { retryBudget, retryShare } = params.scenario.client;
  const budget =
    retryBudget.kind === "shared"
      ? new RetryBudget({ share: retryBudget.share, burst: Math.max(1, retryBudget.burst / params.k) })
      : undefined;
  const users =
    retryShare === undefined
      ? undefined
      : { share: retryShare, stream: openStream(params.seed, `persistence/${region}`) };
  return params.steps.map(
    (step) => new Client({ ...policyOf(params), ...retriesOf(params.scenario, step) }, budget, users),
  );
}

/** How long the access server and the client wait for a call's answer; undefined if sets do not get deadlines. */
export function callUntil(
  params: WorldParams,
  requests: RequestTable,
): ((slot: RequestSlot, leaveMs: number) => number) | undefined {
  const { client, network } = params.scenario;
  if (client.deadlines.kind !== "travel") return undefined;
  const waitingClient = new Client(policyOf(params));
  const timeouts = timeoutsByStep(params);
  return (slot, leaveMs) => {
    const timeoutMs = timeouts[requests.step(slot)]?.[accessOf(requests.airPath(slot))];
    return Math.min(
      leaveMs + network.callTimeout,
      waitingClient.workUntilMs(requests.attemptMs(slot) + timeoutMs),
    );
  };
}

function policyOf({ scenario }: WorldParams): ClientPolicy {
  const { timeout, deadlines } = scenario.client;
  return {
    ...(scenario.client satisfies KnownKeys<
      typeof scenario.client,
      ClientPolicy,
      "timeout" | "deadlines" | "retryBudget" | "retryShare" | "again" | "later"
    >),
    timeoutMs: timeoutsMs(timeout),
    ...(deadlines.kind === "travel" ? { reserve: deadlines.reserve } : {}),
  };
}

/** How users react to a shake without success; undefined if they do not react. */
export function makeShakeAgain(
  { scenario, seed, toMs }: WorldParams,
  region: string,
  requests: RequestTable,
  journey: Journey,
): ShakeAgain | undefined {
  const { afterFailure, afterBusy, pause } = scenario.client.again;
  if (afterFailure === 0 && afterBusy === 0) return undefined;
  const stream = openStream(seed, `again/${region}`);
  const comeBack = new ComeBack({ journey, pause: compileDistribution(pause), untilMs: toMs, stream });
  return new ShakeAgain({ requests, comeBack, afterFailure, afterBusy });
}

/** How users react to a page that says "later". */
export function makeOpenLater(
  { scenario, seed, fromMs, toMs, endMs }: WorldParams,
  region: string,
  requests: RequestTable,
  journey: Journey,
): OpenLater {
  const { share, pause } = scenario.client.later;
  const stream = openStream(seed, `later/${region}`);
  // These users may return after the last arrival, as long as all their attempts can end before the run does.
  const untilMs = Math.max(toMs, endMs - triesForMs(scenario, "open"));
  const comeBack = new ComeBack({ journey, pause: compileDistribution(pause), untilMs, stream });
  return new OpenLater({ requests, comeBack, share, countFromMs: fromMs });
}

/**
 * Changes of the pause between two shakes, made by operators. A client receives a change with its next answer, so the change applies one
 * old pause later.
 */
export function shakeGaps(scenario: Scenario): ShakeGap[] {
  const { population } = scenario;
  const own = activeActions(scenario)
    .filter((action) => action.set === "population.shakeGap")
    .sort((a, b) => a.at - b.at);
  const turns = own.flatMap((action) => [
    action.at,
    ...(action.for === undefined ? [] : [action.at + action.for]),
  ]);
  const gaps: ShakeGap[] = [];
  for (const turnMs of turns.sort((a, b) => a - b)) {
    const now = own.findLast(
      ({ at, for: lasts = Number.POSITIVE_INFINITY }) => at <= turnMs && turnMs < at + lasts,
    );
    const before = gaps.at(-1) ?? { atMs: 0, gapMs: population.shakeGap };
    gaps.push({
      atMs: Math.max(before.atMs, turnMs + before.gapMs),
      gapMs: now?.to ?? population.shakeGap,
    });
  }
  return gaps;
}
