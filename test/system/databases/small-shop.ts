import { scenarioWith } from "../laws/any-places.ts";

const steady = (rate: string) => ({ background: [{ from: "0s", to: "40s", rate }] });

/** Twenty writes a second for 40 s, all from America. Each user reads the own write 150 ms later. */
export const SHOP = {
  version: 1,
  name: "shop",
  defaults: "neutral",
  run: { from: "2026-11-27 20:00", to: "40s", drain: "10s" },
  client: { retries: 0 },
  regions: [
    { id: "us", users: "100%", campuses: ["us-a", "us-b", "us-c"] },
    { id: "eu", users: "0%", campuses: ["eu-a"] },
  ],
  lines: [{ id: "sea", between: ["us", "eu"], bandwidth: "1Gbps", delay: "40ms" }],
  traffic: { save: steady("20/s") },
  requests: { save: { does: [{ call: "web" }] } },
  services: {
    web: {
      servers: { "us-c": 1 },
      threads: "none",
      does: [{ call: "db/put" }, { wait: "150ms" }, { call: "db/get", from: "primary" }],
      calls: { db: { pool: 10, whenFull: "wait", timeout: "2s" } },
    },
  },
  databases: {
    db: {
      primary: "us-a",
      replicas: [{ in: "us-b" }],
      reads: { get: [{ wait: "1ms" }] },
      writes: { put: [{ wait: "3ms" }] },
    },
  },
};

export const LOSE_PRIMARY = { kind: "loseServers", service: "db", servers: 1, at: "10s" };

/** @param set overrides, in which "db." stands for "databases.db." */
export const shop = (faults: readonly object[], ...set: string[]) =>
  scenarioWith(SHOP, faults, ...set.map((one) => one.replace(/^db\./, "databases.db.")));
