import { expect, test } from "vitest";
import { settingChanges } from "../../../src/analysis/changes/settings/changes.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A scenario of a minute, with overrides. */
const read = (text: string, overrides: readonly string[] = []): Scenario =>
  withGoals(
    scenarioOf(
      `version: 1
name: small outage
defaults: neutral
run: {to: 60s, scale: 1/1}
${text}`,
      overrides,
    ),
  );

const areGoalsMet = ({ goals = [] }: Result) => goals.every(({ isKept }) => isKept === true);

const NO_RETRIES = "client: {retries: 0}";
const page = (rate: number, client = NO_RETRIES) => `${client}
traffic: {page: {background: [{from: 0s, to: 60s, rate: ${rate}/s}]}}
requests: {page: {does: [call: web]}}
budgets: [{id: pages, figure: availability, min: 85%}]
`;

test.each([
  [
    "a queue made for the timeout that comes with it, if callers wait forever and then come back all at once",
    `${page(90, "client: {timeout: {wifi: 8s, cellular: 8s}, retries: 5, retryPause: 500ms, backOff: 1}")}
services:
  web: {servers: 2, threads: 100, queue: 2k, does: [logic: 5ms, call: db]}
  db: {threads: 12, queue: 3k, does: [logic: {exponential: 100ms}]}
faults: [{kind: grayService, service: db, silent: 100%, at: 10s, for: 5s}]`,
    ["services.web.calls.db.timeout=800ms", "services.db.queue=48"],
  ],
  [
    "fewer threads, if the requests of a server slow each other down",
    `client: {retries: 0, timeout: {wifi: 500ms, cellular: 500ms}}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 145/s}, {from: 10s, to: 20s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 500, cores: 2, crowding: 5%, health: {answeredBy: nobody}, does: [logic: {exponential: 10ms}]}}
budgets: [{id: pages, figure: availability, when: {from: 40s, to: 60s}, min: 95%}]`,
    ["services.web.threads=4"],
  ],
  [
    "another partner that nothing else calls",
    `${page(30)}
services: {web: {threads: 100, does: [logic: 5ms, call: texts]}}
partners: {texts: {serviceTime: 100ms}, other-texts: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: texts, delay: 15s, at: 10s, for: 40s}]`,
    ["services.web.calls.texts.timeout=800ms", "services.web.calls.texts.whenFailed={call: other-texts}"],
  ],
  [
    "a limit on concurrent calls with a timeout, if calls get lost",
    `${NO_RETRIES}
traffic: {read: {background: [{from: 0s, to: 60s, rate: 50/s}]}, change: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {read: {does: [call: app/read]}, change: {does: [call: app/change]}}
services:
  app: {threads: 40, does: {read: [logic: 10ms], change: [logic: 10ms, call: audit]}}
  audit: {threads: 50, does: [logic: 20ms]}
faults: [{kind: grayService, service: audit, silent: 100%, at: 10s, for: 10s}]
budgets: [{id: changes, figure: availability, steps: [change], min: 70%}]`,
    [
      "services.app.calls.audit.pool=20",
      "services.app.calls.audit.whenFull=fail",
      "services.app.calls.audit.timeout=160ms",
    ],
  ],
  [
    "a shorter timeout of a partner that holds up the consumers of a queue",
    `${NO_RETRIES}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {order: {does: [publish: hooks]}}
partners: {customers: {serviceTime: 100ms, timeout: 20s}}
queues: {hooks: {consumers: {all: 5}, batch: {size: 1}, calls: customers, retries: 1, allowedLag: 10s}}
faults: [{kind: grayPartner, partner: customers, silent: 10%, at: 5s, for: 50s}]
budgets: [{id: soon, figure: lateRecords, of: hooks, max: 5%}]`,
    ["partners.customers.timeout=800ms"],
  ],
  [
    "fewer consumers, if these saturate a service that users need",
    `${NO_RETRIES}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  import: {rounds: [{name: import, at: 10s, frames: [{after: 0s, rate: 200/s}, {after: 5s, rate: 200/s}]}]}
requests: {page: {timeout: 1s, does: [call: web]}, import: {core: false, does: [publish: rows]}}
services: {web: {threads: 20, queue: 20, cores: 4, does: [logic: 50ms]}}
queues: {rows: {consumers: {all: 50}, calls: web, allowedLag: 2min}}
budgets: [{id: pages, figure: availability, steps: [page], min: 95%}]`,
    ["queues.rows.consumers={all: 2}"],
  ],
  [
    "a restart over a longer time, if new servers begin with an empty memory",
    `${page(100)}
services:
  web: {servers: 4, threads: 50, does: [logic: 1ms, call: rules], calls: {rules: {timeout: 500ms, cache: {hit: 98%, entries: 200, location: server}}}}
  rules: {threads: 3, queue: 200, does: [logic: 50ms]}
faults: [{kind: restartServers, service: web, batches: 1, at: 5s, for: 2s}]`,
    ["faults.restartServers.batches=4", "faults.restartServers.for=24s"],
  ],
])("One of the changes that are tried is %s; it meets the missed goals.", async (_, text, overrides) => {
  const own = await run(read(text));
  expect(areGoalsMet(own)).toBe(false);
  const changes = settingChanges(read(text), own).map((change) => change.overrides);
  expect(changes).toContainEqual(overrides);
  expect(areGoalsMet(await run(read(text, overrides)))).toBe(true);
});

test("What a request is for is never left out, unless the file says that it is optional.", async () => {
  const text = (web: string, ads = "wait: 10ms") => `${page(30)}
services:
  web: {threads: 50, does: [${web}}
  ads: {threads: 50, does: [${ads}]}
partners: {network: {serviceTime: 1ms}}
faults: [{kind: grayService, service: ads, delay: 10s, at: 10s, for: 20s}]`;
  const own = await run(read(text("read: 1, call: ads]")));
  const conditions = (...service: Parameters<typeof text>) =>
    settingChanges(read(text(...service)), own).flatMap(({ overrides, condition = [] }) =>
      overrides.includes("services.web.calls.ads.whenFailed=goOn") ? [condition[0]?.kind ?? "none"] : [],
    );
  expect(conditions("read: 1, call: ads]")).toEqual(["mayLackCall"]);
  expect(conditions("read: 1, call: ads], calls: {ads: {optional: false}}")).toEqual([]);
  // Only a kept answer can replace the only call of a request, and nothing can if the request does nothing else.
  expect(conditions("logic: 5ms, call: ads]")).toEqual(["hasOlderAnswer"]);
  expect(conditions("logic: 5ms, call: ads], calls: {ads: {cache: {hit: 50%, entries: 100}}}")).toEqual([]);
  expect(conditions("logic: 1ms, call: ads]")).toEqual([]);
  expect(conditions("logic: 1ms, call: ads], calls: {ads: {optional: true}}")).toEqual(["none"]);
  for (const purpose of ["write: 1", "call: network"])
    expect(conditions("read: 1, call: ads]", `wait: 10ms, ${purpose}`)).toEqual([]);
});

test("A system without a cache gets no change that would add one unsaid.", async () => {
  const changesWith = async (cache: string) => {
    const scenario = read(`
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [read: 3]}}
sets: {count: 1, storage: {reads: 100/s}${cache}}`);
    return settingChanges(scenario, await run(scenario)).flatMap(({ overrides }) => overrides);
  };
  expect(await changesWith(", cache: {hit: 10%}")).toContain("sets.cache.singleFlight=true");
  expect(await changesWith("")).not.toContain("sets.cache.singleFlight=true");
});

test("A higher minimum names as many servers as it sets, although each region rounds its share up.", async () => {
  const text = `${page(60)}
regions: [{id: us, users: 80%, campuses: [u1]}, {id: eu, users: 20%, campuses: [e1]}]
services:
  web: {cores: 1, threads: 100, does: [logic: 125ms], scaling: {target: 60%, min: {us: 3, eu: 2}, max: {us: 5, eu: 3}}}`;
  const scenario = read(text);
  const change = settingChanges(scenario, await run(scenario)).find(({ less }) => less !== undefined);
  // The peak needs 12.5 servers, so 13. Of these, us gets 10.4, and eu 2.6.
  expect(read(text, change?.overrides).services?.web?.scaling?.min).toEqual({ us: 11, eu: 3 });
  expect(String(change?.what).match(/\d+/)?.[0]).toBe("14");
});
