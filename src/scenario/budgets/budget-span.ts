import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Span } from "../../result/span.ts";
import { contradiction, type Finding } from "../finding.ts";
import { faultSpan, hasNoEnd } from "../names.ts";
import { curvesOf } from "../parts/traffic.ts";
import { drainMs } from "../patience.ts";
import type { Budget, Scenario } from "../scenario.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../windows.ts";
import type { BudgetOn } from "./budget-on.ts";

const FAULT = "the name of a fault";

type BudgetPeriod = NonNullable<BudgetOn<"response time">["when"]>;

/** The period that a budget covers: by default, the whole run with its drain. Returns a finding if `when` is invalid. */
export function budgetSpan(when: BudgetPeriod | undefined, scenario: Scenario): Span | Finding {
  const whole = wholeRun(scenario);
  if (when === undefined) return whole;
  const keys = (["phase", "during", "after"] as const).filter((key) => when[key] !== undefined);
  const clock = when.from !== undefined || when.to !== undefined;
  if (keys.length + (clock ? 1 : 0) !== 1) {
    const found = [...(clock ? ["from and to"] : []), ...keys].join(" and ");
    return misfit(["when"], "one of from and to, phase, during and after", found === "" ? "none" : found);
  }
  const idle = idleKey(when);
  if (idle !== undefined) return misfit(["when", idle.key], idle.expected);
  if (clock) return clockSpan(when, whole);
  if (when.phase !== undefined) return clipped(phaseSpan(when.phase, scenario), whole, "phase");
  return faultTime(when, scenario, whole);
}

/**
 * The windows of parts that lie completely within a period. Windows of steps (`inStepWindows`) only have to overlap it.
 *
 * @param originMs start of the first window
 */
export function inPartWindows({ fromMs, toMs }: Span, originMs: number): Span {
  const first = Math.ceil((fromMs - originMs) / PART_WINDOW_MS);
  const end = Math.floor((toMs - originMs) / PART_WINDOW_MS);
  return { fromMs: originMs + first * PART_WINDOW_MS, toMs: originMs + end * PART_WINDOW_MS };
}

/** Width of the windows in which a budget's figure is measured [ms]. */
export function measuringWindowMs(budget: Budget): number {
  return figureHas(budget, "about", "requests") ? STEP_WINDOW_MS : PART_WINDOW_MS;
}

export function inStepWindows({ fromMs, toMs }: Span): Span {
  return {
    fromMs: Math.floor(fromMs / STEP_WINDOW_MS) * STEP_WINDOW_MS,
    toMs: Math.ceil(toMs / STEP_WINDOW_MS) * STEP_WINDOW_MS,
  };
}

/**
 * Shortens a period for slices of shares and rates: it ends with the last slice that begins before the last arrivals. Later, only slow
 * requests end, and many of them fail.
 */
export function duringArrivals({ fromMs, toMs }: Span, eachMs: number, lastArrivalsMs: number): Span {
  const slices = Math.max(0, Math.ceil((lastArrivalsMs - fromMs) / eachMs));
  return { fromMs, toMs: Math.min(toMs, fromMs + slices * eachMs) };
}

/** From `run.begin` to the end of the drain. */
export function wholeRun(scenario: Scenario): Span {
  const { begin, to } = scenario.run;
  return inStepWindows({ fromMs: begin, toMs: to + drainMs(scenario) });
}

export function isMisfit<T extends object | number>(found: T | Finding): found is Finding {
  return typeof found === "object" && "complaint" in found;
}

function idleKey(when: BudgetPeriod): { key: string; expected: string } | undefined {
  if (when.margin !== undefined && when.during === undefined)
    return { key: "margin", expected: "no margin: it belongs to during" };
  if (when.for !== undefined && when.after === undefined)
    return { key: "for", expected: "no for: it belongs to after" };
  return undefined;
}

function clockSpan({ from, to }: BudgetPeriod, whole: Span): Span | Finding {
  const fromMs = from ?? whole.fromMs;
  const toMs = to ?? whole.toMs;
  const uses = [["run"]];
  if (from !== undefined && (from < whole.fromMs || from >= whole.toMs))
    return misfit(["when", "from"], "a time within the run and its drain", undefined, uses);
  if (to !== undefined && (to <= whole.fromMs || to > whole.toMs))
    return misfit(["when", "to"], "a time within the run and its drain", undefined, uses);
  return fromMs < toMs ? { fromMs, toMs } : misfit(["when", "to"], "a time after from");
}

/** The period of a round. Rounds of several curves with the same name count as a single round. */
function phaseSpan(phase: string, { traffic }: Scenario): Span | Finding {
  const rounds = curvesOf(traffic).flatMap(([, curve]) => curve.rounds);
  const named = rounds.filter(({ name }) => name === phase);
  if (named.length === 0) return misfit(["when", "phase"], "the name of a spike in `rounds`");
  const times = named.flatMap(({ at, frames }) => frames.map(({ after }) => at + after));
  return { fromMs: Math.min(...times), toMs: Math.max(...times) };
}

/** Time from which on a recovery is counted: a fault's start, or a round's end [ms since run.from]. */
export function recoveryStart(
  { fault, phase }: { fault?: string | undefined; phase?: string | undefined },
  scenario: Scenario,
): number | Finding {
  if ((fault === undefined) === (phase === undefined))
    return misfit([], "either fault or phase", fault === undefined ? "neither" : "both");
  if (fault !== undefined) return faultSpan(scenario, fault)?.fromMs ?? misfit(["fault"], FAULT);
  const span = phaseSpan(phase ?? "", scenario);
  return isMisfit(span) ? { ...span, path: ["phase"] } : span.toMs;
}

function faultTime(when: BudgetPeriod, scenario: Scenario, whole: Span): Span | Finding {
  const key = when.during === undefined ? "after" : "during";
  const name = when[key] ?? "";
  const span = faultSpan(scenario, name);
  if (span === undefined) return misfit(["when", key], FAULT);
  const { fromMs, toMs } = span;
  if (key === "during") return clipped({ fromMs, toMs: toMs + (when.margin ?? 0) }, whole, key);
  if (hasNoEnd(scenario, name))
    return misfit(["when", key], "a fault that ends: set for in each fault of this name", undefined, [
      ["faults"],
    ]);
  return clipped({ fromMs: toMs, toMs: when.for === undefined ? whole.toMs : toMs + when.for }, whole, key);
}

function clipped(span: Span | Finding, whole: Span, key: string): Span | Finding {
  if (isMisfit(span)) return span;
  const fromMs = Math.max(span.fromMs, whole.fromMs);
  const toMs = Math.min(span.toMs, whole.toMs);
  if (fromMs < toMs) return { fromMs, toMs };
  const uses = [["run"], ["faults"], ["traffic"]];
  return misfit(["when", key], "a time within the run and its drain", undefined, uses);
}

function misfit(
  path: Finding["path"],
  expected: string,
  found?: string,
  uses: Finding["uses"] = [],
): Finding {
  return { path, complaint: contradiction(path, expected, [], found).complaint, uses };
}

/**
 * The end of the window in which the traffic ends, so that the series of parts have its last seconds. Traffic without a whole window is not
 * lengthened, because its only values would be diluted.
 */
export function lastWindowEndMs({ fromMs, toMs }: Span): number {
  const windows = (toMs - fromMs) / PART_WINDOW_MS;
  return windows < 1 ? toMs : fromMs + PART_WINDOW_MS * Math.ceil(windows);
}

/** Until when parts are measured in a period that ends at `atMs`. If a short drain cuts the traffic's last window off, its rest counts as idle. */
export const measuredUntilMs = (atMs: number, run: Span & { endMs: number }): number =>
  atMs < run.endMs ? atMs : Math.max(atMs, lastWindowEndMs(run));
