import { describe, expect, test } from "vitest";
import { callsIn, type Traffic } from "../../dist/import/calls.js";
import { type MeasuredService, measuredServices } from "../../dist/import/measured-services.js";
import { nearestPod, processorUse, workloadOfPod } from "../../dist/import/processors.js";
import { countersIn } from "../../dist/import/saved-counters.js";
import {
  answer,
  graphSeries,
  istioSeries,
  type MadeUpCalls,
  processorSeries,
  SHOP_CALLS,
  series,
} from "./made-up-metrics.ts";

const trafficOf = (text: string): Traffic => callsIn(countersIn(text, "calls.json")) as Traffic;
const servicesOf = (text: string): readonly MeasuredService[] => measuredServices(trafficOf(text)).services;
const rounded = (value: number | undefined) => Number(value?.toPrecision(3));

/** Each service with its requests a second, its latency, its own time, and its calls for each request. */
const table = (text: string) =>
  servicesOf(text).map(({ name, rate, latencyMs, ownMs, calls }) => [
    name,
    ...[rate, latencyMs, ownMs].map(rounded),
    Object.fromEntries(calls.map(({ to, times }) => [to, rounded(times)])),
  ]);

/** Web takes 50 ms, and waits 0.5 × 24 ms for the cart and 2 × 10 ms for prices. */
const SHOP = [
  ["prices", 25, 8, 8, {}],
  ["web", 10, 50, 18, { cart: 0.5, prices: 2 }],
  ["cart", 5, 20, 8, { prices: 1 }],
];

describe("calls between services", () => {
  test("a service graph gives the requests, latencies and calls of each service", () => {
    expect(table(answer(graphSeries()))).toEqual(SHOP);
  });

  test("Istio's metrics give the same, though both sides report each request", () => {
    expect(table(answer(istioSeries()))).toEqual(SHOP);
  });

  test("the counters of several instances of Tempo add up", () => {
    const halves = SHOP_CALLS.map((calls) => ({ ...calls, count: calls.count / 2 }));
    const both = ["tempo-0", "tempo-1"].flatMap((instance) =>
      graphSeries(halves, { __metrics_gen_instance: instance }),
    );
    expect(table(answer(both))).toEqual(SHOP);
  });

  test("a counter that two Prometheus servers saved counts once", () => {
    const both = ["a", "b"].flatMap((replica) => graphSeries(SHOP_CALLS, { prometheus_replica: replica }));
    expect(table(answer(both))).toEqual(SHOP);
  });

  test("a counter that older Collectors label as failed and not failed counts once", () => {
    const both = ["true", "false"].flatMap((failed) => graphSeries(SHOP_CALLS, { failed }));
    expect(table(answer(both))).toEqual(SHOP);
  });

  test("times that a Collector exchanged are exchanged again, with a note", () => {
    const exchanged = SHOP_CALLS.map((calls) => ({ ...calls, waitMs: calls.tookMs, tookMs: calls.waitMs }));
    const text = answer(graphSeries(exchanged));
    expect(table(text)).toEqual(SHOP);
    expect(trafficOf(text).notes).toHaveLength(1);
  });

  test("the times of messages do not count as exchanged", () => {
    const mails = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p"].map(
      (to) => ({
        from: "web",
        to,
        count: 9,
        waitMs: 1,
        tookMs: 50,
        type: "messaging_system",
      }),
    );
    expect(trafficOf(answer(graphSeries([...SHOP_CALLS, ...mails]))).notes).toEqual([]);
  });

  test("equal names in two namespaces are two services, by label or by address", () => {
    const inSpace = (space: string) => ({ server_k8s_namespace_name: space });
    const all = [
      ...graphSeries([{ from: "user", to: "api", count: 60, waitMs: 0, tookMs: 5 }], inSpace("shop")),
      ...graphSeries([{ from: "user", to: "api", count: 6, waitMs: 0, tookMs: 5 }], inSpace("bank")),
      ...["db.shop.svc.cluster.local", "db-0.db.bank.svc:5432"].flatMap((to) =>
        graphSeries([{ from: "jobs", to, count: 30, waitMs: 5, tookMs: 5, type: "database" }]),
      ),
    ];
    expect(servicesOf(answer(all)).map(({ name, rate }) => [name, rate])).toEqual([
      ["api_shop", 1],
      ["db_bank", 0.5],
      ["db_shop", 0.5],
      ["api_bank", 0.1],
    ]);
  });

  test("an external host of Istio has no measurements of its own", () => {
    const labels = { reporter: "source", source_workload: "pay", destination_workload: "unknown" };
    const host = { ...labels, destination_service_name: "bank.example", response_code: "200" };
    const found = servicesOf(
      answer([
        ...istioSeries(),
        series("istio_requests_total", host, 60),
        series("istio_request_duration_milliseconds_sum", host, 600),
        series("istio_request_duration_milliseconds_count", host, 60),
      ]),
    );
    expect(found.find(({ name }) => name === "bank.example")).toMatchObject({
      isUnseen: true,
      latencyMs: 10,
    });
  });

  test("a counter that begins again at 0 after a restart keeps its earlier growth", () => {
    const restarted = graphSeries().map(({ metric, values }) => {
      const grown = Number(values[4]?.[1]) - Number(values[0]?.[1]);
      const texts = [grown, 1.25 * grown, 0.25 * grown, 0.5 * grown, 0.75 * grown].map(String);
      return { metric, values: values.map(([at], i) => [at, texts[i]]) };
    });
    expect(table(answer(restarted))).toEqual(SHOP);
  });

  test("a counter without its first reading grew there as it did later", () => {
    const late = graphSeries().map(({ metric, values }, i) => ({ metric, values: values.slice(i % 2) }));
    expect(table(answer(late))).toEqual(SHOP);
  });

  test("durations alone show the number of calls, too", () => {
    const durations = graphSeries().filter(({ metric }) => !metric.__name__.endsWith("total"));
    expect(table(answer(durations))).toEqual(SHOP);
  });

  test("a database takes as long as its caller waits", () => {
    const calls: MadeUpCalls[] = [
      ...SHOP_CALLS,
      { from: "cart", to: "redis", count: 600, waitMs: 2, tookMs: 2, type: "database" },
    ];
    const found = servicesOf(answer(graphSeries(calls))).find(({ name }) => name === "redis");
    expect(found).toMatchObject({ isUnseen: true, rate: 10 });
    expect(found?.latencyMs).toBeCloseTo(2, 9);
  });

  test("nobody waits for messages", () => {
    const calls: MadeUpCalls[] = [
      ...SHOP_CALLS,
      { from: "cart", to: "mailer", count: 60, waitMs: 1, tookMs: 500, type: "messaging_system" },
    ];
    const services = servicesOf(answer(graphSeries(calls)));
    expect(services.find(({ name }) => name === "mailer")).toMatchObject({ entering: 60 });
    expect(services.find(({ name }) => name === "cart")?.calls.map(({ to }) => to)).toEqual(["prices"]);
  });

  test("the rarest calls of a cycle become traffic of their own", () => {
    const back: MadeUpCalls = { from: "prices", to: "web", count: 3, waitMs: 50, tookMs: 50 };
    const { services, cut } = measuredServices(trafficOf(answer(graphSeries([...SHOP_CALLS, back]))));
    expect(cut).toMatchObject([{ from: "prices", to: "web", count: 3 }]);
    expect(services.find(({ name }) => name === "web")).toMatchObject({ requests: 603, entering: 603 });
  });

  test("versions behind one Service are one service, and equal names of two namespaces are two", () => {
    const labels = (workload: string, space: string, service: string) => ({
      reporter: "destination",
      response_code: "200",
      source_workload: "gateway",
      destination_workload: workload,
      destination_workload_namespace: space,
      destination_service_name: service,
    });
    const found = servicesOf(
      answer([
        series("istio_requests_total", labels("reviews-v1", "books", "reviews"), 90),
        series("istio_requests_total", labels("reviews-v2", "books", "reviews"), 30),
        series("istio_requests_total", labels("db", "books", "db"), 60),
        series("istio_requests_total", labels("db", "travel", "db"), 6),
      ]),
    );
    expect(found.map(({ name, rate }) => [name, rate])).toEqual([
      ["reviews", 2],
      ["db_books", 1],
      ["db_travel", 0.1],
    ]);
  });

  test("the peak is the busiest 5 minutes, compared with the mean", () => {
    const { metric } = series("traces_service_graph_request_total", { client: "user", server: "web" }, 1);
    const values = Array.from({ length: 61 }, (_, i) => [
      60 * i + 1_789_207_200,
      String(100 * i + 200 * Math.min(5, Math.max(0, i - 30))),
    ]);
    // 7,000 requests in an hour, 1,500 of them in 5 minutes.
    expect(trafficOf(answer([{ metric, values }])).peak).toBeCloseTo(1500 / (7000 / 12), 6);
  });
});

describe("processor use", () => {
  const coresOf = (text: string) =>
    processorUse(countersIn(text, "cpu.json"), undefined)?.pods.map(({ pod, cores }) => [
      pod.split("-")[0],
      rounded(cores),
    ]);

  test("a pod's total does not count beside its containers", () => {
    expect(coresOf(answer(processorSeries({ web: 0.04 })))).toEqual([["web", 0.04]]);
  });

  test("a pod's total counts if it stands alone", () => {
    const totals = processorSeries({ web: 0.04 }).filter(
      ({ metric }) => !("container" in metric && metric.container),
    );
    expect(coresOf(answer(totals))).toEqual([["web", 0.04]]);
  });

  test("the nearest pod of a service shares a word with it, or most letters", () => {
    const pods = ["mail-service", "web", "prices"].map((name) => ({
      pod: `${name}-5f6585d649-fnmft`,
      namespace: "shop",
      cluster: undefined,
      cores: 1,
      share: 1,
      containers: new Map(),
    }));
    const near = ["web-service", "price", "billing"].map((name) => nearestPod(name, pods)?.split("-")[0]);
    expect(near).toEqual(["web", "prices", undefined]);
  });

  test("a pod belongs to the workload with the longest fitting name", () => {
    const names = ["cart", "cart-db", "web"];
    expect(workloadOfPod("cart-5f6585d649-fnmft", names)).toBe("cart");
    expect(workloadOfPod("cart-db-0", names)).toBe("cart-db");
    expect(workloadOfPod("cart-redis-0", names)).toBeUndefined();
    expect(workloadOfPod("web-x7k2p", names)).toBe("web");
  });
});

describe("files as people save them", () => {
  const lines = () => graphSeries().map(({ metric, values }) => JSON.stringify({ metric, values }));
  const frame = () => {
    const all = graphSeries();
    const times = all[0]?.values.map(([at]) => 1000 * Number(at));
    return all.map(({ metric: { __name__, ...labels }, values }) => ({
      schema: {
        name: __name__,
        fields: [
          { name: "Time", type: "time" },
          { name: "Value", labels },
        ],
      },
      data: { values: [times, values.map(([, value]) => Number(value))] },
    }));
  };
  const csv = (separator: string) => {
    const all = graphSeries();
    const names = all.map(({ metric: { __name__, ...labels } }) => {
      const words = Object.entries(labels).map(([label, word]) => `${label}="${word}"`);
      return `"${`${__name__}{${words.join(", ")}}`.replaceAll('"', '""')}"`;
    });
    const rows = (all[0]?.values ?? []).map(([at], i) =>
      [new Date(1000 * Number(at)).toISOString(), ...all.map(({ values }) => values[i]?.[1])].join(separator),
    );
    return [["Time", ...names].join(separator), ...rows].join("\n");
  };

  test.for([
    ["a list of answers", () => `[${answer(graphSeries())}]`],
    ["answers after names", () => `{"calls": ${answer(graphSeries())}}`],
    ["a series in each line", () => lines().join("\n")],
    ["the output of promtool", () => `[${lines().join()}]`],
    ["a block of Markdown", () => `\`\`\`json\n${answer(graphSeries())}\n\`\`\`\n`],
    ["the frames of Grafana", () => JSON.stringify({ results: { A: { frames: frame() } } })],
    ["a CSV of Grafana", () => csv(",")],
    ["a CSV with semicolons", () => csv(";")],
  ] as const)("%s", ([, text]) => {
    expect(table(text())).toEqual(SHOP);
  });

  test.for([
    [
      "an instant query",
      '{"data":{"resultType":"vector","result":[{"metric":{"a":"b"},"value":[1,"2"]}]}}',
      "instant",
    ],
    ["an error", '{"status":"error","errorType":"bad_data","error":"parse error"}', "parse error"],
    ["a sum without a name", answer([{ metric: { client: "a" }, values: [[1_789_207_200, "1"]] }]), "sum()"],
    ["a file of traces", '{"data":[{"traceID":"a1","spans":[]}]}', "traces"],
    [
      "a table with units",
      '"Time","a_total{client=""a""}"\n2026-09-12 10:00,1.2 ms\n2026-09-12 10:01,1.3 ms\n',
      "units",
    ],
    ["an empty answer", answer([]), "no values"],
    ["another text", "hello\n", "calls.json"],
  ] as const)("%s is refused with its reason", ([, text, reason]) => {
    expect(() => countersIn(text, "calls.json")).toThrow(reason);
  });
});
