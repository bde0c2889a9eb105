import { parseJson } from "../../../result/json/parse-json.ts";
import { nearest } from "../../../result/text/nearest.ts";
import { InputError } from "../../../scenario/input-error.ts";
import { isStatusLabel, type Labels } from "./labels.ts";
import { conditionText, isNamed, type Matcher, passes, type Selector } from "./promql.ts";
import type { RuleFile } from "./rules.ts";

const CLASSES = [1, 2, 3, 4, 5];
const STATUSES = Array.from({ length: 500 }, (_, i) => String(100 + i));

/**
 * Reads the series that a Prometheus has, as its API lists them under `/api/v1/series`.
 *
 * @throws InputError if the file is no such list
 */
export function readSeries({ file, text }: RuleFile): Labels[] {
  const parsed = parseJson(text);
  const found = "json" in parsed ? (parsed.json as { data?: unknown } | unknown[]) : undefined;
  const list = Array.isArray(found) ? found : found?.data;
  if (!Array.isArray(list) || !list.every((labels) => typeof labels?.__name__ === "string"))
    throw new InputError(
      `${file}: expected a list of series, as Prometheus returns for /api/v1/series?match[]={job!=""}`,
    );
  return list as Labels[];
}

/** Why no saved series meets the conditions of an expression, so that it never has a result; undefined if some do. */
export function whyNoSeries(selectors: readonly Selector[], saved: readonly Labels[]): string | undefined {
  return selectors.map((selector) => whyNone(selector, saved)).find((why) => why !== undefined);
}

/** Whether a series needs this label. The status and the bucket depend on what happens. */
const isCondition = (matcher: Matcher): boolean =>
  matcher.label !== "le" && !isStatusLabel(matcher.label) && isNamed(matcher);

function whyNone({ name, matchers }: Selector, saved: readonly Labels[]): string | undefined {
  const own = saved.filter((labels) => labels.__name__ === name);
  if (own.length === 0) {
    const meant = nearest(
      name,
      saved.map((labels) => labels.__name__ ?? ""),
    );
    return `no saved series is named ${name}${meant === undefined ? "" : `; the closest is ${meant}`}`;
  }
  const canMeet = (labels: Labels, some: readonly Matcher[]) =>
    some.every((matcher) => canPass(matcher, labels[matcher.label] ?? ""));
  if (own.some((labels) => canMeet(labels, matchers))) return undefined;
  const missed = matchers.find((matcher) => !own.some((labels) => canMeet(labels, [matcher])));
  if (missed === undefined)
    return `no saved series has ${matchers.filter(isCondition).map(conditionText).join(" and ")}`;
  const hint = hintFor(missed, own);
  return `no saved series has ${conditionText(missed)}${hint === undefined ? "" : `; the closest is ${hint}`}`;
}

/** Whether a label with this text in a saved series can pass. Other statuses appear with the first request that ends with them. */
function canPass(matcher: Matcher, text: string): boolean {
  if (passes(matcher, text)) return true;
  const digits = /^[1-5](\d\d|xx)?$/i.exec(text);
  if (digits === null) return isStatusLabel(matcher.label) && text !== "";
  const [, rest] = digits;
  if (rest === undefined && !isStatusLabel(matcher.label)) return false;
  const isExact = rest !== undefined && /\d/.test(rest);
  return (isExact ? STATUSES : CLASSES.map((first) => `${first}${rest ?? ""}`)).some((status) =>
    passes(matcher, status),
  );
}

/** What a rule probably means instead of a condition that no series meets: `"checkout"` or `status="503"`. */
function hintFor({ label, value }: Matcher, own: readonly Labels[]): string | undefined {
  const textsOf = (name: string) => [...new Set(own.flatMap((labels) => labels[name] ?? []))].sort();
  const meant = nearest(value, textsOf(label));
  if (meant !== undefined) return `"${meant}"`;
  const labels = [...new Set(own.flatMap((set) => Object.keys(set)))];
  const similar = textsOf(label).length > 0 ? label : nearest(label, labels);
  const named = similar ?? (isStatusLabel(label) ? labels.find(isStatusLabel) : undefined);
  // The highest status is the likeliest error.
  return named === undefined ? undefined : `${named}="${textsOf(named).at(-1)}"`;
}
