/** Changes of health checks, which decide which servers a load balancer uses. */
import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { withWrittenServices } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type ServiceSpec, serverCount, serviceOf } from "../../../scenario/services/work.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { lostServers, partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";

/** Time between two health checks that many load balancers use. */
const USUAL_INTERVAL_MS = 2000;
/** Values for `outMax`, the largest share of servers that health checks may remove. */
const OUT_MAX_CHOICES = [0.3, 0.5];

/** More frequent checks of services that lose servers, so that a load balancer sends these servers fewer requests. */
export function moreFrequentChecks(scenario: Scenario): SettingChange[] {
  const { services = {} } = withWrittenServices(scenario);
  const stoppedServices = activeFaults(scenario)
    .filter((fault) => hasTrait(fault, "stops servers"))
    .map(({ service }) => service);
  const groups = [...new Set(stoppedServices)].map((name) => [name]);
  // A lost data centre takes servers of all services, so they change together.
  if (losesDataCentre(scenario)) groups.push(Object.keys(services));

  const intervalOf = (name: string) => services[name]?.health.every ?? 0;
  // In Kubernetes, the node's grace period decides when a lost pod is taken out, whatever its probes do.
  const isCheckedSeldom = (name: string) =>
    intervalOf(name) > USUAL_INTERVAL_MS && services[name]?.health.nodeMonitorGracePeriod === undefined;
  const changes: SettingChange[] = [];
  for (const group of groups) {
    const names = group.filter(isCheckedSeldom);
    const [intervalMs, ...otherIntervals] = new Set(names.map(intervalOf));
    if (intervalMs === undefined) continue;
    const instead = otherIntervals.length === 0 ? ` instead of ${durationText(intervalMs)}` : "";
    changes.push({
      what: `a health check of each server of ${listText(names)} every ${durationText(USUAL_INTERVAL_MS)}${instead}`,
      overrides: names.map((name) => `services.${name}.health.every=${duration.print(USUAL_INTERVAL_MS)}`),
    });
  }
  return changes;
}

const losesDataCentre = (scenario: Scenario): boolean =>
  activeFaults(scenario).some(({ kind }) => takesCampuses(kind));

/** A health check that calls a faulty or saturated component takes out servers that work. These changes prevent that. */
export function independentChecks(scenario: Scenario, result: Result): SettingChange[] {
  const faultyOrSaturated = new Set([...partsHit(scenario), ...partsWithoutHeadroom(result, "services")]);
  const changes: SettingChange[] = [];
  for (const [name, { health }] of Object.entries(scenario.services ?? {})) {
    if (health.needs === undefined) continue;
    const dependency = serviceOf(health.needs);
    if (!faultyOrSaturated.has(dependency)) continue;
    const key = `services.${name}.health`;
    changes.push({
      what: `health checks of ${name} that do not need ${dependency}`,
      overrides: [`${key}.needs=null`],
    });
    if (health.whenMore === "askNone") {
      const what = `keeping the servers of ${name} in use when all of them fail their health checks`;
      changes.push({ what, overrides: [`${key}.whenMore=askAll`] });
    }
  }
  return changes;
}

/** For services whose health checks removed servers in the run: checks that do not wait behind requests, and another limit on removals. */
export function saferRemovals(scenario: Scenario, { timeline }: Result): SettingChange[] {
  const removals = timeline.filter(({ kind }) => kind === "mask");
  const changes: SettingChange[] = [];
  for (const name of new Set(removals.map(({ part }) => part))) {
    const service = scenario.services?.[name];
    if (service === undefined) continue;
    if (service.health.answeredBy === "threads") {
      const what = `serving the health checks of ${name} outside its request threads`;
      changes.push({ what, overrides: [`services.${name}.health.answeredBy=others`] });
    }
    if (serverCount(service, scenario) > 1) changes.push(...betterOutMax(scenario, name, service));
  }
  return changes;
}

/** Health checks should be able to remove all servers that a single fault takes, but not many more. */
function betterOutMax(scenario: Scenario, name: string, service: ServiceSpec): SettingChange[] {
  const { outMax } = service.health;
  const dataCentreShare = losesDataCentre(scenario) ? 1 / 2 : 0;
  const lostShare = Math.max(dataCentreShare, lostServers(scenario, name) / serverCount(service, scenario));
  const advised = OUT_MAX_CHOICES.find((choice) => choice >= lostShare) ?? 1;
  const servers = `${percentText(advised)} of the servers of ${name}`;
  const overrides = [`services.${name}.health.outMax=${share.print(advised)}`];
  if (outMax > advised) return [{ what: `health checks that remove at most ${servers}`, overrides }];
  if (outMax < lostShare)
    return [
      { what: `health checks that may remove ${servers} instead of ${percentText(outMax)}`, overrides },
    ];
  return [];
}
