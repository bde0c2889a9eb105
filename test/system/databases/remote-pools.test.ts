/** `whenDown` means the same for a database in the caller's region and in another. */
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SHOP = `version: 1
name: A pool waits for a database in another region
defaults: neutral
run: {to: 1min}
client: {retries: 0}
regions:
  - {id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}
  - {id: us, users: 0%, campuses: [us-a, us-b]}
traffic:
  page: {background: [{rate: 10/s}]}
  order: {background: [{rate: 5/s}]}
requests:
  page: {does: [call: web/page], timeout: 2s}
  order: {does: [call: web/order], timeout: 40s}
services:
  web:
    servers: {eu-c: 2}
    threads: 10
    does: {page: [logic: 5ms], order: [call: db/order]}
    calls: {db: {pool: 5, whenFull: wait, whenDown: wait, poolTimeout: 30s, timeout: 31s}}
databases:
  db: {primary: us-a, writes: {order: [wait: 5ms]}}
faults: [{kind: loseServers, service: db, servers: 1, at: 10s, for: 30s}]
budgets:
  - {id: pages, figure: availability, steps: [page], min: 95%}
  - {id: orders, figure: availability, steps: [order], min: 90%}
`;

const POOL = "services.web.calls.db";

async function outcomeIn(region: string, set: readonly string[]) {
  const all = ["databases.db.primary=us-a", ...set].map((one) => one.replaceAll("us-", `${region}-`));
  const { goals = [] } = await run(scenarioOf(SHOP, all));
  return {
    arePagesMet: goals[0]?.isKept,
    values: goals.map(({ value }) => Number(value)),
    assumed: goals.flatMap(({ assumes = [] }) => assumes.map(({ key }) => key)),
  };
}

test.each<[string, string[], boolean]>([
  ["waiting calls take all threads", [], false],
  ["calls fail at once", [`${POOL}.whenDown=fail`], true],
  ["nothing fails", ["faults=[]"], true],
  ["calls wait only for an outage", [`${POOL}.whenFull=fail`, `${POOL}.pool=10`], false],
  ["`poolTimeout` ends the wait", [`${POOL}.poolTimeout=1s`], true],
  ["its data centre is lost", ["faults=[{kind: loseIdc, idc: us-a, at: 10s, for: 20s}]"], false],
  [
    "waiting calls move to a new primary",
    ["databases.db.replicas=[{in: us-b}]", "databases.db.failover=15s", "faults.0.for=null"],
    false,
  ],
  ["the key is omitted", [`${POOL}.whenDown=null`], false],
])(
  "A database in another region gives the results of one in the caller's: %s.",
  async (_, set, arePagesMet) => {
    const [near, far] = [await outcomeIn("eu", set), await outcomeIn("us", set)];
    expect(far).toEqual({
      arePagesMet,
      values: near.values.map((value) => expect.closeTo(value, 1)),
      assumed: near.assumed,
    });
  },
);
