/**
 * A scaled run treats a backlog of a dozen simulated requests as chance, so a short overload may leave no trace in it. Only the scenario shows
 * such an overload. This file follows the backlog of each resource through the run as a fluid, and asks for enough simulated requests in each.
 */
import { bisectRight, min, sort, sum } from "d3-array";
import type { Span } from "../../../result/span.ts";
import { activeActions, periodOfFault } from "../../names.ts";
import { totalOf } from "../../parts/access.ts";
import { remember } from "../../remember.ts";
import type { Scenario } from "../../scenario.ts";
import { estimateLoad } from "../flow/flow.ts";
import { type NamedLimits, WHOLE_MIN } from "./pools.ts";
import { type Group, type Growth, type Overloadable, overloadables, type Use, usesOf } from "./resources.ts";
import { overflowsOf, STALLED_MIN } from "./stalls.ts";
import { isIn, middleOf, timelineOf } from "./timeline.ts";

/** An overload needs this many simulated requests beyond this load. Its errors and waits are then up to a fifth too low. */
const EXCESS = { requests: 200, load: 0.9 };
/** A smooth flow holds back fewer calls if they come more slowly. So a backlog that grows for this time needs only this many simulated requests. */
const SLOW_BACKLOG = { ms: 1000, requests: 50 };
/** A backlog counts from this share of the one that causes errors or misses a budget, because other waits and chance add to it. */
const BACKLOG_SHARE = 0.25;

export function ofOverloads(scenario: Scenario): NamedLimits[] {
  return overloadables(scenario).map((component) => [
    `a short overload of ${component.key}`,
    ofComponent(scenario, component),
  ]);
}

function ofComponent(scenario: Scenario, component: Overloadable): number[] {
  const fillsCallers = callersFilledBy(scenario, component);
  const limits = overloadsOf(scenario, component).flatMap((overload) => {
    const { fromMs, toMs, waitMs, backlog, excess, requests, isByLostCapacity, group } = overload;
    if (toMs <= scenario.run.begin) return [];
    const mayOverflow = backlog >= BACKLOG_SHARE * group.room || fillsCallers(waitMs);
    if (!mayOverflow && waitMs < BACKLOG_SHARE * component.patienceMs) return [];
    // If only the wait matters, its error must be small beside the wait that misses a budget.
    const size = mayOverflow ? excess : Math.max(excess, (backlog * component.patienceMs) / waitMs);
    const k = Math.max(size / EXCESS.requests, isByLostCapacity ? requests / STALLED_MIN : 0);
    const isSlow = component.hasFlow === true && toMs - fromMs >= SLOW_BACKLOG.ms;
    // Whole servers overflow like the real ones.
    return Math.max(k, isSlow ? backlog / SLOW_BACKLOG.requests : 0, group.servers / WHOLE_MIN);
  });
  // Measured traffic may have more overloads than a call can have arguments.
  return limits.length === 0 ? [] : [min(limits) as number];
}

/** Returns whether a wait for a component may fill the threads or pools of its callers. Measured traffic can have many similar waits. */
function callersFilledBy(scenario: Scenario, { calledAs }: Overloadable): (waitMs: number) => boolean {
  const known = remember<boolean>();
  const hits = (callee: string) => callee === calledAs;
  return (waitMs) => {
    const ms = Number(waitMs.toPrecision(2));
    return known(
      String(ms),
      () => overflowsOf(scenario, estimateLoad(scenario), { share: 1, ms, hits }).length > 0,
    );
  };
}

/** From the first request beyond a resource's capacity until its backlog is gone. */
interface Overload {
  /** Whether it begins because a fault lowers the capacity. The model knows that at once, but learns of more requests only by counting. */
  readonly isByLostCapacity: boolean;
  readonly fromMs: number;
  /** When its backlog stops growing. */
  toMs: number;
  /** The longest wait, and the largest number of waiting requests. */
  waitMs: number;
  backlog: number;
  /** While the backlog grows: all requests, and those beyond `EXCESS.load`. */
  requests: number;
  excess: number;
}

/** The use of a resource in a period. */
type PeriodUse = Span & Use & Pick<Growth, "slower">;

/** The overloads of all resources of a component. */
function overloadsOf(scenario: Scenario, component: Overloadable) {
  const timeline = timelineOf(scenario);
  const sizes = sizesOf(scenario, component);
  const worst = component.growthIn(timeline.withAllFaults);
  const atRisk = component
    .loadsIn(scenario)
    .flatMap((part, group) =>
      usesOf(part).flatMap(({ load }, resource) =>
        load * worst.slower * worst.moved > sizes.least ? { group, resource } : [],
      ),
    );
  if (atRisk.length === 0) return [];

  const growths = new Map(timeline.situations.map((faulty) => [faulty, component.growthIn(faulty)]));
  const byCurve = timeline.singleCurves().map((single) => component.loadsIn(single).map(usesOf));
  return atRisk.flatMap(({ group, resource }) => {
    const uses = timeline.periodsWith(sizes.lagMs).map(({ fromMs, toMs, levels, faulty }): PeriodUse => {
      const { slower, moved } = growths.get(faulty) as Growth;
      const total = (key: keyof Use) =>
        sum(levels, (level, curve) => level * (byCurve[curve]?.[group]?.[resource]?.[key] ?? 0));
      return {
        fromMs,
        toMs,
        slower,
        load: total("load") * slower * moved,
        rateRps: total("rateRps") * moved,
      };
    });
    return overloadsIn(sizes.applyTo(uses)).map((overload) => ({
      ...overload,
      group: component.groups[group] as Group,
    }));
  });
}

function overloadsIn(uses: readonly PeriodUse[]): Overload[] {
  const overloads: Overload[] = [];
  let waitMs = 0;
  for (const [i, { fromMs, toMs, load, rateRps, slower }] of uses.entries()) {
    if (load > 1 && waitMs === 0) {
      const before = uses[i - 1];
      const isByLostCapacity = before !== undefined && before.load * (slower / before.slower) > 1;
      overloads.push({ isByLostCapacity, fromMs, toMs, waitMs: 0, backlog: 0, requests: 0, excess: 0 });
    }
    waitMs = Math.max(0, waitMs + (load - 1) * (toMs - fromMs));
    if (load <= 1) continue;
    const overload = overloads.at(-1) as Overload;
    const requests = (rateRps * (toMs - fromMs)) / 1000;
    overload.toMs = toMs;
    overload.waitMs = Math.max(overload.waitMs, waitMs);
    overload.backlog = Math.max(overload.backlog, (waitMs * rateRps) / load / 1000);
    overload.requests += requests;
    overload.excess += requests * (1 - EXCESS.load / load);
  }
  return overloads;
}

/** How actions and an autoscaler change a component's capacity, as a multiple of its first one. An autoscaler meets the load of `lagMs` ago. */
function sizesOf(scenario: Scenario, { size }: Overloadable) {
  const { first = 1, setting, service } = size ?? {};
  const actions = sort(
    activeActions(scenario).filter(({ set, to }) => set === setting && Number(to) > 0),
    ({ at }) => at,
  );
  const scaling = service?.scaling;
  const lagMs = service && scaling ? scaling.every + service.start.takes : 0;
  const [fewest = 1, most = 1] = scaling
    ? [scaling.min, scaling.max].map((servers) => totalOf(servers) / first)
    : [];
  const sizeAt = (atMs: number, earlierLoad: number | undefined): number => {
    const action = actions.findLast((one) => isIn(periodOfFault(one), atMs));
    if (action !== undefined) return Number(action.to) / first;
    if (scaling === undefined || earlierLoad === undefined) return 1;
    return Math.min(most, Math.max(fewest, earlierLoad / scaling.target));
  };
  return {
    lagMs,
    least: Math.min(1, fewest, ...actions.map(({ to }) => Number(to) / first)),
    applyTo(uses: readonly PeriodUse[]): PeriodUse[] {
      const startsMs = uses.map(({ fromMs }) => fromMs);
      return uses.map((use) => {
        const earlier = uses[bisectRight(startsMs, middleOf(use) - lagMs) - 1];
        return { ...use, load: use.load / sizeAt(middleOf(use), earlier?.load) };
      });
    },
  };
}
