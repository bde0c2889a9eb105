import { expect, test } from "vitest";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const steady = (rate: number, to = 60) => `{background: [{from: 0s, to: ${to}s, rate: ${rate}/s}]}`;

test("A server that gets no requests does not lower the utilisation of the others.", async () => {
  const { goals } = await resultOf(`
traffic: {get: ${steady(100)}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 3, threads: 20, cores: 1, health: {passive: {failures: 3, rest: 60s}}, does: [logic: 15ms]}}
faults: [{kind: grayService, service: app, servers: 1, failures: 100%, at: 10s}]
budgets: [{id: cpu, figure: utilisation, of: services, max: 70%}]
`);
  // Two cores do 100 x 15 ms of work a second, and the busiest window has a little more.
  expect(goals[0].value).toBeGreaterThan(0.75);
  expect(goals[0].value).toBeLessThan(0.85);
});

test("A scaling rule names the utilisation of the servers that have started.", async () => {
  const { timeline } = await resultOf(`
traffic: {get: ${steady(150)}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, scaling: {min: 1, max: 9, target: 60%, every: 5s, add: 1}, start: {takes: 40s}, does: [logic: 20ms]}
`);
  const texts = timeline.flatMap(({ kind, text }: Record<string, string>) =>
    kind === "scale" ? [text] : [],
  );
  expect(texts.slice(1, 3)).toEqual(Array(2).fill("starts 1 more server: 100 % of its cores in use"));
});

test("A latency goal is missed if most of a few requests are too slow.", async () => {
  expect(
    await sentencesOf(`
traffic: {report: ${steady(1)}}
requests: {report: {does: [call: db]}}
services: {db: {threads: 20, does: [wait: 2s]}}
budgets: [{id: soon, figure: latency, step: report, quantile: 90%, max: 1s}]
`),
  ).toContain("Goal missed: soon.");
});

test("Replayed messages that are nearly all handled at the end are no growing backlog.", async () => {
  const { goals } = await resultOf(
    `
traffic: {click: ${steady(100, 180)}}
requests: {click: {does: [publish: clicks]}}
services: {dwh: {threads: 4, does: [wait: 30ms]}}
queues: {clicks: {consumers: {all: 4}, calls: dwh, allowedLag: 30s, retries: 1, replayAfter: 30s}}
faults: [{kind: loseServers, service: dwh, at: 60s, for: 30s}]
budgets: [{id: all, figure: wrongRecords, of: clicks, max: 0}]
`,
    "to: 180s, drain: 60s",
  );
  expect(goals).toMatchObject([{ isKept: true }]);
});

test("A fault is not credited with a recovery that a later outage has spoiled.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(50)}}
requests: {pay: {does: [call: bank, call: card]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, name: first, partner: bank, failures: 100%, at: 10s, for: 5s}
  - {kind: grayPartner, name: second, partner: card, failures: 100%, at: 22s, for: 5s}
budgets: [{id: back, figure: recovery, fault: first, max: 10s}]
`);
  expect(all.filter((text) => text.includes("met the goal “back”"))).toEqual([
    matching(/^Cause: card failed \(“second”\)\./),
  ]);
});

test("A lost campus, and a database that answers too late, are within the blast radius.", async () => {
  const radius = async (more: string) => {
    const { goals } = await resultOf(`
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {view: ${steady(100)}}
requests: {view: {does: [read: 1]}}
budgets: [{id: radius, figure: blastRadius, max: 10%}]
${more}`);
    return goals[0].value;
  };
  expect(await radius("sets: {count: 2}")).toBe(0);
  expect(await radius("sets: {count: 2}\nfaults: [{kind: loseIdc, idc: b, at: 20s, for: 20s}]")).toBe(0.5);
  expect(await radius("sets: {count: 2, cache: {hit: 0%}, storage: {reads: 40/s}}")).toBe(1);
});

test("Requests that are refused on purpose do not hide an outage of the core requests.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {get: ${steady(50)}, bot: ${steady(50)}}
requests: {get: {does: [call: bank]}, bot: {core: false, does: [logic: 1ms]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 50%, at: 5s, for: 10s}]
actions: [{set: requests.bot.admit, to: 0%, at: 30s, for: 20s}]
`);
  expect(first).toMatch(/^From 12:00:0\d to 12:00:1\d, 1 in 2 get requests went unanswered\./);
});

test("A later overload is no failure to recover from a fault, and each outage names its own requests.", async () => {
  const all = await sentencesOf(
    `
client: {retries: 0}
traffic:
  chat: {background: [{from: 0s, to: 120s, rate: 20/s}, {from: 120s, to: 240s, rate: 40/s}]}
  history: ${steady(50, 240)}
requests: {chat: {does: [call: gw, call: llm]}, history: {does: [call: gw]}}
services: {gw: {threads: 100, does: [wait: 5ms]}}
partners: {llm: {serviceTime: 100ms, limit: 30/s, whenFull: refuse}}
faults: [{kind: grayService, service: gw, failures: 90%, at: 30s, for: 20s}]
`,
    "to: 240s",
  );
  expect(all[0]).toMatch(/^From 12:00:30 to 12:00:5\d, 9 in 10 requests went unanswered\. From /);
  expect(all.join()).not.toContain("had not recovered");
});

test("Saved requests that publish nothing excuse no lost messages.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {menu: ${steady(60)}, order: ${steady(15)}}
requests: {menu: {does: [call: catalog]}, order: {does: [publish: kitchen]}}
services: {catalog: {servers: 2, threads: 2, cores: 2, queue: 4, does: [logic: 80ms]}}
partners: {till: {serviceTime: 150ms}}
queues: {kitchen: {consumers: {all: 3}, calls: till, retries: 1, retryPause: 0s}}
faults: [{kind: grayPartner, partner: till, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: menus, figure: availability, steps: [menu], min: 99%}, {id: soon, figure: queueAge, queue: kitchen, max: 5s}]
`);
  expect(all).toContainEqual(matching(/^What would help: \d servers of catalog instead of 2\./));
  expect(all).not.toContainEqual(matching(/^What would help: .*consumers/));
});

test("Single messages that always fail do not make a queue fall behind.", async () => {
  const all = await sentencesOf(`
traffic: {join: ${steady(20)}}
requests: {join: {does: [publish: crm]}}
partners: {sales: {serviceTime: 100ms}}
queues: {crm: {consumers: {all: 4}, calls: sales, retries: 5, retryPause: 5s, poison: 1%}}
faults: [{kind: grayPartner, partner: sales, failures: 100%, at: 30s, for: 20s}]
`);
  expect(all.filter((text) => text.includes("so far behind that messages are late"))).toEqual([
    matching(/^12:00:30 /),
  ]);
});

test("Calls of consumers that a partner rejects are in its series, and late messages are blamed on their retries.", async () => {
  const { series, findings } = await resultOf(`
traffic: {mail: ${steady(40)}}
requests: {mail: {does: [publish: mails]}}
partners: {post: {serviceTime: 50ms, limit: 20/s, whenFull: refuse}}
queues: {mails: {consumers: {all: 12}, calls: post, retries: 3, retryPause: 3s}}
`);
  expect(series.parts.partners.post.crowdedOutShare[4]).toBeGreaterThan(0.5);
  expect(findings.map(({ text }: { text: string }) => text)).toContainEqual(
    matching(/so far behind that messages are late; messages fail, and wait for their next try$/),
  );
});

test("The window before a pool is resized is judged by the old size.", async () => {
  const { series } = await resultOf(`
traffic: {go: ${steady(50)}}
requests: {go: {does: [call: a]}}
services: {a: {threads: 50, does: [call: b], calls: {b: {pool: 10, whenFull: wait}}}, b: {threads: 50, does: [wait: 20ms]}}
actions: [{set: services.a.calls.b.pool, to: 2, at: 30s}]
`);
  // By Little's law, one connection is in use on average.
  const [, , before, after] = series.parts.calls["a > b"].poolUtilisation;
  expect([before, after]).toEqual([expect.closeTo(0.1, 1), expect.closeTo(0.5, 0.5)]);
});

test("A campus that is cut off from a region whose users never call it is outside the blast radius.", async () => {
  const radius = async (regions: string) => {
    const { goals } = await resultOf(`
client: {retries: 0}
regions: [{id: eu, users: 90%, campuses: [a, b]}, {id: us, users: 10%, campuses: [c, d]}]
traffic: {view: ${steady(100)}}
requests: {view: {does: [read: 1]}}
sets: {count: 4}
faults: [{kind: cutOffCampus, idc: b, regions: [${regions}], at: 20s, for: 20s}]
budgets: [{id: radius, figure: blastRadius, max: 10%}]`);
    return goals[0].value;
  };
  expect([await radius("us"), await radius("eu")]).toEqual([0, 0.25]);
});

test("A pool is found to be too small, even if ten times its size exceeds the database's limit.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {page: ${steady(150)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 100, cores: 2, does: [call: db], calls: {db: {pool: 3, whenFull: wait, timeout: 2s}}}
  db: {threads: none, maxConnections: 20, does: [wait: 45ms]}
`);
  expect(all).toContainEqual(
    matching(/^Cause: too few connections .*web to db.* limit of db to match, all /),
  );
  expect(all).toContainEqual(
    matching(/^What would help: ([4-9]|10) connections from each server of web to db /),
  );
});

test("A queue behind a partner's limit is not said to serve more than the partner takes.", async () => {
  const { goals } = await resultOf(`
traffic: {mail: ${steady(90)}}
requests: {mail: {does: [publish: mails]}}
partners: {post: {serviceTime: 150ms, limit: 50/s, whenFull: refuse}}
queues: {mails: {consumers: {all: 12}, calls: post, retries: 0}}
budgets: [{id: soon, figure: lateRecords, of: mails, max: 90%}]
`);
  expect(goals[0].unsettled).toBe(
    "post, which the consumers of mails call, receives 90/s and can serve 50/s",
  );
});
