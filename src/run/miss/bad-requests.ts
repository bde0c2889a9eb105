import { greatest, range, sort, sum } from "d3-array";
import { ownerOf } from "../../result/component-id.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { type Spell, spellsOf, worstPartOf } from "../../result/derived/spells.ts";
import type { Observation } from "../../result/figures/figure.ts";
import type { MissPeriod } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { LogBinSum } from "../../stats/log-bins.ts";
import { observeLatency, observeRequests } from "../observe/observe-requests.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { LatencyBudget } from "../observe/unanswered.ts";
import type { MissedLimit } from "./curve.ts";
import { finestWindowMs, isOfLatency, requestBudgetOf, type ShareBudget } from "./request-budget.ts";
import { fullPartsIn, lostIn, MOST_OF_A_MISS, noConnectionIn } from "./request-parts.ts";

type RequestBudget = ShareBudget | LatencyBudget;

/** Users or requests are named only if their share of all requests is at most this part of their share of the miss. */
const WELL_BELOW = 0.75;

/** The one or two periods in which most of the requests began that miss a budget. Undefined for a budget that is not about requests. */
export function badRequestsOf(
  missed: MissedLimit,
  run: ObservedRun,
): Omit<MissPeriod, "faults">[] | undefined {
  const budget = requestBudgetOf(missed);
  if (budget === undefined) return undefined;
  const { k } = run.result.scale;
  const each = finestWindowMs(budget, run.world);
  const sliced = { ...budget, judge: "together", slices: { each, bad: 0 } } as RequestBudget;
  const { span, parts } = countsOf(sliced, countedSpan(missed), run);
  const windows = parts[0]?.slices ?? [];
  const bad = windows.map((window) => window.bad);
  const badIn = (spell: Spell) => sum(bad.slice(...spell));
  const allBad = sum(bad);
  if (allBad === 0) return [];
  const good = windows.map((window) => window.all - window.bad);
  const spells = spellsOf(bad, good);
  const largest = sort(spells, (spell) => -badIn(spell))
    .slice(0, 2)
    .filter((spell, i) => i === 0 || badIn(spell) >= (1 - MOST_OF_A_MISS) * allBad);
  const isOnAndOff = spells.length > largest.length && 2 * sum(largest, badIn) < allBad;
  // A few requests are bad all the time, and can prolong a spell far beyond its outage.
  const told: Spell[] = isOnAndOff
    ? [[spells[0]?.[0] ?? 0, spells.at(-1)?.[1] ?? 0]]
    : largest.map((spell) => worstPartOf(spell, bad, good) ?? spell);
  return sort(told, ([from]) => from).map((spell) => {
    const period = { fromMs: span.fromMs + spell[0] * each, toMs: span.fromMs + spell[1] * each };
    const all = sum(range(...spell), (w) => windows[w]?.all);
    const requests = {
      ofMiss: badIn(spell) / allBad,
      badShare: badIn(spell) / all,
      rps: (1000 * k * all) / (period.toMs - period.fromMs),
    };
    const who = badIn(spell) < REPORTED_MIN ? [] : whoIn(budget, period, run);
    const users = who.find(({ by }) => by === "users");
    const region = users && ownerOf(users.name);
    const full = fullPartsIn(budget, period, region === undefined ? budget.regions : [region], run);
    const noConnection = noConnectionIn(budget, period, run);
    const lost = isOfLatency(budget) ? undefined : lostIn(budget, period, k * badIn(spell), full, run);
    return {
      when: { ...period, ...(isOnAndOff && { isOnAndOff }), requests },
      ...(who.length > 0 && { who }),
      ...(full.length > 0 && { full }),
      ...(noConnection && { noConnection }),
      ...(lost && { lost }),
    };
  });
}

/** The time whose requests count. A recovery ends when it is reached: a later outage is no part of it. */
function countedSpan({ budget, figure }: MissedLimit): Span {
  const seen = figure.parts[0]?.slices[0];
  return budget.figure === "recovery" && seen?.kind === "level" && seen.atMs !== undefined
    ? { fromMs: figure.fromMs, toMs: Math.min(figure.toMs, seen.atMs + STEP_WINDOW_MS) }
    : figure;
}

/** The simulated requests that began in each slice, and those among them that count against the budget. */
function countsOf(budget: RequestBudget, whole: Span, run: ObservedRun) {
  const { span, parts } = isOfLatency(budget)
    ? observeLatency(budget, run, whole, false)
    : observeRequests(budget, run, whole);
  const counted = (seen: Observation) => ({ all: seen.samples, bad: badAmong(seen, budget) });
  return { span, parts: parts.map(({ part, slices }) => ({ part, slices: slices.map(counted) })) };
}

function badAmong(seen: Observation, { figure, max = 0 }: RequestBudget): number {
  if (seen.kind === "ratio") return figure === "availability" ? seen.whole - seen.part : seen.part;
  if (seen.kind === "level" || seen.samples === 0) return 0;
  const times = new LogBinSum(seen.binsAnOctave);
  times.add(seen);
  return Math.round(seen.samples * (1 - times.shareUpTo(max)));
}

function whoIn(budget: RequestBudget, period: Span, run: ObservedRun): NonNullable<MissPeriod["who"]> {
  const ways = isOfLatency(budget) ? (["users"] as const) : (["users", "step"] as const);
  return ways.flatMap((by) => {
    const apart = { ...budget, judge: by === "users" ? "each" : "eachStep" } as RequestBudget;
    const groups = countsOf(apart, period, run).parts.flatMap(({ part, slices }) =>
      slices.map((counts) => ({ part, ...counts })),
    );
    const most = greatest(groups, ({ bad }) => bad);
    if (most === undefined) return [];
    const ofMiss = most.bad / sum(groups, ({ bad }) => bad);
    const ofRequests = most.all / sum(groups, ({ all }) => all);
    return ofMiss >= MOST_OF_A_MISS && ofRequests <= WELL_BELOW * ofMiss
      ? { by, name: most.part, ofMiss, ofRequests }
      : [];
  });
}
