import { windowsWithLosses } from "../../../../result/derived/loss-windows.ts";
import { countText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import type { PossibleAction } from "../../messages.ts";
import { type Evening, type Taken, unanswered } from "./evening.ts";

/** What an action of the players did, beside the same evening without it. */
export interface Effect extends Taken {
  /** Requests that went unanswered without it, minus those that did with it. */
  readonly saved: number;
  /** What then failed more often: "shop refused 900 more calls". */
  readonly why: string | undefined;
}

/** The actions that would have helped most, at the first moment at which somebody could see a problem. */
export interface BestPlan {
  readonly taken: readonly Taken[];
  readonly unanswered: number;
}

/** Time until somebody looks at the first 10 s with losses [ms]. */
const NOTICE_MS = 10_000;
/** A further action must save at least this share of what is still lost. */
const WORTH = 0.1;
const ACTIONS_MAX = 3;
/** Limit on the events of the search: a large system tries fewer actions. */
const EVENTS_MAX = 60_000_000;

/** What each action did: one run without it. */
export async function effectsOf(evening: Evening): Promise<Effect[]> {
  const { taken, result } = evening;
  const effects: Effect[] = [];
  for (const one of taken) {
    const without = await evening.resultWith(taken.filter((other) => other !== one));
    const saved = unanswered(without) - unanswered(result);
    effects.push({ ...one, saved, why: saved < 0 ? moreFailures(without, result) : undefined });
  }
  return effects;
}

/** Tries all possible actions, and adds to the best one those that help beside it. Players may have found a better plan. */
export async function bestPlan(evening: Evening, tell: (runs: number) => void): Promise<BestPlan> {
  const { untouched, choices } = evening;
  let best: BestPlan = { taken: [], unanswered: unanswered(untouched) };
  const atMs = seenMs(evening);
  const runsMax = Math.max(4, Math.floor(EVENTS_MAX / Math.max(1, untouched.events)));
  let runs = 0;
  let open = candidates(choices);
  while (best.taken.length < ACTIONS_MAX && best.unanswered > 0) {
    const tried: { actions: readonly PossibleAction[]; plan: BestPlan }[] = [];
    for (const actions of open.slice(0, runsMax - runs)) {
      tell(runs++);
      const taken = [...best.taken, ...actions.map((action) => ({ atMs, action }))];
      tried.push({ actions, plan: { taken, unanswered: unanswered(await evening.resultWith(taken)) } });
    }
    const [first, ...others] = tried.sort((a, b) => a.plan.unanswered - b.plan.unanswered);
    if (first === undefined || first.plan.unanswered > (1 - WORTH) * best.unanswered) break;
    // What helped alone may help beside the best, if it changes another part.
    const parts = new Set(first.actions.map(({ part }) => part));
    const before = best.unanswered;
    open = others.flatMap(({ actions, plan }) =>
      plan.unanswered < (1 - WORTH) * before && !actions.some(({ part }) => parts.has(part)) ? [actions] : [],
    );
    best = first.plan;
  }
  const own = { taken: evening.taken, unanswered: unanswered(evening.result) };
  return own.unanswered <= best.unanswered ? own : best;
}

/** Each action alone, and each timeout with a restart: threads that wait already do not know a new timeout. */
function candidates(choices: readonly PossibleAction[]): (readonly PossibleAction[])[] {
  const changes = choices.filter(({ isUsual }) => !isUsual);
  const pairs = changes.flatMap((change) => {
    const { adds } = change;
    const [, caller] =
      (adds.list === "actions" && /^services\.(.+)\.calls\..*\.timeout$/.exec(adds.set)) || [];
    const restart = changes.find(({ adds }) => adds.list === "faults" && adds.service === caller);
    return restart === undefined ? [] : [[change, restart]];
  });
  return [...changes.map((change) => [change]), ...pairs];
}

/** When somebody sees a problem: some time after the first losses. */
function seenMs({ untouched, clock }: Evening): number {
  const [first] = windowsWithLosses(untouched);
  return clock.within((first?.toMs ?? clock.fromMs) + NOTICE_MS, 1000);
}

/** How calls of a service can fail. */
const FAILURES = [
  ["refused", (service: string, count: string) => `${service} refused ${count} more calls`],
  ["timedOut", (service: string, count: string) => `${count} more calls to ${service} timed out`],
  ["noConnection", (service: string, count: string) => `${count} more calls to ${service} got no connection`],
  ["failed", (service: string, count: string) => `${count} more calls to ${service} failed`],
] as const;

/** What fails most beside the same run without an action. */
function moreFailures(before: Result, after: Result): string | undefined {
  const parts = { ...after.services, ...after.partners };
  const grown = Object.entries(parts).flatMap(([name, counts]) =>
    FAILURES.map(([kind, text]) => {
      const countIn = (all: object | undefined) => (all as Record<string, number> | undefined)?.[kind] ?? 0;
      const more = countIn(counts) - countIn({ ...before.services, ...before.partners }[name]);
      return { more, text: text(name, countText(more, 2)) };
    }),
  );
  const [most] = grown.sort((a, b) => b.more - a.more);
  return most !== undefined && most.more > 0 ? most.text : undefined;
}
