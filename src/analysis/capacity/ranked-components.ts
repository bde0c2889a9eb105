import type { Bottleneck, SystemPart } from "../../result/capacity/system.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { lastFitting } from "./fitting-range.ts";
import { fullAt } from "./parts-full.ts";
import type { SystemFindings } from "./seen.ts";
import type { SearchContext } from "./trying.ts";

/** What a search found out about the largest load. */
interface LoadLimit {
  readonly limit: number;
  readonly isProven: boolean;
  /** Whether a component sets the limit. */
  readonly hasBottleneck: boolean;
  readonly bottlenecks: readonly Bottleneck[];
}

/** The largest useful size is searched up to one of these multiples of today's: the first that the scenario accepts. */
const SIZE_FACTORS = [100, 10, 2];

/** The components with their sizes and the loads at which they saturate: first the bottlenecks, then the others by that load. */
export function rankedComponents(
  context: SearchContext,
  findings: SystemFindings,
  { limit, isProven, hasBottleneck, bottlenecks }: LoadLimit,
): SystemPart[] {
  const components = namesOf(findings).map((name): SystemPart => {
    const saturation = fullAt(name, findings.tried, limit);
    const full = saturation && { ...saturation, load: rounded(saturation.load) };
    return { name, full, size: findings.sizeOf(name) };
  });

  const usageAtLimit = findings.tried.findLast(({ load }) => load <= limit)?.parts;
  const bottlenecksFirst = ({ name }: SystemPart) => (bottlenecks.some(({ part }) => part === name) ? 0 : 1);
  const saturatingLoad = ({ full }: SystemPart) => full?.load ?? Number.POSITIVE_INFINITY;
  const busyAtLimit = ({ name }: SystemPart) => usageAtLimit?.get(name)?.busy ?? 0;
  components.sort(
    (a, b) =>
      bottlenecksFirst(a) - bottlenecksFirst(b) ||
      saturatingLoad(a) - saturatingLoad(b) ||
      busyAtLimit(b) - busyAtLimit(a) ||
      (a.name < b.name ? -1 : 1),
  );

  const [firstComponent] = components;
  if (firstComponent?.full) {
    const usage = usageAtLimit?.get(firstComponent.name);
    // The first component sets the limit, unless it was saturated before.
    if (hasBottleneck && firstComponent.full.load >= rounded(limit)) {
      const busy = rounded(usage?.utilisation ?? usage?.busy ?? 1);
      firstComponent.full = { load: rounded(limit), how: isProven ? "proven" : "seen", busy };
    }
    if (usage?.when) firstComponent.full.when = usage.when;
  }
  return components.map((component) => withLargestSize(context, findings, component));
}

/** The components after a search that did not vary the load, and so cannot tell when they saturate. */
export const unrankedComponents = (findings: SystemFindings): SystemPart[] =>
  namesOf(findings).map((name) => ({ name, full: null, size: null }));

function namesOf({ tried }: SystemFindings): string[] {
  const names = tried.flatMap(({ parts, utilisations }) => [
    ...parts.keys(),
    ...(utilisations?.keys() ?? []),
  ]);
  return [...new Set(names)];
}

/** Adds the largest useful size, if there is one: more servers may open more connections than another service accepts. */
function withLargestSize(
  { trials }: SearchContext,
  findings: SystemFindings,
  component: SystemPart,
): SystemPart {
  const { size } = component;
  if (size === null || !size.isCounted) return component;
  const overridesFor = (count: number) => findings.resized(size.key, count);
  const factor = SIZE_FACTORS.find((candidate) => trials.isValid(overridesFor(candidate * size.count)));
  if (factor === undefined) return component;

  const counts = { low: size.count, high: factor * size.count, step: 1, whole: true, text: String };
  const { fits, bound } = lastFitting(counts, (count) =>
    architectureOf(trials.scenarioAt(overridesFor(count))),
  );
  if (bound === undefined) return component;
  return { ...component, size: { ...size, most: { count: fits, why: bound } } };
}

const rounded = (value: number): number => roundFigure(value, "figure");
