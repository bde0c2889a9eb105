// Mechanisms that the load of a sampled service does not show, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { load } from "../../scenario/small.ts";
import { errors, expectAlike, type Metric, medianMs, p99Ms, twinsAt } from "./scaled-twins.ts";

const HEAD = "version: 1\nname: sampled\ndefaults: neutral\nclient: {retries: 0}\n";

test.each<[name: string, k: number, metric: Metric, factor: number, system: string]>([
  [
    "a concurrency limit that a slow partner fills",
    100,
    errors,
    1.15,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 3000/s}]}}
requests: {page: {does: [call: web]}}
partners: {bank: {serviceTime: {exponential: 10ms}}}
services:
  web: {servers: 8, cores: 4, threads: 1000, overload: {kind: concurrencyLimit, limit: 20}, does: [logic: 1ms, call: bank]}
faults: [{kind: grayPartner, partner: bank, slower: 10, at: 10s, for: 15s}]`,
  ],
  [
    "a concurrency limit without a fault",
    20,
    errors,
    1.15,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 3000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, cores: 16, threads: 500, overload: {kind: concurrencyLimit, limit: 12}, does: [logic: 1ms, call: api]}
  api: {servers: 8, threads: 500, does: [wait: {exponential: 30ms}]}`,
  ],
  [
    "a token bucket that a spike drains",
    100,
    errors,
    1.2,
    `run: {to: 50s}
traffic: {page: {background: [{rate: 2400/s}, {from: 15s, to: 35s, rate: 1600/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, cores: 8, threads: 500, overload: {kind: tokenBucket, rate: 400/s, burst: 800}, does: [logic: 1ms]}`,
  ],
  [
    "the burst after a lock",
    100,
    p99Ms,
    1.25,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 3000/s}]}, write: {background: [{rate: 500/s}]}}
requests: {page: {does: [call: web/page]}, write: {does: [call: web/write]}}
databases: {db: {cores: 16, maxConnections: 5000, reads: {get: [logic: 1ms]}, writes: {put: [logic: 5ms]}}}
services:
  web: {servers: 20, threads: 200, does: {page: [call: db/get], write: [call: db/put]}, calls: {db: {pool: 200, whenFull: wait}}}
faults: [{kind: lockTable, service: db, work: put, at: 10s, for: 4s}]`,
  ],
  [
    "the burst after a callee's freeze",
    100,
    p99Ms,
    1.25,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 3000/s}]}, buy: {background: [{rate: 1000/s}]}}
requests: {page: {does: [call: web/page]}, buy: {does: [call: web/buy]}}
services:
  web: {servers: 8, cores: 2, threads: none, does: {page: [logic: 1ms], buy: [call: api, logic: 5ms]}}
  api: {servers: 8, threads: 2000, does: [wait: 5ms]}
faults: [{kind: grayService, service: api, frozen: true, at: 10s, for: 3s}]`,
  ],
  [
    "three parallel queries",
    20,
    medianMs,
    1.1,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 2000/s}]}}
requests: {page: {does: [call: web]}}
databases: {db: {cores: 128, maxConnections: 5000, reads: {get: [logic: {exponential: 5ms}]}}}
services:
  web: {servers: 8, threads: 500, does: [all: [{call: db/get, times: 3}]], calls: {db: {timeout: 20ms}}}`,
  ],
  [
    "twenty parallel calls to four servers",
    50,
    medianMs,
    1.2,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 500/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, threads: 500, does: [all: [{call: api, times: 20}]]}
  api: {servers: 4, cores: 4, threads: 200, does: [logic: {exponential: 1ms}]}`,
  ],
  [
    "abandoned queries that use up the connections",
    20,
    errors,
    1.25,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 2000/s}]}}
requests: {page: {does: [call: web]}}
databases: {db: {cores: 32, maxConnections: 400, reads: {get: [logic: 1ms], slow: [wait: 5ms]}}}
services:
  web: {servers: 8, threads: 500, does: [call: db/get, {part: x, share: 5%, does: [call: db/slow]}], calls: {db: {pool: 30, whenFull: wait, timeout: 500ms}}}
faults: [{kind: lockTable, service: db, work: slow, at: 5s, for: 20s}]`,
  ],
  [
    "a breaker after an overload",
    10,
    errors,
    1.1,
    `run: {to: 60s}
traffic: {page: {background: [{rate: 3000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, threads: 60, does: [call: api], calls: {api: {timeout: 200ms, breaker: {}}}}
  api: {servers: 8, cores: 2, threads: 20, does: [logic: {exponential: 3ms}]}
faults: [{kind: grayService, service: api, slower: 4, at: 5s, for: 8s}]`,
  ],
  [
    "retries that meet a failing replica again",
    20,
    errors,
    1.25,
    `run: {to: 30s}
traffic: {page: {background: [{rate: 3000/s}]}}
requests: {page: {does: [call: web]}}
regions: [{id: r, users: 100%, campuses: [a, b, c]}]
databases: {db: {primary: a, replicas: [{in: b}, {in: c}], cores: 8, maxConnections: 5000, reads: {get: [logic: {exponential: 3.2ms}]}}}
services:
  web: {servers: 8, threads: 200, does: [{call: db/get, from: replica}], calls: {db: {pool: 50, whenFull: wait, timeout: 300ms, retries: 2}}}
faults: [{kind: grayService, service: db, replica: 1, failures: 60%, at: 5s, for: 25s}]`,
  ],
])("Sample servers show %s at 1/%i.", async (_, k, metric, factor, system) => {
  expectAlike(await twinsAt(k, HEAD + system), metric, factor);
});

const CALLER = `${HEAD}run: {to: 10s}
traffic: {page: {background: [{rate: 3000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, threads: 500, does: [call: api], calls: {api: {pool: 14, whenFull: fail, timeout: 500ms}}}
  api: {servers: 12, threads: 200, does: [wait: 20ms]}
`;

test("Calls and their tries share deadlines if callers cancel, and still end only once.", async () => {
  const terms = "timeout: 80ms, cancel: true, pool: 3, whenFull: wait";
  const scenario = load(CALLER, [
    "run.to=6s",
    "databases.db={cores: 8, maxConnections: 2000, writes: {put: [logic: 1ms]}}",
    `services.web={servers: 12, threads: 8, does: [all: [{call: api, times: 2}]], calls: {api: {${terms}, retries: 2, retryPause: 20ms}}}`,
    `services.api={servers: 2, cores: 4, threads: 8, choose: leastBusy, does: [logic: {exponential: 1.5ms}, call: db/put], calls: {db: {${terms}}}}`,
    "faults=[{kind: lockTable, service: db, at: 2s, for: 3s}]",
  ]);
  expect(errors(await run(scenario, { k: 2 }))).toBeGreaterThan(0.4);
});
