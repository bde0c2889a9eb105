import { expect, test } from "vitest";
import { isContained, isSurvived } from "../../../src/analysis/failures/verdict.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { surveyMarkup } from "../../../src/report/ask/survey-markup.ts";
import type { FailureRow } from "../../../src/result/ask/failures.ts";
import { shopTrials, surveyed, TWO_REGIONS } from "./surveyed.ts";

const rowOf = async (id: string, ...overrides: string[]) =>
  (await surveyed([id], shopTrials(overrides))).rows[0] as FailureRow;

test("rows are ranked by the kind of harm", async () => {
  const verdicts = {
    "partner/mailer/hangs": "stays down",
    "partner/mailer/down": "loses data",
    "partner/pay/hangs": "spreads",
    "server/web/down": "short gap",
    "service/web/down": "no spare",
    "queue/mails/down": "degrades",
    "server/web/slow": "no harm",
    "service/idle/down": "not in use",
  };
  const { rows, notJudged, missedAnyway } = await surveyed(Object.keys(verdicts));
  expect(rows.map(({ id, verdict }) => [id, verdict])).toEqual(Object.entries(verdicts));
  expect({ notJudged, missedAnyway }).toEqual({ notJudged: ["back"], missedAnyway: [] });
  expect(rows.slice(0, 5).map(isContained)).toEqual([false, false, false, true, true]);
  expect(rows.slice(0, 5).map(isSurvived)).toEqual([false, false, false, true, false]);
  expect(rows[0]).toMatchObject({
    recovery: { how: "down" },
    omitted: ["partners.mailer.timeout"],
    lostRequests: 0,
  });
  expect(rows[0]?.strip.overdue.at(-1)).toBeGreaterThan(500);
});

test("a spare fails if no health check takes the broken server out", async () => {
  const row = await rowOf("server/web/down", "services.web.health.answeredBy=nobody");
  expect(row).toMatchObject({ verdict: "spare fails", missed: { settled: ["browsing"], after: [] } });
  expect(row.steps[0]?.settled).toBeCloseTo(1 / 3, 1);
});

test("slower health checks get more time, unless the time is given", async () => {
  const [derived, given] = [[], ["failures={survive: [server], within: 30s}"]].map((gate) =>
    surveyed(["server/web/down"], shopTrials(["services.web.health.every=30s", ...gate])),
  );
  expect((await derived)?.rows).toMatchObject([{ verdict: "short gap", withinMs: 100_000, forMs: 130_000 }]);
  expect((await given)?.rows).toMatchObject([{ verdict: "spare fails", withinMs: 30_000 }]);
});

test("a long backlog that drains does not stay down", async () => {
  const row = await rowOf("queue/mails/down", "partners.mailer.serviceTime=650ms");
  expect(row.data.missing).toBeGreaterThan(0);
  expect(row).toMatchObject({ verdict: "degrades", recovery: { how: "back" } });
});

test("a request outside the core can stay down", async () => {
  const blocked = ["partners.pay.timeout=none", "services.web.calls={pay: {pool: 3, whenFull: fail}}"];
  const row = await rowOf("partner/pay/hangs", "requests.buy.core=false", ...blocked);
  expect(row).toMatchObject({ verdict: "stays down", recovery: { how: "down" } });
});

test("closed clients that wait for ever stay down, although they send nothing that could fail", async () => {
  const closed = [
    "traffic.buy={closed: {clients: 2, think: 1s}}",
    "client=null",
    "partners.pay.timeout=none",
  ];
  expect((await rowOf("partner/pay/hangs", ...closed)).verdict).toBe("stays down");
});

test("losses and missed goals of the run without faults are not blamed on a failure", async () => {
  const { rows, missedAnyway } = await surveyed(["server/web/slow"], shopTrials(["services.stock.made=80%"]));
  expect(missedAnyway).toEqual(["browsing"]);
  expect(rows).toMatchObject([{ verdict: "no harm", lostRequests: 0 }]);
});

test("an idle backup line is in use, and a lost region shows its RTO and lost writes", async () => {
  const { rows } = await surveyed(["line/*/down", "region/us"], shopTrials(TWO_REGIONS));
  expect(rows).toMatchObject([
    { id: "region/us/down", verdict: "loses data" },
    { id: "line/main/down", verdict: "no harm" },
    { id: "line/backup/down", verdict: "no harm", equalTo: "line/main/down" },
  ]);
  expect(rows[0]?.lostWrites).toBeGreaterThan(0);
  expect(rows[0]?.rtoMs).toBeCloseTo(70_000, -4);
});

test("a single server of a huge system is tried at a coarse scale with any balancer", async () => {
  const sizes = ["web", "stock"].map((name) => `services.${name}.servers=30000`);
  const huge = [
    "run.scale=1/50",
    "traffic.browse.background.0.rate=100k/s",
    "queues.mails.consumers=400",
    ...sizes,
  ];
  expect(await surveyed(["server/web/down"], shopTrials(huge))).toMatchObject({
    rows: [{ id: "server/web/down" }],
    notRun: [],
  });
  const byLoad = [...huge, "services.web.choose=leastBusy"];
  expect(await surveyed(["server/web/down"], shopTrials(byLoad))).toMatchObject({
    rows: [{ id: "server/web/down" }],
    notRun: [],
  });
});

test("an interrupted survey keeps its rows, and goes on where it stopped", async () => {
  const store = memoryStore();
  const stop = new AbortController();
  let runs = 0;
  const counting: typeof store = {
    ...store,
    keep: async (key, outcome) => {
      await store.keep(key, outcome);
      if (++runs === 2) stop.abort();
    },
  };
  const first = await surveyed(["server/web"], shopTrials([], { store: counting, signal: stop.signal }));
  expect([first.rows.length, first.notRun.length]).toEqual([1, 2]);
  const progress: string[] = [];
  const second = await surveyed(["server/web"], shopTrials([], { store: counting }), {
    onProgress: (done, total) => progress.push(`${done}/${total}`),
  });
  expect([runs, progress, second.notRun]).toEqual([7, ["0/3", "1/3", "2/3", "3/3"], []]);
  const [kept] = first.rows;
  expect(kept?.lasting?.state).toBe("untested");
  expect(second.rows.find(({ id }) => id === kept?.id)).toMatchObject({
    steps: kept?.steps,
    lasting: { state: "met" },
  });
});

test("names stay text on the page", async () => {
  const survey = await surveyed(["server/web/down"]);
  const odd = JSON.parse(JSON.stringify(survey).replaceAll(/web|browse/g, "<i>"));
  expect(surveyMarkup(odd).text).toContain("&lt;i&gt;");
  expect(surveyMarkup(odd).text).not.toContain("<i>");
});

test("a slow replica of a set only lags, so its reads do not fail", async () => {
  const trials = shopTrials([
    "sets={count: 1, storage: {replicas: 3, write: 2}}",
    "requests={browse: {does: [read: 1]}, buy: {does: [write: 1]}}",
  ]);
  const [row] = (await surveyed(["replica/set-00/slow"], trials)).rows;
  expect(row).toMatchObject({ verdict: "no harm", lostRequests: 0 });
});

test("errors that last end no earlier than the repair, however few they are", async () => {
  const trials = shopTrials([
    "traffic={buy: {background: [{rate: 1/s}]}}",
    "sets.count=4",
    "requests={browse: {does: [read: 1]}, buy: {does: [read: 1]}}",
    "budgets=[]",
  ]);
  const [row] = (await surveyed(["set/set-00/down"], trials)).rows;
  expect(row?.steps[0]?.settled).toBeGreaterThan(0);
  expect(row?.lossesEndMs).toBe(row?.forMs);
});
