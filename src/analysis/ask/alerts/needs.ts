import type { Result } from "../../../result/result.ts";
import { KnownLabels, type Selection } from "./known-labels.ts";
import {
  isBackend,
  isStatusLabel,
  type Labels,
  namesThatPass,
  type Role,
  roleOf,
  type StatusFormat,
  statusFormat,
} from "./labels.ts";
import type { Metric, Metrics } from "./metrics.ts";
import { isNamed, type Selector, secondsIn } from "./promql.ts";
import { CannotJudge } from "./reasons.ts";
import { namesOf, reportersOf, type View } from "./reporters.ts";

/** Simulated series that expressions read, under a name of their own. */
export interface Need {
  readonly name: string;
  readonly metric: Metric;
  readonly view: View;
  /** The labels that tell series apart, and what each says. */
  readonly roles: Readonly<Record<string, Role>>;
  /** The labels with the status, and how each writes it. */
  readonly statuses: Readonly<Record<string, StatusFormat>>;
  /** The series hold a counter's increase within this time; undefined: the counter itself [s]. */
  readonly windowS: number | undefined;
}

/** A selector of a metric, or of a series that is recorded from the metric. */
export interface Use extends Selector {
  readonly isRecorded: boolean;
}

/** A selector for simulated series. A recorded series has no need. */
type Resolved = Selection & { readonly need?: Need };

/** Labels of the series if an expression does not add them up. */
const USUAL: Readonly<Record<View, readonly string[]>> = {
  gateway: [],
  backends: ["service"],
  services: ["instance", "job"],
  mesh: ["instance", "reporter", "source_workload", "destination_workload"],
  parts: [],
};
const SUFFIX = /_(?:bucket|sum|count)$/;

/** promtool would evaluate a rule through days of quiet past to fill a long range. Beyond this range, it gets the increase instead [s]. */
const RANGE_MAX_S = 3600;

export const isLongRate = (selector: Selector): selector is Selector & { call: object; range: string } =>
  /^(?:rate|increase)$/.test(selector.call?.name ?? "") && secondsIn(selector.range ?? "") > RANGE_MAX_S;

/** Finds the simulated series for expressions. Expressions that need the same series share them. */
export class Needs {
  private readonly all = new Map<string, Need>();
  private readonly metrics: Metrics;
  private readonly result: Result;
  private readonly saved: readonly Labels[];

  /** @param saved the series of a real Prometheus */
  constructor(metrics: Metrics, result: Result, saved: readonly Labels[] = []) {
    this.metrics = metrics;
    this.result = result;
    this.saved = saved;
  }

  /**
   * @param uses the selectors of an alert and its recording rules
   * @param groupedBy the labels by which these rules group or match series
   * @throws CannotJudge
   */
  resolve(uses: readonly Use[], groupedBy: readonly string[]): Map<Use, Resolved> {
    return new Map(uses.map((use) => [use, this.seriesFor(use, uses, groupedBy)]));
  }

  private seriesFor(use: Use, uses: readonly Use[], groupedBy: readonly string[]): Resolved {
    const { name, summedBy, isRecorded } = use;
    const { result } = this;
    const metric = this.metrics.of(name);
    if (metric === undefined) throw new CannotJudge("metric", name);
    const family = uses.filter((other) => baseOf(other.name) === baseOf(name));
    const implied = metric.per === undefined ? [] : [metric.per];
    const isSummed = family.every((one) => one.summedBy !== undefined);
    const view = this.viewOf(metric, family, [...groupedBy, ...(isSummed ? [] : implied)]);
    const statuses = statusesOf(metric, family, groupedBy);
    const saved = this.saved.filter((labels) => labels.__name__ === name);
    const known = new KnownLabels({ name, metric, view, statuses, result, saved });
    const selection = known.select(use.matchers, {
      isRecorded,
      others: family.map(({ matchers }) => matchers),
    });
    if (isRecorded) return selection;

    const inherited = uses.flatMap((one) => (one.isRecorded ? one.matchers.map(({ label }) => label) : []));
    const apart = summedBy ?? [...USUAL[view], ...implied, ...groupedBy];
    for (const label of apart) known.checkApart(label, selection.reporters);
    // Operators match series by all their labels, so the series of all selectors have the same labels.
    const asked = (summedBy === undefined ? uses : [use]).flatMap(({ matchers }) =>
      matchers.map(({ label }) => label),
    );
    const roles = known.rolesOf([...apart, ...asked], inherited);
    const windowS = metric.is === "requests" && isLongRate(use) ? secondsIn(use.range) : undefined;
    return { ...selection, need: this.needFor(name, { metric, view, roles, statuses, windowS }) };
  }

  /** The processes that count what an expression reads. */
  private viewOf(metric: Metric, family: readonly Selector[], grouped: readonly string[]): View {
    if (metric.is === "level") return "parts";
    if (metric.at === "service") return "services";
    if (metric.at === "proxy") return "mesh";
    const matchers = family.flatMap((one) => one.matchers);
    if (metric.at === "gateway") {
      const isSplit = [...grouped, ...matchers.map(({ label }) => label)].some(isBackend);
      return isSplit && namesOf(reportersOf(metric, "backends", this.result), "service").length > 1
        ? "backends"
        : "gateway";
    }
    const services = namesOf(reportersOf(metric, "services", this.result), "service");
    const namesService = matchers.some(
      (matcher) =>
        roleOf(matcher.label) !== undefined &&
        isNamed(matcher) &&
        namesThatPass(services, [matcher]).length > 0,
    );
    return services.length > 0 && (namesService || grouped.some((label) => roleOf(label) !== undefined))
      ? "services"
      : "gateway";
  }

  private needFor(name: string, terms: Omit<Need, "name">): Need {
    const { view, roles, statuses, windowS } = terms;
    const formats = Object.entries(statuses).map(([label, format]) => `${label}=${format(503)}`);
    const key = [name, view, windowS, ...Object.keys(roles).sort(), ...formats.sort()].join(" ");
    const need = this.all.get(key) ?? {
      ...terms,
      name: `series${this.all.size}:${name.replace(/\W/g, "_")}`,
    };
    this.all.set(key, need);
    return need;
  }
}

/** The series of a histogram belong together. */
const baseOf = (name: string): string => name.replace(SUFFIX, "");

function statusesOf(
  metric: Metric,
  family: readonly Selector[],
  grouped: readonly string[],
): Record<string, StatusFormat> {
  if (metric.is === "level" || metric.code === "none") return {};
  const matchers = family.flatMap((one) => one.matchers);
  const asked = [...grouped, ...matchers.map(({ label }) => label)];
  const isCounted = family.some(({ summedBy }) => summedBy === undefined);
  const labels = new Set([
    ...(metric.code === undefined ? [] : [metric.code]),
    ...asked.filter(isStatusLabel),
  ]);
  // Each status has a series of its own, even if no condition names it.
  if (labels.size === 0 && isCounted) labels.add("code");
  return Object.fromEntries(
    [...labels].map((label) => {
      const own = matchers.filter((matcher) => matcher.label === label);
      const format = statusFormat(label, own) ?? (label === metric.code ? String : undefined);
      if (format === undefined) throw new CannotJudge("label", label);
      return [label, format];
    }),
  );
}
