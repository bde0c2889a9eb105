/**
 * Tiny systems in which an average, or the first of several components, is the wrong answer. Most users live in one region, which has a single
 * set. The other region has two. Calls between the regions carry far more bytes in one direction. Without a fault, no request fails.
 */
import { stringify } from "yaml";
import { openStream } from "../../../src/kernel/random.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** Sets are dealt to the data centres in turn, so this is the only set of the region "big". */
export const HOT_SET = "set-02";

const FAULTS = {
  cutLine: { line: "main" },
  setDatabaseDown: { set: HOT_SET },
  grayService: { service: "app", cell: HOT_SET, failures: "40%" },
  loseServers: { service: "risk" },
  stopConsumers: { queue: "payout", sets: [HOT_SET] },
  loseIdc: { idc: "b1" },
};
export type FaultKind = keyof typeof FAULTS;
export const FAULT_KINDS = Object.keys(FAULTS) as FaultKind[];

/** The text of a scenario without budgets. A seed gives the same system with and without a fault. */
export function lopsidedSystem(seed: string, fault?: FaultKind): string {
  const draws = openStream(seed, "lopsided");
  const pick = <Of>(...items: Of[]): Of => items[draws.integer(items.length)] as Of;
  const bigPercent = pick(65, 75, 85);
  const between = pick(["small", "big"], ["big", "small"]);
  const bytes = pick({ up: "10kB", down: "500B" }, { up: "500B", down: "10kB" });
  const when = { at: `${pick(15, 22, 28)}s`, for: `${pick(8, 15)}s` };
  const steady = (rps: number) => ({ background: [{ rate: `${rps}/s` }] });
  return stringify(
    {
      version: 1,
      name: `Lopsided ${seed}`,
      defaults: "neutral",
      run: { to: "60s" },
      client: { retries: 0 },
      regions: [
        { id: "small", users: `${100 - bigPercent}%`, campuses: ["s1", "s2"] },
        { id: "big", users: `${bigPercent}%`, campuses: ["b1", "b2"] },
      ],
      lines: [
        { id: "main", between, bandwidth: "20Mbps", delay: "10ms" },
        { id: "backup", between, bandwidth: `${pick(1.5, 2)}Mbps`, delay: "30ms" },
      ],
      routes: [
        {
          id: "way",
          between,
          lines: ["main", "backup"],
          hello: { every: "1s", dead: 3 },
          switchTime: "500ms",
        },
      ],
      sets: { count: 3 },
      services: {
        app: {
          shards: "sets",
          servers: { small: 2, big: 1 },
          cores: 1,
          threads: 100,
          does: {
            give: [{ logic: "10ms" }, { call: "risk" }, { write: 1 }],
            claim: [{ logic: `${pick(10, 20)}ms` }, { write: 1 }, { publish: "payout" }],
          },
          calls: { risk: { timeout: "1s", bytes } },
        },
        risk: { servers: { small: 2 }, cores: 1, threads: 50, does: [{ logic: "15ms" }] },
      },
      queues: { payout: { consumers: 2, serviceTime: `${pick(60, 80)}ms` } },
      requests: { give: { does: [{ call: "app/give" }] }, claim: { does: [{ call: "app/claim" }] } },
      traffic: { give: steady(pick(8, 12)), claim: steady(pick(16, 20)) },
      faults: fault === undefined ? [] : [{ kind: fault, ...FAULTS[fault], ...when }],
    },
    { aliasDuplicateObjects: false },
  );
}

/** @param set overrides, as for `--set` */
export const runLopsided = (seed: string, fault?: FaultKind, ...set: string[]) =>
  run(scenarioOf(lopsidedSystem(seed, fault), set));
