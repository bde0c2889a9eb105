import { max, mean, range, sum } from "d3-array";
import { describe, expect, test } from "vitest";
import { parts } from "../../../src/report/first-screen/parts.ts";
import { appearanceOf } from "../../../src/report/map/appearance.ts";
import { diagramOf } from "../../../src/report/map/diagram.ts";
import { excerptOf } from "../../../src/report/map/excerpt.ts";
import { MapFigures } from "../../../src/report/map/figures.ts";
import { systemOfResult } from "../../../src/report/map/system.ts";
import { load } from "../../../src/report/rows/load.ts";
import { stripsOf } from "../../../src/report/strips/choose.ts";
import { lengthMs, totalOf, wholeRun } from "../../../src/report/strips/columns.ts";
import { viewOf } from "../../../src/report/view.ts";
import { hasNoHeadroom, headroomByPart } from "../../../src/result/parts/headroom.ts";
import { usageText } from "../../../src/result/parts/needs-text.ts";
import { stuckQueues } from "../../../src/result/parts/stuck-queues.ts";
import type { Result } from "../../../src/result/result.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { HOT_SET, runLopsided } from "./systems.ts";

/** The recorded values of all series of a family whose ids and metrics match. */
const recorded = ({ series }: Result, family: string, id: RegExp, metric = /utilisation$/i): number[][] =>
  Object.entries(series.parts[family] ?? {}).flatMap(([part, metrics]) =>
    Object.entries(metrics).flatMap(([name, values]) =>
      id.test(part) && metric.test(name) ? [values.map(Number)] : [],
    ),
  );
const peak = (result: Result, family: string, id = /./) => max(recorded(result, family, id).flat());

const itemsOf = (result: Result) => diagramOf(systemOfResult(result)).items;
function nodeOf(result: Result, id: string, region?: string) {
  const node = itemsOf(result)
    .filter((item) => "part" in item)
    .find((one) => one.part.id === id && one.region === region);
  return node ?? expect.unreachable(`${id} is not on the map`);
}
const momentsOf = (figures: MapFigures) =>
  range(figures.count).map((window) => ({ figures, ...figures.span(window) }));

const FAMILIES = ["queues", "services", "lines"];
const BUDGETS = `budgets=[${FAMILIES.map((of) => `{id: ${of}, figure: utilisation, of: ${of}, max: 30%}`)},
  {id: period, figure: utilisation, of: queues, when: {from: 5s, to: 55s}, max: 100%}]`;

describe.for([
  ["a", undefined],
  ["b", "cutLine"],
  ["c", "cutLine"],
  ["d", "loseServers"],
] as const)("system %s with the fault %s", async ([seed, fault]) => {
  const result = await runLopsided(seed, fault, BUDGETS);
  const hotQueue = `${HOT_SET}/payout`;
  const [hot = []] = recorded(result, "queues", new RegExp(hotQueue));

  test("a budget judges the busiest set, region or direction, and a miss names it", () => {
    const { goals = [] } = result;
    for (const [i, family] of FAMILIES.entries())
      expect(goals[i]?.value).toBeCloseTo(Number(peak(result, family)), 4);
    expect(goals[0]?.miss?.periods[0]?.full?.[0]?.parts).toEqual([hotQueue]);
    expect(goals[3]?.value).toBeGreaterThan(Number(max(hot.slice(1, 5))) - 1e-4);
  });

  test("a queue has the headroom of its busiest set, which the summary names", () => {
    const queue = headroomByPart(result).find((room) => room.load.name === "payout");
    expect(queue?.load.part).toBe(hotQueue);
    expect(queue?.full.value).toBeCloseTo(Number(mean(hot.slice(0, 6))), 2);
    const row = (parts(viewOf(result))?.text ?? "").split("<tr").findLast((text) => text.includes("payout"));
    expect(row).toContain(HOT_SET);
    expect(row).toMatch(new RegExp(`\\b${Math.round(100 * Number(max(hot)))}\\s%`));
  });

  test("the need of a database without a limit says that it is of one set", () => {
    const need = result.needs?.find(({ key }) => key === "sets.storage.commits");
    expect(need && plainText(usageText(result, need).used)).toMatch(/\bset\b/);
  });

  test("the heat map draws a queue's busiest set, and no database without a limit", () => {
    const rows = load(viewOf(result), wholeRun(result)).groups.flatMap((group) => group.rows);
    expect(rows.find(({ name }) => name === "payout")?.peak?.value).toBe(max(hot));
    expect(rows.map(({ family }) => family)).not.toContain("Databases");
  });

  test.for([1, 3])("the map shows the busiest row of each region, as a mean of %i windows", (each) => {
    const figures = new MapFigures(result, { countMax: Math.ceil(new MapFigures(result).count / each) });
    const second = (values: number[]) => mean(values.slice(each, 2 * each));
    for (const [family, name, region, id] of [
      ["queues", "payout", "small", /set-0[01]/],
      ["queues", "payout", "big", /set-02/],
      ["services", "app", "small", /app:small/],
      ["services", "app", "big", /app:big/],
      ["lines", "backup", undefined, /backup/],
    ] as const)
      expect(figures.node(nodeOf(result, `${family}/${name}`, region), 1).busy).toBe(
        max(recorded(result, family, id), second),
      );

    const arrow = itemsOf(result)
      .filter((item) => "link" in item)
      .find(({ from, to }) => from.region === "big" && to.part.name === "risk");
    const [rates = []] = recorded(result, "calls", /app > risk:big/, /callsRps/);
    const [shares = []] = recorded(result, "calls", /app > risk:big/, /failShare/);
    const failures = rates.map((rate, window) => rate * Number(shares[window]));
    expect(arrow && figures.arrow(arrow, 1)).toMatchObject({
      rate: second(rates),
      failed: expect.closeTo(Number(second(failures)) / Number(second(rates)), 6),
    });
  });
});

test.for(["{up: 10kB, down: 500B}", "{up: 500B, down: 10kB}"])(
  "the chart of a route draws all bytes of the busier direction, with calls of %s",
  async (bytes) => {
    const result = await runLopsided(
      "a",
      undefined,
      `services.app.calls.risk.bytes=${bytes}`,
      "faults=[{kind: cutLine, line: main, at: 51s}]",
    );
    const backup = stripsOf(result).strips.find(({ kind }) => kind === "routes")?.lanes[1];
    const drawn = sum(backup?.columns ?? [], (column) => totalOf(column) * lengthMs(column));
    const carried = max(recorded(result, "lines", /backup/, /^bytesPerS/), (rates) => sum(rates));
    expect(drawn / result.series.partWindowMs).toBeCloseTo(Number(carried));
  },
);

test.for([
  ["1Mbps", ["backup:big>small"]],
  ["5Mbps", []],
] as const)(
  "a line that overflows is saturated, although it has idle moments: %s",
  async ([bandwidth, full]) => {
    const result = await runLopsided(
      "a",
      undefined,
      "services.app.calls.risk.bytes={up: 10kB, down: 500B}",
      // 16 calls a second of 10 kB are 1.28 Mbps.
      "regions.small.users=20%",
      "regions.big.users=80%",
      "traffic.give.background=[{rate: 20/s}]",
      `lines.backup.bandwidth=${bandwidth}`,
      "faults=[{kind: cutLine, line: main, at: 5s}]",
      "budgets=[{id: up, figure: availability, min: 99.9%}]",
    );
    const [period] = result.goals?.[0]?.miss?.periods ?? [];
    expect(period && (period.full ?? []).flatMap((one) => one.parts)).toEqual(full);
    expect(
      headroomByPart(result)
        .filter(hasNoHeadroom)
        .map((room) => room.load.part),
    ).toEqual(full);
  },
);

test.for([
  ["250ms", ["payout"]],
  ["50ms", []],
] as const)("a queue is stuck if it is stuck in one set: %s a message", async ([time, stuck]) => {
  expect(
    stuckQueues(await runLopsided("a", undefined, "run.to=80s", `queues.payout.serviceTime=${time}`)),
  ).toEqual(stuck);
});

test("a full queue has its refusals in the row of its set", async () => {
  const queue = "queues.payout={consumers: 2, serviceTime: 250ms, depthMax: 30, whenFull: refuse}";
  const refusing = headroomByPart(await runLopsided("a", undefined, queue)).filter(
    (room) => room.load.name === "payout" && room.lost > 0,
  );
  expect(refusing.map((room) => room.load.part)).toEqual([`${HOT_SET}/payout`]);
});

test("the map marks a service as degraded only in the region whose sets degrade", async () => {
  const result = await runLopsided(
    "a",
    undefined,
    "services.app.does.claim=[logic: 20ms, {part: tips, does: [logic: 60ms]}, publish: payout]",
    'ladder={window: 5s, rungs: [{name: tips, gives: app/tips, "on": 85%, "off": 10%}]}',
  );
  const moments = momentsOf(new MapFigures(result));
  const isDegraded = (region: string) =>
    moments.some((moment) =>
      appearanceOf(nodeOf(result, "services/app", region), moment).notes.some(
        ({ tone }) => tone === "degraded",
      ),
    );
  expect(["small", "big"].filter(isDegraded)).toEqual(["big"]);
});

test("the map of many sets keeps the set whose service has a fault", async () => {
  const result = await runLopsided(
    "a",
    undefined,
    "run.to=20s",
    "sets.count=28",
    "services.app.servers={small: 14, big: 14}",
    "faults=[{kind: grayService, service: app, cell: set-25, slower: 2, at: 5s}]",
  );
  const { system, others } = excerptOf(systemOfResult(result), momentsOf(new MapFigures(result)));
  expect(others).not.toEqual([]);
  expect(system.parts.has("sets/set-25")).toBe(true);
});
