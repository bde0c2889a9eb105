import { type ScenarioChange, scenarioChanges } from "../compare/scenario-changes.ts";
import type { LabResult } from "../lab/lab-result.ts";
import { isJsonRecord } from "../resolved.ts";
import type { Result } from "../result.ts";
import { simulationHash } from "../simulation-hash.ts";

/** How two results differ: in their inputs, and where the outcomes diverge. */
export interface ResultDiff {
  equal: boolean;
  /** Number of values in both documents, and of those that differ. */
  values: number;
  differing: number;
  /** Differences in the inputs: scenario, seed, scale, times, version. */
  inputs: { what: string; a: string; b: string }[];
  /** Whether the scenarios differ only in names, texts, budgets and the seed. */
  sameSimulation: boolean;
  /** Values of the resolved scenarios that differ. */
  changes: ScenarioChange[];
  /** Null if only inputs differ. */
  first: FirstDifference | null;
}

export interface FirstDifference {
  /** Path in the document: "series.steps.shake.refused[41]". */
  path: string;
  /** The path in words: "refused of shake". */
  words: string;
  a: string;
  b: string;
  /** The window or moment in which the results diverge [ms since clock.start]; null for a figure of the whole run. */
  fromMs: number | null;
  toMs: number | null;
}

const LENGTH_MAX = 200;

/** A value as text, with all digits. */
function valueText(value: unknown): string {
  if (value === undefined) return "absent";
  const text = JSON.stringify(value) ?? "absent";
  return text.length <= LENGTH_MAX ? text : `${text.slice(0, LENGTH_MAX - 1)}…`;
}

export type AnyResult = Result | LabResult;

/** Members that hold inputs, not outcomes. */
const INPUT_MEMBERS = ["engine", "scenario", "seed", "scale", "command"];

/** Compares two results of one kind. */
export function diffResults(a: AnyResult, b: AnyResult): ResultDiff {
  const { values, differing } = valueDiff(a, b);
  const changes =
    a.scenario.sha256 === b.scenario.sha256 ? [] : scenarioChanges(resolvedOf(a), resolvedOf(b));
  return {
    equal: differing === 0,
    values,
    differing,
    inputs: inputsOf(a, b),
    sameSimulation: simulationHash(a.scenario.resolved) === simulationHash(b.scenario.resolved),
    changes,
    first: firstOf(a, b),
  };
}

function resolvedOf({ scenario }: AnyResult) {
  return {
    resolved: scenario.resolved,
    assumptions: "assumptions" in scenario ? scenario.assumptions : [],
  };
}

function inputsOf(a: AnyResult, b: AnyResult): ResultDiff["inputs"] {
  const facts = (result: AnyResult): readonly (readonly [string, string])[] => [
    ["scenario", result.scenario.sha256],
    ["seed", result.seed],
    ...(result.kind === "architecture"
      ? ([
          ["scale", `1/${result.scale.k}`],
          ["start of the measured period [ms]", String(result.clock.fromMs)],
          ["end of the traffic [ms]", String(result.clock.toMs)],
        ] as const)
      : []),
    ["version of hongbao", result.engine.version],
  ];
  const inB = facts(b);
  return facts(a).flatMap(([what, value], i) => {
    const other = inB[i]?.[1] ?? "";
    return value === other ? [] : [{ what, a: value, b: other }];
  });
}

function firstOf(a: AnyResult, b: AnyResult): FirstDifference | null {
  const window = a.kind === "architecture" && b.kind === "architecture" ? firstWindow(a, b) : undefined;
  if (window !== undefined) return window;
  const { first } = valueDiff(a, b, INPUT_MEMBERS);
  return first === null ? null : { ...first, words: first.path, fromMs: null, toMs: null };
}

/** Differences between two JSON values. */
interface ValueDiff {
  values: number;
  differing: number;
  /** The first difference in document order. */
  first: { path: string; a: string; b: string } | null;
}

type Members = Readonly<Record<string, unknown>>;

/**
 * Walks two JSON values side by side. A member or item that one side lacks is one difference, whatever it contains.
 *
 * @param skipped members of the top level to skip
 */
export function valueDiff(a: unknown, b: unknown, skipped: readonly string[] = []): ValueDiff {
  const diff: ValueDiff = { values: 0, differing: 0, first: null };
  const path: string[] = [];
  const walk = (one: unknown, other: unknown): void => {
    if (Array.isArray(one) && Array.isArray(other)) {
      for (let i = 0; i < Math.max(one.length, other.length); i++)
        step(`[${i}]`, i < one.length ? one[i] : undefined, i < other.length ? other[i] : undefined);
      return;
    }
    if (isJsonRecord(one) && isJsonRecord(other)) {
      for (const name of new Set([...Object.keys(one), ...Object.keys(other)]))
        if (path.length > 0 || !skipped.includes(name))
          step(path.length === 0 ? name : `.${name}`, ownOf(one, name), ownOf(other, name));
      return;
    }
    diff.values++;
    if (Object.is(one, other) || (one === 0 && other === 0)) return;
    diff.differing++;
    diff.first ??= { path: path.join(""), a: valueText(one), b: valueText(other) };
  };
  const step = (segment: string, one: unknown, other: unknown): void => {
    path.push(segment);
    walk(one, other);
    path.pop();
  };
  walk(a, b);
  return diff;
}

/** Reads own members only, because "__proto__" may be a name. */
function ownOf(members: Members, name: string): unknown {
  return Object.hasOwn(members, name) ? members[name] : undefined;
}

/** A series of both results, with its path and meaning. */
interface Pair {
  path: string;
  words: string;
  a: readonly unknown[];
  b: readonly unknown[];
  windowMs: number;
}

/**
 * The earliest window in which two results differ, or the earliest event that only one of them has. Windows of steps and parts differ in
 * length, so their ends are compared.
 *
 * @returns undefined if all series and events are equal, or if their windows differ
 */
function firstWindow(a: Result, b: Result): FirstDifference | undefined {
  const { fromMs, stepWindowMs, partWindowMs } = a.series;
  const seriesB = b.series;
  if (
    fromMs !== seriesB.fromMs ||
    stepWindowMs !== seriesB.stepWindowMs ||
    partWindowMs !== seriesB.partWindowMs
  )
    return undefined;
  let first: (FirstDifference & { toMs: number; fromMs: number }) | undefined;
  const offer = (found: FirstDifference & { toMs: number; fromMs: number }): void => {
    const sooner =
      first === undefined ||
      found.toMs < first.toMs ||
      (found.toMs === first.toMs && found.fromMs > first.fromMs);
    if (sooner) first = found;
  };
  for (const pair of pairsOf(a, b)) {
    const at = differsAt(pair.a, pair.b);
    if (at === undefined) continue;
    const startMs = fromMs + at * pair.windowMs;
    offer({
      path: `${pair.path}[${at}]`,
      words: pair.words,
      a: valueText(pair.a[at]),
      b: valueText(pair.b[at]),
      fromMs: startMs,
      toMs: startMs + pair.windowMs,
    });
  }
  // All events are compared: if two differ only in their ends, the later one may have ended sooner.
  for (let at = 0; at < Math.max(a.timeline.length, b.timeline.length); at++) {
    const inA = a.timeline[at];
    const inB = b.timeline[at];
    if (valueDiff(inA, inB).differing === 0) continue;
    const atMs = divergeAtMs(inA, inB);
    const event = {
      path: `timeline[${at}]`,
      words: "an event of the timeline",
      a: valueText(inA),
      b: valueText(inB),
    };
    offer({ ...event, fromMs: atMs, toMs: atMs });
  }
  return first;
}

type TimelineEvent = Result["timeline"][number];

/** When two events diverge: at the earlier start, or at the earlier end if they differ only in their ends. */
function divergeAtMs(a: TimelineEvent | undefined, b: TimelineEvent | undefined): number {
  const both = [a, b].filter((event) => event !== undefined);
  const [inA, inB] = both.map((event) => ({ ...event, untilMs: undefined }));
  const isSameStart = valueDiff(inA, inB).differing === 0;
  const moments = both.map(({ atMs, untilMs = atMs }) =>
    isSameStart ? (untilMs ?? Number.POSITIVE_INFINITY) : atMs,
  );
  return Math.min(...moments);
}

const STEP_WORDS: Readonly<Record<string, string>> = {
  attempts: "attempted, including retries",
  full: "with a complete response",
  degraded: "with a degraded response",
  inFlight: "in flight",
};

/** Every series that either result has. */
function pairsOf(a: Result, b: Result): Pair[] {
  const { stepWindowMs, partWindowMs } = a.series;
  const steps = memberPairs(a.series.steps, b.series.steps).flatMap(([step, inA, inB]) =>
    memberPairs(inA, inB).map(([metric, values, other]) => ({
      path: `series.steps.${step}.${metric}`,
      words: `${step} requests ${STEP_WORDS[metric] ?? metric}`,
      a: values ?? [],
      b: other ?? [],
      windowMs: stepWindowMs,
    })),
  );
  const families = memberPairs(
    { ...a.series.parts, latency: a.series.latency },
    { ...b.series.parts, latency: b.series.latency },
  );
  const parts = families.flatMap(([family, inA, inB]) =>
    memberPairs(inA, inB).flatMap(([part, metrics, other]) =>
      memberPairs(metrics, other).map(([metric, values, others]) => ({
        path: `${family === "latency" ? "series.latency" : `series.parts.${family}`}.${part}.${metric}`,
        words: `${metric} of ${part}${family === "latency" ? "" : ` (${family})`}`,
        a: values ?? [],
        b: others ?? [],
        windowMs: partWindowMs,
      })),
    ),
  );
  return [...steps, ...parts];
}

/** Members of two records by name, including members that only one record has. */
function memberPairs<T>(
  a: Readonly<Record<string, T>> | undefined,
  b: Readonly<Record<string, T>> | undefined,
): [name: string, a: T | undefined, b: T | undefined][] {
  const inA = new Map(Object.entries(a ?? {}));
  const inB = new Map(Object.entries(b ?? {}));
  return [...new Set([...inA.keys(), ...inB.keys()])].map((name) => [name, inA.get(name), inB.get(name)]);
}

function differsAt(a: readonly unknown[], b: readonly unknown[]): number | undefined {
  for (let i = 0; i < Math.max(a.length, b.length); i++)
    if (a[i] !== b[i] && JSON.stringify(a[i]) !== JSON.stringify(b[i])) return i;
  return undefined;
}
