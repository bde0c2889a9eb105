import { sum } from "d3-array";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { quoted } from "../read/located.ts";
import { tryParseJson } from "./json-lines.ts";

/** Members by which VictoriaMetrics, InfluxDB, Elasticsearch, CloudWatch and Google Cloud say that a response lacks data. */
const PARTIAL: readonly (readonly [name: string, value: RegExp])[] = [
  ["isPartial", /^true$/],
  ["partial", /^true$/],
  ["timed_out", /^true$/],
  ["StatusCode", /^PartialData$/],
  ["NextToken", /./],
  ["nextToken", /./],
  ["nextPageToken", /./],
];

/** Why an object in the response to a query shows that data is missing, and what to do; undefined if it does not. */
export function whyIncomplete(object: JsonRecord): string | undefined {
  // Some versions of Prometheus list their hints among the warnings.
  const warning = listIn(object.warnings).find((text) => !String(text).startsWith("PromQL info"));
  if (warning !== undefined) return saveAgain(`has the warning ${quoted(String(warning))}`, "warnings");
  const [sign] = PARTIAL.find(([name, value]) => value.test(String(object[name] ?? ""))) ?? [];
  if (sign !== undefined) return saveAgain("says that it is partial", sign);

  const { resultType, result, hits, total } = object;
  const found = listIn(hits).length;
  if (found > 0 && found < Number(isJsonRecord(total) ? total.value : total))
    return `the response has only ${found} of its hits: query their count over time instead`;
  if (resultType !== "streams") return undefined;
  // Loki neither states its limit nor says that it stopped there, but limits are round numbers.
  const lines = sum(listIn(result).filter(isJsonRecord), ({ values }) => listIn(values).length);
  if (lines === 0 || lines % (lines < 50 ? 10 : 50) !== 0) return undefined;
  return `the response has exactly ${lines} lines, so Loki probably stopped at its limit: raise the "limit", or query the rate. If it is complete, save only its lines, with jq -r '.data.result[].values[][1]'`;
}

const saveAgain = (why: string, member: string): string =>
  `the response ${why}: save it again. If it is complete, delete its "${member}"`;

const listIn = (json: unknown): readonly unknown[] => (Array.isArray(json) ? json : []);

/** Levels of a response's members that describe it. Its data lies deeper, and may have any members. */
const ENVELOPE_DEPTH = 2;

/**
 * Why the responses in a text lack data; undefined if they show no sign of it.
 *
 * @param isLog whether the text was read as a log. A list or a line then holds entries, and no responses
 */
export function whyTextIncomplete(text: string, isLog: boolean): string | undefined {
  const whole = tryParseJson(text);
  if (isLog && !isJsonRecord(whole)) return undefined;
  let level = whole === undefined ? text.split("\n").map(tryParseJson) : [whole];
  for (let depth = 0; depth <= ENVELOPE_DEPTH; depth++) {
    const why = level.filter(isJsonRecord).flatMap((object) => whyIncomplete(object) ?? []);
    if (why.length > 0) return why[0];
    level = level.flatMap((node) => (typeof node === "object" && node !== null ? Object.values(node) : []));
  }
  return undefined;
}
