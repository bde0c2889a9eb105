import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { max } from "d3-array";
import { afterAll, beforeAll, expect, test } from "vitest";
import { componentLoads } from "../../src/analysis/capacity/component-loads.ts";
import { main } from "../../src/cli/main.ts";
import { utilisationsOf } from "../../src/findings/capacity/load-columns.ts";
import { renderCapacity } from "../../src/report/capacity/capacity-report.ts";
import { type CapacityResult, capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { headroomByPart } from "../../src/result/parts/headroom.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** The east has four fifths of the users, but only half of the servers. Both regions turn the extras off. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s}
client: {retries: 0}
regions: [{id: east, campuses: [e], users: 80%}, {id: west, campuses: [w], users: 20%}]
traffic: {page: {background: [{rate: 15/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: {east: 2, west: 2}, threads: 50, cores: 1, does: [logic: 100ms, publish: mails, {part: extras, does: [logic: 20ms]}]}
ladder: {window: 2s, rungs: [{name: extras, gives: web/extras, "on": 1%, "off": 0%}]}
queues: {mails: {consumers: 4, serviceTime: 50ms}}
budgets:
  - {id: fast, figure: latency, step: page, quantile: 50%, max: 500ms}
  - {id: mailed, figure: queueAge, queue: mails, max: 20s}
failures: {survive: [consumer/mails/down]}
plan: 2
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-bars-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let found: CapacityResult;
beforeAll(async () => {
  const file = join(folder, "shop.yaml");
  writeFileSync(file, SHOP);
  await main(
    ["capacity", file, "--quiet", "--runs", "16", "--workers", "1", "--out", folder],
    fakeTerminal(),
  );
  found = capacityResultSchema.parse(JSON.parse(readFileSync(join(folder, "capacity.json"), "utf8")));
});

const rowsIn = (page: string): string[] =>
  (page.split('<section id="components">')[1]?.split("</section>")[0] ?? "").split("<tr>").slice(2);

test("The bars of a service are its utilisation in the busiest region: today, at the plan, and after the purchase.", async () => {
  const { sets = [] } = found.order?.choices[found.order.recommended ?? 0] ?? {};
  const inEast: number[] = [];
  for (const overrides of [[], ["traffic.load=2"], ["traffic.load=2", ...sets]]) {
    const rooms = headroomByPart(await run(scenarioOf(SHOP, overrides)));
    inEast.push(max(rooms, ({ load, full }) => (load.part === "web:east" ? full.value : 0)) ?? 0);
  }
  const [web = "", mails = ""] = rowsIn(renderCapacity(found));
  // A red bar has the class of a cost.
  const widths = [...web.matchAll(/class="bar (?:did|cost)" x="[^"]+" y="2" width="([\d.]+)%"/g)];
  expect(widths.map(([, width]) => Number(width) / 100)).toEqual(
    inEast.map((share) => expect.closeTo(share, 2)),
  );
  // 12 requests a second of 100 ms on two cores.
  expect(inEast[0]).toBeCloseTo(0.6, 1);
  expect(inEast[1]).toBeGreaterThan(0.98);
  expect([web, mails].map((row) => [...row.matchAll(/class="mark (\w+)"/g)].map(([, mark]) => mark))).toEqual(
    [["bottleneck", "bought"], []],
  );
  expect(found.order?.choices[0]?.components?.slice(0, 2)).toMatchObject([
    { name: "service web", turnedOff: ["extras"] },
    { name: "queue mails", lag: { allowedMs: 20_000 } },
  ]);
});

const TWO_SERVICES = `version: 1
name: shop
defaults: neutral
run: {to: 10s, drain: 5s}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, cores: 1, threads: 20, does: [logic: 20ms, {part: clips, does: [call: media]}]}
  media: {servers: 1, cores: 1, threads: 20, does: [logic: 20ms]}
ladder: {window: 2s, rungs: [{name: clips, gives: web/clips, "on": 1%, "off": 0%}]}
`;

test.each(["web", "media"])(
  "A feature that is turned off is noted at the component that its rule watches: %s.",
  async (name) => {
    const scenario = scenarioOf(TWO_SERVICES, [`ladder.rungs.clips.watches=${name}`]);
    const noted = componentLoads(scenario, await run(scenario)).filter(({ turnedOff }) => turnedOff);
    expect(noted).toMatchObject([{ name: `service ${name}`, turnedOff: ["clips"] }]);
  },
);

const WORK_RANGE = `version: 1
name: shop
defaults: neutral
run: {to: 10s, drain: 5s}
traffic: {a: {background: [{rate: 20/s}]}, b: {background: [{rate: 2/s}]}}
requests: {a: {does: [call: web/a]}, b: {does: [call: web/b]}}
services:
  web: {servers: 2, cores: 1, threads: 20, does: {a: [logic: 30ms], b: [logic: 30ms]}, workRange: [{a: 5ms, b: 55ms}, {a: 55ms, b: 5ms}]}
budgets: [{id: fast, figure: latency, step: a, quantile: 50%, max: 1s}]
plan: 1.25
`;

test("Today's bars are left out if they have the longest times of a workRange, and those of the plan do not.", async () => {
  const [file, out] = [join(folder, "range.yaml"), join(folder, "range")];
  writeFileSync(file, WORK_RANGE);
  await main(["capacity", file, "--quiet", "--runs", "10", "--workers", "1", "--out", out], fakeTerminal());
  const withRange = capacityResultSchema.parse(JSON.parse(readFileSync(join(out, "capacity.json"), "utf8")));
  const hasToday = (result: CapacityResult) =>
    utilisationsOf(result)?.columns.some(({ components }) => components === result.system?.components?.today);
  expect(withRange.system?.components?.today).toBeDefined();
  expect([withRange, found].map(hasToday)).toEqual([false, true]);
});
