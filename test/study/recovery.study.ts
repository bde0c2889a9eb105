import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { comparedWithDirectRuns } from "../analysis/ask/recovery-limit/compared-with-direct-runs.ts";

/** A system whose traffic stays the same, with a trouble after three minutes. */
const own = (name: string, rest: string) => `version: 1
name: ${name}
defaults: neutral
run: {to: 10min}
${rest}`;

/** Systems made for this study, and some of the gallery with published outages. */
const SYSTEMS: readonly (readonly [name: string, text: string | undefined])[] = [
  [
    "retries of a full service",
    own(
      "retries",
      `traffic: {buy: {background: [{from: 0s, to: 10min, rate: 80/s}]}}
requests: {buy: {timeout: 2s, retries: 3, retryPause: 500ms, does: [call: shop]}}
services: {shop: {servers: 2, threads: 10, queue: 500, does: [logic: 150ms]}}
faults: [{kind: loseServers, service: shop, servers: 1, at: 3min, for: 30s}]`,
    ),
  ],
  [
    "slow partner behind a pool",
    own(
      "pool",
      `traffic: {pay: {background: [{from: 0s, to: 10min, rate: 40/s}]}}
requests: {pay: {timeout: 5s, retries: 2, does: [call: web]}}
services: {web: {servers: 2, threads: 40, does: [logic: 5ms, call: bank], calls: {bank: {pool: 10, whenFull: wait, timeout: 2s, retries: 1}}}}
partners: {bank: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: bank, delay: 3s, at: 3min, for: 30s}]`,
    ),
  ],
  [
    "autoscaler",
    own(
      "autoscaler",
      `traffic: {ask: {background: [{from: 0s, to: 10min, rate: 60/s}]}}
requests: {ask: {timeout: 3s, retries: 2, does: [call: web]}}
services:
  web: {threads: 4, cores: 1, queue: 200, start: {takes: 1min}, scaling: {min: 2, max: 6, target: 60%}, does: [logic: 20ms]}
faults: [{kind: grayService, service: web, slower: 5, at: 3min, for: 30s}]`,
    ),
  ],
  [
    "messages near the capacity of their consumers",
    own(
      "messages",
      `traffic: {order: {background: [{from: 0s, to: 10min, rate: 45/s}]}}
requests: {order: {does: [publish: mails]}}
sets: {count: 1}
queues: {mails: {consumers: 5, serviceTime: 100ms}}
faults: [{kind: stopConsumers, queue: mails, at: 3min, for: 30s}]`,
    ),
  ],
  [
    "cache of a busy database",
    own(
      "cache",
      `traffic: {read: {background: [{from: 0s, to: 10min, rate: 80/s}]}}
requests: {read: {timeout: 2s, retries: 2, does: [call: web]}}
services:
  web: {threads: 200, does: [call: db], calls: {db: {timeout: 1s, cache: {hit: 90%, entries: 2000}}}}
  db: {threads: 2, queue: 200, does: [logic: 30ms]}
faults: [{kind: grayService, service: db, slower: 10, at: 3min, for: 30s}]`,
    ),
  ],
  ["hidden-cliff", undefined],
  ["outages/docomo-2021", undefined],
  ["outages/facebook-2010", undefined],
  ["outages/square-2023", undefined],
  ["outages/github-proxysql-2020", undefined],
];

function reader(name: string, text: string | undefined): (overrides: readonly string[]) => Scenario {
  const file = fileURLToPath(new URL(`../../scenarios/${name}.yaml`, import.meta.url));
  return (overrides) => {
    const loaded = loadScenario(
      { text: text ?? readFileSync(file, "utf8"), name: file },
      { set: [...overrides] },
    );
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return loaded.scenario;
  };
}

const span = (ms: number | null): string => (ms === null ? "-" : `${(ms / 1000).toFixed(1)} s`);
const seen = (isBack: boolean | undefined, ms: number | null): string =>
  ms === null ? "-" : isBack === undefined ? "not sure" : isBack ? "recovers" : "stays down";

/** Prints, for each system, both limits of `hongbao ask FILE edge`, and what a direct run with that duration does. */
test.each(SYSTEMS)("%s: direct runs on both sides of the limit agree with the answer", async (name, text) => {
  const found = await comparedWithDirectRuns(reader(name, text));
  if (found === undefined) {
    process.stdout.write(`| ${name} | not well without trouble | | | |\n`);
    return;
  }
  const { limit, below, above } = found;
  process.stdout.write(
    `| ${name} | ${span(limit.below)} | ${seen(below, limit.below)} | ${span(limit.above)} | ${seen(above, limit.above)} |\n`,
  );
  expect(below ?? true).toBe(true);
  expect(above ?? false).toBe(false);
});
