/**
 * Finds the simulated series that an alert reads.
 *
 * Take `sum by (job) (rate(http_requests_total{code=~"5.."}[5m]))`. The selector in it is a *use* of a metric. Its *view* says which processes
 * count the requests: here each service, and not the gateway, because the rule groups by `job`. Its *need* describes the series to generate: one
 * for each service and status. `simulated-series.ts` generates them.
 */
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

/** A description of simulated series that selectors read. */
export interface Need {
  /** The name of the series for promtool. It replaces the name of the metric, of which other rules may need other series. */
  readonly name: string;
  readonly metric: Metric;
  /** The processes that report the series. */
  readonly view: View;
  /** The labels that tell series apart, and what each names, such as the service or the server. */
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

/** All that an alert and its recording rules read. */
interface AlertReads {
  readonly uses: readonly Use[];
  /** The labels by which the rules group or match series. */
  readonly groupedBy: readonly string[];
}

/** A use, translated for the simulated series. The use of a recorded series has no need, because promtool records that series. */
type Resolved = Selection & { readonly need?: Need };

/** The labels in which real series differ, unless an expression adds them up. */
const USUAL_LABELS: Readonly<Record<View, readonly string[]>> = {
  gateway: [],
  backends: ["service"],
  services: ["instance", "job"],
  mesh: ["instance", "reporter", "source_workload", "destination_workload"],
  parts: [],
};

/** promtool would evaluate a rule through days of quiet past to fill a long range. Beyond this range, it gets the increase instead [s]. */
const RANGE_MAX_S = 3600;

export const isLongRate = (selector: Selector): selector is Selector & { call: object; range: string } =>
  /^(?:rate|increase)$/.test(selector.call?.name ?? "") && secondsIn(selector.range ?? "") > RANGE_MAX_S;

/** The needs of all alerts for one run. Selectors that need the same series share a need. */
export class Needs {
  private readonly byKey = new Map<string, Need>();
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
    return new Map(uses.map((use) => [use, this.resolveUse(use, { uses, groupedBy })]));
  }

  private resolveUse(use: Use, alert: AlertReads): Resolved {
    const { name, isRecorded } = use;
    const { result } = this;
    const metric = this.metrics.of(name);
    if (metric === undefined) throw new CannotJudge("metric", name);

    // All uses of a metric must get the same view and statuses, or a ratio of two would compare different series.
    const ofMetric = { ...alert, uses: alert.uses.filter((other) => isSameMetric(other.name, name)) };
    const view = viewOf(metric, ofMetric, result);
    const statuses = statusesOf(metric, ofMetric);

    const saved = this.saved.filter((labels) => labels.__name__ === name);
    const known = new KnownLabels({ name, metric, view, statuses, result, saved });
    const others = ofMetric.uses.map(({ matchers }) => matchers);
    const selection = known.select(use.matchers, { isRecorded, others });
    if (isRecorded) return selection;

    // The simulation must have a separate series for each value of the labels that the expression does not add up.
    const keptLabels = use.summedBy ?? [
      ...USUAL_LABELS[view],
      ...exporterLabelsOf(metric),
      ...alert.groupedBy,
    ];
    for (const label of keptLabels) known.checkApart(label, selection.reporters);

    // Operators match series by all their labels. So without a sum, the series also get the labels that the other uses select.
    const selectedLabels = labelsSelectedBy(use.summedBy === undefined ? alert.uses : [use]);
    const inheritedLabels = labelsSelectedBy(alert.uses.filter((other) => other.isRecorded));
    const roles = known.rolesOf([...keptLabels, ...selectedLabels], inheritedLabels);
    const windowS = metric.is === "requests" && isLongRate(use) ? secondsIn(use.range) : undefined;
    return { ...selection, need: this.sharedNeed(name, { metric, view, roles, statuses, windowS }) };
  }

  /** Returns an earlier need for the same series, or names a new need. */
  private sharedNeed(metricName: string, series: Omit<Need, "name">): Need {
    const { view, roles, statuses, windowS } = series;
    // Formats are functions, so they are compared by how they write one status.
    const formats = Object.entries(statuses).map(([label, format]) => `${label}=${format(503)}`);
    const key = [metricName, view, windowS, ...Object.keys(roles).sort(), ...formats.sort()].join(" ");
    return this.byKey.getOrInsertComputed(key, () => ({
      ...series,
      name: `series${this.byKey.size}:${metricName.replace(/\W/g, "_")}`,
    }));
  }
}

const HISTOGRAM_SUFFIX = /_(?:bucket|sum|count)$/;

/** The buckets, the sum and the count of a histogram are one metric. */
const isSameMetric = (a: string, b: string): boolean =>
  a.replace(HISTOGRAM_SUFFIX, "") === b.replace(HISTOGRAM_SUFFIX, "");

/** The labels by which a metric's exporter splits its series, even if no rule names them. */
const exporterLabelsOf = ({ per }: Metric): string[] => (per === undefined ? [] : [per]);

const labelsSelectedBy = (uses: readonly Use[]): string[] =>
  uses.flatMap(({ matchers }) => matchers.map(({ label }) => label));

const areAllSummed = (uses: readonly Use[]): boolean => uses.every(({ summedBy }) => summedBy !== undefined);

/** The processes that report a metric. Where several could, the labels in the metric's uses decide. */
function viewOf(metric: Metric, { uses, groupedBy }: AlertReads, result: Result): View {
  if (metric.is === "level") return "parts";
  if (metric.at === "service") return "services";
  if (metric.at === "proxy") return "mesh";
  const servicesIn = (view: View) => namesOf(reportersOf(metric, view, result), "service");
  const splitBy = [...groupedBy, ...(areAllSummed(uses) ? [] : exporterLabelsOf(metric))];
  if (metric.at === "gateway") {
    const isByBackend = [...splitBy, ...labelsSelectedBy(uses)].some(isBackend);
    return isByBackend && servicesIn("backends").length > 1 ? "backends" : "gateway";
  }
  // Gateways and services both export this metric. It is that of the services if a rule selects a service, or tells processes apart.
  const services = servicesIn("services");
  const isOfProcess = (label: string) => roleOf(label) !== undefined;
  const selectsService = uses
    .flatMap(({ matchers }) => matchers)
    .some((one) => isOfProcess(one.label) && isNamed(one) && namesThatPass(services, [one]).length > 0);
  return services.length > 0 && (selectsService || splitBy.some(isOfProcess)) ? "services" : "gateway";
}

/** The labels of a metric that hold the status, each with the format that the metric's uses expect. */
function statusesOf(metric: Metric, { uses, groupedBy }: AlertReads): Record<string, StatusFormat> {
  if (metric.is === "level" || metric.code === "none") return {};
  const labels = new Set([
    ...(metric.code === undefined ? [] : [metric.code]),
    ...[...groupedBy, ...labelsSelectedBy(uses)].filter(isStatusLabel),
  ]);
  // Without a sum, each status has a series of its own, even if no condition names it.
  if (labels.size === 0 && !areAllSummed(uses)) labels.add("code");
  const matchers = uses.flatMap((use) => use.matchers);
  return Object.fromEntries(
    [...labels].map((label) => {
      const ofLabel = matchers.filter((matcher) => matcher.label === label);
      const format = statusFormat(label, ofLabel) ?? (label === metric.code ? String : undefined);
      if (format === undefined) throw new CannotJudge("label", label);
      return [label, format];
    }),
  );
}
