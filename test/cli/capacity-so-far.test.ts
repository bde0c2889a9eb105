import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Executor } from "../../src/analysis/execute/executor.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 100ms, {part: extras, does: [logic: 40ms]}]}
ladder: {window: 2s, rungs: [{name: extras, gives: web/extras, "on": 70%, "off": 10%}]}
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 500ms}]
costs: {serviceServer: 77 EUR/month}
plan: 3
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-so-far-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function plan(
  name: string,
  executorOf: (terminal: ReturnType<typeof fakeTerminal>) => Executor,
  yaml = SHOP,
  options: readonly string[] = [],
) {
  const [file, out] = [join(folder, "shop.yaml"), join(folder, name)];
  writeFileSync(file, yaml);
  const terminal = fakeTerminal();
  const backend = { executor: async () => executorOf(terminal) };
  const ended = main(["capacity", file, "--runs", "20", "--out", out, ...options], terminal, backend);
  const path = (name: string) => join(out, name);
  return { ended, terminal, path, text: (name: string) => readFileSync(path(name), "utf8") };
}

/** One run of today's system and five of an ample one measure the demand. */
const AFTER_FIRST_PAGE = 8;

/** Runs that take 10 s each on the terminal's clock. Ctrl-C is pressed as the run with this number begins. */
const slowRuns =
  (interruptAt = Number.POSITIVE_INFINITY) =>
  (terminal: ReturnType<typeof fakeTerminal>): Executor => {
    const executor = inProcess();
    let runs = 0;
    return {
      close: executor.close,
      execute: (tasks, options) => {
        if (!options?.yieldsTo) runs += tasks.length;
        terminal.nowMs = 10_000 * runs;
        if (runs >= interruptAt) terminal.interrupt();
        return executor.execute(tasks, options);
      },
    };
  };

test("After the runs that measure the demand, the early page has it. The finished plan replaces that page.", async () => {
  const stopped = plan("stopped", slowRuns(AFTER_FIRST_PAGE));
  expect(await stopped.ended).toBe(130);
  expect(stopped.terminal.printed.stderr.split(stopped.path("so-far.html"))).toHaveLength(3);
  expect(["report.html", "capacity.json"].filter((name) => existsSync(stopped.path(name)))).toEqual([]);
  const body = stopped.text("so-far.html").split("<body>")[1] ?? "";
  // 30 requests a second need 3 cores without their extras.
  expect(body).toMatch(/Servers of web<td[^>]*>[34]<td[^>]*>2<td[^>]*>\+[12]/);
  expect(body).not.toContain("EUR");

  const later = plan("stopped", slowRuns(30));
  expect(await later.ended).toBe(130);
  expect(later.text("so-far.html")).toContain("EUR/month");

  const finished = plan("stopped", slowRuns());
  await finished.ended;
  expect(["so-far.html", "report.html"].map((name) => existsSync(finished.path(name)))).toEqual([
    false,
    true,
  ]);
});

test("The early page names its search and the plan's peak, and warns of a period without that peak.", async () => {
  const withSpike = SHOP.replace("{rate: 10/s}", "{rate: 4/s}, {from: 15s, to: 18s, rate: 6/s}");
  const pageWith = async (...options: string[]) => {
    const stopped = plan(`period-${options.length}`, slowRuns(AFTER_FIRST_PAGE), withSpike, options);
    await stopped.ended;
    return stopped.text("so-far.html").replaceAll("\u00a0", " ");
  };
  const [part, whole] = [await pageWith("--set", "services.web.threads=30", "--to", "12s"), await pageWith()];
  expect(part).toContain("--set services.web.threads=30 --to 12s");
  expect([part, whole].map((page) => page.includes("<em>30 requests/s"))).toEqual([true, true]);
  expect([part, whole].map((page) => page.includes("of the peak traffic"))).toEqual([true, false]);
});

test("A search that is interrupted before its first page leaves no page of an earlier search.", async () => {
  const earlier = plan("twice", slowRuns(AFTER_FIRST_PAGE));
  await earlier.ended;
  expect(existsSync(earlier.path("so-far.html"))).toBe(true);
  await plan("twice", slowRuns(1), SHOP.replace("plan: 3", "plan: 4")).ended;
  expect(existsSync(earlier.path("so-far.html"))).toBe(false);
});

test("A quick plan has no early page, and its result does not depend on the order in which its stages get workers.", async () => {
  const inTurn = plan("in-turn", inProcess);
  await inTurn.ended;
  expect(inTurn.terminal.printed.stderr).not.toContain("so-far.html");
  // Each list has a worker of its own at once, so today's limit ends before the recommendation.
  const atOnce = plan("at-once", () => ({
    execute: (tasks, { yieldsTo: _, ...options } = {}) => inProcess().execute(tasks, options),
    close: async () => {},
  }));
  await atOnce.ended;
  const { order } = capacityResultSchema.parse(JSON.parse(inTurn.text("capacity.json")));
  expect(order?.choices.flatMap(({ purposes }) => purposes)).toEqual(
    expect.arrayContaining(["survives", "fullAnswers"]),
  );
  expect(atOnce.text("capacity.json")).toBe(inTurn.text("capacity.json"));
});

/** The consumer is saturated through the spike, but has five minutes for its backlog. */
const WITH_QUEUE = `version: 1
name: shop
defaults: neutral
run: {to: 50s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 20s, rate: 12/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, cores: 1, does: [logic: 100ms, publish: mails]}}
queues: {mails: {consumers: 1, serviceTime: 100ms, allowedLag: 5s}}
budgets:
  - {id: fast, figure: latency, step: page, quantile: 50%, max: FAST}
  - {id: mailed, figure: queueAge, queue: mails, max: MAILED}
`;

test.each([
  ["fast", "500ms", "5min", "service web"],
  ["mailed", "10s", "8s", "queue mails"],
])(
  "The bottleneck at the limit belongs to the budget that is missed first: %s.",
  async (first, fast, mailed, part) => {
    const search = plan(first, inProcess, WITH_QUEUE.replace("FAST", fast).replace("MAILED", mailed));
    await search.ended;
    const { system, ...found } = capacityResultSchema.parse(JSON.parse(search.text("capacity.json")));
    expect([found.first, system?.bottlenecks, system?.parts[0]?.name]).toMatchObject([
      first,
      [{ part }],
      part,
    ]);
  },
);

const WITH_OUTAGE = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 200, cores: CORES, does: [logic: 10ms, call: bank]}}
partners: {bank: {serviceTime: 5ms}}
faults: [{kind: grayPartner, partner: bank, failures: 50%, at: 5s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]
plan: 3
`;

test.each([
  [4, false],
  [2, true],
])("The early page marks only a full component as the bottleneck: %i cores.", async (cores, isMarked) => {
  const stopped = plan(
    `cores-${cores}`,
    slowRuns(AFTER_FIRST_PAGE),
    WITH_OUTAGE.replace("CORES", `${cores}`),
  );
  await stopped.ended;
  expect(stopped.text("so-far.html").includes(">bottleneck<")).toBe(isMarked);
});
