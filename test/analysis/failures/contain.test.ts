import { expect, test } from "vitest";
import { gated, trialsOf } from "./surveyed.ts";

const SYSTEM = `version: 1
name: Three data centres
defaults: neutral
run: {to: 1min}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: 0}
traffic: {buy: {background: [{rate: 30/s}]}}
budgets: [{id: up, figure: availability, min: 50%}]
failures: {contain: [campus/a/down]}
`;

/** With a pool of 2, the two remaining servers make 16 calls a second, and 30 arrive. */
const pooled = (
  pool: number,
  database: string,
  call = "call: db/save",
) => `${SYSTEM}requests: {buy: {does: [call: web]}}
services:
  web: {servers: {a: 4, b: 1, c: 1}, threads: 20, queue: 10, does: [logic: 1ms, ${call}], calls: {db: {pool: ${pool}, whenFull: wait, poolTimeout: 1s}}}
databases:
  db: {${database}, writes: {save: [wait: 250ms]}, reads: {find: [wait: 250ms]}}
`;
const STANDBY = "primary: b, replicas: [{in: c}]";
const FAILOVER =
  "primary: a, failover: 5s, ackTimeout: 1s, replicas: [{in: b, sync: true}, {in: c, sync: true}]";
const READ = "{call: db/find, from: replica}";

test.each([
  ["has an idle standby", pooled(2, STANDBY), ["web"]],
  ["has an idle standby, and the pools are large enough", pooled(10, STANDBY), undefined],
  ["has failed over", pooled(2, FAILOVER), ["web"]],
  [
    "has lost one of two replicas that serve reads",
    pooled(2, "primary: b, replicas: [{in: a}, {in: c}]", READ),
    ["web"],
  ],
  ["is down, with an idle standby", pooled(2, "primary: a, replicas: [{in: c}]"), undefined],
  ["only serves reads, and is down", pooled(2, "primary: a", "call: db/find"), undefined],
])(
  "if the database behind a pool %s, the overloaded services are those that lack connections",
  async (_, text, overloaded) => {
    const { verdict, seen } = await gated(trialsOf(text));
    expect([verdict, seen[0]?.overloaded]).toEqual([overloaded ? "fail" : "pass", overloaded]);
  },
);

/** All requests fail, because the only server of the ledger is lost. */
const withAuth = (auth: string) => `${SYSTEM}requests: {buy: {does: [call: auth, call: ledger]}}
services:
  auth: {${auth}}
  ledger: {servers: {a: 1}, threads: 50, does: [logic: 2ms]}
`;
const INTACT = "servers: {b: 1, c: 1}";
const HALVED = "servers: {a: 1, b: 1}, health: {every: 2s}";
const limit = (rate: number) =>
  `threads: 50, overload: {kind: tokenBucket, rate: ${rate}/s, burst: 5}, does: [logic: 1ms]`;
const SATURATED = "threads: 1, queue: 20, does: [logic: 80ms]";

test.each([
  ["refuses under 1 % all the time", `${INTACT}, ${limit(18)}`, "pass"],
  ["refuses a third all the time", `${INTACT}, ${limit(10)}`, "pass"],
  ["is saturated all the time", `${INTACT}, ${SATURATED}`, "pass"],
  ["refuses two thirds instead of a third", `${HALVED}, ${limit(10)}`, "fail"],
  ["is saturated all the time, and loses a server", `${HALVED}, ${SATURATED}`, "fail"],
])("contain judges only the change in a service that %s", async (_, auth, verdict) => {
  expect(await gated(trialsOf(withAuth(auth)))).toMatchObject({ verdict });
});

const WITH_SETS = [
  "sets={count: 3}",
  "services.gift={shards: sets, servers: 3, cores: 1, threads: 20, does: [logic: 1ms, write: 1]}",
  "requests.buy.does=[call: auth, call: gift, call: ledger]",
];
const FLAPPING = [
  "services.flaky={servers: {b: 1}, threads: 50, does: [logic: {exponential: 100ms}]}",
  "services.auth.does=[{part: extra, share: 20%, does: [call: flaky]}]",
  "services.auth.calls={flaky: {timeout: 200ms, breaker: {minCalls: 5, failures: 20%, open: 1s}}}",
];

test.each([
  ["a steady rate limit", limit(18), []],
  ["a breaker that opens without the failure, too", limit(1000), FLAPPING],
])("with sets, %s is no cascade", async (_, auth, overrides) => {
  const trials = trialsOf(withAuth(`${INTACT}, ${auth}`), [...WITH_SETS, ...overrides]);
  expect(await gated(trials)).toMatchObject({ verdict: "pass", outcome: "spare fails" });
});

/** The users of the lost region move. With a pool of 5, the other region makes 20 calls a second, and 30 arrive. */
test.each([
  [5, "fail"],
  [20, "pass"],
])("the servers of a lost region do not excuse a pool of %i in another region", async (pool, verdict) => {
  const trials = trialsOf(withAuth("servers: 2, threads: 50, does: [call: ledger]"), [
    "regions=[{id: eu, users: 60%, campuses: [a]}, {id: us, users: 40%, campuses: [b]}]",
    "lines=[{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 10ms}]",
    "access.elsewhere=5s",
    "requests.buy.does=[call: auth]",
    `services.auth.calls={ledger: {pool: ${pool}, whenFull: wait, poolTimeout: 1s}}`,
    "services.ledger={servers: 2, threads: 50, does: [wait: 250ms]}",
    "failures.contain=[region/eu/down]",
  ]);
  expect(await gated(trials)).toMatchObject({ verdict });
});
