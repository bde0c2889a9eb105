import { hasTrait } from "../../../result/fault-traits.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { serversPerShard } from "../../../scenario/places/service-places.ts";
import {
  estimateLoad,
  estimateLowestLoad,
  type LoadEstimate,
  utilisationOf,
} from "../../../scenario/reasoning/flow/flow.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { callsOfAccess, callsOfService, listsOf } from "../../../scenario/services/work.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { partsHit } from "../settings/disturbed-parts.ts";
import { dispensableParts } from "../settings/essential-work.ts";
import { listOverride, omittedIf, type Protection, type Symptoms } from "./protection.ts";

/** Whether the servers that a fault hits still respond to every call. */
export const isOnlySlow = (fault: Fault): boolean =>
  hasTrait(fault, "degrades servers") && !fault.frozen && !fault.silent && !fault.failures;

/** The services, databases and external services that make their callers wait. */
export function slowCallees({ scenario }: Symptoms): string[] {
  const faults = scenario.faults.filter(
    (fault) =>
      hasTrait(fault, "degrades calls") ||
      (hasTrait(fault, "degrades servers", "degrades partner") && fault.failures !== 1),
  );
  return [...partsHit({ faults })];
}

/** Only names the keys: `../calls.ts` and `../partners.ts` fit their values to a run. */
export function timeouts(name: string, { scenario }: Symptoms): Protection[] {
  const { services = {}, partners = {}, queues } = scenario;
  const ofCallers = Object.entries(services).flatMap(([caller, spec]) =>
    omittedIf(
      callsOfService(spec).includes(name) && spec.calls[name]?.timeout === undefined,
      `services.${caller}.calls.${name}.timeout`,
    ),
  );
  if (!Object.hasOwn(partners, name)) return ofCallers;
  const others = [
    ...callsOfAccess(scenario),
    ...Array.from(queuesByName(queues).values(), ({ calls }) => calls),
  ];
  const isAwaited = ofCallers.length > 0 || others.includes(name);
  return omittedIf(isAwaited && partners[name]?.timeout === NO_LIMIT, `partners.${name}.timeout`);
}

/** The services of which some servers stop working, while others could take their calls. */
export const failedServers = ({ scenario }: Symptoms): string[] =>
  activeFaults(scenario).flatMap((fault) => {
    if (!hasTrait(fault, "stops servers", "degrades servers") || isOnlySlow(fault)) return [];
    const service = scenario.services?.[fault.service];
    const counts = scenario.regions.flatMap(({ id }, region) =>
      service !== undefined && (fault.region ?? id) === id ? serversPerShard(scenario, region, service) : [],
    );
    return counts.some((count) => count > (fault.servers ?? count)) ? fault.service : [];
  });

/** Only names the key: `../settings/health-checks.ts` fits its values to a run. */
export const healthChecks = (name: string, { scenario: { silent = [] } }: Symptoms): Protection[] =>
  omittedIf(silent.includes(`services.${name}.health`), `services.${name}.health`);

type Rule = Scenario["ladder"]["rungs"][number];

/** Utilisation at which a feature is turned off. */
const ON = 0.8;
/** With a higher utilisation outside the spike, a feature would hardly ever come back. */
const USUAL_MAX = 0.7;
/** A shorter window reacts sooner, but also to chance [ms]. */
const WINDOWS_MS = [2000, 5000];

function utilisationIn({ services }: LoadEstimate, name: string): number {
  const load = services.get(name);
  return load === undefined ? 0 : utilisationOf(load);
}

/** A service that was saturated, with its utilisation at the lowest traffic. */
interface ServersInSpike {
  readonly name: string;
  readonly usual: number;
}

export function serversInSpike({ scenario, result }: Symptoms): ServersInSpike[] {
  if (result === undefined) return [];
  return [...partsWithoutHeadroom(result, "services")]
    .map((name) => ({ name, usual: utilisationIn(estimateLowestLoad(scenario, result.clock), name) }))
    .filter(({ usual }) => usual < USUAL_MAX);
}

export function degradationRule({ name, usual }: ServersInSpike, { scenario }: Symptoms): Protection[] {
  // The feature comes back halfway to the usual load. Any sooner, chance would turn it on during the spike.
  const back = (usual + ON) / 2;
  const { ladder } = scenario;
  // All rules share the window, so only a first rule may choose it.
  const windows = ladder.rungs.length > 0 ? [ladder.window] : WINDOWS_MS;
  return dispensableParts(scenario).flatMap(({ service, part, isOptional }) => {
    const gives = `${service}/${part}`;
    if (service !== name || ladder.rungs.some((rung) => rung.gives === gives)) return [];
    const off = Math.max(1, Math.round(100 * back * shareWithout(scenario, service, part))) / 100;
    const rungs = [...ladder.rungs, { name: gives, gives, on: ON, off, saves: 0, also: [] } as Rule];
    const rules = listOverride({ ...scenario, ladder: { ...ladder, rungs } }, "ladder.rungs");
    return windows.map((ms) => ({
      what: `a degradation rule that turns off “${part}” when ${service} is ${percentText(ON)} busy for ${durationText(ms)}`,
      overrides: [rules, ...(ms === ladder.window ? [] : [`ladder.window=${duration.print(ms)}`])],
      ...(!isOptional && { condition: onlyIf("mayLackPart", service, part) }),
    }));
  });
}

/** The share of a service's load that remains without a feature. */
function shareWithout(scenario: Scenario, name: string, part: string): number {
  const degraded = structuredClone(scenario);
  for (const step of listsOf(degraded.services?.[name] ?? { does: [] }).flat())
    if (step.part === part) Object.assign(step, { share: 0 });
  const full = utilisationIn(estimateLoad(scenario), name);
  return full === 0 ? 1 : utilisationIn(estimateLoad(degraded), name) / full;
}
