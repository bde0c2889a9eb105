import { LineCounter, parseAllDocuments } from "yaml";
import { isJsonRecord, type JsonRecord } from "../../../result/resolved.ts";
import { InputError } from "../../../scenario/input-error.ts";
import { syntaxErrorText } from "../../../scenario/text/foreign-yaml.ts";
import { withPlainBlanks } from "../../../scenario/text/odd-text.ts";
import { type Reads, readsOf, secondsIn } from "./promql.ts";

/** A rule of a file, as Prometheus reads it. */
export interface Rule {
  /** "rules.yml:12" */
  readonly place: string;
  /** Its group's own interval between two evaluations; 0 without one [s]. */
  readonly intervalS: number;
  /** How far behind the clock the group is evaluated: its `query_offset` [s]. */
  readonly offsetS: number;
  /** A key of the rule or its group that is not read, and may change when an alert fires. */
  readonly unknownKey: string | undefined;
  /** The name of an alert, or of the series that a recording rule writes. */
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly reads: Reads;
}

export interface RuleFile {
  readonly file: string;
  readonly text: string;
}

const DURATION = /^(?:0|(?:\d+(?:ms|[smhdwy]))+)$/;

/** Keys that are read, or do not change when an alert fires. */
const RULE_KEYS = ["alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations"];
const GROUP_KEYS = [
  "name",
  "rules",
  "interval",
  "query_offset",
  "labels",
  "partial_response_strategy",
  "concurrency",
];

/** Resources of Kubernetes with rule groups. Those of VictoriaMetrics have the same keys. */
const RULE_KINDS = ["PrometheusRule", "VMRule"];

/**
 * Reads rule files of Prometheus, lists of rules or groups, and resources of Kubernetes, among which there may be others: `kubectl get` prints
 * lists, and `helm template` a document for each resource.
 *
 * @throws InputError with the file, the line and the cause
 */
export function readRules(files: readonly RuleFile[]): Rule[] {
  const rules = files.flatMap(rulesIn);
  if (!rules.some(({ alert }) => alert !== undefined)) {
    const names = files.map(({ file }) => file).join(", ");
    throw new InputError(`${names}: found no alerts, expected at least one rule with the key "alert"`);
  }
  return rules;
}

type Path = readonly (string | number)[];

function rulesIn({ file, text }: RuleFile): Rule[] {
  const lines = new LineCounter();
  return parseAllDocuments(withPlainBlanks(text), {
    lineCounter: lines,
    prettyErrors: false,
    merge: true,
  }).flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined)
      throw new InputError(`${file}:${lines.linePos(error.pos[0]).line}: ${syntaxErrorText(error)}`);
    if (document.contents === null) return [];
    const placeOf = (path: Path): string => {
      if (path.length === 0) return file;
      const node = document.getIn(path, true) as { range?: [number, number, number] } | undefined;
      return node?.range == null ? file : `${file}:${lines.linePos(node.range[0]).line}`;
    };
    return groupsIn(contentOf(document, file), [], placeOf).flatMap(({ group, path }) => {
      const members = group.rules ?? [];
      if (!Array.isArray(members))
        throw new InputError(`${placeOf(path)}: "rules": expected a list of rules`);
      const secondsAt = (key: string) =>
        secondsIn(durationAt(group, key, placeOf([...path.slice(0, -1), key])) ?? "");
      const shared = {
        labels: labelsIn(group.labels),
        intervalS: secondsAt("interval"),
        offsetS: secondsAt("query_offset"),
        // A limit of 0 is no limit.
        unknownKey: Object.keys(group).find((key) => !GROUP_KEYS.includes(key) && group[key] !== 0),
      };
      return members.map((rule: unknown, r) => ruleOf(rule, placeOf([...path, r]), shared));
    });
  });
}

/** @throws InputError if aliases multiply the content, or `<<` merges no map */
function contentOf(document: ReturnType<typeof parseAllDocuments>[number], file: string): unknown {
  try {
    return document.toJS();
  } catch (error) {
    if (error instanceof ReferenceError)
      throw new InputError(
        `${file}: its aliases (*name) repeat too much content, expected the rules themselves`,
      );
    throw new InputError(`${file}: ${(error as Error).message}`);
  }
}

interface Group {
  readonly group: Readonly<Record<string, unknown>>;
  /** Where its rules are. */
  readonly path: Path;
}

/** The groups of rules in a file, a resource, or a list of either. */
function groupsIn(content: unknown, path: Path, placeOf: (path: Path) => string): Group[] {
  if (Array.isArray(content)) {
    const isRules = content.every(
      (item) => recordOf(item).alert !== undefined || recordOf(item).record !== undefined,
    );
    // Published rules are often a list without a group.
    return isRules && content.length > 0
      ? [{ group: { rules: content }, path }]
      : content.map((group, g) => ({ group: recordOf(group), path: [...path, g, "rules"] }));
  }
  const { kind, items, spec, groups, rules, alerts } = recordOf(content);
  if (Array.isArray(items)) return items.flatMap((item, i) => groupsIn(item, [...path, "items", i], placeOf));
  if (typeof kind === "string") {
    if (!RULE_KINDS.includes(kind)) return [];
    return groupsIn(spec, [...path, "spec"], placeOf);
  }
  if (groups === undefined && Array.isArray(rules))
    return [{ group: recordOf(content), path: [...path, "rules"] }];
  if (!Array.isArray(groups))
    throw new InputError(
      `${placeOf(path)}: expected "groups" with alerting rules, as in a rule file of Prometheus${alerts === undefined ? "" : ' (did you mean "groups" instead of "alerts"?)'}`,
    );
  return groupsIn(groups, [...path, "groups"], placeOf);
}

function ruleOf(
  value: unknown,
  place: string,
  group: Pick<Rule, "intervalS" | "offsetS" | "labels" | "unknownKey">,
): Rule {
  const rule = recordOf(value);
  const { alert, record, expr, labels, data } = rule;
  if (Array.isArray(data))
    throw new InputError(
      `${place}: Grafana's own rules cannot be judged, expected rules of Prometheus with the keys "alert" and "expr"`,
    );
  const isNamed = (typeof alert === "string") !== (typeof record === "string");
  if (!isNamed || (typeof expr !== "string" && typeof expr !== "number"))
    throw new InputError(`${place}: expected a rule with the keys "alert" or "record", and "expr"`);
  const [lasts, keeps] = ["for", "keep_firing_for"].map((key) =>
    durationAt(rule, key, `${place}: ${String(alert)}`),
  );
  return {
    place,
    ...group,
    expr: String(expr),
    reads: readsOf(String(expr)),
    ...(typeof alert === "string" ? { alert } : { record: String(record) }),
    ...(lasts === undefined ? {} : { for: lasts }),
    ...(keeps === undefined ? {} : { keep_firing_for: keeps }),
    labels: { ...group.labels, ...labelsIn(labels) },
    unknownKey: Object.keys(rule).find((key) => !RULE_KEYS.includes(key)) ?? group.unknownKey,
  };
}

function durationAt(part: Readonly<Record<string, unknown>>, key: string, place: string): string | undefined {
  const text = String(part[key] ?? "");
  if (text === "" || DURATION.test(text)) return text || undefined;
  throw new InputError(`${place}: ${key}: found "${text}", expected a duration such as 5m or 1h30m`);
}

const labelsIn = (labels: unknown): Record<string, string> =>
  Object.fromEntries(Object.entries(recordOf(labels)).map(([label, text]) => [label, String(text ?? "")]));

const recordOf = (value: unknown): JsonRecord => (isJsonRecord(value) ? value : {});
