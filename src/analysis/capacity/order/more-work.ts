import { greatest, sort } from "d3-array";
import type { Order } from "../../../result/capacity/order.ts";
import { memberName } from "../../../result/component-id.ts";
import type { Overrides } from "../../../result/override-path.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/reasoning/flow/flow.ts";
import { assumptionsOf, eachValue } from "../../../scenario/reasoning/parameters/assumptions.ts";
import { type NumberParameter, numberParametersOf } from "../../../scenario/reasoning/parameters/dials.ts";
import type { Resource } from "../../../scenario/reasoning/sheet/resource.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { meanMs } from "../../../scenario/services/times.ts";
import { atLoad } from "../trying.ts";
import { type Case, type CaseSimulator, PLANNED } from "./cases.ts";
import type { Arithmetic } from "./estimate/arithmetic.ts";
import type { Situation } from "./estimate/situations.ts";
import { type Layout, TODAY } from "./layout.ts";

/** The times in `does`. */
const OWN_WORK = /^(?:requests|services|databases)\..+\.\d+\.(?:logic|wait)$/;
/** The times of built-in parts, by family. Those of a nearly idle part would only lengthen commands. */
const BUILT_IN_WORK: Readonly<Record<string, RegExp>> = {
  clusters: /^access\.(?:serviceTime|relayTime)$/,
  sets: /^sets\.(?:logic\.serviceTime|storage\.(?:work|flush|workers\.(?:read|commit)))$/,
  items: /^items\..+\.turn$/,
  queues: /^queues\..+\.serviceTime$/,
};
const IDLE = 0.1;
const DIGITS = 4;

/** The times that the system's own parts need for requests and messages. */
function workOf(scenario: Scenario, busy: readonly Resource[]): NumberParameter[] {
  const families = new Set(busy.map(({ kind }) => kind.family));
  const patterns = [OWN_WORK, ...[...families].flatMap((family) => BUILT_IN_WORK[family] ?? [])];
  return numberParametersOf(scenario).filter(({ path }) => patterns.some((pattern) => pattern.test(path)));
}

const workOverrides = (work: readonly NumberParameter[], factor: number): Overrides =>
  work.flatMap((time) => time.times(factor, DIGITS)?.overrides ?? []);

function estimateOf(scenario: Scenario, { kind, name }: Resource) {
  const { access, logic, services, queues } = estimateLoad(scenario);
  if (kind.family === "clusters") return access;
  if (kind.family === "queues") return queues.get(memberName(name));
  if (kind.metric === "logicUtilisation") return logic;
  return kind.family === "services" && kind.metric !== "limitUtilisation" ? services.get(name) : undefined;
}

/** The share by which a part is busier in another scenario; 0 if its load cannot be computed. */
function loadGrowth(before: Scenario, after: Scenario, part: Resource): number {
  const from = estimateOf(before, part);
  const to = estimateOf(after, part);
  return (from && to && utilisationOf(to) / utilisationOf(from) - 1) || 0;
}

/** The case with more work, and the case with as much less. */
export interface Margins {
  readonly more: Case;
  readonly less: Case | undefined;
  /** False if the cases change the traffic instead. */
  readonly isOfWork: boolean;
  /** The main time of the resource that is busiest with a purchase; null if the cases change the traffic. It is slow. */
  assumption(bought: Layout): Order["assumption"];
}

/** More work is a reserve only if the load of each bottleneck grows by at least this share of it. */
const FOLLOWS_MIN = 0.75;

/** Makes all own work longer. That would not test a bottleneck that waits for a partner, or is limited to a rate, so then the traffic grows instead. */
export function marginsOf(read: CaseSimulator["read"], arithmetic: Arithmetic, reserve: number): Margins {
  const scenario = read([]);
  const [usual] = arithmetic.situationsOf(TODAY, PLANNED) as [Situation];
  const busiestFirst = sort(usual.demands, (demand) => -arithmetic.loadOf(usual, demand));
  const work = workOf(
    scenario,
    busiestFirst.filter((demand) => arithmetic.loadOf(usual, demand) > IDLE),
  );
  const bottlenecks = busiestFirst
    .filter((demand) => arithmetic.layouts.sizes.some((size) => !size.isLimit && size.relieves(demand)))
    .filter((demand, i) => i === 0 || arithmetic.loadOf(usual, demand) > 1);
  const [first] = bottlenecks;
  const harder = read(workOverrides(work, 1 + reserve));
  const follows = (part: Resource) => loadGrowth(scenario, harder, part) >= FOLLOWS_MIN * reserve;
  const isFelt = first !== undefined && bottlenecks.every(follows);
  const overridesAt = (factor: number) =>
    isFelt
      ? workOverrides(work, factor)
      : atLoad(Number((factor * (scenario.traffic.load ?? 1)).toPrecision(DIGITS)));
  return {
    more: { kind: "moreWork", overrides: overridesAt(1 + reserve) },
    less: reserve < 1 ? { kind: "lessWork", overrides: overridesAt(1 - reserve) } : undefined,
    isOfWork: isFelt,
    assumption(bought) {
      if (!isFelt) return null;
      const [after] = arithmetic.situationsOf(bought, PLANNED) as [Situation];
      const busiest = greatest(after.demands.filter(follows), (demand) => arithmetic.loadOf(after, demand));
      return mainTimeOf(busiest ?? first, work, read);
    },
  };
}

/** The time that makes up most of a resource's load, with its source. */
function mainTimeOf(
  part: Resource,
  work: readonly NumberParameter[],
  read: (overrides: Overrides) => Scenario,
): Order["assumption"] {
  const scenario = read([]);
  const own = work.filter(({ path }) => part.kind.what === "cores" && path.split(".")[1] === part.name);
  const { path: key = "" } =
    greatest(own.length > 0 ? own : work, (time) =>
      loadGrowth(scenario, read(workOverrides([time], 2)), part),
    ) ?? {};
  let ms = 0;
  eachValue(scenario, (path, value) => {
    if (path === key) ms = meanMs(value as Parameters<typeof meanMs>[0]);
  });
  const { mark = "yours", source = "" } = assumptionsOf(scenario).find(({ path }) => path === key) ?? {};
  return { key, part: part.component, meanMs: roundFigure(ms, "figure"), mark, source };
}
