import { expect, test } from "vitest";
import { CaseSimulator, PLANNED } from "../../../../src/analysis/capacity/order/cases.ts";
import { withOrder } from "../../../../src/analysis/capacity/order/with-order.ts";
import { assumesRemoteData } from "../../../../src/analysis/changes/condition.ts";
import { visibleShareText } from "../../../../src/findings/capacity/order-table.ts";
import { CASES, caseResultOf, costOf, missesGate } from "../../../../src/result/capacity/order.ts";
import { pathOf } from "../../../../src/result/override-path.ts";
import { searchWithLimit, shownPlan } from "../../../findings/capacity/shown-plan.ts";
import { choiceFor, orderOf, shopTrials } from "./order-of.ts";

const TWO_REGIONS = "regions=[{id: east, campuses: [e], users: 50%}, {id: west, campuses: [w], users: 50%}]";

test("Each purchase is the smallest for its case, and a queue that only a longer run would fill is not green.", async () => {
  const order = await orderOf(
    "client.timeout={wifi: 1min, cellular: 1min}",
    "run.drain=1min",
    "services.web.queue=10k",
  );
  const table = order.choices.map((choice) => [
    choice.purposes,
    costOf(choice),
    ...CASES.map((kind) => caseResultOf(choice, kind)?.verdict),
  ]);
  expect(table).toEqual([
    [["nothing"], 0, "overloaded", "overloaded", "missed"],
    [["minimum"], 100, "met", "overloaded", "overloaded"],
    [["reserve", "survives"], 150, "met", "met", "met"],
  ]);
  expect(order).toMatchObject({
    recommended: 2,
    assumption: { key: "services.web.does.0.logic", meanMs: 100 },
  });
  expect(caseResultOf(order.choices[2], "moreWork")?.seeds).toBeGreaterThanOrEqual(5);
  expect(order.choices[2]?.busiest).toContain("web");
  expect(caseResultOf(order.choices[2], "planned")?.values).toEqual({ up: 1 });
});

test("A system that is large enough has a single choice, until the file asks for a larger reserve.", async () => {
  const order = await orderOf("services.web.servers=7");
  const { choices, recommended } = order;
  expect(choices).toMatchObject([{ purposes: ["nothing", "minimum", "reserve", "survives"], items: [] }]);
  expect(recommended).toBe(0);
  expect(choiceFor(await orderOf("services.web.servers=7", "reserve=100%"), "reserve")?.sets).toEqual([
    "services.web.servers=8",
  ]);
});

test("The spare of a single server is recommended only if the file demands it.", async () => {
  const idle = ["services.web.servers=1", "services.web.cores=16"];
  const free = await orderOf(...idle);
  const required = await orderOf(...idle, "failures={survive: [server/web/down]}");
  for (const order of [free, required])
    expect(order.choices[1]).toMatchObject({ purposes: ["survives"], sets: ["services.web.servers=2"] });
  expect([free.recommended, required.recommended]).toEqual([0, 1]);
  for (const order of [free, required]) expect(shownPlan(order).options?.isGateOpen).toBe(false);
});

test("If no purchase survives a required failure, no choice looks recommended, and the answer names the failure.", async () => {
  const order = await orderOf("services.web.servers=7", "failures={survive: [service/web/down]}");
  expect(missesGate(order)).toBe(true);
  expect(shownPlan(order)).toMatchObject({
    tone: "bad",
    but: expect.stringContaining("service/web/down"),
    options: { isGateOpen: true },
  });
});

test("A cell shows the losses of the time that was judged, and apart from them those until then.", async () => {
  const order = await orderOf(
    "services.web.servers=7",
    "services.web.health={every: 5s}",
    "budgets.up.min=99%",
  );
  const [today] = order.choices;
  const { verdict, lost, failure } = caseResultOf(today, "failure") ?? {};
  expect({ verdict, judged: failure?.lost?.judged }).toEqual({ verdict: "met", judged: 0 });
  expect(lost).toBeGreaterThan(0);
  // The first 30 s have all losses of a run of 160 s.
  expect((failure?.lost?.atFirst ?? 0) / (lost ?? 1)).toBeCloseTo(160 / 30, 0);
  expect(shownPlan(order).risks?.texts[0]).toContain("30 s");
  expect(shownPlan(order).risks?.texts[0]).toContain(visibleShareText(failure?.lost?.atFirst ?? 0));
});

test("Only the region that lacks servers gets more, and no purchase saves users who cannot leave a lost campus.", async () => {
  const order = await orderOf(
    TWO_REGIONS,
    "services.web.servers={east: 1, west: 8}",
    "services.web.does.0.logic=70ms",
  );
  expect(choiceFor(order, "minimum")?.items).toMatchObject([
    { region: "east", from: 1, to: 2, total: 9, cost: 50 },
  ]);
  expect(order.unmet).toMatchObject([
    { purpose: "survives", command: expect.stringContaining(" failures ") },
  ]);
});

const IN_SETS = [
  "sets.count=2",
  "services.web={shards: sets, servers: 4, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 10ms, write: 1]}",
  "traffic.page.background.0.rate=4/s",
];

test("If no purchase survives a lost data centre, a change of design does, but is not recommended.", async () => {
  const campuses = "regions=[{id: eu, campuses: [a, b, c], users: 100%}]";
  const order = await orderOf(campuses, ...IN_SETS);
  expect(order).toMatchObject({ recommended: 0, choices: [{ sets: [] }], unmet: [{ purpose: "survives" }] });
  const { sets = [], cells } = order.redesign ?? {};
  expect(sets.map(pathOf).sort()).toEqual(["services.web.servers", "sets.elsewhere"]);
  expect(cells).toMatchObject(CASES.map((kind) => ({ case: kind, verdict: "met" })));
  const changed = await orderOf(campuses, ...IN_SETS, ...sets);
  // The design rests on the same checks as the recommendation of the changed file.
  const [planned, , failure] = cells ?? [];
  expect([planned?.seeds, failure?.seeds]).toEqual([caseResultOf(changed.choices[0], "planned")?.seeds, 3]);
  expect([changed.unmet, changed.redesign]).toEqual([[], undefined]);
});

test("A change of design that needs the data in another region says so.", async () => {
  const { redesign } = await orderOf(TWO_REGIONS, ...IN_SETS);
  expect(assumesRemoteData(redesign?.conditions)).toBe(true);
});

const THREE_CAMPUSES = [
  "regions=[{id: eu, campuses: [a, b, c], users: 100%}]",
  "traffic.page.background.0.rate=4/s",
];
const withLedger = (servers: string) => [
  ...THREE_CAMPUSES,
  "services.web={servers: {a: 3, b: 2, c: 1}, cores: 1, threads: 20, health: {every: 1s}, does: [logic: 40ms, call: ledger]}",
  `services.ledger={servers: ${servers}, cores: 1, threads: 10, health: {every: 1s}, does: [logic: 10ms]}`,
];

test("A change of design gives an overloaded system a failover of its database, and has the price of its servers.", async () => {
  const { redesign } = await orderOf(
    "regions=[{id: eu, campuses: [a, b], users: 100%}]",
    "traffic.page.background.0.rate=4/s",
    // The server that a lost data centre leaves is overloaded.
    "services.web.does=[logic: 110ms, call: db/put]",
    "services.web.calls={db: {timeout: 1s}}",
    "databases={db: {primary: a, replicas: [{in: b, sync: true}], ackTimeout: 1s, writes: {put: [wait: 2ms]}}}",
  );
  const { sets = [], changes, items, cost, cells = [] } = redesign ?? {};
  expect(sets.map(pathOf).sort()).toEqual(["databases.db.failover", "services.web.servers"]);
  // With ample capacity, the failover alone is the change. The servers are bought afterwards.
  expect([changes?.length, items?.map(({ key }) => key)]).toEqual([1, ["services.web.servers"]]);
  expect([cost, cells.map(({ verdict }) => verdict)]).toEqual([100, ["met", "met", "met"]]);
});

test("A plan says why a failure could not be simulated.", async () => {
  const { failures } = await orderOf(
    ...THREE_CAMPUSES,
    "traffic.page.background=[{rate: 1/s}, {from: 0s, to: 10s, rate: 2/s}]",
  );
  expect([failures.untested.length, failures.whyUntested?.length]).toEqual([3, 1]);
});

test("A failure is met only if the loss of each data centre is, also that of the smallest.", async () => {
  const [single, spread] = [
    await orderOf(...withLedger("{c: 1}")),
    await orderOf(...withLedger("{b: 1, c: 1}")),
  ];
  expect(caseResultOf(single.choices[0], "failure")).toMatchObject({
    verdict: "missed",
    failure: { id: "campus/c/down" },
  });
  expect(spread.failures).toMatchObject({ count: 3, isEachCampus: true });
  expect(spread.choices.map((choice) => caseResultOf(choice, "failure")?.verdict)).toEqual(["met"]);
});

test("The purchase that survives the worst data centre grows until it survives the others, too.", async () => {
  const order = await orderOf(
    ...THREE_CAMPUSES,
    "services.web={servers: {a: 2, b: 1}, cores: 1, threads: 20, health: {every: 1s}, does: [logic: 150ms, call: search]}",
    "services.search={servers: {b: 1, c: 2}, cores: 1, threads: 20, health: {every: 1s}, does: [logic: 110ms]}",
  );
  const survives = choiceFor(order, "survives");
  expect(survives?.sets.map(pathOf).sort()).toEqual(["services.search.servers", "services.web.servers"]);
  const { verdict, command = "" } = caseResultOf(survives, "failure") ?? {};
  expect([verdict, command]).toEqual(["met", expect.stringContaining("campus/*/down")]);
});

test("Access servers that a file gives as one number go to the region with most users.", async () => {
  const order = await orderOf(
    TWO_REGIONS,
    "regions.east.users=80%",
    "regions.west.users=20%",
    "services.web.cores=16",
    "access={servers: 2, workers: 1, blocking: false, serviceTime: 45ms}",
  );
  expect(choiceFor(order, "minimum")?.sets).toEqual(["access.servers={east: 2, west: 1}"]);
});

test("A service, its database and a queue without a goal grow together, and pools shrink to fit the database.", async () => {
  const order = await orderOf(
    "services.web.does=[logic: 90ms, call: db/get, publish: mails]",
    "services.web.calls={db: {pool: 10, whenFull: wait}}",
    "databases={db: {cores: 1, maxConnections: 24, reads: {get: [logic: 35ms]}}}",
    "queues={mails: {consumers: 1, serviceTime: 60ms}}",
  );
  expect(choiceFor(order, "minimum")?.sets).toEqual([
    "services.web.servers=4",
    "databases.db.cores=2",
    "queues.mails.consumers=3",
    "services.web.calls.db.pool=6",
  ]);
});

test("An option whose busiest component is a queue has its lag.", async () => {
  const order = await orderOf(
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 60ms}}",
  );
  expect(order.choices[0]?.lagMs).toBeGreaterThan(Number(choiceFor(order, "minimum")?.lagMs));
});

test("Each cell gets the same number of servers.", async () => {
  const order = await orderOf("sets.count=3", "services.web.shards=sets", "services.web.servers=3");
  expect(choiceFor(order, "minimum")?.sets).toEqual(["services.web.servers=6"]);
});

test("A scaling rule gets a higher maximum, and keeps its minimum.", async () => {
  const order = await orderOf(
    "services.web.scaling={by: cores, target: 50%, min: 2, max: 3, every: 2s}",
    "services.web.does.0.logic=90ms",
  );
  expect(choiceFor(order, "minimum")?.items).toMatchObject([
    { key: "services.web.scaling.max", from: 3, to: 4, cost: 50 },
  ]);
});

test("A scaling rule is paid for by the larger of the increases of its minimum and its maximum.", async () => {
  const order = await orderOf(
    "services.web.scaling={by: cores, target: 50%, min: 2, max: 3}",
    "services.web.start={takes: 1min}",
  );
  expect(choiceFor(order, "minimum")?.items).toMatchObject([
    { key: "services.web.scaling.min", from: 2, to: 4, cost: 50 },
    { key: "services.web.servers", from: 2, to: 4, cost: 0, isImplied: true },
    { key: "services.web.scaling.max", from: 3, to: 4, cost: 50 },
  ]);
});

test("Servers that an action adds before the peak are bought, and those before it stay.", async () => {
  const order = await orderOf(
    "traffic.page.background=[{to: 15s, rate: 2/s}, {from: 15s, rate: 12/s}]",
    "services.web.start={takes: 1s}",
    "actions=[{at: 5s, set: services.web.servers, to: 3}]",
  );
  expect(order.bill?.total).toBe(150);
  expect(choiceFor(order, "minimum")?.items).toMatchObject([
    { key: "actions.0.to", from: 3, to: 4, cost: 50 },
  ]);
});

test("The command of an option that survives requires every failure that it was tested with.", async () => {
  const order = await orderOf(
    "services.web.does=[logic: 100ms, call: search]",
    "services.search={servers: 2, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 1ms]}",
  );
  const { command = "" } = caseResultOf(choiceFor(order, "survives"), "failure") ?? {};
  expect(command.match(/server\/\w+\/down/g)?.sort()).toEqual(["server/search/down", "server/web/down"]);
});

test("A size that the file may not have is no missed budget.", async () => {
  const order = await orderOf(
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {consumers: 9000, serviceTime: 1min}}",
    "traffic.page.background=[{rate: 100/s}]",
    "budgets=[{id: mailed, figure: queueAge, queue: mails, max: 90s}]",
    "run={to: 2min, drain: 1min, scale: 1/1}",
  );
  expect(order.unmet).toMatchObject([
    { cell: { verdict: "undecided", why: expect.stringContaining("consumers") } },
  ]);
});

test("The key input is the time of the component that is busiest after the purchase.", async () => {
  const order = await orderOf(
    "services.web.does=[logic: 100ms, call: store]",
    "services.store={servers: 40, threads: 1, cores: 1, does: [logic: 830ms]}",
  );
  expect(order.assumption?.key).toBe("services.store.does.0.logic");
});

test("If threads wait for a partner, the reserve is for more traffic.", async () => {
  const order = await orderOf(
    "services.web.threads=1",
    "services.web.does=[logic: 1ms, call: bank]",
    "partners={bank: {serviceTime: 95ms}}",
  );
  expect(order.assumption).toBeNull();
  expect(choiceFor(order, "reserve")?.sets).toEqual(["services.web.servers=5"]);
});

test("Faults that no purchase helps against are left out, and the order says so.", async () => {
  const order = await orderOf(
    "services.web.servers=7",
    "faults=[{kind: grayService, service: web, failures: 100%, at: 5s, for: 5s}]",
  );
  expect(order).toMatchObject({ withoutFaults: ["up"], recommended: 0 });
});

test("A failure that has to strike before the file's run begins has its losses counted, too.", async () => {
  const order = await orderOf(
    "services.web.servers=7",
    "run.begin=60s",
    "run.to=90s",
    "traffic.page.background=[{from: 0s, to: 70s, rate: 12/s}, {from: 70s, to: 90s, rate: 2/s}]",
  );
  const { failure } = caseResultOf(order.choices[0], "failure") ?? {};
  expect(failure?.lost).toBeDefined();
});

const LADDER = [
  "services.web.does=[logic: 15ms, {part: extras, does: [logic: 60ms]}]",
  'ladder={window: 2s, rungs: [{name: extras, gives: web/extras, watches: web, "on": 80%, "off": 5%}]}',
];

test("If the recommended choice degrades answers, that is said once, and the smallest purchase that ends it is a choice.", async () => {
  const order = await orderOf(...LADDER);
  const [today] = order.choices;
  const share = visibleShareText(caseResultOf(today, "planned")?.degraded ?? Number.NaN);
  const { details, risks } = shownPlan(order);
  expect([...details, ...(risks?.texts ?? [])].filter((text) => text.includes(share))).toHaveLength(1);
  expect(today?.caveat ?? "").not.toContain("degraded");
  for (const kind of CASES) expect(caseResultOf(today, kind)?.degraded).toBeGreaterThan(0.5);
  expect(caseResultOf(today, "planned")?.verdict).toBe("met");
  expect({ recommended: order.recommended, rungs: today?.rungs }).toEqual({
    recommended: 0,
    rungs: ["extras"],
  });

  const full = choiceFor(order, "fullAnswers");
  expect(caseResultOf(full, "planned")).toMatchObject({ verdict: "met", degraded: 0 });
  const servers = full?.items[0]?.to ?? 0;
  const fewer = await orderOf(...LADDER, `services.web.servers=${servers - 1}`);
  const enough = await orderOf(...LADDER, `services.web.servers=${servers}`);
  expect(choiceFor(fewer, "fullAnswers")?.sets).toEqual(full?.sets);
  expect(choiceFor(enough, "fullAnswers")).toBeUndefined();
});

test("A purchase ends degradation even if the rule acts at a low utilisation.", async () => {
  // The work keeps 2.7 cores busy.
  const full = choiceFor(await orderOf(...LADDER, "ladder.rungs.0.on=20%"), "fullAnswers");
  expect(caseResultOf(full, "planned")).toMatchObject({ verdict: "met", degraded: 0 });
  expect(full?.items[0]?.to).toBeGreaterThan(2.7 / 0.2);
});

test("Full answers survive a required failure of a part that degraded answers do without.", async () => {
  const order = await orderOf(
    ...LADDER,
    "services.web.does=[logic: 15ms, {part: extras, does: [logic: 60ms, call: search]}]",
    "services.search={servers: 1, threads: 50, cores: 1, does: [logic: 1ms]}",
    "failures={survive: [server/search/down]}",
  );
  const full = choiceFor(order, "fullAnswers");
  expect(order.recommended).toBe(0);
  expect(full?.sets).toContain("services.search.servers=2");
  expect(caseResultOf(full, "planned")?.degraded).toBe(0);
  expect(caseResultOf(full, "failure")?.verdict).toBe("met");
});

test("A partner at its limit is named, and no servers are bought against it.", async () => {
  const order = await orderOf(
    "services.web.servers=7",
    "services.web.does=[logic: 50ms, call: hints]",
    "services.web.calls={hints: {whenFailed: goOn, timeout: 300ms}}",
    "partners={hints: {serviceTime: 20ms, limit: 20/s}}",
  );
  expect(order.choices).toHaveLength(1);
  expect(order.unmet).toMatchObject([{ purpose: "fullAnswers", full: expect.stringContaining("hints") }]);
});

test("No purchase is offered against answers that a partner degrades.", async () => {
  const order = await orderOf(
    "services.web.servers=7",
    "services.web.does=[logic: 50ms, call: hints]",
    "services.web.calls={hints: {whenFailed: goOn, timeout: 100ms}}",
    "partners={hints: {serviceTime: 1s}}",
  );
  expect(order).toMatchObject({
    recommended: 0,
    choices: [{ items: [] }],
    unmet: [{ purpose: "fullAnswers" }],
  });
});

test("A goal that runs are too short to prove is not green, and buys no servers.", async () => {
  const { choices } = await orderOf(
    "services.web.servers=7",
    "budgets.up.min=99.9999%",
    "traffic.page.background.0.rate=2/s",
  );
  expect(choices).toHaveLength(1);
  expect(caseResultOf(choices[0], "planned")).toMatchObject({ verdict: "undecided", goals: ["up"] });
});

test("A scale that is far too coarse still gives a purchase, which is not confirmed.", async () => {
  const { choices, recommended } = await orderOf(
    "run.scale=1/1000",
    "traffic.page.background.0.rate=100k/s",
    "services.web={servers: 2000, threads: 100, does: [call: db]}",
    "services.db={threads: 100k, maxConnections: 110, does: [wait: 1ms]}",
  );
  expect(caseResultOf(choices[recommended ?? choices.length - 1], "planned")?.verdict).not.toBe("met");
});

test("Sizes whose calls come near a limit on connections name that as the cause of their scale.", async () => {
  const trials = shopTrials([
    "run.scale=1/100",
    "traffic.page.background=[{rate: 100k/s}]",
    "services.web={servers: 2000, threads: 100, does: [call: db]}",
    "services.db={threads: 100k, maxConnections: 30k, does: [wait: 1ms]}",
  ]);
  const simulator = new CaseSimulator(trials, "hongbao capacity shop.yaml");
  expect(await simulator.outcome(["services.db.maxConnections=110"], PLANNED, "check")).toMatchObject({
    tooCoarse: { k: 100, decidingK: 1, cause: "services.db.maxConnections" },
  });
});

test("Sizes that need a far finer scale get one run, and no verdict.", async () => {
  // The load is just below the threshold of the rule, and chance decides how many requests its short window has.
  const trials = shopTrials([
    "run={to: 20s, drain: 5s, scale: 1/2000}",
    "traffic.page.background=[{rate: 100k/s}]",
    "access.servers=5000",
    "services.web={servers: 1730, cores: 16, threads: 1000, does: [logic: 20ms, {part: extras, does: [logic: 200ms]}]}",
    "requests.page.admit=99.9%",
    'ladder={window: 100ms, every: 100ms, rungs: [{name: extras, gives: web/extras, "on": 80%, "off": 1%}]}',
  ]);
  const outcome = await new CaseSimulator(trials, "hongbao capacity shop.yaml").outcome([], PLANNED, "check");
  expect(outcome).toMatchObject({ caseResult: { verdict: "undecided", seeds: 1 } });
});

test("A limit that needs a finer scale stays unproven, and the plan is kept.", async () => {
  const trials = shopTrials(["run.to=10s", "services.web.servers=8"]);
  const limit = searchWithLimit(2, { proven: null, tooCoarse: { k: 6, decidingK: 1 } });
  const searching = {
    trials,
    limits: [],
    runsMax: 10,
    flags: [],
    command: "hongbao capacity shop.yaml",
    plan: () => 1.1,
  };
  const { order, proven, tooCoarse } = await withOrder(async () => limit, searching);
  expect([order?.recommended, proven, tooCoarse]).toEqual([0, null, undefined]);
});
