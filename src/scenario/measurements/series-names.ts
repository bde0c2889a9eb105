import type { PrometheusSeries } from "./prometheus.ts";
import { unitWord } from "./unit-word.ts";

/** The strings around a series in JSON, by their paths. `figure` is the name of the field with its numbers. */
export type Labels = Readonly<Record<string, string>>;

/** Names series as Prometheus does: a common title, and the labels that tell them apart. Adds the units that the labels state. */
export function nameSeries(all: readonly PrometheusSeries[]): PrometheusSeries[] {
  const labels = rankedLabels(all);
  const groupings = labels.map((label) => groupingBy(label, all));
  const singleGroup = all.map(() => 0).join();
  const common = labels.filter((_, i) => groupings[i] === singleGroup);
  const title = common.find((label) => TITLE.test(label) || label === "figure");
  // Of several labels that group the series in the same way, the first is enough.
  const distinguishing = labels.filter((_, i) => {
    const grouping = groupings[i] as string;
    return grouping !== singleGroup && groupings.indexOf(grouping) === i;
  });
  const unitLabels = labels.filter((label) => /(?:^|\.)unit$/i.test(label));
  return all.map(({ metric = {}, values = [] }): PrometheusSeries => {
    const name = distinguishing.map((label) => [label, metric[label] ?? ""]);
    if (title !== undefined) name.unshift(["__name__", metric[title] ?? ""]);
    return { metric: Object.fromEntries(name), values, ...unitOf(metric, unitLabels) };
  });
}

/** All labels. Those that every series has come first, and among equals those that may be a title. */
function rankedLabels(all: readonly PrometheusSeries[]): string[] {
  const isEverywhere = (label: string) => all.every(({ metric }) => metric?.[label] !== undefined);
  const rank = (label: string) => (isEverywhere(label) ? 2 : 0) + (TITLE.test(label) ? 1 : 0);
  const labels = new Set(all.flatMap(({ metric = {} }) => Object.keys(metric)));
  return [...labels].sort((a, b) => rank(b) - rank(a));
}

/** How a label groups the series: the values GET, POST, GET give "0,1,0". */
function groupingBy(label: string, all: readonly PrometheusSeries[]): string {
  const values = all.map(({ metric }) => metric?.[label]);
  const groupOf = new Map([...new Set(values)].map((value, group) => [value, group]));
  return values.map((value) => groupOf.get(value)).join();
}

function unitOf(labels: Labels, unitLabels: readonly string[]): Pick<PrometheusSeries, "unit" | "statistic"> {
  const field = labels.figure ?? "";
  const stated = unitLabels
    .map((label) => unitWord(labels[label] ?? "")?.unit)
    .find((unit) => unit !== undefined);
  const statistic = stated === "each" ? /^(?:average|minimum|maximum)$/i.exec(field)?.[0] : undefined;
  // A count is a number of requests only if it is the sum over its period.
  const isCount = stated === undefined || stated === "each";
  const unitOfCount = SUMS.test(field) ? "requests" : undefined;
  return { unit: datadogUnit(labels) ?? (isCount ? unitOfCount : stated), statistic };
}

/** Names of fields that count everything in a period. */
const SUMS = /(?:^|[._ ])(?:sum|total)$|count_?$/i;
/** Labels that may name the metric, if all series share their value. */
const TITLE =
  /(?<!unit\.\d)(?:^|\.)(?:label|metric|metric_?name|display_?name|target|title|name|localizedvalue)$/i;

/** Datadog states a unit at the end of its query, or as a list: [{"name": "hit"}, {"name": "second"}]. */
function datadogUnit({
  expression = "",
  "unit.0.name": counted = "hit",
  "unit.1.name": per,
}: Labels): string | undefined {
  // A formula may have any unit.
  const [, modifier] = /^\w+:[^()]+\.as_(rate|count)\(\)$/.exec(expression) ?? [];
  if (!/^(?:hit|request|response|event|operation|query|message|error)$/.test(counted)) return undefined;
  if (modifier !== undefined) return modifier === "rate" ? "/s" : "requests";
  return per === undefined || expression.includes("as_count") ? undefined : unitWord(`/${per}`)?.unit;
}
