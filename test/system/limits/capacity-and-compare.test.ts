import { expect, test } from "vitest";
import { requestsInBusiestSecond } from "../../../src/scenario/reasoning/flow/rates.ts";
import { steady, system } from "../../analysis/ask/small-system.ts";
import { variedSystem } from "../cases/varied-system.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { changesFor, searched } from "./searches-of.ts";

/** `test/study/searches.study.ts` tries more systems. */
const SEEDS = ["c/0", "c/3", "c/10"];

test.each(SEEDS)(
  "No sentence of capacity or compare about the random system %s is refuted.",
  async (seed) => {
    const { capacity, compare } = await searched(variedSystem(seed));
    const answers = [await capacity()];
    for (const change of changesFor(seed, 2)) answers.push(await compare(change));
    for (const { lines, refuted } of answers) {
      expect(lines).not.toEqual([]);
      expect(await refuted()).toEqual([]);
    }
  },
);

/** Two cores that take 20 ms for a request carry under 100 requests a second. */
const SHOP = `
version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 20s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, cores: 1, does: [logic: 20ms]}}
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: fast, figure: latency, step: page, clock: service, quantile: 90%, max: 500ms}
`;

test("A limit that is too high, and a size that is too small, are found.", async () => {
  const { lines, refuted } = await (await searched(SHOP)).capacity();
  expect(await refuted()).toEqual([]);
  const doubled = (pattern: RegExp) =>
    lines.map((line) => line.replace(pattern, (rate) => String(2 * Number(rate))));
  expect(await refuted(doubled(/(?<=handles? )\d+/))).toEqual([
    expect.stringMatching(/ handles? .*\(\w+ is missed with traffic\.load=/),
  ]);
  expect(await refuted(lines.map((line) => line.replace(/(?<=^Missed: )[\d.]+/, "20")))).toHaveLength(1);
  expect(await refuted(["One run met all budgets at 220 requests/s."])).toEqual([
    expect.stringMatching(/^One run .*\(\w+ is missed with .*services\.web\.servers=3\)$/),
  ]);
});

test("A change that answers faster by answering less is not called better, and a sentence that hides its harm is found.", async () => {
  const { compare } = await searched(SHOP.replace("50/s", "95/s"));
  const { lines, refuted } = await compare("requests.page.admit=50%");
  expect(lines[0]).toMatch(
    /^With 50% of page requests admitted, the system is worse: the availability of page requests went/,
  );
  expect(lines).toContainEqual(expect.stringMatching(/^But another metric is better: the p\d+ /));
  expect(await refuted()).toEqual([]);
  expect(await refuted(["B is better."])).toEqual([expect.stringMatching(/\(B is worse: /)]);
});

test("Less traffic is not called worse because fewer requests are answered each second.", async () => {
  const { lines } = await (await searched(SHOP)).compare("traffic.load=0.5");
  expect(lines.join(" ")).toMatch(/^With 0\.5 times the traffic, the system is better: /);
  expect(lines.join(" ")).not.toMatch(/worse/i);
});

test("Requests that follow a rush a minute later do not add to its busiest second.", async () => {
  const exam = (after: string) =>
    SHOP.replace("to: 20s, drain", "to: 90s, drain")
      .replace(
        /traffic: .*/,
        "traffic: {page: {rounds: [{name: exam, at: 1s, frames: [{after: 0s, rate: 40/s}, {after: 10s, rate: 40/s}]}]}}",
      )
      .replace(
        /requests: .*/,
        `requests: {page: {does: [call: web], then: [{request: save, after: ${after}}]}, save: {does: [call: web]}}`,
      );
  expect(["60s", "2s"].map((after) => requestsInBusiestSecond(scenarioOf(exam(after), [])))).toEqual([
    40, 80,
  ]);
});

test("A limit is no good news if a rare kind of requests fails at every load.", async () => {
  const { lines } = await (
    await searched(`
version: 1
name: a shop whose checkout is dead
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  pay: {background: [{from: 0s, to: 60s, rate: 0.5/s}]}
requests: {browse: {does: [call: web]}, pay: {does: [call: cards]}}
services: {web: {threads: 2, queue: 20, does: [wait: 20ms]}}
partners: {cards: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: cards, failures: 100%, at: 1s}]
budgets: [{id: up, figure: availability, min: 97%}]
`)
  ).capacity();
  expect(lines.join(" ")).toMatch(/Warning: at .+ the budgets were met, but (no|only .+ of) pay request/);
});

test("A change that is better says which goals it still misses, and a harmful one which goals it breaks.", async () => {
  const better = await (await searched(SHOP.replace("50/s", "200/s"))).compare("services.web.servers=3");
  expect(better.lines).toContain("Both A and B miss budgets “up” and “fast”.");
  const worse = await (await searched(SHOP)).compare("requests.page.admit=50%");
  expect(worse.lines).toContain("Only B misses budget “up”.");
  expect([...(await better.refuted()), ...(await worse.refuted())]).toEqual([]);
  expect(await worse.refuted(["It is worse.", "Both A and B miss budget “up”."])).toEqual([
    expect.stringMatching(/\(A meets up\)$/),
  ]);
});

test("If today's traffic does not fit, the limit is still a load that meets the goals.", async () => {
  const { lines, refuted } = await (await searched(SHOP.replace("50/s", "150/s"))).capacity();
  expect(lines.join(" ")).toMatch(
    /^Add capacity .*peak of 150 requests\/s\. Today’s system handles [\d.]+ requests/,
  );
  expect(await refuted()).toEqual([]);
});

test("A comparison begins with the goal that only one side misses.", async () => {
  const text = SHOP.replace("50/s", "95/s")
    .replace("budgets:", "budgets:\n  - {id: mean, figure: meanLatency, step: page, max: 9s}")
    .replace("500ms", "30ms");
  const { lines } = await (await searched(text)).compare("services.web.servers=9");
  expect(lines[0]).toMatch(/the system is better: the p90 /);
  expect(lines).toContain("Only A misses budget “fast”.");
});

test("A layout that was sized without the faults is not advised if it loses messages with them.", async () => {
  const { capacity } = await searched(`
version: 1
name: orders
defaults: neutral
run: {to: 200s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 200s, rate: 15/s}]}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 4}, calls: mailer, retries: 3, retryPause: 2s}}
partners: {mailer: {serviceTime: 180ms, limit: 25/s, whenFull: refuse, timeout: 3s}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 30s}]
`);
  const text = (await capacity()).lines.join(" ");
  expect(text).toMatch(/With the faults, queues\.mails\.consumers=.* does not help \(loses/);
  expect(text).not.toMatch(/add capacity/i);
});

test("A number of servers is searched for the planned traffic.", async () => {
  const { lines } = await (await searched(SHOP)).capacity(
    "--plan",
    "3",
    "--vary",
    "services.web.servers=1..6",
  );
  expect(lines[0]).toBe("4 servers of web are enough for 150 requests/s.");
});

test("If a fault misses a goal with any number of servers, the answer does not ask for more servers.", async () => {
  const fault = "faults: [{kind: grayService, service: web, failures: 100%, at: 5s, for: 5s}]";
  const { lines, refuted } = await (await searched(SHOP + fault)).capacity(
    "--vary",
    "services.web.servers=2..9",
  );
  expect(lines[0]).toMatch(/^More servers of web do not help: /);
  expect(lines).toContain("Without the faults, the unchanged system met all budgets in one run.");
  expect(await refuted()).toEqual([]);
});

test("A value is found between two ends that both miss a goal.", async () => {
  const text = SHOP.replace("50/s", "130/s")
    .replace("threads: 20", "threads: 1, queue: 0")
    .replace("95%", "72%")
    .replace("90%", "50%");
  const { lines, refuted } = await (await searched(text)).capacity("--vary", "services.web.queue=0..200");
  expect(lines[0]).toMatch(/^All budgets are met with .+, but not with 0 or 200\.$/);
  expect(await refuted()).toEqual([]);
});

test("More servers are not ruled out while they are still full.", async () => {
  const text = SHOP.replace("50/s", "400/s").replace("threads: 20", "threads: 20, queue: 20");
  const { lines } = await (await searched(text)).capacity("--vary", "services.web.servers=2..3");
  expect(lines[0]).toMatch(/^Not even 3 servers of web are enough/);
  expect(lines).toContain("Saturated at every tested value: service web.");
});

const MAIL = system(`
traffic: {buy: ${steady(10)}}
requests: {buy: {does: [call: web]}}
services: {web: {threads: 50, does: [call: db, publish: mail]}, db: {threads: 50, does: [wait: 50ms]}}
queues: {mail: {consumers: 5, serviceTime: 200ms}}
budgets: [{id: answered, figure: availability, min: 95%}]`);

test("The fewest consumers keep up with their queue, even if no budget covers it.", async () => {
  const { lines } = await (await searched(MAIL)).capacity("--vary", "queues.mail.consumers=1..8");
  expect(lines[0]).toBe("3 consumers of mail are enough for 10 requests/s.");
  expect(lines.join(" ")).toContain(
    "mail receives 10/s and can serve 10/s, so its queue grows without limit",
  );
});

test("The first setting of a call is one change, without the defaults that come with it.", async () => {
  const { lines } = await (await searched(MAIL)).compare("services.web.calls.db.timeout=10ms");
  expect(lines[0]).toMatch(/^With timeout 10ms for calls from web to db, the system is worse/);
});
