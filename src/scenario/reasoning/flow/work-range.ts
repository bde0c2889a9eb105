import { extent, sum } from "d3-array";
import type { DistributionSpec } from "../../../kernel/distribution.ts";
import { memberId } from "../../../result/component-id.ts";
import { durationText } from "../../../result/number-text.ts";
import { listText } from "../../../result/text/listed.ts";
import type { Scenario } from "../../scenario.ts";
import { logicMs, operationsOf } from "../../services/operations.ts";
import { kindsOfWork } from "../../services/work.ts";
import { estimateLoad, type LoadEstimate } from "./flow.ts";

/** Two scenarios between which the real system lies, because measurements do not tell exactly how much work each kind of request is. */
interface WorkRange {
  readonly ends: readonly [least: Scenario, most: Scenario];
  /** Why a verdict is open if it is not the same at both ends. */
  readonly why: string;
}

/** If the computing time that all requests need differs by less than this share, one run is enough. */
const SAME = 0.03;
/** Minimum for a time, too small to have a visible effect [ms]. */
const LEAST_MS = 0.01;
/** A file has rounded times. */
const ROUNDED = 0.01;

/**
 * The ends of `workRange` for the traffic of a scenario: the explanations with the least and with the most computing time. Undefined if
 * both need nearly the same, as with the mix of requests that was measured.
 */
export function workRangeOf(scenario: Scenario): WorkRange | undefined {
  const { services = {} } = scenario;
  if (Object.values(services).every(({ workRange }) => workRange === undefined)) return undefined;
  const flow = estimateLoad(scenario);
  const open = Object.keys(services).flatMap((service) => endsOf(scenario, service, flow) ?? []);
  if (open.length === 0) return undefined;
  const end = (which: "least" | "most") =>
    withWork(scenario, new Map(open.flatMap((ends) => [...ends[which]])));
  const times = open.flatMap(({ least, most }) =>
    [...most].map(([kind, ms]) => {
      const [from = 0, to = 0] = extent([least.get(kind) ?? 0, ms]);
      return `${kind} (${durationText(from)} to ${durationText(to)})`;
    }),
  );
  return {
    ends: [end("least"), end("most")],
    why: `the verdict depends on the CPU time of ${listText(times, 4)}, which the measurements do not determine. Fit these times to measurements of this mix of requests`,
  };
}

type Work = ReadonlyMap<string, number>;

function endsOf(
  { services = {} }: Scenario,
  name: string,
  flow: LoadEstimate,
): { least: Work; most: Work } | undefined {
  const { workRange = [] } = services[name] ?? {};
  const loads = flow.services.get(name)?.loads ?? [];
  const all = workRange.map(
    (work) =>
      new Map(Object.entries(work).map(([kind, ms]): [string, number] => [memberId(name, kind), ms ?? 0])),
  );
  // A time that was changed since the fit is better known.
  const isChanged = loads.some(({ kind, work, workMs }) => {
    const [from, to] = extent(all, (explanation) => explanation.get(kind));
    const isFitted = operationsOf(work).every(({ operation: { logic } }) => isScalable(logic));
    return (
      from !== undefined && !(isFitted && workMs >= from * (1 - ROUNDED) && workMs <= to * (1 + ROUNDED))
    );
  });
  if (isChanged) return undefined;
  const busy = all.map((explanation) =>
    sum(loads, ({ kind, rateRps, workMs }) => rateRps * (explanation.get(kind) ?? workMs)),
  );
  const [from = 0, to = 0] = extent(busy);
  const least = all[busy.indexOf(from)];
  const most = all[busy.indexOf(to)];
  return least === undefined || most === undefined || to - from <= SAME * to ? undefined : { least, most };
}

const isScalable = (logic: DistributionSpec | undefined): boolean =>
  logic === undefined || logic.kind === "lognormal";

/** The scenario with another mean computing time of some kinds of work [ms]. */
function withWork(scenario: Scenario, work: Work): Scenario {
  const changed = structuredClone(scenario);
  for (const [kind, { work: steps }] of kindsOfWork(changed.services ?? {})) {
    const ms = work.get(kind);
    if (ms === undefined) continue;
    const factor = Math.max(ms, LEAST_MS) / logicMs(steps);
    for (const { operation } of operationsOf(steps))
      if (operation.logic?.kind === "lognormal") operation.logic.median *= factor;
  }
  return changed;
}
