import { expect, test } from "vitest";
import { openStream } from "../../../../src/kernel/random.ts";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { estimateLoad } from "../../../../src/scenario/reasoning/flow/flow.ts";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { notesOnSingleConnections } from "../../../../src/scenario/reasoning/notes/notes-on-services.ts";
import { notesOnWaiting, notesOnWorkers } from "../../../../src/scenario/reasoning/notes/notes-on-waiting.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { served } from "../../../model/services/served.ts";

interface Rates {
  home: number;
  pay: number;
}

const notes = (...shop: Parameters<typeof shopOf>): string[] => notesOnWaiting(shopOf(...shop)).flat();

function shopOf(services: string, { home, pay }: Rates, more = "", set: string[] = []): Scenario {
  const all = (rate: number) => `{background: [{from: 0s, to: 1min, rate: ${rate}/s}]}`;
  const file = {
    name: "shop.yaml",
    text: `version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
client: {retries: 0}
traffic: {home: ${all(home)}, pay: ${all(pay)}}
requests: {home: {does: [call: front/home]}, pay: {does: [call: front/pay]}}
${more}
services:
${services.replaceAll(/^(?=.)/gm, "  ")}`,
  };
  const loaded = loadScenario(file, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario as Scenario;
}

const front = (more: string, calls = "") =>
  `front: {servers: 4, ${more}, does: {home: [logic: 10ms], pay: [logic: 10ms, call: cards]}, calls: {cards: {${calls}}}}
cards: {servers: 4, threads: 200, does: [wait: {exponential: 100ms}]}`;

/** Share of the home pages answered in the last 20 s of a minute in which the cards are silent, the second service or a later one. */
function homeAnswered(services: string, { home, pay }: Rates, cards = 1): number {
  const system = served(services);
  const { servers, firstGroup } = system.services;
  for (const server of servers.members[firstGroup[cards] as number] ?? []) servers.silentShare[server] = 1;
  system.flow("front/pay", pay, 0, 60_000);
  system.flow("front/home", home, 40_000, 60_000);
  system.sim.runUntil(60_000);
  return system.answeredShare("front/home");
}

test("A warning predicts which callers fail when a service stops responding, and proposes a timeout that prevents it.", () => {
  const draws = openStream("systems", "any");
  const wrong = Array.from({ length: 24 }, (_, i) => {
    const threads = 5 + draws.integer(60);
    const rates = { home: 50 + draws.integer(200), pay: 5 + draws.integer(60) };
    const timeoutMs = Math.round(300 + draws.exponential(3000));
    const services = front(`threads: ${threads}`, `timeout: ${timeoutMs}ms`);
    const [warnings = ""] = notes(services, rates);
    const suffers = homeAnswered(services, rates) < 0.99;
    if (suffers !== warnings.includes("stops responding")) return [i];
    const cure = /timeout: ([\d.]+m?s)/.exec(warnings)?.[1];
    if (!suffers || cure === undefined) return [];
    return homeAnswered(front(`threads: ${threads}`, `timeout: ${cure}`), rates) >= 0.99 ? [] : [i];
  }).flat();
  expect(wrong.length).toBeLessThanOrEqual(1);
});

test("A warning predicts failures of indirect callers, too.", () => {
  const draws = openStream("systems", "behind");
  const predicted = Array.from({ length: 16 }, () => {
    const threads = 10 + draws.integer(60);
    const rates = { home: 50 + draws.integer(100), pay: 5 + draws.integer(40) };
    const timeoutMs = Math.round(300 + draws.exponential(2000));
    const pool = draws.chance(0.3) ? `, pool: ${1 + draws.integer(20)}, whenFull: fail` : "";
    const system = (timeout: string) =>
      `front: {servers: 4, threads: ${threads}, does: {home: [call: shop/home], pay: [call: shop/pay]}, calls: {shop: {timeout: ${timeout}}}}
shop: {servers: 4, threads: none, does: {home: [logic: 10ms], pay: [logic: 10ms, call: cards]}, calls: {cards: {timeout: 1min${pool}}}}
cards: {servers: 4, threads: 200, does: [wait: {exponential: 100ms}]}`;
    const warnings =
      notes(system(`${timeoutMs}ms`), rates).find((note) => note.includes("if cards stops responding")) ?? "";
    const suffers = homeAnswered(system(`${timeoutMs}ms`), rates, 2) < 0.99;
    const cure = /timeout: ([\d.]+m?s), in services\.front\.calls\.shop$/.exec(warnings)?.[1];
    const isCured = cure === undefined || homeAnswered(system(cure), rates, 2) >= 0.99;
    return { suffers, isRight: suffers === (warnings !== "") && isCured };
  });
  expect(predicted.filter(({ isRight }) => !isRight).length).toBeLessThanOrEqual(1);
  expect(new Set(predicted.map(({ suffers }) => suffers)).size).toBe(2);
});

test("A warning covers services that block the workers of access servers.", () => {
  const warnings = (...set: string[]) => {
    const loaded = loadScenario({ file: "scenarios/slow-avatars-awaited.yaml" }, { set });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return notesOnWaiting(loaded.scenario).flat();
  };
  expect(warnings()).toEqual([
    expect.stringMatching(
      /^if avatars stops responding, it blocks all workers of the access servers within [\d.]+ (m?s), /,
    ),
  ]);
  expect(warnings("access.blocking=false")).toEqual([]);
  expect(warnings("chain.calls={}")).toEqual([]);
});

test.each([
  [
    "threads: 50",
    "",
    /^if cards stops responding, it blocks all threads of front within 9.9 s, .* timeout: 7.9s, or pool: 25, whenFull: fail and timeout: 15s, in services.front.calls.cards$/,
  ],
  ["threads: 5k", "timeout: 1s", /front\.threads is the number per server/],
])("A service with %s and {%s} gets the warning %s", (more, calls, expected) => {
  const system =
    more === "threads: 5k" ? front(more, calls).replace("servers: 4", "servers: 10") : front(more, calls);
  expect(notes(system, { home: 100, pay: 20 })).toContainEqual(expect.stringMatching(expected));
});

test("The proposed timeout allows for users' retries, but the time until failure does not.", () => {
  const warnings = (...set: string[]) => notes(front("threads: 50"), { home: 100, pay: 20 }, "", set)[0];
  expect(warnings()).toMatch(/threads of front within 9.9 s, .* timeout: 7.9s/);
  expect(warnings("requests.home.retries=3")).toMatch(/threads of front within 9.9 s, .* timeout: 7.9s/);
  expect(warnings("requests.pay.retries=3")).toMatch(/threads of front within 9.9 s, .* timeout: 1.9s/);
});

test("Retries of a call multiply the time that it blocks a thread.", () => {
  // 20 payments/s hold 60 of 200 threads for one try of 3 s, and 240 for four.
  const warnings = (terms: string) =>
    notes(front("threads: 50", `timeout: 3s, ${terms}`), { home: 100, pay: 20 });
  expect(warnings("retries: 0")).toEqual([]);
  expect(warnings("retries: 3")).toEqual([
    expect.stringMatching(/^if cards stops responding, it blocks all threads of front/),
  ]);
});

test("The number of threads needed includes reserved threads.", () => {
  const warnings = (servers: number) =>
    notes(
      `front: {servers: ${servers}, threads: 60, threadsPerPeer: 1, does: {home: [wait: 50ms], pay: [wait: 50ms]}}`,
      { home: 280, pay: 20 },
    );
  expect(warnings(40)).toEqual([]);
  expect(warnings(61)).toEqual([expect.stringMatching(/need 15 threads, but there are 0: .*threads=61, /)]);
});

test("Warnings cover calls that outlast their caller's timeout, queues that are too long, and call cycles.", () => {
  const warnings = notes(
    `front: {servers: 4, threads: none, does: {home: [logic: 1ms], pay: [call: a]}, calls: {a: {timeout: 1s}}}
a: {threads: 10, queue: 2k, does: [logic: 20ms, call: b/one], calls: {b: {timeout: 1s, retries: 2}}}
b: {threads: 10, does: {one: [logic: 1ms, call: c], two: [logic: 1ms]}}
c: {threads: 10, does: [call: b/two]}`,
    { home: 1, pay: 10 },
  );
  expect(warnings).toEqual([
    expect.stringMatching(/^if c stops responding, it blocks all threads of b/),
    expect.stringMatching(/^front gives up on a after 1 s, but a waits up to 3 s \(3 attempts\) for b: /),
    expect.stringMatching(
      /the last of 2 k requests in the queue of a waits 4.\d s, but front gives up after 1 s: set services.a.queue=\d+$/,
    ),
    expect.stringMatching(/^b calls services that call b again/),
  ]);
});

test("A warning proposes a number of threads that is enough for the peak, unless autoscaling adds enough servers.", () => {
  // 500 pages x 10 ms and 60 payments x 110 ms hold 11.6 threads.
  const warnings = (more: string) => notes(front(more, "timeout: 1s"), { home: 500, pay: 60 });
  expect(warnings("threads: 2")).toContain(
    "services.front.threads: at the peak, requests need 12 threads, but there are 8: set services.front.threads=4, the number for each of its 4 servers",
  );
  expect(warnings("threads: 3").join()).not.toMatch(/at the peak/);
  expect(warnings("threads: 2, scaling: {by: threads, min: 4, max: 6}").join()).not.toMatch(/at the peak/);
});

test("A warning proposes a number of cores that is enough for the peak.", () => {
  // 560 requests of 10 ms are the work of 5.6 cores.
  const warnings = (more: string) =>
    notes(front(`threads: 900, ${more}`, "timeout: 1s"), { home: 500, pay: 60 });
  expect(warnings("cores: 1")).toContainEqual(
    expect.stringMatching(/need 6 cores, but there are 4: set services.front.cores=2, /),
  );
  expect(warnings("cores: 0.5").join()).toMatch(
    /need 6 cores, but there are 2: set services.front.cores=2, /,
  );
  expect(warnings("cores: 2").join()).not.toMatch(/cores/);
  expect(warnings("queue: 9").join()).not.toMatch(/cores/);
});

test("A warning names a CPU limit that a single request uses up.", () => {
  // 10 ms of work for each request.
  const warnings = (cores: string) =>
    notes(front(`threads: 900, cores: ${cores}`, "timeout: 1s"), { home: 1, pay: 0 });
  expect(warnings("50m")).toEqual([
    "services.front.cores: a request works for 10 ms, but the CPU limit allows 5 ms of each 100 ms, so it takes about 60 ms: set services.front.cores=0.1",
  ]);
  expect(warnings("100m")).toEqual([]);
});

test("A system with short timeouts gets no warnings.", () => {
  expect(notes(front("threads: 100", "timeout: 1s"), { home: 100, pay: 20 })).toEqual([]);
});

test("A warning names the services that fail when a switch stops calls, unless they continue without an answer.", () => {
  const givenUp = (terms: string, to = "0%") =>
    notes(
      `front: {threads: none, does: {home: [logic: 2ms], pay: [logic: 2ms, call: rules]}, calls: {rules: {timeout: 1s, ${terms}}}}
rules: {threads: none, does: [logic: 2ms]}
`,
      { home: 10, pay: 10 },
      `switches: [{set: services.rules.made, to: ${to}}]`,
    );
  expect(givenUp("retries: 0")).toEqual([
    expect.stringMatching(
      / rules are turned off, front fails: .*services.front.calls.rules.whenFailed=goOn$/,
    ),
  ]);
  expect(givenUp("whenFailed: goOn")).toEqual([]);
  expect(givenUp("retries: 0", "50%")).toEqual([]);
});

test("A warning proposes a number of workers that is enough for the peak, unless waiting requests take no worker.", () => {
  const warnings = (access: string) => {
    const loaded = loadScenario({
      name: "shop.yaml",
      text: `version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 3, serviceTime: 10ms, ${access}}
traffic: {pay: {background: [{from: 0s, to: 1min, rate: 100/s}]}}
requests: {pay: {does: [call: provider]}}
partners: {provider: {serviceTime: 290ms, connections: 100}}
`,
    });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return notesOnWorkers(loaded.scenario);
  };
  expect(warnings("workers: 9")).toEqual([
    expect.stringMatching(
      /^access\.workers: .* need 30 workers, but there are 27: set access\.workers=13, the number for each of its 3 servers, or/,
    ),
  ]);
  expect(warnings("workers: 10")).toEqual([]);
  expect(warnings("workers: 9, blocking: false")).toEqual([]);
});

test("Warnings also cover services in call cycles.", () => {
  const warnings = notes(
    `front: {servers: 4, threads: 10, does: {home: [call: front/small], pay: [call: cards], small: [logic: 10ms]}}
cards: {servers: 4, threads: 200, does: [call: front/small, wait: 100ms]}`,
    { home: 50, pay: 50 },
  );
  expect(warnings).toContainEqual(
    expect.stringMatching(/^if cards stops responding, it blocks all threads of front within/),
  );
  expect(warnings).toContainEqual(expect.stringMatching(/^front calls services that call front again/));
});

test("Many warnings of one kind are one line, with the most urgent one and the number of the others.", () => {
  const names = Array.from({ length: 9 }, (_, i) => `s${i}`);
  const calls = names.map((name, i) => `{part: p${i}, share: ${10 * (i + 1)}%, does: [call: ${name}]}`);
  const shop = shopOf(
    `front: {threads: 5, does: {home: [logic: 1ms], pay: [${calls.join(", ")}]}}
${names.map((name) => `${name}: {threads: 50, does: [logic: 1ms]}`).join("\n")}`,
    { home: 1, pay: 20 },
  );
  const warnings = notesOn(shop).filter((note) => note.includes("stops responding"));
  expect(warnings).toEqual([expect.stringMatching(/^if s8 stops responding.* \(and 8 more like this\)$/)]);
});

test("A service whose threads are too few on a good day is not said to be blocked in a negative time.", () => {
  const warnings = notes(front("threads: 1"), { home: 4000, pay: 40 });
  expect(warnings).toEqual([expect.stringMatching(/^services.front.threads: at the peak/)]);
});

test("Threads that wait for another service need no cores, so their queue moves as fast as the threads allow.", () => {
  const ofQueue = (threads: number) =>
    notes(
      `front: {threads: none, does: {home: [call: back], pay: [call: back]}, calls: {back: {timeout: 2s}}}
back: {threads: ${threads}, cores: 1, queue: 100, does: [logic: 10ms, wait: 190ms]}`,
      { home: 5, pay: 5 },
    ).filter((note) => note.startsWith("the last of"));
  // 100 requests of 200 ms take 20 threads 1 s, and 4 threads 5 s.
  expect(ofQueue(20)).toEqual([]);
  expect(ofQueue(4)).toEqual([expect.stringMatching(/ waits 5 s, /)]);
});

test.each([
  ["pool: 100", 1],
  ["pool: 100, poolTo: server", 0],
])("A proxy with {%s} gets %i notes on keeping one connection.", (terms, count) => {
  const shop = shopOf(
    `front: {servers: 2, threads: none, does: {home: [call: web], pay: [call: web]}, calls: {web: {whenFull: wait, ${terms}}}}
web: {servers: 10, threads: 10, cores: 1, does: [logic: 10ms]}`,
    { home: 250, pay: 250 },
  );
  expect(notesOnSingleConnections(shop, estimateLoad(shop))).toHaveLength(count);
});

test("The notes read each call of a service equally often, however many other services it calls.", () => {
  const readsPerCall = (count: number) => {
    const names = Array.from({ length: count }, (_, i) => `s${i}`);
    const shop = shopOf(
      `front: {threads: 10, does: {home: [logic: 1ms], pay: [${names.map((name) => `{call: ${name}, times: 0.01}`)}]}}
${names.map((name) => `${name}: {threads: 10, does: [logic: 1ms]}`).join("\n")}`,
      { home: 10, pay: 10 },
    );
    const watched = structuredClone(shop);
    const { pay } = (watched.services?.front?.does ?? {}) as { pay: object[] };
    let reads = 0;
    Object.defineProperty(pay[0], "call", { enumerable: true, get: () => ++reads && "s0" });
    expect(notesOnWaiting(watched).flat()).toHaveLength(count);
    return reads;
  };
  expect(readsPerCall(40)).toBe(readsPerCall(10));
});
