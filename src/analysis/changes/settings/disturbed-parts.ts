import { max, min } from "d3-array";
import { RECOVERY_MS, windowsOf, windowsWithLosses } from "../../../result/derived/loss-windows.ts";
import { actsOn, hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { instancesHit } from "../../../scenario/databases/instances.ts";
import { activeActions, isActiveFault, setNames } from "../../../scenario/names.ts";
import { faultTarget } from "../../../scenario/parts/faults.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { affectedShardCount } from "../../../scenario/services/shards.ts";
import { serverCount } from "../../../scenario/services/work.ts";
import { partsWithoutHeadroom } from "../lacking.ts";

/** Minimum share of unanswered requests after that time that shows a lasting failure. */
const LASTING = 0.2;

/** Whether many requests are lost although all faults ended some time ago. */
export function outlastsItsCause(result: Result): boolean {
  const ends = (result.incidents ?? []).map(({ untilMs }) => untilMs ?? Number.POSITIVE_INFINITY);
  if (ends.length === 0) return false;
  const afterMs = Math.max(...ends) + RECOVERY_MS;
  const after = windowsOf(result).filter(({ atMs, toMs }) => atMs >= afterMs && toMs <= result.clock.toMs);
  const sum = (name: "answered" | "lost") => after.reduce((total, window) => total + window[name], 0);
  return sum("lost") > LASTING * (sum("lost") + sum("answered"));
}

/** The periods in which a budget was missed while a component on its requests' path was saturated. */
const saturatedPeriods = ({ goals = [], clock }: Result): Span[] =>
  goals
    .flatMap(({ miss }) => miss?.periods ?? [])
    .flatMap(({ when = clock, full = [] }) => (full.length > 0 ? when : []));

/** Losses during this share of a run without faults and spikes show that its everyday load is too high. */
const EVERYDAY = 0.8;

/**
 * The time in which the system had more to do or less to do it with: of the faults and rounds of traffic around the losses, or else around
 * the slow responses. Undefined if everyday load is too high.
 */
export function disturbedPeriodOf(scenario: Scenario, result: Result): Span | undefined {
  const { fromMs, toMs } = result.clock;
  const lost = windowsWithLosses(result);
  const slow = saturatedPeriods(result);
  const first = lost[0]?.atMs ?? min(slow, (period) => period.fromMs) ?? fromMs;
  const last = lost.at(-1)?.toMs ?? max(slow, (period) => period.toMs) ?? toMs;
  const faults = scenario.faults
    .filter(isActiveFault)
    .map(({ at, for: lasts }) => ({ fromMs: at, toMs: lasts === undefined ? toMs : at + lasts }));
  const rounds = curvesOf(scenario.traffic).flatMap(([, curve]) =>
    curve.rounds.map(({ at, frames }) => ({
      fromMs: at,
      toMs: endOfRound({ at, frames }),
    })),
  );
  const causes = [...faults, ...rounds].filter((cause) => cause.fromMs < last && cause.toMs > first);
  if (causes.length === 0 && last - first > EVERYDAY * (toMs - fromMs)) return undefined;
  const [from, to] = causes.length === 0 ? [first, last] : spanOf(causes);
  return { fromMs: Math.max(fromMs, from), toMs: Math.min(toMs, to) };
}

/** Errors may have a cause this long before them [ms]. */
const BEFORE_MS = 600_000;
/** Errors are shown for this long [ms]. */
const AFTER_MS = 180_000;
/** Time with usual traffic before a cause [ms]. */
const USUAL_MS = 30_000;

/** The minutes in which losses begin, with their causes. */
export function onsetOfLosses({ faults, traffic, actions }: Scenario, result: Result): Span {
  const { fromMs, toMs } = result.clock;
  const [first] = windowsWithLosses(result);
  if (first === undefined) return { fromMs, toMs };
  const rounds = curvesOf(traffic).flatMap(([, curve]) => curve.rounds);
  const causes = [...faults.filter(isActiveFault), ...rounds, ...activeActions({ actions })].map(
    ({ at }) => at,
  );
  const recent = causes.filter((at) => at >= first.atMs - BEFORE_MS && at < first.toMs);
  const sinceMs = Math.min(first.atMs, ...recent) - USUAL_MS;
  return { fromMs: Math.max(fromMs, sinceMs), toMs: Math.min(toMs, first.atMs + AFTER_MS) };
}

const spanOf = (spans: readonly Span[]) =>
  [Math.min(...spans.map(({ fromMs }) => fromMs)), Math.max(...spans.map(({ toMs }) => toMs))] as const;

/** Names of the parts that faults hit. */
export const partsHit = ({ faults }: Pick<Scenario, "faults">): ReadonlySet<string> =>
  new Set(
    faults.filter(isActiveFault).flatMap((fault) => ("to" in fault ? [fault.to] : faultTarget(fault).names)),
  );

/** Names of the parts that callers must spare: those that faults hit, and partners at their limit, which nobody here can enlarge. */
export const partsToSpare = (scenario: Scenario, result: Result): ReadonlySet<string> =>
  new Set([...partsHit(scenario), ...partsWithoutHeadroom(result, "partners")]);

/** Whether a fault hits every server of a part, so that more of them would fail, too. */
function isWhole(fault: Fault, scenario: Scenario): boolean {
  const canHitAll =
    hasTrait(fault, "stops servers", "degrades servers", "degrades partner") || takesCampuses(fault.kind);
  if (!canHitAll || affectedShardCount(fault) !== undefined) return false;
  const replicas = "service" in fault ? scenario.databases?.[fault.service]?.replicas : undefined;
  if ("service" in fault && replicas !== undefined)
    return instancesHit(scenario, fault).length > replicas.length;
  if (!("servers" in fault) || fault.servers === undefined) return true;
  const service = scenario.services?.[fault.service];
  return service !== undefined && fault.servers >= serverCount(service, scenario);
}

/** Whether a fault slows servers down, as it would new ones. Silent servers are as good as lost. */
const isSlowing = (fault: Fault): boolean => hasTrait(fault, "degrades servers") && fault.silent !== 1;

/** Active faults during which at least half of the losses occurred, including some time to recover. */
function faultsOfLosses(scenario: Scenario, result: Result): Fault[] {
  const windows = windowsWithLosses(result);
  const lostIn = (some: typeof windows) => some.reduce((sum, { lost }) => sum + lost, 0);
  return scenario.faults.filter((fault) => {
    const { at, for: lasts = Number.POSITIVE_INFINITY } = fault;
    const during = windows.filter(({ atMs, toMs }) => toMs > at && atMs < at + lasts + RECOVERY_MS);
    return isActiveFault(fault) && 2 * lostIn(during) >= lostIn(windows);
  });
}

/** Names of the parts of which more would not help, because faults would hit new servers, too. */
export const partsBeyondHelp = (scenario: Scenario, result: Result): ReadonlySet<string> =>
  new Set(
    faultsOfLosses(scenario, result)
      .filter((fault) => isWhole(fault, scenario) || isSlowing(fault))
      .flatMap((fault) => faultTarget(fault).names),
  );

/** Names of the services and partners that faults slow down. */
export const partsSlowed = (scenario: Scenario, result: Result): ReadonlySet<string> =>
  new Set(
    faultsOfLosses(scenario, result)
      .filter(
        (fault) =>
          isSlowing(fault) ||
          (hasTrait(fault, "degrades partner") && (fault.slower ?? fault.delay) !== undefined),
      )
      .flatMap((fault) => faultTarget(fault).names),
  );

/** Whether faults hit the databases of every set, at any time. */
export function areAllSetsHit(scenario: Scenario): boolean {
  const faults = scenario.faults
    .filter((fault) => isActiveFault(fault) && actsOn(fault, "setDatabase"))
    .map(faultTarget);
  const hit = faults.flatMap(({ to, names }) =>
    to !== "set" ? [] : names === "all" ? setNames(scenario) : names,
  );
  return setNames(scenario).every((name) => hit.includes(name));
}

/** Whether a part answers most calls as usual, so that nobody would switch to a standby. */
function failsNowAndThen(fault: Fault): boolean {
  if (!hasTrait(fault, "degrades servers", "degrades partner")) return false;
  const { failures = 0, silent = 0, slower, delay } = fault;
  return slower === undefined && delay === undefined && failures + silent > 0 && failures + silent < 0.5;
}

/** The parts of which faults hit every server, with these faults: more servers, or other settings, may not help. */
export function whollyHit(scenario: Scenario, result: Result): ReadonlyMap<string, readonly Fault[]> {
  // The other campuses are the standby of a lost one.
  const whole = faultsOfLosses(scenario, result).filter(
    (fault) => isWhole(fault, scenario) && !takesCampuses(fault.kind) && !failsNowAndThen(fault),
  );
  const byPart = Map.groupBy(whole, (fault) => faultTarget(fault).part);
  // A slow database has replicas already, and lacks capacity.
  const ofDatabases = scenario.faults.filter(
    (fault) => actsOn(fault, "setDatabase") && !hasTrait(fault, "slows setDatabase"),
  );
  return ofDatabases.length > 0 && areAllSetsHit(scenario)
    ? byPart.set(setNames(scenario).length === 1 ? "the database" : "every database", ofDatabases)
    : byPart;
}
