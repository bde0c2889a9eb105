import { percentText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { prematureScaleDowns } from "../../../run/settling/scale-down.ts";
import { serversOverride } from "../../../scenario/parts/access.ts";
import { raisedTo, survivingHosts, survivingServers } from "../../../scenario/places/surviving.ts";
import { busyCores, busyPlaces, estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import { sizeParametersOf } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { mostServers, type ServiceSpec, serverCount } from "../../../scenario/services/work.ts";
import { share } from "../../../scenario/units/unit.ts";
import { lostServers, partsWithoutHeadroom, poolsToMatch } from "../lacking.ts";
import type { SettingChange } from "./change.ts";

/** Factor on a scaling target that was not reached because servers were lost. */
const TARGET_FACTOR = 3 / 4;

const METRIC_NAMES = { cores: "CPU use", threads: "thread use" } as const;

/** A service with a scaling rule. Its bounds count only servers in places that no fault takes. */
interface ScaledService {
  readonly name: string;
  readonly spec: ServiceSpec;
  readonly rule: NonNullable<ServiceSpec["scaling"]>;
  readonly min: number;
  readonly max: number;
}

/** Changes of scaling rules: a higher maximum, a higher minimum, another metric, and a lower target. */
export const autoscalingChanges = (scenario: Scenario, result: Result): SettingChange[] => [
  ...higherMaximums(scenario),
  ...minimumsAndMetrics(scenario, result),
  ...lowerTargets(scenario, result),
];

/** Undefined if the service has no scaling rule. */
function scaledService(scenario: Scenario, name: string): ScaledService | undefined {
  const spec = scenario.services?.[name];
  const rule = spec?.scaling;
  if (spec === undefined || rule === undefined) return undefined;
  return {
    name,
    spec,
    rule,
    min: survivingServers(scenario, spec, rule.min),
    max: survivingServers(scenario, spec, rule.max),
  };
}

const scaledServices = (scenario: Scenario, names: Iterable<string>): ScaledService[] =>
  [...new Set(names)].map((name) => scaledService(scenario, name)).filter((service) => service !== undefined);

const higherMaximums = (scenario: Scenario): SettingChange[] =>
  cappedServices(scenario).map(({ serversText, max, needed, maxOverride }) => ({
    what: `a maximum of ${needed} ${serversText} instead of ${max}`,
    overrides: [maxOverride],
  }));

/** Services whose scaling rule would start more servers at the peak of the traffic than its maximum allows. */
export function cappedServices(scenario: Scenario) {
  const capped = [];
  for (const service of scaledServices(scenario, Object.keys(scenario.services ?? {}))) {
    const { name, spec, rule, max } = service;
    const peakCount = serversAtPeak(scenario, service);
    const neededMax = raisedTo(scenario, spec, rule.max, peakCount);
    if (neededMax === rule.max) continue;
    /** The override of a maximum that allows this many servers. */
    const overrideFor = (count: number) =>
      `services.${name}.scaling.max=${serversOverride(raisedTo(scenario, spec, rule.max, count))}`;
    capped.push({
      name,
      serversText: serversTextOf(scenario, service),
      max,
      needed: survivingServers(scenario, spec, neededMax),
      maxOverride: overrideFor(peakCount),
      overrideFor,
    });
  }
  return capped;
}

/** The number of servers that a scaling rule wants at the peak of the traffic, whatever its maximum. */
function serversAtPeak(scenario: Scenario, { name, spec, rule }: ScaledService): number {
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined) return 0;
  if (rule.by === "cores") {
    const coresOfServer = rule.request ?? spec.cores ?? Number.POSITIVE_INFINITY;
    return Math.ceil(busyCores(load) / coresOfServer / rule.target);
  }
  return spec.threads === "none" ? 0 : Math.ceil(busyPlaces(load) / spec.threads / rule.target);
}

/** "servers of web", or "servers of web in eu" if faults take its other regions. */
function serversTextOf(scenario: Scenario, { name, spec }: ScaledService): string {
  const hosts = survivingHosts(scenario, spec);
  return hosts === undefined ? `servers of ${name}` : `servers of ${name} in ${listText(hosts)}`;
}

/** A higher minimum where a rule stopped servers or started them too late, or a fault took some. Another metric where the rule misjudged the load. */
function minimumsAndMetrics(scenario: Scenario, result: Result): SettingChange[] {
  const aboutToScaleDown = prematureScaleDowns(scenario, result).map(({ name }) => name);
  const scaledDown = [...partsScaled(scenario, result, "stops"), ...aboutToScaleDown];
  const scaledUp = partsScaled(scenario, result, "starts");
  const withLostServers = Object.keys(scenario.services ?? {}).filter(
    (name) => lostServers(scenario, name) > 0,
  );
  const withIdleRule = idleScalingRules(scenario, result);

  const changes: SettingChange[] = [];
  for (const service of scaledServices(scenario, [
    ...scaledDown,
    ...scaledUp,
    ...withLostServers,
    ...withIdleRule,
  ])) {
    const { name, spec, min, max } = service;
    const peakCount = serversAtPeak(scenario, service);
    // Each problem asks for a minimum: the servers at the start, those at the peak, or those at the peak plus spares.
    const minimums = [min];
    if (scaledDown.includes(name)) minimums.push(Math.min(max, serverCount(spec, scenario)));
    if (scaledUp.includes(name)) minimums.push(peakCount);
    if (withLostServers.includes(name))
      minimums.push(Math.min(max, Math.max(min, peakCount) + lostServers(scenario, name)));
    const enough = Math.max(...minimums);

    const withMinimum = (count: number) =>
      higherMinimum(scenario, service, count, aboutToScaleDown.includes(name));
    if (enough > min)
      changes.push({ ...withMinimum(enough), less: { from: min, to: enough, at: withMinimum } });
    if (scaledDown.includes(name) || withIdleRule.includes(name)) changes.push(otherMetric(service));
  }
  return changes;
}

/** @param isAboutToScaleDown whether the run ended before a scale-down that the rule was going to make */
function higherMinimum(
  scenario: Scenario,
  service: ScaledService,
  count: number,
  isAboutToScaleDown: boolean,
): SettingChange {
  const { name, spec, rule } = service;
  const newMin = raisedTo(scenario, spec, rule.min, count);
  const newMax = raisedTo(scenario, spec, rule.max, count);
  // Each region rounds its share up, so these may exceed `count`.
  const raised = {
    min: survivingServers(scenario, spec, newMin),
    max: survivingServers(scenario, spec, newMax),
  };
  const overrides = [`services.${name}.scaling.min=${serversOverride(newMin)}`];
  if (newMax !== rule.max) overrides.push(`services.${name}.scaling.max=${serversOverride(newMax)}`);
  // A run begins with `servers`, whatever the minimum is. It tests the minimum only if it begins there, or scales down to it.
  if (typeof spec.servers === "number" && (spec.servers < raised.min || isAboutToScaleDown))
    overrides.push(`services.${name}.servers=${serversOverride(newMin)}`);
  overrides.push(...poolsForMinimum(scenario, service, raised.min));
  return { what: boundsText(serversTextOf(scenario, service), service, raised), overrides };
}

type Bounds = Pick<ScaledService, "min" | "max">;

/** "a minimum of 6 servers of web instead of 2". A maximum is named only if it changes. */
function boundsText(servers: string, today: Bounds, raised: Bounds): string {
  if (raised.max === today.max) return `a minimum of ${raised.min} ${servers} instead of ${today.min}`;
  const rangeText = ({ min, max }: Bounds) => (min === max ? `${min}` : `${min} to ${max}`);
  const fixed = raised.min === raised.max ? "a fixed number of " : "";
  return `${fixed}${rangeText(raised)} ${servers} instead of ${rangeText(today)}`;
}

/** Smaller pools, if even the minimum of a scaling rule would need more connections than a database takes. */
function poolsForMinimum(scenario: Scenario, { name, spec }: ScaledService, count: number): Overrides {
  const exceedsLimit = Object.entries(spec.calls).some(
    ([callee, { pool = 0 } = {}]) =>
      count * pool > (scenario.services?.[callee]?.maxConnections ?? Number.POSITIVE_INFINITY),
  );
  const servers = sizeParametersOf(scenario).find(({ key }) => key === `services.${name}.servers`);
  return exceedsLimit && servers ? poolsToMatch(scenario, { ...servers, keepsMax: true }, count) : [];
}

function otherMetric({ name, rule }: ScaledService): SettingChange {
  const metric = rule.by === "cores" ? "threads" : "cores";
  return {
    what: `autoscaling ${name} by ${METRIC_NAMES[metric]} instead of ${METRIC_NAMES[rule.by]}`,
    overrides: [`services.${name}.scaling.by=${metric}`],
  };
}

function lowerTargets(scenario: Scenario, { timeline }: Result): SettingChange[] {
  const names = timeline.filter(({ kind }) => kind === "scaleMissed").map(({ part }) => part);
  return scaledServices(scenario, names).map(({ name, rule }) => {
    const target = Math.floor(100 * TARGET_FACTOR * rule.target) / 100;
    return {
      what: `a scaling target of ${percentText(target)} for ${name} instead of ${percentText(rule.target)}`,
      overrides: [`services.${name}.scaling.target=${share.print(target)}`],
    };
  });
}

/** Services whose scaling rule stopped or started servers in the run. */
export function partsScaled(
  { services = {} }: Scenario,
  { timeline }: Result,
  direction: "stops" | "starts",
): string[] {
  const entries = timeline.filter(({ servers = 0 }) => (direction === "starts" ? servers > 0 : servers < 0));
  return [...new Set(entries.map(({ part }) => part))].filter(
    (name) => services[name]?.scaling !== undefined,
  );
}

/** Services whose rule measures cores and added no server, although traffic alone needs more threads than they have. */
export function idleScalingRules(scenario: Scenario, result: Result): string[] {
  const scaledUp = partsScaled(scenario, result, "starts");
  return [...partsWithoutHeadroom(result, "services")].filter((name) => {
    const service = scenario.services?.[name];
    if (service?.scaling?.by !== "cores" || scaledUp.includes(name)) return false;
    const load = estimateLoad(scenario).services.get(name);
    const canGrow = mostServers(service, scenario) > serverCount(service, scenario);
    return canGrow && load !== undefined && busyPlaces(load) > load.places;
  });
}
