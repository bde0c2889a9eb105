import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { withoutPlace } from "../../result/component-id.ts";
import type { Need } from "../../result/parts/need.ts";
import { roundedUp } from "../../result/parts/needs.ts";
import type { Result } from "../../result/result.ts";
import { assumedTimeoutMs } from "../../scenario/patience.ts";
import { cachesThatOutlive } from "../../scenario/reasoning/notes/fault-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";

type Parts = Result["series"]["parts"];

/**
 * The peak demand on each capacity that the scenario does not limit: the maximum over all parts; for a partner the sum of its callers.
 * Absent if the scenario sets all limits.
 */
export function collectNeeds(
  { needs, plan, params }: WorldSnapshot,
  result: Pick<Result, "services" | "databases"> & { readonly parts: Parts },
): Pick<Result, "needs"> {
  const most = new Map<string, number>();
  const aboveMeasured = new Set(
    needs.flat().flatMap((need) => (isAboveMeasured(need, params.scenario) ? need.key : [])),
  );
  for (const { key, most: peak } of needs.flat()) {
    const before = most.get(key) ?? 0;
    most.set(key, key.startsWith("partners.") ? before + peak : Math.max(before, peak));
  }
  const parts = plan.sets.length;
  const all = Array.from(most, ([key, peak]) => ({
    key,
    most: roundedUp(peak),
    ...(parts > 1 && /^(?:sets|queues)\./.test(key) ? { parts } : {}),
    ...(aboveMeasured.has(key) ? { aboveMeasured: true } : {}),
  })).filter((need) => need.most > 0);
  const allNeeds = [...all, ...protectionsOf(params.scenario, result)];
  return allNeeds.length === 0 ? {} : { needs: allNeeds };
}

/** A measured use varies by this factor. */
const VARIATION = 1.1;

/** Whether the servers of a service had to work more than they did when they were measured, so that nobody knows whether they can. */
function isAboveMeasured(
  { key, lasting }: WorldSnapshot["needs"][number][number],
  { services = {} }: Scenario,
): boolean {
  const [, name = ""] = /^(?:services|databases)\.(.+)\.cores$/.exec(key) ?? [];
  const measured = services[name]?.measuredCores;
  return measured !== undefined && lasting > VARIATION * measured;
}

/** Whether a service refused more calls than the limit of its overload control did. */
const refusesInQueue = ([, { refusedShare = [], limitedShare = [] }]: [string, Parts[string][string]]) =>
  refusedShare.some((share, window) => Number(share) > Number(limitedShare[window] ?? 0));

/** Defaults that protected services although the file does not set them. */
function protectionsOf(
  scenario: Scenario,
  { services: called = {}, parts }: Pick<Result, "services"> & { readonly parts: Parts },
): Need[] {
  const { defaults, silent = [], services = {}, sets } = scenario;
  if (defaults !== "neutral") return [];
  const hit = "sets.cache.hit";
  const ofCache = silent.includes(hit) ? [{ key: hit, most: Math.round(100 * sets.cache.hit) }] : [];
  const ofServices = Object.entries(services).flatMap(([name, { queue }]) => {
    const ownParts = Object.entries(parts.services ?? {}).filter(([part]) => withoutPlace(part) === name);
    const leftOut = Math.max(
      0,
      ...ownParts.flatMap(([, { serversLeftOut = [] }]) => serversLeftOut.map(Number)),
    );
    const [health, waiting] = ["health", "queue"].map((key) => `services.${name}.${key}`) as [string, string];
    const start = `services.${name}.start.takes`;
    return [
      ...(silent.includes(start) ? [{ key: start, most: 1 }] : []),
      ...(silent.includes(health) && leftOut > 0 ? [{ key: health, most: roundedUp(leftOut) }] : []),
      ...(silent.includes(waiting) && (called[name]?.refused ?? 0) > 0 && ownParts.some(refusesInQueue)
        ? [{ key: waiting, most: queue }]
        : []),
    ];
  });
  const timeoutMs = assumedTimeoutMs(scenario);
  const ofUsers =
    timeoutMs === undefined ? [] : [{ key: "client.timeout", most: roundedUp(timeoutMs / 1000) }];
  const ofCallCaches = cachesThatOutlive(scenario).map(({ key }) => ({ key, most: 1 }));
  const ofConsumers = silent.flatMap((key) =>
    /^queues\..+\.start\.takes$/.test(key) ? { key, most: 1 } : [],
  );
  return [...ofUsers, ...ofCache, ...ofServices, ...ofConsumers, ...ofCallCaches];
}
