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

test("A check that passes says so if most answers were degraded.", async () => {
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
    expect(await checked("100%")).toMatch(/But with seed \S+, most answers to page requests were degraded\./);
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
    /^This assumes that new servers of web are ready at once\. .*services\.web\.start\.takes/,
  );
  expect(await sentencesOf(system(""))).toContainEqual(assumed);
  expect(await sentencesOf(system(", start: {takes: 0s}"))).not.toContainEqual(assumed);
});
