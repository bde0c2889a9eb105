import { expect, test } from "vitest";
import { utilisation } from "../../src/findings/form/cells.ts";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { titleOf } from "../../src/findings/form/title.ts";
import { observationsOf } from "../../src/findings/run/impact-at-time.ts";
import { first } from "../../src/report/first-screen/first.ts";
import { stripsWithCurves } from "../../src/report/missed/open-strips.ts";
import { stripsOf } from "../../src/report/strips/choose.ts";
import { clippedRates } from "../../src/report/strips/columns.ts";
import { lagStrips } from "../../src/report/strips/kinds/lag.ts";
import { LaneLabels } from "../../src/report/strips/labels.ts";
import { shapesOf } from "../../src/report/strips/shapes.ts";
import { faultsIn, type Lane, type Strip } from "../../src/report/strips/strip.ts";
import { stripsMarkup } from "../../src/report/strips/strips-markup.ts";
import { viewOf } from "../../src/report/view.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Result, TimelineEvent } from "../../src/result/result.ts";
import { CORE_STEPS } from "../../src/result/schema/step-names.ts";
import { constant, plainText } from "../../src/result/text/message.ts";
import { steady } from "../analysis/ask/small-system.ts";
import { STORED, stored } from "../findings/stored.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { figuresIn } from "./first-screen/figures-in.ts";
import { workOut } from "./formula.ts";
import { PAGES, simulated } from "./pages.ts";

const night = await PAGES.night();
const stripOf = (result: Result, kind: Strip["kind"]) =>
  stripsOf(result).strips.find((strip) => strip.kind === kind);
const kindsOf = (result: Result) => stripsOf(result).strips.map(({ kind }) => kind);

const shop = (web: string, more: string) =>
  resultOf(`traffic: {buy: ${steady(40, 1)}}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 4, threads: 50, does: [logic: 5ms, call: bank], ${web}}}
partners: {bank: {serviceTime: 20ms}}
${more}`);

test.each([
  ["routes", "route"],
  ["masking", "masking"],
  ["lag", "users"],
] as const)("the strip of %s has the figure of the terminal's timeline", (kind, event) => {
  expect(timelineOf(night).findLast((entry) => entry.event === event)?.text).toContainEqual(
    expect.objectContaining({ text: plainText([stripOf(night, kind)?.figure.value ?? ""]) }),
  );
});

test("each fault shows the counts of its period once, although another fault misses a goal", async () => {
  const result = await PAGES.cities();
  const harms = stripsOf(result).strips.flatMap(({ kind, facts }) =>
    facts.flatMap(({ faults, value }) => (faults ? [[kind, value]] : [])),
  );
  const [cut, down, lag] = observationsOf(result).map(({ count }) => count.value);
  expect(harms).toMatchObject([
    ["lag", { value: lag }],
    ["routes", { value: cut }],
    ["masking", { value: down }],
  ]);
});

test("a harm that begins with a later fault belongs to that fault", async () => {
  const { strips, faults } = stripsOf(await PAGES.regions());
  expect(strips.flatMap(({ facts }) => facts.flatMap((fact) => fact.faults ?? []))).toEqual([faults[1]]);
});

test("a missed goal gives its strip one of the four places, and the displaced fault annotates the traffic", () => {
  const failovers = [
    {
      set: "set-01",
      from: "set-01/0",
      to: "set-01/1",
      atMs: night.clock.fromMs + 5000,
      detectedAfterMs: 700,
      servesAfterMs: 1000,
    },
  ];
  const crowded = { ...night, reruns: [], failovers };
  expect(kindsOf(crowded)).toEqual(["traffic", "carriers", "routes", "masking", "lag", "latency"]);
  const goals = (night.goals ?? [])
    .slice(0, 1)
    .map((goal) => ({ ...goal, id: "rto", figure: "rto", isKept: false }));
  const { strips, faults } = stripsOf({ ...crowded, goals });
  expect(strips.map(({ kind }) => kind)).toEqual([
    "traffic",
    "failover",
    "carriers",
    "routes",
    "lag",
    "latency",
  ]);
  expect(strips.slice(0, 1).flatMap(faultsIn)).toContain(faults[2]);
});

test("the title of a missed goal does not name a harm that the goals allow", () => {
  const goals = (night.goals ?? []).map((goal) => ({ ...goal, isKept: goal.id !== "core" }));
  const value = CORE_STEPS.reduce((sum, step) => sum + unansweredRequests(night, step).value, 0);
  expect(titleOf({ ...night, goals })).toContainEqual(expect.objectContaining({ value }));
});

test("a rung that flaps has a bar for each time, and the terminal counts them", () => {
  const timeline = [10, 50, 90].map((s): TimelineEvent => {
    const atMs = night.clock.fromMs + 1000 * s;
    return {
      kind: "rung",
      part: `set-0${s / 10}`,
      rung: "avatars",
      state: "up",
      text: "",
      atMs,
      untilMs: atMs + 5000,
    };
  });
  const result = { ...night, timeline };
  expect(stripOf(result, "traffic")?.lanes.find(({ isBar }) => isBar)?.columns).toHaveLength(3);
  expect(timelineOf(result).find(({ event }) => event === "degradation")?.text).toContainEqual(
    expect.objectContaining({ value: 3 }),
  );
});

test("a window is clipped at a cut, and keeps its count", () => {
  const { fromMs } = night.series;
  const levels = clippedRates(night, [100, 40, 0], [{ fromMs: fromMs + 14_000, toMs: fromMs + 30_000 }]);
  expect(levels.map((level) => [level.toMs - fromMs, level.value])).toEqual([
    [10_000, 100],
    [14_000, 100],
    [20_000, 0],
    [30_000, 0],
  ]);
});

test("the errors and missed budgets of another system do not look like those of the run", () => {
  const series = { shake: { answered: [10, 10], unanswered: [30, 30] } };
  const reruns = [{ what: "unprotected", series, missed: ["core", "fast"] }] as unknown as Result["reruns"];
  const { figure, facts = [] } = stripOf({ ...night, reruns }, "beside") ?? {};
  expect(facts).toMatchObject([{ value: { value: 2 }, tone: "served" }]);
  for (const fact of [figure, ...facts]) expect(plainText(fact?.what ?? [])).toMatch(/\bother\b/);
});

test("a lag is not drawn before its fault", () => {
  const starts = stripOf(night, "lag")?.lanes.map(({ columns }) => columns.find(({ late }) => late)?.fromMs);
  expect(starts).toEqual([3, 4].map((place) => night.incidents?.[place]?.atMs));
});

test("a label stands in its area, else above it, else in the margin", () => {
  const span = { fromMs: 40, toMs: 60 };
  const axis = { fromMs: 0, toMs: 100 };
  const labels = [1, 20, 200].map((length) => ({
    ...span,
    tone: "served" as const,
    texts: [["x".repeat(length)]],
  }));
  const lane: Lane = { heightPx: 40, columns: [{ ...span, served: 1 }], labels };
  const [placed] = shapesOf([lane], axis).map((shape) => new LaneLabels(shape, axis, 320));
  expect(placed?.labels.map(({ isInside }) => isInside)).toEqual([true, false]);
  expect(placed?.margin).toEqual([{ label: labels[2] }]);
});

test("the strip of a breaker has the time until it opened, and a bar until it closed", async () => {
  const result = await shop(
    "calls: {bank: {timeout: 1s, breaker: {}}}",
    "faults: [{kind: grayPartner, partner: bank, silent: 100%, at: 10s, for: 20s}]",
  );
  const [opened, closed] = result.timeline.filter(({ kind }) => kind === "breaker");
  const strip = stripOf(result, "breaker");
  expect(strip?.figure.value).toMatchObject({ value: Number(opened?.atMs) - 10_000 });
  expect(strip?.lanes.at(-1)?.columns).toMatchObject([{ fromMs: opened?.atMs, toMs: closed?.atMs }]);
});

test("a lost server is in use until health checks take it out", async () => {
  const result = await shop(
    "health: {every: 2s}",
    "faults: [{kind: loseServers, service: web, servers: 1, at: 10s}]",
  );
  const strip = stripOf(result, "failover");
  expect(strip?.figure.value).toMatchObject({ value: result.incidents?.[0]?.avoidedAfterMs });
  const inUseAt = (ms: number) => strip?.lanes[0]?.columns.find(({ toMs }) => ms < toMs)?.served;
  expect([11_000, 40_000].map(inUseAt)).toEqual([4, 3]);
});

test.each([
  ["kind: loseServers, service: web, servers: 1", [5, 6]],
  ["kind: loseIdc, idc: c", [4, 6]],
])("only the failed servers are red until they are removed: %s", async (fault, between) => {
  const result = await resultOf(`regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {buy: ${steady(10)}}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 6, threads: 50, does: [logic: 5ms], health: {every: 2s}}}
faults: [{${fault}, at: 12s}]`);
  const { axis, strips } = stripsOf(result);
  const lanes = strips.find(({ title }) => title === "Health checks")?.lanes ?? [];
  expect(lanes[0]?.gaps).toMatchObject([{ fromMs: 12_000, between }]);
  const [shape] = shapesOf(lanes, axis);
  const serversAt = (px = 0) => (6 * ((shape?.bottom ?? 0) - px)) / (shape?.lane.heightPx ?? 1);
  expect([shape?.gaps[0]?.bottom, shape?.gaps[0]?.top].map((px) => Math.round(serversAt(px)))).toEqual(
    between,
  );
});

test("new servers serve after their start", async () => {
  const result = await shop("start: {takes: 15s}", "actions: [{at: 10s, set: services.web.servers, to: 6}]");
  expect(stripOf(result, "scaling")).toMatchObject({
    figure: { value: { value: 15_000 } },
    lanes: [
      {
        columns: [
          { served: 4, degraded: 0 },
          { fromMs: 10_000, served: 4, degraded: 2 },
          { fromMs: 25_000, served: 6 },
        ],
      },
    ],
  });
});

test("a fault that only slows answers down brings the latency", async () => {
  const result = await shop("", "faults: [{kind: grayService, service: web, delay: 2s, at: 20s, for: 20s}]");
  expect(kindsOf(result)).toEqual(["traffic", "latency"]);
});

test("a latency budget that is met brings the latency", async () => {
  const result = await shop("", "budgets: [{id: fast, figure: latency, step: buy, quantile: 50%, max: 5s}]");
  expect(result.goals).toMatchObject([{ isKept: true }]);
  expect(kindsOf(result)).toEqual(["traffic", "latency"]);
  expect(kindsOf({ ...result, goals: [] })).toEqual(["traffic"]);
});

test("very slow responses bring the latency, without a budget or a fault", async () => {
  const result = await resultOf(`client: {timeout: {wifi: 1min, cellular: 1min}, retries: 0}
traffic: {buy: {background: [{rate: 2/s}, {from: 10s, to: 15s, rate: 40/s}]}}
requests: {buy: {does: [call: web]}}
network: {callTimeout: 1min}
services: {web: {servers: 1, threads: 1, queue: 1000, does: [wait: 100ms]}}`);
  expect(result.latencyMs.buy?.client.p99).toBeGreaterThan(10_000);
  expect(kindsOf(result)).toEqual(["traffic", "latency"]);
});

test("a failed cell that nothing masks has a red never", async () => {
  const result = await simulated("bad-release-cells.yaml", "sets.health.maskedMax=0%", "budgets=[]");
  expect(stripOf(result, "masking")?.figure).toMatchObject({ value: "never", tone: "lost" });
});

test("a cause of one of several missed goals names that goal", async () => {
  const [cause] = /<dd data-line="cause">.*?<\/dd>/.exec(first(viewOf(await PAGES.cities())).text) ?? [];
  expect(cause).toContain("“lag”");
});

test("a cause and a fix stand once on the page", async () => {
  const { text } = first(viewOf(await PAGES.shop()));
  const lines = text.match(/<dd data-line="(?:cause|remedy)">.*?<\/dd>/g) ?? [];
  expect(lines.length).toBeGreaterThan(1);
  expect(lines).toEqual([...new Set(lines)]);
});

test.each(STORED)("the strips of the stored result %s have its figures, and need no inline style", (name) => {
  const result = stored(name);
  const html = stripsWithCurves(result);
  expect(html).toContain('data-strip="latency"');
  expect(html).not.toMatch(/ style=| id=|NaN|undefined/);
  for (const { from, value } of figuresIn(html)) expect(workOut(result, from), from).toBeCloseTo(value, 6);
});

test("unanswered requests are not drawn before their fault", async () => {
  const result = await shop("", "faults: [{kind: grayService, service: web, failures: 100%, at: 21s}]");
  expect(stripOf(result, "traffic")?.lanes[0]?.columns.find(({ lost }) => lost)?.fromMs).toBe(21_000);
});

test.each([
  ["kind: loseServers", "served"],
  ["kind: grayService, delay: 1.5s", "lost"],
])("a fault (%s) while a server is out has a never only if its servers stay in use", async (kind, tone) => {
  const result = await shop(
    "health: {every: 2s, timeout: 2s}",
    `client: {retries: 0}
faults: [{kind: loseServers, service: web, servers: 1, at: 5s}, {${kind}, service: web, servers: 2, at: 30s}]`,
  );
  expect(stripOf(result, "failover")?.figure.tone).toBe(tone);
});

test("servers that are still starting at the end have never served", async () => {
  const result = await shop("start: {takes: 5min}", "actions: [{at: 10s, set: services.web.servers, to: 6}]");
  expect(stripOf(result, "scaling")?.figure.value).toBe("never");
});

test("an unfinished failover names no new primary, and no fault of another part", async () => {
  const result = await resultOf(`traffic: {buy: ${steady(10)}}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, does: [call: db/put]}}
databases: {db: {primary: a, replicas: [{in: b}], failover: 1h, writes: {put: [wait: 1ms]}}}
faults: [{kind: loseServers, service: db, in: a, at: 20s}, {kind: grayService, service: web, delay: 1ms, at: 20s}]`);
  const [writes, primaries] = stripOf(result, "failover")?.lanes ?? [];
  expect.soft(primaries?.columns).toMatchObject([{ toMs: 20_000 }]);
  expect(writes?.faults).toMatchObject([{ places: [0] }]);
});

test("the errors of a fault that is in several charts are shown with the traffic", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {buy: ${steady(20)}}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, does: [call: db/put]}}
databases: {db: {primary: a, replicas: [{in: b}], failover: 10s, writes: {put: [wait: 1ms]}}}
faults: [{kind: loseIdc, idc: a, at: 10s}]`);
  const { strips } = stripsOf(result);
  const withErrors = strips.filter(({ figure, facts }) => [figure, ...facts].some((one) => one.isErrorCount));
  expect(strips.filter((strip) => faultsIn(strip).length > 0)).toHaveLength(2);
  expect(withErrors.map(({ kind }) => kind)).toEqual(["traffic"]);
});

const cells = async (...faults: string[]) =>
  stripOf(
    await resultOf(`client: {retries: 0}
traffic: {see: ${steady(40)}, book: ${steady(20)}}
requests: {see: {home: new, does: [call: web]}, book: {does: [call: web]}}
sets: {count: 4, health: {maskedMax: 25%}}
services: {web: {shards: sets, servers: 4, threads: 50, does: [write: 1]}}
faults: [${faults.map((fault) => `{kind: setDatabaseDown, ${fault}}`)}]`),
    "masking",
  );

test("a mask of only one of two failed sets is a never", async () => {
  expect((await cells("set: set-00, at: 10s", "set: set-01, at: 10s"))?.figure.value).toBe("never");
});

test("sets that fail at different times have their own lanes", async () => {
  const strip = await cells("set: set-00, at: 5s, for: 10s", "set: set-01, at: 40s");
  expect(strip?.lanes.map(({ gaps = [] }) => gaps.map(({ fromMs }) => fromMs))).toEqual([
    [5000],
    [40_000],
    [],
  ]);
});

test("a lag that peaks after the end of the axis has a label on the axis", async () => {
  const result = await resultOf(
    `traffic: {buy: ${steady(5)}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 1}}
faults: [{kind: stopConsumers, queue: mails, at: 30s}]`,
    "to: 1min, drain: 3min",
  );
  const label = stripOf(result, "lag")?.lanes[0]?.labels.find(({ tone }) => tone === "late");
  expect(label?.fromMs).toBeLessThanOrEqual(stripsOf(result).axis.toMs);
});

test("a short degradation stays visible among many columns", () => {
  const columns = Array.from({ length: 2000 }, (_, i) => {
    const degraded = Number(i === 1002);
    return { fromMs: i, toMs: i + 1, served: 3 - degraded, degraded };
  });
  const [shape] = shapesOf([{ heightPx: 40, columns, labels: [] }], { fromMs: 0, toMs: 2000 });
  expect(shape?.areas.filter(({ tone }) => tone === "degraded")).toHaveLength(1);
});

test("at a coarse scale, a simulated server that scaling adds stands for several", async () => {
  const result = await shop("", "");
  const timeline: TimelineEvent[] = [{ kind: "scale", part: "web", atMs: 15_000, text: "", servers: 2 }];
  const strip = stripOf(
    decodeResult(JSON.stringify({ ...result, version: 1, timeline, scale: { ...result.scale, k: 2 } })),
    "scaling",
  );
  expect(strip?.lanes[0]?.columns.map(({ served }) => served)).toEqual([4, 8]);
});

test("when an action ends, the servers of the action before it remain", async () => {
  const set = "set: services.web.servers";
  const result = await shop("", `actions: [{${set}, to: 6, at: 10s}, {${set}, to: 8, at: 20s, for: 10s}]`);
  expect(stripOf(result, "scaling")?.lanes[0]?.columns.at(-1)?.served).toBe(6);
});

test("work that still reaches a failed set is not drawn as served", async () => {
  const strip = await cells("set: set-00, at: 10s");
  const column = strip?.lanes[0]?.columns.find(({ fromMs }) => fromMs === 30_000);
  expect(column?.lost).toBeGreaterThan(10 * Number(column?.served));
});

test("a queue's lag is not drawn after it has caught up, and it has not caught up while its lag goes on", () => {
  const laneOf = (result: Result) => stripOf(result, "lag")?.lanes.at(-1);
  const lateUntil = (result: Result) => laneOf(result)?.columns.findLast(({ late }) => late)?.toMs ?? 0;
  const rightAt = (rightAgainAtMs: number): Result => ({
    ...night,
    money: { ...night.money, rightAgainAtMs },
  });
  const endMs = night.money.rightAgainAtMs ?? 0;
  expect(lateUntil(night)).toBeGreaterThan(0);
  const lastMs = Math.min(endMs, lateUntil(night)) - 1000;
  expect([lateUntil(rightAt(lastMs)), laneOf(rightAt(lastMs))?.momentsMs]).toEqual([lastMs, [lastMs]]);
  expect(lagStrips(rightAt(lastMs), [])[0]?.toMs).toBeGreaterThan(lastMs);
  expect(laneOf(rightAt(lastMs - 20_000))?.momentsMs).toEqual([]);
});

test("a carrier's fault and its impact have their own strip", () => {
  const { strips, faults } = stripsOf(night);
  const homes = strips.filter((strip) => faultsIn(strip).some((fault) => fault === faults[0]));
  expect(homes).toMatchObject([{ kind: "carriers", facts: [{ faults: [faults[0]] }] }]);
});

test("the traffic shows the load at which it degrades, unless a fault may be the reason", () => {
  const loadOf = (result: Result) => stripOf(result, "traffic")?.lanes[0]?.levels?.[1]?.value;
  // The access servers are 78 % busy at 10 million shakes a second, and degrade at 80 %.
  expect(Number(loadOf(night)) / ((10e6 * 80) / 78)).toBeCloseTo(1, 1);
  const incidents = (night.incidents ?? []).map((one) => ({ ...one, atMs: night.clock.fromMs }));
  expect(loadOf({ ...night, incidents })).toBeUndefined();
});

test.each(["night", "cities", "shop"] as const)("each strip of %s has a labelled value", async (name) => {
  const hasScale = ({ levels = [], labels }: Lane) =>
    levels.length > 0 ||
    labels.some(({ texts }) => texts.flat().some((piece) => typeof piece !== "string" && "value" in piece));
  const { strips } = stripsOf(await PAGES[name]());
  expect(strips.filter(({ lanes }) => !lanes.some(hasScale)).map(({ kind }) => kind)).toEqual([]);
});

test.each([
  ["kind: crashReplica, set: set-00, replica: 2", "", false],
  ["kind: crashReplica, set: set-00, replica: 2", "{id: fresh, figure: lag, max: 2s}", true],
  ["kind: partitionReplicas, sets: all, replicas: [2]", "", true],
])(
  "a replica's lag is drawn if it serves reads or misses a budget: %s %s",
  async (fault, budget, isDrawn) => {
    const result = await resultOf(`traffic: {buy: ${steady(10)}}
requests: {buy: {does: [write: 1]}}
sets: {storage: {replicas: 5, write: 3, recovery: 20s}}
faults: [{${fault}, at: 10s, for: 15s}]
budgets: [${budget}]`);
    const quorum = stripOf(result, "lag")?.about.filter((piece) => typeof piece !== "string");
    expect(quorum ?? []).toMatchObject(isDrawn ? [{ value: 5 }, { value: 3 }, { value: 1 }] : []);
  },
);

test("a queue with a budget shows its lag, although no message is late", async () => {
  const result = await resultOf(`traffic: {buy: ${steady(5)}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 1}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 15s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 30s}]`);
  expect(stripOf(result, "lag")?.figure.value).toMatchObject({ value: result.goals?.[0]?.value });
  expect(kindsOf({ ...result, goals: [] })).not.toContain("lag");
});

test("a chart with only the lag of a queue names no quorums", async () => {
  const result = await resultOf(`traffic: {buy: ${steady(5)}}
requests: {buy: {does: [write: 1, publish: mails]}}
sets: {count: 2, storage: {replicas: 3, write: 2}}
queues: {mails: {consumers: 1, allowedLag: 5s}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 15s}]`);
  expect(stripOf(result, "lag")?.about.filter((piece) => typeof piece !== "string")).toEqual([]);
});

test.each([
  [0.99997, "100"],
  [0.94, "94"],
])("a utilisation of %d is written as %s per cent", (share, digits) => {
  expect(utilisation(constant(share))).toMatchObject({
    value: share,
    text: expect.stringMatching(`^${digits}\\s%$`),
  });
});

const twoRegions = (fault: string) =>
  resultOf(`traffic: {give: ${steady(20)}}
regions: [{id: n, users: 50%, campuses: [a]}, {id: s, users: 50%, campuses: [b]}]
lines: [${["main", "backup"].map((id) => `{id: ${id}, between: [n, s], bandwidth: 1Gbps, delay: 5ms}`)}]
routes: [{id: r, between: [n, s], lines: [main, backup], holdDown: 20s}]
sets: {count: 2, health: {maskedMax: 100%}}
requests: {give: {home: new, does: [write: 1]}}
faults: [{${fault}, at: 10s, for: 15s}]`);

test("the sets of another region are not drawn as taking over", async () => {
  expect(stripOf(await twoRegions("kind: setDatabaseDown, set: set-00"), "masking")?.lanes).toHaveLength(1);
});

test("a repaired line has a label until it is in use again", async () => {
  const result = await twoRegions("kind: cutLine, line: main");
  const toMs = result.network?.routes[0]?.switches[1]?.atMs;
  expect(stripOf(result, "routes")?.lanes[0]?.labels.at(-1)).toMatchObject({ fromMs: 25_000, toMs });
});

test("the label of a limit stays on its line, even below a high area", () => {
  const axis = { fromMs: 0, toMs: 100 };
  const lane: Lane = {
    heightPx: 60,
    columns: [{ ...axis, lost: 6 }],
    labels: [],
    levels: [{ value: 1, texts: [["limit"]] }],
  };
  const distances = shapesOf([lane], axis).map(
    (shape) => Number(shape.levels[0]?.top) - Number(new LaneLabels(shape, axis, 320).labels[0]?.box.bottom),
  );
  expect(distances[0]).toBeLessThan(4);
});

test("a label that several lanes have stands once in the margin of their strip", async () => {
  const faults = ["set-01", "set-03"].map(
    (set, i) => `{kind: loseServers, service: gift, cell: ${set}, at: ${55 + 5 * i}s, for: 26s}`,
  );
  const { recorded, clock } = viewOf(await simulated("start/festival.yaml", `faults=[${faults}]`));
  const run = stripsOf(recorded);
  const strips = run.strips.filter(({ kind }) => kind === "masking");
  const margins = stripsMarkup({ ...run, strips }, clock).text.match(/<ul class="strip-margin">.*?<\/ul>/g);
  const items = (margins ?? []).map((margin) => margin.match(/<li>.*?<\/li>/g) ?? []);
  expect(items.flat().join()).toContain("masked");
  expect(items).toEqual(items.map((some) => [...new Set(some)]));
});
