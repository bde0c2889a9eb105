import { isJsonRecord, scenarioValue } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { stepsOf } from "../../../result/steps.ts";
import {
  excludesOnlyProbes,
  isBackend,
  isBackendServer,
  isPlace,
  isQueue,
  isRoute,
  isStatusLabel,
  type Labels,
  namesThatPass,
  type Role,
  roleOf,
  type StatusFormat,
  selectsEndings,
} from "./labels.ts";
import { whyUnknownLevel } from "./levels.ts";
import type { Metric } from "./metrics.ts";
import { conditionText, isNamed, type Matcher, oneOf, passes, passesAny } from "./promql.ts";
import { CannotJudge } from "./reasons.ts";
import { hasSeveralServers, namesOf, type Reporter, reportersOf, type View } from "./reporters.ts";

/** What the matchers of a selector mean for simulated series. */
export interface Selection {
  readonly matchers: readonly Matcher[];
  /** The processes whose series pass. */
  readonly reporters: readonly Reporter[];
  /** Labels that only the rule names: `job="checkout"`. */
  readonly conditions: readonly string[];
  /** Why no series of the metric can meet a condition. */
  readonly never: string | undefined;
}

interface Source {
  readonly name: string;
  readonly metric: Metric;
  readonly view: View;
  readonly statuses: Readonly<Record<string, StatusFormat>>;
  readonly result: Result;
  /** The metric's series in a real Prometheus. */
  readonly saved: readonly Labels[];
}

/** The statuses that simulated attempts end with, apart from rare conflicts. */
const STATUSES = [200, 500, 503, 504];

/**
 * The labels of a metric in a simulated system. A label is known if the simulation has a series for each of its values, or if it has a
 * single value. For any other label, the methods throw CannotJudge.
 */
export class KnownLabels {
  private readonly source: Source;
  private readonly reporters: readonly Reporter[];

  constructor(source: Source) {
    this.source = source;
    this.reporters = reportersOf(source.metric, source.view, source.result);
    if (this.reporters.length === 0) throw new CannotJudge("part", source.name);
  }

  /** @param others the matchers of each selector that reads this metric for the same alert */
  select(
    written: readonly Matcher[],
    { isRecorded, others }: { isRecorded: boolean; others: readonly (readonly Matcher[])[] },
  ): Selection {
    const matchers: Matcher[] = [];
    const assumed: Matcher[] = [];
    let { reporters } = this;
    for (const [label, own] of Map.groupBy(written, (matcher) => matcher.label)) {
      const role = this.roleOf(label);
      const names = role === undefined ? [] : namesThatPass(namesOf(this.reporters, role), own);
      if (label === "le") matchers.push(this.buckets(own));
      else if (this.isStatus(label)) matchers.push(...this.simulatedStatuses(label, own));
      else if (role === undefined || names.length === 0) assumed.push(...own);
      else {
        // A recording rule may have dropped the label.
        matchers.push(oneOf(label, own.every((matcher) => passes(matcher, "")) ? [...names, ""] : names));
        reporters = reporters.filter((reporter) => names.includes(reporter[role]));
      }
    }
    for (const matcher of assumed) this.checkAssumed(matcher, reporters, others);
    // Even the sum of a level needs the number of servers that report it.
    if (this.source.view === "parts" && this.source.metric.per === "instance")
      this.checkApart("instance", reporters);
    this.checkLevel(reporters);
    const named = assumed.filter(isNamed);
    if (isRecorded)
      matchers.push(...named.map(({ label }): Matcher => ({ label, operator: "!=", value: "" })));
    return { matchers, reporters, conditions: named.map(conditionText), never: this.whyNever(written) };
  }

  /** Checks a label by which a rule tells the series of some processes apart. */
  checkApart(label: string, reporters: readonly Reporter[]): void {
    if (label === "le" || this.isStatus(label)) return;
    const role = this.roleOf(label);
    const isSeparate = this.isOfServers(label)
      ? !reporters.some(({ isJoined }) => isJoined)
      : role !== undefined || this.hasOneValue(label, reporters);
    if (!isSeparate) throw new CannotJudge("label", label);
  }

  /** @param inherited labels that recorded series must get from these series, even if they have a single value */
  rolesOf(labels: readonly string[], inherited: readonly string[]): Record<string, Role> {
    const roles = [...labels, ...inherited].flatMap((label): [string, Role][] => {
      const role = this.roleOf(label) ?? (inherited.includes(label) ? "system" : undefined);
      return role === undefined || label === "le" || this.isStatus(label) ? [] : [[label, role]];
    });
    // Levels are not added up beforehand, so each needs a series of its own.
    const own =
      this.source.view !== "parts" ? {} : { [this.isOfQueues ? "queue" : "instance"]: "server" as const };
    return { ...own, ...Object.fromEntries(roles) };
  }

  /** A matcher that fits no simulated name is taken to pass. That is right only if there is nothing to choose from. */
  private checkAssumed(
    matcher: Matcher,
    reporters: readonly Reporter[],
    others: readonly (readonly Matcher[])[],
  ): void {
    const { label, value } = matcher;
    if (isRoute(label) && (passesAny(matcher) || excludesOnlyProbes(matcher))) return;
    const role = this.roleOf(label);
    if (role !== undefined && (!isNamed(matcher) || namesOf(reporters, role).length > 1))
      throw role === "service" && isNamed(matcher) && !this.isOfQueues
        ? new CannotJudge("service", value)
        : new CannotJudge("label", conditionText(matcher));
    if (this.selectsOtherPart(matcher)) throw new CannotJudge("label", conditionText(matcher));
    this.checkApart(label, reporters);
    const texts = others.map((all) =>
      all
        .filter((one) => one.label === label && !passesAny(one))
        .map(conditionText)
        .sort()
        .join(),
    );
    // A rule that compares two values of a label, or one route with all, expects several.
    if (new Set(texts.filter((text) => text !== "" || isRoute(label))).size > 1)
      throw new CannotJudge("label", label);
  }

  /** Whether a matcher excludes the services that have this metric, or names another part of the scenario. */
  private selectsOtherPart(matcher: Matcher): boolean {
    const { metric, view, result } = this.source;
    const isOfBackend = view === "gateway" && isBackend(matcher.label);
    const role = isOfBackend ? "service" : this.roleOf(matcher.label);
    if ((role !== "service" && role !== "caller") || this.isOfQueues) return false;
    const own = namesOf(isOfBackend ? reportersOf(metric, "backends", result) : this.reporters, role);
    if (own.length === 0 || namesThatPass(own, [matcher]).length > 0) return false;
    const parts = ["services", "partners"].flatMap((key) => Object.keys(scenarioValue(result, key) ?? {}));
    return !isNamed(matcher) || namesThatPass(parts, [matcher]).length > 0;
  }

  private hasOneValue(label: string, reporters: readonly Reporter[]): boolean {
    const { result, saved, view } = this.source;
    // Further values appear with the first request that fails.
    if (selectsEndings(label)) return false;
    if (new Set(saved.map((labels) => labels[label])).size === 1) return true;
    if (label === "region") return countOf(scenarioValue(result, "regions")) <= 1;
    if (label === "partition" && this.isOfQueues)
      return !reporters.some(
        ({ service }) => Number(scenarioValue(result, "queues", service, "partitions")) > 1,
      );
    if (isRoute(label)) return view !== "parts" && hasOneRoute(result);
    if (view === "gateway" && isBackendServer(label))
      return !reportersOf(this.source.metric, "backends", result).some(({ service }) =>
        hasSeveralServers(service, result),
      );
    return isPlace(label) || (view === "gateway" && isBackend(label));
  }

  private roleOf(label: string): Role | undefined {
    const { view, metric } = this.source;
    if (view === "gateway") return undefined;
    if (view === "backends") return isBackend(label) ? "service" : undefined;
    if (this.isOfQueues) return isQueue(label) ? "service" : undefined;
    const role = roleOf(label);
    // Replicas and other parts belong to no service.
    return metric.is === "level" && metric.family !== "services" && role !== "server" ? undefined : role;
  }

  private isOfServers(label: string): boolean {
    return this.source.view === "backends" ? isBackendServer(label) : this.roleOf(label) === "server";
  }

  private get isOfQueues(): boolean {
    const { metric } = this.source;
    return metric.is === "level" && metric.family === "queues";
  }

  private isStatus(label: string): boolean {
    const { metric, statuses } = this.source;
    return Object.hasOwn(statuses, label) || (metric.is === "requests" && isStatusLabel(label));
  }

  /** Prometheus 3 writes the bucket "1" as "1.0". */
  private buckets(own: readonly Matcher[]): Matcher {
    const { metric, result } = this.source;
    const limits =
      metric.is === "level"
        ? []
        : (result.attempts?.limitsMs ?? []).map((ms) => String((ms * metric.unit) / 1000));
    const passing = [...limits, "+Inf"].filter((le) =>
      own.every((matcher) => {
        const results = [le, `${le}.0`].map((text) => passes(matcher, text));
        return matcher.operator.startsWith("=") ? results.includes(true) : !results.includes(false);
      }),
    );
    if (passing.length === 0) throw new CannotJudge("label", own.map(conditionText).join());
    return oneOf("le", passing);
  }

  /** Real requests also end with statuses such as 404 or 502, so a rule on those alone is not known to be silent. */
  private simulatedStatuses(label: string, own: readonly Matcher[]): readonly Matcher[] {
    const format = this.source.statuses[label];
    if (format && !STATUSES.some((status) => own.every((matcher) => passes(matcher, format(status)))))
      throw new CannotJudge("status", own.map(conditionText).join());
    return own;
  }

  private checkLevel(reporters: readonly Reporter[]): void {
    const { name, metric, result } = this.source;
    const reason =
      metric.is === "level" && whyUnknownLevel(name, metric, namesOf(reporters, "service"), result);
    if (reason) throw new CannotJudge(reason.kind, reason.what);
  }

  private whyNever(matchers: readonly Matcher[]): string | undefined {
    const { name, statuses } = this.source;
    const absent = matchers.find((one) => this.isStatus(one.label) && isNamed(one) && !statuses[one.label]);
    return absent && `${name} has no label ${absent.label}`;
  }
}

const countOf = (list: unknown): number => Object.keys(list ?? {}).length;

/** Whether the system has one kind of request, and each service one kind of work. */
function hasOneRoute(result: Result): boolean {
  const work = Object.keys(scenarioValue(result, "services") ?? {}).map((name) =>
    scenarioValue(result, "services", name, "does"),
  );
  return stepsOf(result).length === 1 && work.every((does) => !isJsonRecord(does) || countOf(does) === 1);
}
