import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { resizeOverrides } from "../../../src/analysis/changes/lacking.ts";
import { settingChanges } from "../../../src/analysis/changes/settings/changes.ts";
import { systemOfScenario } from "../../../src/report/map/system.ts";
import { oldData } from "../../../src/report/rows/old-data.ts";
import { viewOf } from "../../../src/report/view.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { sizeParametersOf } from "../../../src/scenario/reasoning/parameters/levers.ts";
import { writtenScenario } from "../../../src/scenario/write/written.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { LOSE_PRIMARY, SHOP, shop } from "./small-shop.ts";

test.each([
  ["databases.db.primary", '"primary":"us-a"', '"primary":"us-x"'],
  ["databases.db.replicas.0.in", '"in":"us-b"', '"in":"eu"'],
  ["databases.db.failover", '"replicas":[{"in":"us-b"}]', '"failover":"5s"'],
  ["databases.db.writes.put.0", '{"wait":"3ms"}', "{}"],
  ["databases.db.reads.get.0.wait", '"1ms"', '"soon"'],
  ["services.web.does.0.from", '"db/put"', '"db/put","from":"replica"'],
  [
    "services.web.does.0.hit",
    /"db\/put"(.*)"pool"/,
    '"db/put","hit":"9%"$1"cache":{"hit":"9%","entries":9},"pool"',
  ],
  ["services.db", '"services":{', '"services":{"db":{"cores":2},'],
  [
    "faults.0.in",
    '"client"',
    '"faults":[{"kind":"loseServers","service":"db","in":"us-c","at":"1s"}],"client"',
  ],
])("a wrong %s is one error, with its line", (path, right, wrong) => {
  const text = stringify(parse(JSON.stringify(SHOP).replace(right, wrong)));
  const loaded = loadScenario({ text, name: "shop.yaml" });
  const problems = loaded.ok ? [] : loaded.problems;
  expect(problems.map((problem) => problem.path.replace(/\[(\d+)\]/g, ".$1"))).toEqual([path]);
  expect(problems[0]?.line).toBeGreaterThan(1);
});

test("notes, sizes, prices, maps and written files know a database by its own keys", () => {
  const scenario = shop(
    [],
    "db.cores=1",
    "db.threads=1",
    "db.writes.put=[logic: 90ms]",
    "db.ackTimeout=10s",
    "costs={serviceServer: 1 USD/month, databaseInstance: 10 USD/month}",
  );
  const keys = notesOn(scenario).flatMap((note) => note.match(/\b(services|databases)\.db\.\w+/g) ?? []);
  expect(keys).toEqual(expect.arrayContaining(["databases.db.ackTimeout", "databases.db.cores"]));
  expect(keys.filter((key) => key.startsWith("services"))).toEqual([]);
  const sizes = sizeParametersOf(scenario).filter(({ name }) => name === "db");
  expect(sizes.flatMap((size) => resizeOverrides(scenario, size, 4))).toEqual([
    "databases.db.threads=4",
    "databases.db.cores=4",
  ]);
  expect(billOf(scenario)?.total).toBe(21);
  expect([...systemOfScenario(scenario).parts.keys()]).toEqual([
    "requests/save",
    "services/web",
    "databases/db",
  ]);
  expect(scenarioOf(stringify(writtenScenario(scenario)))).toEqual(scenario);
});

test.each([
  ["databases.db.replicas", "isDown", [{ ...LOSE_PRIMARY, at: "2s" }], ["databases.db.replicas=[]"]],
  ["databases.db.failover", "isDown", [LOSE_PRIMARY], ["databases.db.failover=1min"]],
  [
    "databases.db.replicas.0.sync",
    "lostWrites",
    [{ kind: "cutLine", line: "sea", at: "5s" }, LOSE_PRIMARY],
    ["db.replicas.0.in=eu-a"],
  ],
  [
    "services.web.does.2.from",
    "staleReads",
    [],
    ["db.replicas.0.lag=1s", "services.web.does.2.from=replica"],
  ],
] as const)("a change of %s is a candidate against %s, and helps", async (key, harm, faults, set) => {
  const scenario = shop(faults, ...set);
  const before = await run(scenario);
  const isOfKey = (one = "") => one.startsWith(`${key}=`);
  const { overrides = [] } =
    settingChanges(scenario, before).find((change) => isOfKey(change.overrides[0])) ?? {};
  const after = await run(shop(faults, ...set.filter((one) => !isOfKey(one)), ...overrides));
  expect([before, after].map(({ databases }) => Boolean(databases?.db?.[harm]))).toEqual([true, false]);
});

test("the report has charts of the lag and the stale reads of a database", async () => {
  const result = await run(shop([]));
  const rows = oldData(viewOf(result), result.clock)?.groups.flatMap((group) => group.rows);
  expect(rows?.map(({ name }) => name)).toEqual(["all reads", "db"]);
});
