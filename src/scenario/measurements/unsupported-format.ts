const SAVE = "measurements over time or single requests";
const SINGLE = `${SAVE}, as "k6 run --out csv=FILE", "hey -o csv" and "vegeta encode" write them`;

/** Why the summary of a load test is no use, and the command that writes its requests. */
const summaryOf = (tool: string, save: string) =>
  [
    `this is the summary of ${tool}, without the times of requests`,
    `single requests, as "${save}" writes them`,
  ] as const;

/** Files that users take for measurements: how they begin, what is wrong, and what to save instead. */
const OTHERS: readonly (readonly [start: RegExp, why: string, expected: string])[] = [
  [
    /^version https:\/\/git-lfs\.github\.com\//,
    "this is a pointer of Git LFS, not the file itself",
    'the file: run "git lfs pull", or set "lfs: true" for actions/checkout',
  ],
  [
    /^\s*(?:<\?xml[^>]*>\s*)?<testResults/,
    "this is XML, as JMeter may save results",
    "CSV, which it saves with -Jjmeter.save.saveservice.output_format=csv",
  ],
  [/^\s*<(?:!doctype html|html)/i, "this is a web page", `${SAVE}, as CSV`],
  [/^\s*<\?xml/, "this is XML", `${SAVE}, as CSV`],
  [/^Running .* test @ /, "this is the summary of wrk, which keeps no times of requests", SINGLE],
  [/^\s*Summary:\s*\n\s*Total:/, ...summaryOf("hey", "hey -o csv")],
  [/^\s*Summary:\s*\n\s*Success rate:/, ...summaryOf("oha", "oha --output-format csv")],
  [/^\s*\{\s*"summary":\s*\{\s*"successRate"/, ...summaryOf("oha", "oha --output-format csv")],
  [/^\s*Summary:\s*\n(?:\s*Name:.*\n)?\s*Count:/, ...summaryOf("ghz", "ghz -O json")],
  [/^duration \(ms\),status,error/, ...summaryOf("ghz", "ghz -O json")],
  [
    /^\s*[[{][\s\S]{0,200}"resource_?(?:spans|metrics|logs)"/i,
    "this is OpenTelemetry's JSON, as its collector exports it",
    "the response of a monitoring system to a range query, such as Prometheus (/api/v1/query_range), or an access log",
  ],
  [/^Requests\s+\[total, rate/, ...summaryOf("Vegeta", "vegeta encode")],
  [
    /^This is ApacheBench/,
    "this is the summary of ab, without the times of requests",
    'a row for each request, as "ab -g FILE" writes them',
  ],
  [
    /^\s*\{[\s\S]{0,2000}"http_req_duration(?:\{[^"]*\})?":\s*\{/,
    ...summaryOf("k6", "k6 run --out csv=FILE"),
  ],
  [
    /^(?:\s*Detailed Percentile spectrum:\s*\n)?\s*"?Value"?[\s,]+"?Percentile"?[\s,]+"?TotalCount/i,
    "this is a histogram of latencies, as wrk2 and HdrHistogram print it, without times. It can be a distribution, but not traffic",
    SINGLE,
  ],
  [
    /^# (?:HELP|TYPE) /,
    "these are Prometheus' metrics of one moment",
    "the response to a range query (/api/v1/query_range)",
  ],
  [
    /^[\w:]*\{[^{}\n]{0,1000}\} =>/,
    "this is promtool's text output",
    'JSON, as "promtool query range --format=json" prints it',
  ],
  [/^# pxname,svname/, "these are HAProxy's totals, without times", "its log"],
  [
    /^"?Label"?[,;]"?# Samples/,
    "this is JMeter's aggregate report, without times",
    "its results file (.jtl)",
  ],
  [
    /^Bombarding |^Statistics +Avg/,
    "this is the summary of bombardier, without the times of requests",
    SINGLE,
  ],
  [
    /^\d{4}\/\d\d\/\d\d [\d:]+ \[(?:debug|info|notice|warn|error|crit|alert|emerg)\] \d+#/,
    "this is nginx's error log",
    "its access log",
  ],
  [
    /^\s*\{[\s\S]{0,20000}"(?:statusCodeDistribution|requestsPerSec|numberOfRequests|non2xx)"/,
    "this is the summary of a load test, without the times of requests",
    SINGLE,
  ],
  [
    /^(?:Type,Name|"Type","Name"),"?(?:# requests|Request Count)/i,
    "these are the totals of Locust, without times",
    "its file that ends in _stats_history.csv",
  ],
];

/** Why a text has no measurements over time, and what to save instead; undefined if it may have them. */
export function unsupportedFormat(text: string): { why: string; expected: string } | undefined {
  const [, why, expected] = OTHERS.find(([start]) => start.test(text)) ?? [];
  return why === undefined || expected === undefined ? undefined : { why, expected };
}
