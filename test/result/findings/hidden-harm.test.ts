import { expect, test } from "vitest";
import { answerAbout, questioned } from "../../ask/every-question.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const steady = (rate: number, to = "60s") => `{background: [{from: 0s, to: ${to}, rate: ${rate}/s}]}`;
const whole = (text: string, to = "60s") =>
  `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-01-01 12:00, to: ${to}, drain: 10s}\n${text}`;

/** The sentences of an answer, none of which may be refuted. */
async function checkedAnswer(text: string, question: Parameters<typeof answerAbout>[1]): Promise<string[]> {
  const { ask, refuted } = questioned(text);
  const answer = await ask(question);
  expect(await refuted(answer)).toEqual([]);
  return [answer.headline, ...answer.told];
}

test("Each of two actions is a cause of its own, and can be switched off.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(20)}, show: ${steady(20)}}
requests: {pay: {does: [call: bank]}, show: {does: [call: maps]}}
partners: {bank: {serviceTime: 20ms}, maps: {serviceTime: 20ms}}
actions: [{set: partners.bank.made, to: 0%, at: 10s, for: 10s}, {set: partners.maps.made, to: 0%, at: 40s, for: 8s}]
budgets: [{id: paid, figure: availability, steps: [pay], min: 99%}, {id: shown, figure: availability, steps: [show], min: 99%}]
`);
  expect(all.filter((text) => text.startsWith("Cause"))).toEqual([
    matching(/^Cause: the action at 12:00:10 \(bank: no calls\)\. Without that, .* the goal “paid”\.$/),
    matching(/^Cause: the action at 12:00:40 \(maps: no calls\)\. Without that, .* the goal “shown”\.$/),
  ]);
});

test("A hold that expires within a service misses a goal on lapsed holds, is not tried again, and is the cause.", async () => {
  const { totals, findings } = await resultOf(`
client: {retries: 3}
traffic: {take: ${steady(10, "40s")}}
items: {seats: {stock: 10k, hold: 1s}}
requests: {take: {does: [call: shop/take], then: [{request: pay, after: 2s}]}, pay: {does: [call: shop/pay]}}
services: {shop: {threads: 50, does: {take: [take: seats], pay: [keep: seats]}}}
budgets: [{id: held, figure: lapsed, step: pay, max: 1%}]
`);
  expect([totals.pay.failed.lapsed, totals.pay.attempts]).toEqual([totals.pay.offered, totals.pay.offered]);
  expect(findings.map(({ text }: { text: string }) => text)).toEqual(
    expect.arrayContaining(["Goal missed: held.", matching(/^Cause: the limit of 1 s on holds of seats\./)]),
  );
});

test("A single request that is lost long after a fault does not prolong the recovery, but a second outage does.", async () => {
  const recovery = async (rate: number) => {
    const { goals, totals } = await resultOf(`
client: {retries: 0}
traffic: {pay: ${steady(100)}, odd: {background: [{from: 50s, to: 51s, rate: ${rate}/s}]}}
requests: {pay: {does: [call: bank]}, odd: {does: [call: broken]}}
partners: {bank: {serviceTime: 20ms}, broken: {serviceTime: 20ms, made: 0%}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 3s}]
budgets: [{id: back, figure: recovery, fault: grayPartner, good: 99.9%, max: 10s}]
`);
    return [Math.min(2, totals.odd.offered), goals[0].isKept];
  };
  expect([await recovery(0.2), await recovery(5)]).toEqual([
    [1, true],
    [2, false],
  ]);
});

test("A short outage and the long, mild time after it have a share each.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(100)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 60%, at: 5s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 10%, at: 15s, for: 40s}
`);
  expect(first).toMatch(
    /^From 12:00:05 to 12:00:15, 3 in 5 pay .* From 12:00:15 to 12:00:5\d, 1 in 1\d pay /,
  );
});

const leaking = (lasts: string) => `
client: {retries: 0}
traffic: {find: ${steady(20, "90s")}, lend: ${steady(2, "90s")}}
requests: {find: {does: [call: web/find]}, lend: {does: [call: web/lend]}}
services: {web: {servers: 1, threads: 30, does: {find: [logic: 5ms], lend: [call: tags]}}}
partners: {tags: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: tags, silent: 100%, ${lasts}}]
budgets: [{id: finds, figure: availability, steps: [find], min: 99%}]
`;

test("A limit on the duration of a fault tells of threads that the fault blocks for good.", async () => {
  expect(await checkedAnswer(whole(leaking("at: 10s, for: 6s"), "90s"), "duration")).toContainEqual(
    matching(
      /^The system never fully recovers\. In a run where tags does not answer for [\d.]+ s, .* of web were still blocked on tags long afterwards\./,
    ),
  );
});

test("Threads that a fault at the end of the run has blocked are told.", async () => {
  expect(await sentencesOf(leaking("at: 82s"), "to: 90s")).toContainEqual(
    matching(/^At the end, about \d+ % of the threads of web were still blocked on tags\.$/),
  );
});

test("A fault may last only as long as it fails too few liveness checks, whenever it begins.", async () => {
  const [first = ""] = await answerAbout(
    whole(`
traffic: {page: ${steady(30)}}
requests: {page: {does: [call: web/page]}}
services:
  web: {servers: 1, threads: 20, start: {takes: 20s}, health: {every: 5s, failures: 3, needs: db, restart: true, whenMore: askNone}, does: {page: [logic: 2ms]}}
  db: {threads: none, does: [wait: 5ms]}
faults: [{kind: grayService, service: db, failures: 100%, at: 10.1s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]
`),
    "duration",
  );
  expect(Number(/^All goals are met if .+ up to ([\d.]+) s/.exec(first)?.[1])).toBeLessThanOrEqual(11);
});

test("A queue that falls behind without the fault is no failure to recover, and has a cause.", async () => {
  const system = whole(
    `
traffic: {upload: ${steady(10, "5min")}}
requests: {upload: {does: [call: app]}}
services: {app: {threads: 30, does: [call: icons, publish: thumbs], calls: {icons: {timeout: 300ms, whenFailed: goOn}}}}
partners: {icons: {serviceTime: 3ms}}
queues: {thumbs: {consumers: 4, serviceTime: {exponential: 450ms}}}
faults: [{kind: grayPartner, partner: icons, failures: 100%, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: soon, figure: queueAge, queue: thumbs, max: 90s}]
`,
    "5min",
  );
  expect(await answerAbout(system, "edge")).toEqual([
    matching(/too much for the queue thumbs, even without /),
  ]);
  expect(await answerAbout(system, "why")).toEqual([
    matching(/^The goal “soon” is at risk, so this answer counts it as missed: thumbs receives /),
    matching(/^Cause: too few consumers of thumbs\./),
  ]);
});

test("More servers come with smaller pools if their database takes no more connections.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {page: ${steady(150)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, cores: 1, queue: 20, does: [logic: 32ms, call: pg], calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 81, does: [wait: 3ms]}
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(all).toContainEqual(
    matching(
      /^What would help: \d+ servers of web instead of 4\..* The change includes a pool of only \d+ for/,
    ),
  );
});

test("A database on one machine gets more cores, and is in the timeline although another service gave way first.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {page: {background: [{from: 10s, to: 60s, rate: 120/s}]}, tip: ${steady(22)}}
requests: {page: {does: [call: mysql]}, tip: {core: false, does: [call: tips]}}
services:
  mysql: {threads: 16, cores: 2, queue: 20, does: [logic: 25ms]}
  tips: {servers: 1, threads: 1, queue: 5, does: [wait: 50ms]}
budgets: [{id: up, figure: availability, steps: [page], min: 99%}]
`);
  expect(all).toContainEqual(matching(/^12:00:1\d mysql is (saturated|rejecting)/));
  expect(all).toContainEqual(matching(/^What would help: \d+ cores in each server of mysql instead of 2\./));
});

test("A change that saves lost messages is advised, although they come late.", async () => {
  const all = await sentencesOf(`
traffic: {order: ${steady(20)}}
requests: {order: {does: [publish: fulfil]}}
partners: {warehouse: {serviceTime: 50ms}}
queues: {fulfil: {consumers: 8, calls: warehouse, retries: 1, retryPause: 1s}}
faults: [{kind: grayPartner, partner: warehouse, failures: 100%, at: 5s, for: 15s}]
budgets: [{id: soon, figure: queueAge, queue: fulfil, max: 10s}]
`);
  expect(all).toContainEqual(
    matching(/^What would help: putting the dead letters .* missing messages would have arrived\./),
  );
});

test("Advice that slows the requests of another missed goal says so.", async () => {
  const all = await sentencesOf(`
traffic: {point: ${steady(100)}, dash: ${steady(10)}}
requests: {point: {does: [publish: points]}, dash: {does: [call: db/read]}}
services: {db: {servers: 1, threads: none, cores: 1, does: {read: [logic: {exponential: 20ms}], store: [logic: 7ms, wait: 30ms]}}}
queues: {points: {consumers: 2, calls: db/store}}
budgets:
  - {id: fresh, figure: queueAge, queue: points, max: 5s}
  - {id: dash, figure: latency, step: dash, quantile: 0.99, max: 60ms, clock: service}
`);
  expect(all).toContainEqual(
    matching(
      /^What would help: \d+ consumers .* And more dash requests would have taken over 60 ms at the servers: /,
    ),
  );
});

test("Rare slow answers of a service with several servers are hedged.", async () => {
  const all = await sentencesOf(`
traffic: {query: ${steady(60)}}
requests: {query: {does: [call: broker]}}
services:
  broker: {threads: 64, does: [all: [{call: index, shards: all}]]}
  index: {shards: 6, servers: 12, threads: 8, does: [wait: {mixture: [{weight: 99%, of: 10ms}, {weight: 1%, of: 600ms}]}]}
budgets: [{id: fast, figure: latency, step: query, clock: service, max: 250ms}]
`);
  expect(all).toContainEqual(
    matching(/^What would help: hedged calls from broker to index, .* This meets the goal “fast”\./),
  );
});

test("More retries between services are no advice, because they multiply an overload.", async () => {
  const all = await answerAbout(
    whole(`
client: {retries: 0}
traffic: {buy: ${steady(30)}}
requests: {buy: {does: [call: cart]}}
services: {cart: {threads: 50, does: [call: tax], calls: {tax: {retries: 2}}}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, failures: 60%, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
`),
    "settings",
  );
  expect(all.join()).not.toMatch(/What would help: (?:\w+ changes together\. First, )?\d+ retries/);
  expect(all).toContain("No advisable setting that was tried is a fix for the goal “up”.");
});

test("A service that is saturated when the traffic ends is told, although the goal is met.", async () => {
  const system = (rate: number) => `
traffic: {shop: {background: [{from: 0s, to: 50s, rate: 50/s}, {from: 50s, to: 60s, rate: ${rate}/s}]}}
requests: {shop: {does: [call: web]}}
services: {web: {servers: 1, threads: 500, cores: 2, does: [logic: 20ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
`;
  const warning = "At the end, web was saturated, so a longer run may miss goals.";
  expect(await sentencesOf(system(125))).toContain(warning);
  expect(await sentencesOf(system(70))).not.toContain(warning);
});

test("A setting that meets a goal in the fault, but degrades answers on all other days, is no advice.", async () => {
  const all = await answerAbout(
    whole(`
traffic: {search: ${steady(30)}}
requests: {search: {does: [call: meta]}}
services: {meta: {threads: 200, does: [call: fares], calls: {fares: {timeout: 3s, whenFailed: goOn}}}}
partners: {fares: {serviceTime: {exponential: 300ms}}}
faults: [{kind: grayPartner, partner: fares, delay: 5s, at: 10s, for: 20s}]
budgets: [{id: fast, figure: latency, step: search, quantile: 0.9, max: 1s, clock: service}]
`),
    "settings",
  );
  expect(all.join()).not.toContain("What would help");
  expect(all).toContainEqual(matching(/^Tried: a time-out of .* \(harmful outside the fault\)\.$/));
});
