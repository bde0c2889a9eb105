import { CORES, type Entry, MINUTES, type Played, START_MS } from "./hours.ts";

/**
 * Small writers of the files of other tools, after the tools' own documentation or source. Together with a reader they show whether a file
 * still tells what happened.
 */
export interface Writer {
  /** Name in the table of the page. */
  readonly tool: string;
  /** Whether a server wrote the file, which has each attempt, or the user's device. */
  readonly side: "attempts" | "requests";
  /** Keys next to `file`. */
  readonly beside?: string;
  write(played: Played): string;
}

const PERIOD_MS = 10_000;
const atMs = (ms: number) => START_MS + ms;
const iso = (ms: number) => new Date(atMs(ms)).toISOString();
const clf = (ms: number) => `${iso(ms).slice(8, 10)}/Sep/2026:${iso(ms).slice(11, 19)} +0000`;
const GET = '"GET /browse?id=7 HTTP/1.1"';
const tookMs = ({ beganMs, endedMs }: Entry) => endedMs - beganMs;
const seconds = (entry: Entry, digits = 3) => (tookMs(entry) / 1000).toFixed(digits);

/** A writer with a line for each request. Servers write a line once they have answered. */
function lines(
  tool: string,
  line: (entry: Entry) => string,
  {
    side = "attempts",
    head = "",
    beside = "",
  }: Partial<Pick<Writer, "side" | "beside">> & { head?: string } = {},
): Writer {
  const byEnd = (a: Entry, b: Entry) => a.endedMs - b.endedMs;
  return {
    tool,
    side,
    beside,
    write: (played) =>
      head +
      [...played[side]]
        .sort(byEnd)
        .map((entry) => `${line(entry)}\n`)
        .join(""),
  };
}

const combined = (ms: number, { status }: Entry, more = "") =>
  `10.0.0.1 - - [${clf(ms)}] ${GET} ${status} 512 "-" "Mozilla/5.0"${more}`;

export const LOGS: readonly Writer[] = [
  // nginx.org/en/docs/http/ngx_http_log_module.html: $time_local is the time of the log write, $request_time has milliseconds.
  lines("nginx with $request_time", (request) =>
    combined(request.endedMs, request, ` request_time=${seconds(request)}`),
  ),
  lines("nginx, $request_time without a name", (request) =>
    combined(request.endedMs, request, ` ${seconds(request)} ${seconds(request)}`),
  ),
  lines("nginx, combined", (request) => combined(request.endedMs, request)),
  // httpd.apache.org/docs/2.4/mod/mod_log_config.html: %t is the time at which the request was received, %D microseconds.
  lines("Apache with %D", (request) =>
    combined(request.beganMs, request, ` ${Math.round(1000 * tookMs(request))}`),
  ),
  // caddyserver.com/docs/caddyfile/directives/log: written after the response, duration in seconds.
  lines("Caddy", (request) =>
    JSON.stringify({
      level: "info",
      ts: atMs(request.endedMs) / 1000,
      logger: "http.log.access",
      msg: "handled request",
      request: { remote_ip: "10.0.0.1", method: "GET", host: "shop", uri: "/browse?id=7" },
      duration: tookMs(request) / 1000,
      size: 512,
      status: request.status,
    }),
  ),
  // envoyproxy.io, access logging: START_TIME, RESPONSE_CODE 0 and flag DC if the client disconnects, DURATION in milliseconds.
  lines("Envoy", (request) => {
    const status = request.status === 499 ? "0 DC" : `${request.status} -`;
    return `[${iso(request.beganMs)}] ${GET} ${status} 0 512 ${Math.round(tookMs(request))} 9 "10.0.0.1" "curl" "c0ffee" "shop" "10.0.0.2:80"`;
  }),
  // docs.haproxy.org, HTTP log format: accept date, timers that end in the total time, status -1 without a response.
  lines("HAProxy", (request) => {
    const status = request.status === 499 ? -1 : request.status;
    const date = `${clf(request.beganMs).slice(0, 20)}${iso(request.beganMs).slice(19, 23)}`;
    return `Sep 12 10:00:00 lb haproxy[42]: 10.0.0.1:4711 [${date}] web shop/a 0/0/0/${status < 0 ? -1 : 9}/${Math.round(tookMs(request))} ${status} 512 - - ---- 1/1/0/0/0 0/0 ${GET}`;
  }),
  // docs.aws.amazon.com, application load balancers: the time of the response, and request_creation_time.
  lines("AWS' application balancer", (request) => {
    const status = request.status === 499 ? 460 : request.status;
    const times = status === 460 ? "0.001 -1 -1" : `0.000 ${seconds(request)} 0.000`;
    return `h2 ${iso(request.endedMs)} app/shop/c0 10.0.0.1:47 10.0.0.2:80 ${times} ${status} - 130 512 ${GET} "curl/8" - - arn:aws:x "Root=1" "-" "-" 0 ${iso(request.beganMs)} "forward" "-" "-"`;
  }),
  // docs.aws.amazon.com, CloudFront standard logs: the time at which it finished responding, 000 if the viewer disconnected.
  lines(
    "CloudFront",
    (request) =>
      `${iso(request.endedMs).slice(0, 10)}\t${iso(request.endedMs).slice(11, 19)}\tFRA2\tGET\t/browse\t${request.status === 499 ? "000" : request.status}\t${seconds(request)}`,
    {
      head: "#Version: 1.0\n#Fields: date time x-edge-location cs-method cs-uri-stem sc-status time-taken\n",
    },
  ),
];

const isGood = ({ status }: Entry) => status === 200;

export const LOAD_TESTS: readonly Writer[] = [
  // jmeter.apache.org, listeners: timeStamp and elapsed in milliseconds.
  lines(
    "JMeter",
    (request) =>
      `${Math.round(atMs(request.beganMs))},${Math.round(tookMs(request))},browse,${request.status},OK,TG 1-1,${isGood(request)},50,50`,
    {
      side: "requests",
      head: "timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,grpThreads,allThreads\n",
    },
  ),
  // grafana.com/docs/k6, CSV output: the time of a sample is that of the response, in seconds.
  lines(
    "k6",
    (request) =>
      `http_req_duration,${Math.floor(atMs(request.endedMs) / 1000)},${tookMs(request).toFixed(6)},,${isGood(request) ? "" : "1503"},,GET,https://shop/browse,${request.status},https://shop/browse`,
    {
      side: "requests",
      head: "metric_name,timestamp,metric_value,error,error_code,group,method,name,status,url\n",
    },
  ),
  // gatling.io: the text format up to version 3.11, with start and end.
  lines(
    "Gatling up to 3.11",
    (request) =>
      `REQUEST\t\tbrowse\t${Math.round(atMs(request.beganMs))}\t${Math.round(atMs(request.endedMs))}\t${isGood(request) ? "OK" : "KO"}\t `,
    { side: "requests", head: "RUN\tshop.Shop\tshop\t1789207200000\t \t3.10.5\n" },
  ),
  {
    // ghz.sh, JSON output: the timestamp of a request is that of its end, its latency in nanoseconds.
    tool: "ghz",
    side: "requests",
    write: ({ requests }) =>
      JSON.stringify({
        date: iso(0),
        options: { call: "shop.Shop.browse", concurrency: 50 },
        details: requests.map((request) => ({
          timestamp: iso(request.endedMs),
          latency: Math.round(1e6 * tookMs(request)),
          error: "",
          status: isGood(request) ? "OK" : "Unavailable",
        })),
      }),
  },
  {
    // docs.locust.io, stats_history: a row for each second, with running totals of answered requests.
    tool: "Locust",
    side: "requests",
    write: ({ requests }) => {
      const ended = (ms: number) => requests.filter(({ endedMs }) => endedMs < ms).length;
      const rows = Array.from({ length: 60 * MINUTES + 1 }, (_, s) =>
        ["GET,/browse", ",Aggregated"].map(
          (name) =>
            `${START_MS / 1000 + s},50,${name},${((ended(1000 * s) - ended(1000 * s - 10_000)) / 10).toFixed(6)},0,20,29,30,${ended(1000 * s)},0,20.1\n`,
        ),
      );
      return `Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,95%,99%,Total Request Count,Total Failure Count,Total Average Response Time\n${rows.flat().join("")}`;
    },
  },
];

/** Moments at which Prometheus reads a counter [ms], the first at the start. */
const SCRAPES = Array.from({ length: (60_000 * MINUTES) / PERIOD_MS + 1 }, (_, i) => i * PERIOD_MS);
type Series = readonly [labels: object, values: readonly (readonly [ms: number, value: number])[]];

const answer = (...series: readonly Series[]) =>
  JSON.stringify({
    status: "success",
    data: {
      resultType: "matrix",
      result: series.map(([metric, values]) => ({
        metric,
        values: values.map(([ms, value]) => [atMs(ms) / 1000, String(value)]),
      })),
    },
  });

/** A counter of the requests that a server has answered. */
function counter(entries: readonly Entry[], start = 7000): (ms: number) => number {
  return (ms) => start + entries.filter(({ endedMs }) => endedMs < ms).length;
}
const samples = (count: (ms: number) => number) => SCRAPES.map((ms) => [ms, count(ms)] as const);
const rates = (count: (ms: number) => number) =>
  SCRAPES.slice(1).map((ms) => [ms, (count(ms) - count(ms - PERIOD_MS)) / (PERIOD_MS / 1000)] as const);
/** The requests of one of several servers. */
const part = (entries: readonly Entry[], i: number, many: number) =>
  entries.filter((_, at) => at % many === i);

const query = (tool: string, write: (attempts: readonly Entry[]) => string, beside = ""): Writer => ({
  tool,
  side: "attempts",
  beside,
  write: ({ attempts }) => write(attempts),
});
const browse = { handler: "browse" };

// prometheus.io/docs/prometheus/latest/querying/functions: rate() and sum() drop the name, a raw counter keeps it.
export const DASHBOARDS: readonly Writer[] = [
  query("Prometheus, sum(rate())", (request) => answer([browse, rates(counter(request))])),
  query(
    "Prometheus, increase()",
    (request) => answer([browse, rates(counter(request)).map(([ms, rate]) => [ms, 10 * rate])]),
    ", unit: each",
  ),
  query("Prometheus, increase() without a unit", (request) =>
    answer([browse, rates(counter(request)).map(([ms, rate]) => [ms, 10 * rate])]),
  ),
  query("Prometheus, raw counter", (request) =>
    answer([{ __name__: "nginx_requests", ...browse }, samples(counter(request))]),
  ),
  query("Prometheus, by pod", (request) =>
    answer(...["a", "b"].map((pod, i): Series => [{ ...browse, pod }, rates(counter(part(request, i, 2)))])),
  ),
  query("Prometheus, two replicas", (request) =>
    answer(
      ...["a", "b"].map((replica, i): Series => {
        const values = rates(counter(request));
        // Each missed some scrapes, at different times.
        return [{ ...browse, prometheus_replica: replica }, values.filter((_, at) => at % 5 !== 2 * i + 1)];
      }),
    ),
  ),
  query("Prometheus, counter after a restart", (request) => {
    const count = counter(request, 5000);
    const last = count(60_000);
    return answer([
      { __name__: "http_requests_total", ...browse },
      samples((ms) => (ms <= 60_000 ? count(ms) : count(ms) - last)),
    ]);
  }),
  query("Prometheus, counter with missing points", (request) =>
    answer([
      { __name__: "http_requests_total", ...browse },
      samples(counter(request)).filter((_, i) => i !== 7),
    ]),
  ),
  query(
    "Grafana, joined by time",
    (request) => {
      const count = counter(request);
      const rows = SCRAPES.slice(0, -1).flatMap((ms) => [
        `${atMs(ms)},${count(ms + PERIOD_MS) - count(ms)},\n`,
        `${atMs(ms) + 1000},,30\n`,
      ]);
      return `Time,browse,order\n${rows.join("")}`;
    },
    ", unit: each",
  ),
];

/** Ways to write the use of processors, with the name of the column. */
export const PROCESSORS: readonly (readonly [
  tool: string,
  column: string,
  value: (share: number) => number,
])[] = [
  ["per cent of all cores", "CPU of shop [%]", (share) => 100 * share],
  ["cores in use, as Kubernetes counts", "CPU of shop [cores]", (share) => CORES * share],
  ["per cent of one core, as Docker counts", "CPU of shop [%]", (share) => 100 * CORES * share],
  ["no unit", "CPU of shop", (share) => CORES * share],
];
