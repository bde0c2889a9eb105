import { readFileSync } from "node:fs";
import type { VerdictWord } from "../../../src/analysis/check/check-report.ts";

interface Expected {
  system: string;
  set?: string[];
  /** Of the first budget: the verdict of `check`, and the range of its figure. The first line of each file has the reasoning. */
  verdict: VerdictWord;
  within: [number, number];
  /** The key that a note begins with. */
  noteOn?: string;
}

export const textOf = (system: string): string =>
  readFileSync(new URL(`systems/${system}.yaml`, import.meta.url), "utf8");

const UP = "budgets=[{id: up, figure: availability, min: 95%}]";

export const EXPECTED: Expected[] = [
  { system: "thin-backup-line", verdict: "pass", within: [0.999, 1], noteOn: "requests.scan.bytes" },
  { system: "thin-backup-line", set: ["bytes.service=100kB"], verdict: "fail", within: [0.45, 0.53] },
  { system: "central-login", verdict: "fail", within: [0.855, 0.885] },
  { system: "chatty-overseas", verdict: "fail", within: [550, 580] },
  { system: "synchronous-standby", verdict: "fail", within: [0.72, 0.755] },
  // Recovery lasts until the last requests have timed out. With the default of 15 s it is exactly at its limit.
  { system: "warm-standby-region", verdict: "undecided", within: [45_000, 45_000] },
  {
    system: "warm-standby-region",
    set: ["client.timeout={wifi: 1s, cellular: 1s}"],
    verdict: "pass",
    within: [30_000, 31_000],
  },
  { system: "dns-faster-than-database", verdict: "fail", within: [70_000, 76_000] },
  { system: "zone-unreachable", verdict: "fail", within: [0.71, 0.77] },
  { system: "calls-between-zones", verdict: "pass", within: [15, 17], noteOn: "network.campusDelay" },
  {
    system: "calls-between-zones",
    set: ["services.features.routing=anyZone"],
    verdict: "fail",
    within: [41, 45],
  },
  {
    system: "calls-between-zones",
    set: ["services.features.routing=sameZone"],
    verdict: "pass",
    within: [15, 17],
  },
  { system: "workers-in-three-zones", verdict: "pass", within: [0, 2000], noteOn: "queues.jobs.in" },
  {
    system: "workers-in-three-zones",
    set: ["queues.jobs.in=[a,b,c]"],
    verdict: "fail",
    within: [14_000, 22_000],
  },
  { system: "read-copy-lost", verdict: "fail", within: [0, 0.8] },
  { system: "postgres-as-the-guide-says", verdict: "no data", within: [0.999, 1], noteOn: "faults.0" },
  { system: "reconciled-into-a-dead-ledger", verdict: "fail", within: [1680, 1920] },
  { system: "central-queue", verdict: "fail", within: [0.215, 0.255] },
  { system: "rpo-without-elsewhere", verdict: "fail", within: [205, 295] },
  { system: "rpo-after-a-cut-line", verdict: "fail", within: [910, 1100] },
  { system: "pages-are-never-stale", verdict: "no data", within: [0, 0], noteOn: "budgets.0" },
  { system: "all-zones-cut-off", verdict: "fail", within: [0, 0] },
  {
    system: "campus-takes-queue",
    set: [UP],
    verdict: "fail",
    within: [0.66, 0.7],
    noteOn: "queues.mails.in",
  },
  { system: "campus-takes-queue", set: [UP, "queues.mails.in=[a,b,c]"], verdict: "pass", within: [0.99, 1] },
  { system: "detour-through-a-lost-region", verdict: "fail", within: [0, 0] },
  { system: "packets-both-lines-cut", verdict: "fail", within: [0.5, 0.73] },
  { system: "packets-faster-than-the-line", verdict: "fail", within: [205, 215] },
  { system: "packets-partition-with-detour", set: ["budgets.0.min=85%"], verdict: "pass", within: [0.92, 1] },
  { system: "slow-proxy", set: [UP], verdict: "no data", within: [0.999, 1], noteOn: "faults.0" },
  { system: "branches-backup-line", verdict: "pass", within: [0.975, 0.987] },
  { system: "detour", verdict: "pass", within: [300, 318] },
  { system: "rpo-of-a-region", verdict: "fail", within: [205, 295] },
  { system: "sd-wan", verdict: "pass", within: [0.999, 1] },
  { system: "sd-wan", set: ["network.resend=none"], verdict: "pass", within: [0.992, 0.999] },
  { system: "carrier-lost", verdict: "pass", within: [0.97, 0.98] },
  { system: "peering-full", verdict: "fail", within: [0.45, 0.55] },
  { system: "three-zones-two-tiers", verdict: "pass", within: [0.999, 1] },
  { system: "one-redis-in-a-zone", verdict: "fail", within: [0, 0] },
  { system: "quorum-in-two-zones", verdict: "fail", within: [0, 0] },
  { system: "parcel-labels-in-cells", verdict: "pass", within: [0.995, 1] },
  { system: "api-before-cells", verdict: "pass", within: [0.99, 1] },
  { system: "router-shared-by-cells", verdict: "fail", within: [0.2, 0.28] },
  { system: "cells-without-a-spare", verdict: "fail", within: [0, 0.8] },
  { system: "cassandra-quorum", verdict: "pass", within: [0.999, 1] },
  { system: "patroni-behind-a-pool", verdict: "pass", within: [15_000, 17_000] },
  { system: "loyalty-points-reconciled", verdict: "pass", within: [0, 0] },
  { system: "news-without-comments", verdict: "pass", within: [0.999, 1] },
  { system: "ladder-too-short", verdict: "fail", within: [0, 0.8] },
];
