import { expect, test } from "vitest";
import { momentsOf } from "../../src/answer/findings/findings.ts";
import { causesOfRun } from "../../src/ask/causes-of-run.ts";
import { curesOfRun } from "../../src/ask/cures-of-run.ts";
import { withGoals } from "../../src/ask/goals.ts";
import { inProcess } from "../../src/execute/in-process.ts";
import { plainText } from "../../src/result/message.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { textsOn } from "../result/texts-on.ts";

/** The first cause of a minute of pages, and what happened, as a run says both by itself. */
async function said(
  rate: string,
  services: string,
  { traffic = "", requests = "", more = "", goals = "", seconds = 60 } = {},
): Promise<{ cause: string; second: string; chain: string; changes: () => Promise<string[]> }> {
  const text = `
version: 1
name: hidden cause
defaults: neutral
run: {to: ${seconds}s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: ${seconds}s, rate: ${rate}}]}${traffic}}
requests: {page: {does: [call: ${services.includes("page:") ? "web/page" : "web"}]}${requests}}
services: ${services}${more}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}${goals}]
`;
  const read = (sets: readonly string[]) => withGoals(scenarioOf(text, sets));
  const own = await run(read([]));
  const search = { read, window: {}, executor: inProcess() };
  const { reruns } = await causesOfRun(own, search);
  const result = { ...own, reruns };
  const chain = momentsOf(result).map(({ text: of }) => plainText(of));
  const changes = async () => (await curesOfRun(own, search)).cures.map(({ set }) => set.join(" "));
  const [cause = "", second = ""] = textsOn("why", result);
  return { cause, second, chain: chain.join("; "), changes };
}

test("A rate limit that rejects requests is the cause, not its idle servers.", async () => {
  const { cause, chain } = await said(
    "100/s",
    `{web: {servers: 4, threads: 50, overload: {kind: tokenBucket, rate: 15/s, burst: 5}, does: [logic: 5ms]}}`,
  );
  expect(cause).toMatch(/^Cause: the rate limit of web\. /);
  expect(chain).toContain("web is at its admission limit");
});

test("If a rate limit is too low for all requests, it is the cause, not one of several kinds of requests.", async () => {
  const { cause } = await said(
    "75/s",
    `{web: {servers: 4, threads: 50, overload: {kind: tokenBucket, rate: 20/s, burst: 5}, does: [logic: 5ms]}}`,
    {
      traffic: ", small: {background: [{from: 0s, to: 60s, rate: 23/s}]}",
      requests: ", small: {does: [call: web]}",
    },
  );
  expect(cause).toMatch(/^Cause: the rate limit of web\. /);
});

test("A CPU limit that throttles servers is the cause of slow answers, even if the servers are hardly busy.", async () => {
  const { cause, chain } = await said(
    "3/s",
    "{web: {servers: 1, threads: 50, cores: 200m, does: [logic: 30ms]}}",
    { goals: ", {id: quick, figure: latency, step: page, clock: service, quantile: 90%, max: 50ms}" },
  );
  expect(cause).toMatch(/^Cause: the CPU limit of web\. /);
  expect(chain).toMatch(/^The CPU limit of web throttles its servers in up to \d+ % of the CFS periods$/);
});

test("Too few servers are the cause if their cores are busy, too few threads if these only wait.", async () => {
  const working = await said("120/s", "{web: {servers: 2, threads: 1, does: [logic: 20ms]}}");
  expect(working.cause).toMatch(/^Cause: too few servers of web\. /);
  const waiting = await said("120/s", "{web: {servers: 2, threads: 5, does: [wait: 100ms]}}");
  expect(waiting.cause).toMatch(/^Cause: too few threads in each server of web\. /);
});

test("The chain of waiting services ends at the bottleneck, which is named.", async () => {
  const { cause, chain } = await said(
    "120/s",
    `
  web: {servers: 4, threads: 20, does: [logic: 1ms, call: store]}
  store: {servers: 2, threads: 20, does: [logic: 1ms, call: rows]}
  rows: {servers: 1, threads: 2, does: [logic: 20ms]}`,
  );
  expect(cause).toMatch(/^Cause: too few servers of rows\. /);
  expect(chain).toContain("All 3 services are saturated: web and store wait for rows");
});

test("Among saturated services, only callers wait for another one.", async () => {
  const { chain } = await said(
    "100/s",
    `
  web: {servers: 1, threads: 50, does: [logic: 1ms, call: store]}
  store: {servers: 2, threads: 20, does: [wait: {exponential: 400ms}]}`,
  );
  expect(chain).toMatch(/^Both services are saturated: web waits for store/);
});

test("A pool that is too small is the cause, not its caller or its callee.", async () => {
  const { cause, chain } = await said(
    "115/s",
    `
  web: {servers: 1, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 5, whenFull: wait}}}
  db: {servers: 1, threads: 200, does: [wait: 50ms]}`,
  );
  expect(cause).toMatch(/^Cause: too few connections from each server of web to db\. /);
  expect(chain).toMatch(/threads wait for a connection to db/);
});

test("If some servers have no connection, the limit on connections is the cause, not their threads or pools.", async () => {
  const { cause, chain } = await said(
    "100/s",
    `
  web: {servers: 4, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}}
  db: {threads: none, maxConnections: 60, does: [wait: 10ms]}`,
  );
  expect(cause).toMatch(/^Cause: the limit of 60 connections to db\. /);
  expect(chain).toContain("web has no connection to db on 1 of its 4 servers");
});

test("A pool that rejects calls is the cause even if its connections are not always all in use.", async () => {
  // Erlang B: of 3.5 calls at a time 4 connections lose 26 %, and are 65 % in use.
  const { cause, chain } = await said(
    "35/s",
    `
  web: {servers: 1, threads: none, does: [call: db], calls: {db: {pool: 4, whenFull: fail}}}
  db: {servers: 1, threads: 200, does: [wait: {exponential: 100ms}]}`,
  );
  expect(cause).toMatch(/^Cause: too few connections from each server of web to db\. /);
  expect(chain).toContain("The pool from web to db is out of connections, and rejecting calls");
});

test("If several services wait for connections of the same pool, the run names this pool.", async () => {
  const { cause, chain } = await said(
    "115/s",
    `
  web: {servers: 3, threads: 20, does: [call: shop]}
  shop: {servers: 1, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 5, whenFull: wait}}}
  db: {servers: 1, threads: 200, does: [wait: 50ms]}`,
  );
  expect(cause).toMatch(/^Cause: too few connections from each server of shop to db\. /);
  expect(chain).toContain("they wait for a connection from shop to db");
});

test("A full queue is the cause, not the set that has to reject its messages.", async () => {
  const queue = "consumers: 1, partitions: 1, batch: {size: 1, wait: 0ms}, pollIdle: 1us, failure: 0%";
  const { cause, chain } = await said("500/s", "{web: {threads: none, does: [logic: 1ms]}}", {
    traffic: ", job: {background: [{from: 0s, to: 60s, rate: 500/s}]}",
    requests: ", job: {does: [publish: jobs]}",
    more: `
sets: {count: 1}
queues: {jobs: {${queue}, serviceTime: {exponential: 1.8ms}, depthMax: 5, whenFull: refuse}}`,
  });
  expect(cause).toMatch(/^Cause: the length limit of the queue jobs\. /);
  expect(chain).toContain("The queue jobs is full, and rejecting messages");
  expect(chain).not.toContain("rejecting requests");
});

test("The cause of a saturated service is a burst, or a kind of request that the system does not exist for, but no ordinary customer.", async () => {
  const web = "{web: {servers: 2, threads: 1, does: {page: [logic: 10ms], job: [logic: 500ms]}}}";
  const traffic = ", job: {background: [{from: 20s, to: 60s, rate: 4/s}]}";
  const job = await said("80/s", web, { requests: ", job: {core: false, does: [call: web/job]}", traffic });
  expect(job.cause).toMatch(/^Cause: the “job” requests\. /);
  expect(job.chain).toContain("Job requests begin");
  const customers = await said("80/s", web, { requests: ", job: {does: [call: web/job]}", traffic });
  expect(customers.cause).toMatch(/^Cause: too few servers of web\. /);
  const burst = await said(
    "80/s}, {from: 20s, to: 40s, rate: 240/s",
    "{web: {servers: 1, threads: 1, does: [logic: 8ms]}}",
  );
  expect(burst.cause).toMatch(/^Cause: the burst to 4 times the usual “page” traffic \(from .*:20 on\)\. /);
});

test("A time-out that ends calls before their answers is named, with its duration.", async () => {
  const { cause } = await said(
    "40/s",
    `
  web: {threads: 40, does: [logic: 1ms, call: api], calls: {api: {timeout: 100ms}}}
  api: {threads: 40, does: [wait: {lognormal: {median: 90ms, p99: 300ms}}]}`,
  );
  expect(cause).toMatch(/^Cause: the time-out of 100 ms for calls from web to api\. /);
});

test("If threads are free, too few cores are the cause; if one shard is saturated, this shard is.", async () => {
  const cores = await said("120/s", "{web: {servers: 1, threads: 200, cores: 2, does: [logic: 20ms]}}");
  expect(cores.cause).toMatch(/^Cause: too few cores for web\. /);
  // Half of 120/s x 50 ms are 3 threads of one shard, and 0.4 of each other one.
  const shard = await said(
    "120/s",
    `
  web: {threads: 200, does: [call: store], calls: {store: {timeout: 1s}}}
  store: {shards: 8, largest: 50%, threads: 2, queue: 20, does: [wait: 50ms]}`,
  );
  expect(shard.cause).toMatch(/^Cause: the hot shard of store \(50 % of the users\)\. /);
  expect(shard.chain).toContain("1 of 8 shards of store is");
});

test("If autoscaling is too late, the causes are the rise of the traffic and the time that new servers need to start.", async () => {
  const { cause, second, chain } = await said(
    "20/s}, {from: 10s, to: 60s, rate: 100/s",
    `{web: {servers: 1, threads: 10, queue: 5, does: [wait: 200ms], start: {takes: 30s},
           scaling: {min: 1, max: 9, target: 60%, by: threads, every: 5s, add: 4}}}`,
  );
  expect(cause).toMatch(/^Cause: the rise to 6 times /);
  expect(second).toMatch(/^Cause: the 30 s that new servers of web need to start\. /);
  expect(chain).toContain("Scaling rule: web starts 4 more servers");
});

test("If retries keep a service down, the run names the service that retries.", async () => {
  const { cause, chain } = await said(
    "60/s",
    `
  web: {threads: none, does: [call: db], calls: {db: {timeout: 500ms, retries: 3}}}
  db: {servers: 1, threads: 4, queue: 1000, does: [logic: 50ms]}`,
    { more: "\nfaults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 4s}]" },
  );
  expect(cause).toMatch(/^Cause: db stood still\. /);
  expect(chain).toContain("web retries calls to db");
});

test("If messages were late because a queue has too few consumers, these are the cause.", async () => {
  const { cause } = await said("100/s", "{web: {threads: none, does: [logic: 1ms]}}", {
    traffic: ", job: {background: [{from: 0s, to: 60s, rate: 100/s}]}",
    requests: ", job: {does: [publish: mails]}",
    more: `
queues: {mails: {consumers: 3, serviceTime: {exponential: 50ms}, allowedLag: 5s}}`,
    goals: ", {id: soon, figure: lateRecords, of: mails, max: 1%}",
  });
  expect(cause).toMatch(/^Cause: too few consumers of mails\. .* messages would have been late/);
});

test("If answers are only late, the cause is the part at which requests had to wait.", async () => {
  const { cause } = await said(
    "92/s",
    "{web: {servers: 1, threads: 500, cores: 2, does: [logic: {exponential: 20ms}]}}",
    {
      goals: ", {id: fast, figure: latency, step: page, max: 450ms}",
    },
  );
  expect(cause).toMatch(/^Cause: too few cores for web\. /);
});

test("A queue that catches up after its consumers had stopped is late, but does not fall behind.", async () => {
  // 900 messages wait when they are back, and get 10/s fewer: 300 are left a minute later, 7.5 s of work.
  const { cause, chain } = await said("1/s", "{web: {threads: none, does: [logic: 1ms]}}", {
    seconds: 150,
    traffic: ", job: {background: [{from: 0s, to: 150s, rate: 30/s}]}",
    requests: ", job: {does: [publish: mails]}",
    more: `
queues: {mails: {consumers: 4, serviceTime: 100ms, allowedLag: 5s}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]`,
    goals: ", {id: soon, figure: lateRecords, of: mails, max: 1%}",
  });
  expect(cause).toMatch(/^Cause: the consumers of mails were stopped\. .* messages would have been late/);
  expect(chain).not.toContain("so far behind that messages are late");
});

test("A change by hand is the cause if it did most of the harm, and a fault only a part.", async () => {
  const faults = `
faults: [{kind: grayPartner, partner: bank, delay: 5s, at: 15s, for: 10s}]
partners: {bank: {serviceTime: 50ms}}
`;
  const shop = `
  web: {servers: 4, threads: 5, queue: 5, does: {page: [wait: 50ms], pay: [call: bank]}, calls: {bank: {timeout: 8s}}}`;
  const pay = {
    traffic: ", pay: {background: [{from: 0s, to: 60s, rate: 4/s}]}",
    requests: ", pay: {does: [call: web/pay]}",
  };
  const byHand = "actions: [{set: services.web.servers, to: 1, at: 30s}]";
  const both = await said("150/s", shop, { ...pay, more: `${faults}${byHand}` });
  expect(both.cause).toMatch(/^Cause: the action at .*:30 \(web: 1 server\)\. /);
  const fault = await said("150/s", shop, { ...pay, more: faults });
  expect(fault.cause).toMatch(/^Cause: bank was slow\. /);
});

test("Slow requests are not explained by the fact that there are any.", async () => {
  const { cause } = await said(
    "50/s",
    "{web: {threads: 50, does: {page: [wait: 5ms], pay: [wait: 120ms]}}}",
    {
      traffic: ", pay: {background: [{from: 0s, to: 60s, rate: 5/s}]}",
      requests: ", pay: {does: [call: web/pay]}",
      goals: ", {id: quick, figure: latency, step: pay, clock: service, quantile: 95%, max: 100ms}",
    },
  );
  expect(cause).toMatch(/^Cause: the 120 ms that web\/pay waits in a call\. /);
});

test("Messages that always fail are the cause, not the idle consumers that wait for them.", async () => {
  const { cause, changes } = await said(
    "20/s",
    "{web: {threads: none, does: [logic: 1ms, publish: events]}}",
    {
      more: `
sets: {count: 1}
queues:
  events: {partitions: 1, order: user, consumers: {all: 1}, serviceTime: 10ms, failure: 0%, poison: 2%, retries: 100, retryPause: 1min, allowedLag: 10s}`,
      goals: ", {id: late, figure: lateRecords, of: events, max: 1%}",
    },
  );
  // The partition stands still from about the 50th of 1,200 messages on.
  expect(cause).toBe(
    "Cause: the messages in the queue events that always fail. Without them, no messages would have been late or missing.",
  );
  expect(await changes()).toEqual(["queues.events.retries=0"]);
});
