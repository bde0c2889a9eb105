import { describe, expect, test } from "vitest";
import { systemOfResult } from "../../../src/report/map/system.ts";
import { run } from "../../../src/run/run.ts";
import { trace } from "../../../src/run/trace/trace.ts";
import { tracedSteps } from "../../../src/run/trace/wanted.ts";
import { idcIds } from "../../../src/scenario/names.ts";
import { count, duration, rate, share } from "../../../src/scenario/units/unit.ts";
import { moveBar, stretchBar } from "../../../src/web/editor/page/changes/bars.ts";
import { peakOfRequest } from "../../../src/web/editor/page/changes/bursts.ts";
import { serversByPlace } from "../../../src/web/editor/page/changes/servers.ts";
import { Draft, type ValidDraft } from "../../../src/web/editor/page/draft.ts";
import type { Action } from "../../../src/web/editor/page/fields/controls.ts";
import { typedValue } from "../../../src/web/editor/page/fields/typed-values.ts";
import { additionsTo } from "../../../src/web/editor/page/panel/additions.ts";
import { clockOf } from "../../../src/web/editor/page/run-clock.ts";
import { timelineBars } from "../../../src/web/editor/timeline.ts";
import { fromGallery, GALLERY, panelIn, SHOP, valid } from "./drafts.ts";

type Step = (draft: ValidDraft) => Action | undefined;

const add =
  (label: string): Step =>
  (draft) =>
    additionsTo(draft)
      .find((one) => one.label === label)
      ?.action(draft, undefined);
const click =
  (id: string, label: string): Step =>
  (draft) =>
    panelIn(draft, id)
      .sections.flatMap(({ buttons = [] }) => buttons)
      .find((one) => one.label === label);
const enter =
  (id: string, label: string, text: string): Step =>
  (draft) =>
    panelIn(draft, id)
      .sections.flatMap(({ fields = [] }) => fields)
      .find((one) => one.label === label)
      ?.enter(text);
const rename =
  (id: string, name: string): Step =>
  (draft) =>
    panelIn(draft, id).rename?.(name);
const remove =
  (id: string): Step =>
  (draft) =>
    panelIn(draft, id).remove;

function outcomeOf(draft: ValidDraft, step: Step) {
  const action = step(draft);
  return draft.after(action?.edit ?? expect.fail("there is no such control"), action);
}

const changed = (first: Draft, ...steps: Step[]): ValidDraft =>
  steps.reduce((draft, step) => {
    const outcome = outcomeOf(draft, step);
    return "refusal" in outcome ? expect.fail(outcome.refusal) : valid(outcome.draft);
  }, valid(first));

const shop = new Draft(SHOP);

describe("parts", () => {
  test("a part that was added, broken and removed leaves the file as it was", () => {
    const steps = [
      add("Service"),
      enter("services/shop > services/service", "Cache", "true"),
      click("services/shop > services/service", "down"),
    ];
    expect(changed(shop, ...steps, remove("services/service")).text).toBe(SHOP);
  });

  test("a service takes a price of its own", () => {
    const { scenario } = changed(shop, enter("services/shop", "price", "80 EUR/month"));
    expect(scenario.services?.shop?.price).toMatchObject({ amount: 80 });
  });

  test("a removed request leaves the goals about others", () => {
    expect(changed(shop, remove("requests/buy")).scenario.budgets).toMatchObject([{ steps: ["browse"] }]);
  });

  test("three times as many requests are twice as many more", () => {
    expect(
      changed(shop, click("requests/buy", "3 × as many")).file.value([
        "traffic",
        "buy",
        "background",
        1,
        "rate",
      ]),
    ).toBe("40/s");
  });

  test("the gate follows a new name, and forgets a removed part", () => {
    const gated = new Draft(
      `${changed(shop, add("External service")).text}failures: {survive: [server/shop], contain: [partner/partner]}\n`,
    );
    const renamed = changed(gated, rename("partners/partner", "bank (EU)"));
    expect(renamed.scenario).toMatchObject({
      failures: { contain: ["partner/bank-EU"] },
      words: { "bank-EU": "bank (EU)" },
    });
    expect(changed(renamed, remove("partners/bank-EU")).file.value(["failures"])).toEqual({
      survive: ["server/shop"],
    });
  });

  test("a queue can feed a service", () => {
    expect(
      changed(
        shop,
        add("Service"),
        add("Queue"),
        enter("queues/queue", "New call to", "service"),
      ).system.links.has("queues/queue > services/service"),
    ).toBe(true);
  });
});

describe("places and databases", () => {
  const twoRegions = () => changed(shop, add("Database"), add("Region"), add("Replica"));

  test("a new region gets users, servers, a line and the first replica", () => {
    expect(twoRegions().scenario).toMatchObject({
      regions: [{ users: 0.5 }, { users: 0.5 }],
      lines: [{ between: ["main", "region2"] }],
      access: { elsewhere: 10_000 },
      services: { shop: { servers: { main: 4, region2: 4 } } },
      databases: { database: { replicas: [{ in: "region2-1" }], failover: 30_000 } },
    });
  });

  test("a service that stands for a database is not copied into a new region, and can get a replica", () => {
    const spread = changed(fromGallery("start/web-shop.yaml"), add("Region"));
    expect(spread.file.value(["services", "database", "servers"])).toEqual({ main: 1 });
    const { file } = changed(spread, add("Replica"));
    expect(file.value(["databases", "database"])).toMatchObject({ primary: "main-1", cores: 8 });
    expect(file.value(["services", "shop", "does", "buy"])).toContainEqual({ call: "database/write" });
    expect(file.value(["services", "shop", "does", "browse"])).not.toContainEqual({ call: "database/write" });
  });

  test("users and servers of other places follow or stay when one place changes", () => {
    const { scenario } = changed(
      twoRegions(),
      enter("regions/region2", "Share of all users", "0"),
      enter("campuses/main-3", "shop", "0"),
      rename("regions/region2", "eu"),
    );
    expect(scenario.regions.map(({ users }) => users)).toEqual([1, 0]);
    expect(scenario.services?.shop?.servers).toEqual({ "main-1": 2, "main-2": 1, eu: 4 });
  });

  test("the panel of a zone has the servers that a run puts there", async () => {
    const draft = changed(
      twoRegions(),
      add("Service"),
      enter("services/shop", "shards", "2"),
      add("Service"),
      add("Data centre"),
      enter("system", "Traffic multiplier", "0.01"),
    );
    const { parts } = systemOfResult(await run(draft.scenario));
    for (const name of ["shop", "service", "service2"]) {
      const counts = serversByPlace(draft.scenario, name);
      expect(idcIds(draft.scenario).filter((zone) => counts.get(zone) !== 0)).toEqual(
        parts.get(`services/${name}`)?.campuses,
      );
    }
  });

  const replicaId = (i: number) => `databases/database/replicas/${i}`;
  const serve = (i: number, isOn: boolean) => enter(replicaId(i), "Serves reads", String(isOn));
  const ticked = (draft: ValidDraft) =>
    draft.scenario.databases?.database?.replicas.map(
      (_, i) =>
        panelIn(draft, replicaId(i))
          .sections.flatMap(({ fields = [] }) => fields)
          .find(({ label }) => label === "Serves reads")?.value === "true",
    );

  test.each([
    ["in another region", twoRegions],
    ["beside its primary", () => changed(shop, add("Database"), add("Replica"))],
  ])("a replica %s is ticked as serving reads only while reads go there", async (_, system) => {
    const idle = changed(system(), enter("system", "Traffic multiplier", "0.01"));
    const serving = changed(idle, serve(0, true));
    for (const [draft, isServing] of [
      [idle, false],
      [serving, true],
      [changed(serving, serve(0, false)), false],
    ] as const) {
      const { series } = await run(draft.scenario, { toMs: 20_000 });
      const instance = `database:${draft.scenario.databases?.database?.replicas[0]?.in}`;
      expect(series.parts.services?.[instance]?.callsRps?.some(Boolean)).toBe(isServing);
      expect(ticked(draft)).toEqual([isServing]);
    }
  });

  test("reads that are sent to one replica go to no other", () => {
    const second = changed(shop, add("Database"), add("Replica"), add("Replica"), serve(1, true));
    expect([ticked(second), ticked(changed(second, serve(0, true)))]).toEqual([
      [false, true],
      [true, true],
    ]);
  });

  test("a removed region takes its lines, replicas and faults with it", () => {
    const { scenario } = changed(twoRegions(), click("regions/region2", "down"), remove("regions/region2"));
    expect(scenario).toMatchObject({
      regions: [{ users: 1 }],
      lines: [],
      faults: [],
      databases: { database: { replicas: [] } },
    });
  });
});

describe("the night, which extends another file", () => {
  const night = valid(fromGallery("night.yaml"));

  test("sets, servers and bandwidth have fields", () => {
    const { scenario } = changed(
      night,
      add("Set"),
      enter("sets/set-07", "Logic servers per set", "60"),
      enter("access/sz", "Access servers in all regions", "800"),
      enter("lines/sz-sh-backup", "Bandwidth", "900Mbps"),
      enter("carriers/sh/mobile", "Bandwidth to users", "20"),
    );
    expect(scenario).toMatchObject({
      sets: { count: 13, logic: { servers: 60 } },
      access: { servers: 800 },
      lines: [{ bandwidth: 1e9 }, { bandwidth: 9e8 }],
      carriers: { entries: [{}, {}, { downlink: { bandwidth: 2e10 } }] },
    });
  });

  test.each(["core", "set-masked"])("only the goal %s changes, and only it is removed", (id) => {
    const { budgets } = night.scenario;
    expect(changed(night, enter(`budgets/${id}`, "At least", "50")).scenario.budgets).toEqual(
      budgets.map((goal) => (goal.id === id ? { ...goal, min: 0.5 } : goal)),
    );
    expect(changed(night, remove(`budgets/${id}`)).scenario.budgets).toEqual(
      budgets.filter((goal) => goal.id !== id),
    );
  });

  test("a smaller number is refused if a fault would lose its set", () => {
    expect(outcomeOf(night, enter("sets", "Sets", "6"))).toHaveProperty("refusal");
  });
});

describe("the festival starter", () => {
  const festival = valid(fromGallery("start/festival.yaml"));
  const peakOf = ({ scenario }: ValidDraft, request: string) =>
    peakOfRequest(scenario, request, clockOf(scenario));
  const labelsIn = (draft: ValidDraft, id: string) =>
    panelIn(draft, id).sections.flatMap(({ style, fields = [], buttons = [] }) =>
      style === "folded" ? [] : [...fields, ...buttons].map(({ label }) => label),
    );
  const shifted = (draft: ValidDraft, place: number, byMs: number, shift = moveBar) =>
    changed(draft, ({ scenario }) => ({
      edit: shift(scenario, timelineBars(scenario)[place] ?? expect.fail(), byMs),
    }));

  test("five times as many requests have five times the peak, also without a steady rate", () => {
    const withoutSteady = valid(new Draft(festival.text.replace("background: [{rate: 5/s}]", "")));
    const peaks = [festival, withoutSteady].map((draft) => {
      const more = changed(draft, click("requests/give", "5 × as many"));
      expect(timelineBars(more.scenario)).toHaveLength(4);
      return [peakOf(draft, "give"), peakOf(more, "give"), peakOf(more, "claim")];
    });
    expect(peaks).toEqual([
      [75, 375, 75],
      [70, 350, 70],
    ]);
  });

  test("a request type shows its peak rate, unless that depends on responses", () => {
    const noteIn = (draft: ValidDraft) =>
      panelIn(draft, "requests/claim").sections.find(({ note }) => note)?.note;
    expect(noteIn(changed(festival, enter("system", "Traffic multiplier", "2")))).toMatch(/\b150\b/);
    const following = valid(
      new Draft(festival.text.replace("home: new,", "home: new, then: [{request: claim}],")),
    );
    expect(noteIn(following)).toBeUndefined();
    expect(labelsIn(following, "requests/claim")).not.toContain("5 × as many");
  });

  test("a new set has as many servers as the others, however the file counts them", () => {
    const byRegion = changed(festival, enter("services/gift", "Servers in south", "9"));
    expect([festival, byRegion].map((draft) => changed(draft, add("Set")).scenario)).toMatchObject([
      { sets: { count: 7 }, services: { gift: { servers: 14 } } },
      { sets: { count: 7 }, services: { gift: { servers: { north: 8, south: 9 } } } },
    ]);
  });

  test("the replicas are those of the sets, whose logic servers have a field only if requests use them", () => {
    expect(add("Replica")(festival)?.opens).toBe("sets");
    expect(add("Replica")(valid(shop))?.opens).toBeUndefined();
    const withLogic = valid(
      new Draft(festival.text.replace("[call: gift/give]", "[logic: 1ms, call: gift/give]")),
    );
    expect(
      [festival, withLogic].map((draft) => labelsIn(draft, "sets").includes("Logic servers per set")),
    ).toEqual([false, true]);
  });

  test("new lines, users and queues are no larger than those of the file", () => {
    const { scenario } = changed(
      festival,
      click("lines/backup", "Add a backup line"),
      add("Region"),
      add("Users"),
      add("Queue"),
    );
    expect(scenario.lines.map(({ bandwidth }) => bandwidth / 1e6)).toEqual([100, 10, 10, 100, 100]);
    expect(scenario).toMatchObject({
      traffic: { visit: { background: [{ rate: 5 }] } },
      queues: { queue: { consumers: 2 } },
    });
  });

  test("a degradation rule follows the new name of its service, and a feature keeps its name", () => {
    const watching = new Draft(
      festival.text.replace("gives: gift/history", "gives: gift/history, watches: account"),
    );
    const { scenario } = changed(
      watching,
      rename("services/gift", "present"),
      rename("services/account", "bank"),
      rename("requests/claim", "history"),
      rename("requests/history", "take"),
    );
    expect(scenario.ladder.rungs).toMatchObject([{ gives: "present/history", watches: "bank" }]);
  });

  test("a degradation rule's thresholds are in the panel of its service", () => {
    const { scenario } = changed(
      festival,
      enter("services/gift", "Turn off at utilisation", "70"),
      enter("services/gift", "Turn on below utilisation", "20"),
    );
    expect(scenario.ladder.rungs).toMatchObject([{ on: 0.7, off: 0.2 }]);
    expect(labelsIn(festival, "services/account")).not.toContain("Turn off at utilisation");
    const byWait = new Draft(
      festival.text.replace('"on": 80%, "off": 15%', 'also: [{trigger: queueWait, "on": 1s, "off": 100ms}]'),
    );
    expect(
      changed(byWait, enter("services/gift", "Turn off at waiting time", "2")).scenario.ladder.rungs,
    ).toMatchObject([{ also: [{ on: 2000 }] }]);
  });

  test("the limit of a new recovery budget ends within the run", () => {
    const limitIn = (draft: Draft) =>
      changed(draft, click("budgets", "Recovery")).scenario.budgets.at(-1)?.max;
    expect([festival, new Draft(festival.text.replace("to: 130s", "to: 5min"))].map(limitIn)).toEqual([
      19_000, 120_000,
    ]);
  });

  test.each([
    ["130s", 2000, 78_000],
    ["1h", 60_000, 120_000],
  ])("in a run of %s, a moved fault keeps its length, and a stretched fault its start", (to, byMs, at) => {
    const draft = valid(new Draft(festival.text.replace("to: 130s", `to: ${to}`)));
    expect(shifted(draft, 1, byMs).scenario.faults[1]).toMatchObject({ at, for: 15_000 });
    const [longer, shorter] = [byMs, -byMs].map((ms) => shifted(draft, 1, ms, stretchBar).scenario.faults[1]);
    expect([longer?.at, shorter?.at]).toEqual([75_000, 75_000]);
    expect(longer?.for).toBeGreaterThan(15_000);
    expect(shorter?.for).toBeLessThanOrEqual(15_000);
  });

  test("a spike that is moved to the end of the run keeps its length", () => {
    const moved = shifted(changed(festival, click("requests/give", "2 × as many")), 3, 200_000);
    expect(timelineBars(moved.scenario)[3]).toMatchObject({ fromMs: 104_000, toMs: 130_000 });
  });
});

test.each([
  ["1,000", count, "2", 1000],
  ["1,5", count, "2", "1,5"],
  ["300", rate, "2k/s", "300/s"],
  ["60", rate, "30/min", "60/min"],
  ["60", rate, "none", "60/s"],
  ["300 per minute", rate, "", "300/min"],
  ["20", duration, "10ms", "20ms"],
  ["2seconds", duration, "10ms", "2s"],
  ["90", share, "", "90%"],
])("a field reads %s", (text, unit, like, value) => {
  expect(typedValue(text, unit, like)).toBe(value);
});

test("in every system of the gallery with its own parts, a new service, a new zone and a fault are accepted", () => {
  const drafts = GALLERY.map(fromGallery)
    .filter((draft) => draft.isValid())
    .filter(({ system }) => system.parts.size > 0);
  expect(drafts.length).toBeGreaterThan(30);
  const refused = drafts.flatMap((draft) => {
    const [id = ""] = [...draft.system.parts.keys()].slice(-1);
    const fault = panelIn(draft, id).sections.find(({ style }) => style === "break")?.buttons?.[0];
    const outcome = draft.after((file) => {
      for (const action of [add("Service")(draft), add("Data centre")(draft), fault]) action?.edit?.(file);
    });
    return "refusal" in outcome ? `${draft.scenario.name}: ${outcome.refusal}` : [];
  });
  expect(refused).toEqual([]);
});

test.each([
  ["publish: mails", false],
  ["write: 1, publish: mails", true],
])("the editor and traces name sets only if requests work in them: %s", async (work, hasSets) => {
  const draft = valid(new Draft(`${SHOP.replace("logic: 10ms", work)}queues: {mails: {consumers: 9}}\n`, {}));
  const step = tracedSteps(draft.scenario).get("buy") ?? 0;
  const { stories } = await trace(draft.scenario, { step, fromMs: 0, count: 1, accepts: () => true });
  expect([click("system", "All sets")(draft) !== undefined, stories[0]?.order !== null]).toEqual([
    hasSets,
    hasSets,
  ]);
});
