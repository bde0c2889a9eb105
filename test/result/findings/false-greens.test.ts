import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { run } from "../../../src/run/run.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const HEAD = "version: 1\nname: shop\ndefaults: neutral\nrun: {to: 60s, drain: 5s, scale: 1/1}";
const steady = (rate: string) => `{background: [{from: 0s, to: 60s, rate: ${rate}}]}`;

test.each(["read: 1", "write: 1"])(
  "A database that hangs on `%s` blocks threads, so that requests fail that do not need it.",
  async (work) => {
    const system = (hangs: boolean) => `${HEAD}
client: {retries: 0}
traffic: {view: ${steady("50/s")}, logo: ${steady("20/s")}}
requests: {view: {does: [call: app/view]}, logo: {does: [call: app/logo]}}
services: {app: {servers: 1, threads: 8, queue: 10, does: {view: [${work}], logo: [logic: 2ms]}}}
faults: [{kind: setDatabaseDown, set: set-00, hangs: ${hangs}, at: 10s, for: 20s}]
budgets: [{id: logos, figure: availability, steps: [logo], min: 99%}]`;
    expect((await run(scenarioOf(system(false), []))).goals).toMatchObject([{ isKept: true, value: 1 }]);
    expect((await run(scenarioOf(system(true), []))).goals).toMatchObject([{ isKept: false }]);
  },
);

test("A row that is asked for more turns than it has gets no verdict, however short the run.", async () => {
  const system = (rate: string) => `
traffic: {buy: ${steady(rate)}}
requests: {buy: {does: [take: seats]}}
items: {seats: {stock: 1000, turn: 100ms}}
budgets: [{id: up, figure: availability, min: 90%}]`;
  expect(await sentencesOf(system("10.2/s"), "to: 10s, drain: 10s")).toContain(
    "No verdict: seats receives 10.2/s and can serve 10/s, so its queue grows without limit.",
  );
  expect((await resultOf(system("7/s"), "to: 10s, drain: 10s")).goals).toMatchObject([{ isKept: true }]);
});

test("If consumers call a partner too often, it is their queue that grows.", async () => {
  const sentences = await sentencesOf(`
traffic: {mail: ${steady("15/s")}}
requests: {mail: {does: [publish: outbox]}}
partners: {post: {serviceTime: 100ms, limit: 14/s}}
queues: {outbox: {consumers: {all: 10}, calls: post}}
budgets: [{id: soon, figure: queueAge, queue: outbox, max: 60s}]`);
  expect(sentences).toContainEqual(
    matching(/^No verdict: post receives 15\/s .* so the queue outbox grows without limit/),
  );
});

test("A check that passes says so if all answers were degraded.", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-caveat-"));
  const checked = async (failures: string) => {
    const [file, terminal] = [join(folder, "shop.yaml"), fakeTerminal()];
    writeFileSync(
      file,
      `${HEAD}
traffic: {page: ${steady("20/s")}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, does: [call: ads], calls: {ads: {whenFailed: goOn}}}}
partners: {ads: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: ads, failures: ${failures}, at: 0s}]
budgets: [{id: up, figure: availability, min: 90%}]`,
    );
    expect(await main(["check", file, "--workers", "1"], terminal)).toBe(0);
    return terminal.printed.stdout;
  };
  try {
    expect(await checked("100%")).toMatch(
      /But all 20 runs have this warning: all answers to page\s+requests were degraded\./,
    );
    expect(await checked("10%")).not.toMatch(/degraded/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test("An update of all servers at once meets its goals only if servers start at once, and the run says so.", async () => {
  const system = (start: string) => `
traffic: {page: ${steady("20/s")}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 10, does: [wait: 5ms]${start}}}
faults: [{kind: restartServers, service: web, maxSurge: 0, maxUnavailable: 2, at: 20s}]
budgets: [{id: up, figure: availability, min: 90%}]`;
  const assumed = matching(
    /^The simulation assumes that new servers of web are ready at once\. .*services\.web\.start\.takes/,
  );
  expect(await sentencesOf(system(""))).toContainEqual(assumed);
  expect(await sentencesOf(system(", start: {takes: 0s}"))).not.toContainEqual(assumed);
});

test("Met goals say if a rolling update had not finished.", async () => {
  const system = (takes: string) => `
traffic: {page: ${steady("20/s")}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 10, start: {takes: ${takes}}, does: [wait: 5ms]}}
faults: [{kind: restartServers, service: web, maxSurge: 1, maxUnavailable: 0, at: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]`;
  const warned = matching(
    /^The goal was met in this run, .* But the update of web had not finished when the run ended/,
  );
  expect(await sentencesOf(system("30s"))).toContainEqual(warned);
  expect(await sentencesOf(system("5s"))).not.toContainEqual(warned);
});

test("A standby that lives on its burst when the run ends leaves no verdict.", async () => {
  const system = (lasts: string) => `
traffic: {login: ${steady("8/s")}}
requests: {login: {does: [call: auth]}}
services: {auth: {threads: 30, does: [call: texts], calls: {texts: {whenFailed: {call: spare}}}}}
partners: {texts: {serviceTime: 100ms}, spare: {serviceTime: 100ms, limit: 1/s, burst: 1000, whenFull: refuse}}
faults: [{kind: grayPartner, partner: texts, failures: 100%, at: 5s${lasts}}]
budgets: [{id: up, figure: availability, min: 90%}]`;
  expect(await sentencesOf(system(""))).toContainEqual(
    matching(/spare receives more than its limit of 1\/s, so its quota of (1 k|1,000) calls will run out/),
  );
  expect((await resultOf(system(", for: 20s"))).goals).toMatchObject([{ isKept: true }]);
});

test("A service that only consumers overload leaves goals on requests alone.", async () => {
  const { goals } = await resultOf(`
traffic: {upload: ${steady("10/s")}}
requests: {upload: {does: [publish: jobs]}}
services: {encoder: {servers: 4, threads: 8, cores: 4, does: [logic: 1650ms]}}
queues: {jobs: {consumers: {all: 32}, calls: encoder}}
budgets: [{id: up, figure: availability, min: 90%}, {id: soon, figure: queueAge, queue: jobs, max: 2min}]`);
  expect(goals).toMatchObject([
    { isKept: true },
    {
      isKept: null,
      unsettled: "encoder receives 10/s and can serve 9.7/s, so the queue jobs grows without limit",
    },
  ]);
});

test("Met goals say if a rush, or the first step of a scaling rule, lies after the end of the run.", async () => {
  const verdictOn = async (rounds: string, scaling: string) =>
    (
      await sentencesOf(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}], rounds: [${rounds}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 10, cores: 1, start: {takes: 5s}, does: [logic: 5ms]${scaling}}}
budgets: [{id: up, figure: availability, min: 90%}]`)
    )[0];
  const rush = (at: string) =>
    `{name: sale, at: ${at}, frames: [{after: 0s, rate: 9/s}, {after: 5s, rate: 0/s}]}`;
  const rule = (min: number) => `, scaling: {by: cores, target: 70%, min: ${min}, max: 6}`;
  expect(await verdictOn(rush("90s"), "")).toMatch(
    / But the rush “sale” begins only after the end of the run/,
  );
  expect(await verdictOn("", rule(2))).toMatch(
    / But the scaling rule of web will stop servers after the end/,
  );
  expect(await verdictOn(rush("30s"), rule(4))).toMatch(/^The goal was met, .* in the busiest 10 s\.$/);
});

test("A queue that catches up only after the traffic has ended leaves no verdict on the time that it takes.", async () => {
  const goalsWith = async (consumers: number) =>
    (
      await resultOf(
        `
traffic: {order: ${steady("20/s")}}
requests: {order: {does: [publish: bills]}}
queues: {bills: {consumers: {all: ${consumers}}, serviceTime: 90ms, allowedLag: 2s}}
faults: [{kind: stopConsumers, name: deploy, queue: bills, at: 5s, for: 15s}]
budgets: [{id: soon, figure: allRight, of: bills, fault: deploy, max: 90s}]`,
        "to: 60s, drain: 60s",
      )
    ).goals;
  expect(await goalsWith(2)).toMatchObject([
    { isKept: null, unsettled: matching(/^bills caught up only after the traffic/) },
  ]);
  expect(await goalsWith(8)).toMatchObject([{ isKept: true }]);
});

test("Met goals say if nobody called a service while it was lost.", async () => {
  const [first] = await sentencesOf(`
traffic: {find: {background: [{from: 0s, to: 10s, rate: 20/s}]}, page: ${steady("20/s")}}
requests: {find: {does: [call: search]}, page: {does: [read: 1]}}
services: {search: {threads: 10, does: [wait: 5ms]}}
faults: [{kind: loseServers, service: search, at: 30s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(/ But no request needed search during its fault\.$/);
});

test("Met goals say if the consumers of a queue have not caught up when the traffic ends.", async () => {
  const all = await sentencesOf(
    `
traffic: {upload: {background: [{from: 0s, to: 20s, rate: 5/s}, {from: 20s, to: 120s, rate: 11/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 1}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 99%}]
`,
    "to: 120s, drain: 60s",
  );
  expect(all).toContain("At the end, the consumers of jobs were saturated, so a longer run may miss goals.");
});
