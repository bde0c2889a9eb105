import { expect, test } from "vitest";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

/** A shop whose servers share a database that takes 60 connections. */
const SHOP = `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {page: {background: [{from: 0s, to: 1min, rate: 200/s}]}, job: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {page: {does: [call: web]}, job: {does: [call: jobs]}}
services:
  web: {servers: 6, threads: 100, cores: 2, does: [logic: 1ms, call: db], calls: {db: {pool: 8, whenFull: wait}}}
  jobs: {threads: 5, does: [wait: 1ms]}
  db: {threads: none, maxConnections: 60, does: [wait: 10ms]}
`;

const notes = (...set: string[]): string[] =>
  notesOn(scenarioOf(SHOP, set)).filter((note) => /connections/.test(note));

test("Pools that fit, also during a rolling update, get no note.", () => {
  expect(notes("services.web.calls.db.pool=7")).toEqual([]);
});

test("Servers times pool is compared with the connections that the database takes, and the largest pool that fits is named.", () => {
  expect(notes("services.web.servers=9")).toEqual([
    "web's 9 servers open up to 72 connections, but db accepts only 60: run at most 7 servers or set services.web.calls.db.pool=6; with rolling updates, lower these numbers by 20 %",
  ]);
  expect(notes("services.web.servers=9", "services.db.maxConnections=72")).toEqual([
    expect.stringMatching(/^a rolling update of web/),
  ]);
});

test("Servers that operators add count.", () => {
  expect(notes('actions=[{set: services.web.servers, to: 9, at: "09:00:30"}]')).toEqual([
    expect.stringMatching(/^web's 9 servers open up to 72 connections/),
  ]);
});

test("The autoscaler's maximum counts.", () => {
  expect(notes("services.web.scaling={min: 2, max: 12}")).toEqual([
    "web's 12 servers open up to 96 connections, but db accepts only 60: run at most 7 servers or set services.web.calls.db.pool=5; with rolling updates, lower these numbers by 20 %",
  ]);
});

test("Kubernetes' rolling update starts a quarter more servers, unless the scenario has an update of its own.", () => {
  const set = "services.web.calls.db.pool=9";
  expect(notes(set)).toEqual([
    "a rolling update of web, with 25 % more servers for a while, would open 72 connections, but db accepts only 60: set services.web.calls.db.pool=7",
  ]);
  expect(notes(set, "faults=[{kind: restartServers, service: web, batches: 6, at: 10s, for: 30s}]")).toEqual(
    [],
  );
});

test("In a rolling update of the scenario, new servers and those that are ending hold connections, too.", () => {
  const open = (update: string) =>
    notes(
      "services.web.start.takes=20s",
      `faults=[{kind: restartServers, service: web, at: 10s, ${update}}]`,
    )[0]
      ?.replace(" (old and new)", "")
      .match(/web's (\d+) servers open up to (\d+)/)?.[0];
  expect(open("maxSurge: 1")).toBeUndefined();
  expect(open("maxSurge: 25%")).toBe("web's 8 servers open up to 64");
  expect(open("maxSurge: 1, drain: 10s")).toBe("web's 9 servers open up to 72");
  expect(open("maxSurge: 1, drain: 30s")).toBe("web's 11 servers open up to 88");
});

test("If only a rolling update opens too many connections, the note says so, and names a smaller pool instead of fewer servers.", () => {
  expect(notes("faults=[{kind: restartServers, service: web, at: 10s, maxSurge: 100%}]")).toEqual([
    "during a rolling update, web's 12 servers (old and new) open up to 96 connections, but db accepts only 60: set services.web.calls.db.pool=5",
  ]);
});

test("All callers count together, and their pools shrink alike.", () => {
  const jobs =
    "services.jobs={servers: 4, threads: 5, does: [call: db], calls: {db: {pool: 10, whenFull: wait}}}";
  expect(notes(jobs)).toEqual([
    "web's 6 servers and jobs' 4 servers open up to 88 connections, but db accepts only 60: set services.web.calls.db.pool=5 and services.jobs.calls.db.pool=6; with rolling updates, lower these numbers by 20 %",
  ]);
});

test("A pool that grows counts with the connections that the peak needs, or with all if the database gets slow.", () => {
  const set = ["services.web.servers=9", "services.web.calls.db.poolMin=0"];
  expect(notes(...set)).toEqual([expect.stringMatching(/^if db gets slow, .* 72 connections/)]);
  // 1,800 queries a second of 10 ms are 18 at a time, 2 of each server: by chance up to 7.
  expect(notes(...set, "traffic.page.background.0.rate=1800/s")).toEqual([
    expect.stringContaining("open up to 63 connections"),
  ]);
});

test("If smaller pools are not enough, servers have to share connections.", () => {
  const shared = "let servers share connections, as through PgBouncer or raise services.db.maxConnections";
  expect(notes("services.web.servers=70")).toEqual([expect.stringContaining(shared)]);
  expect(notes("services.web.servers=20", "traffic.page.background.0.rate=5500/s")).toEqual([
    expect.stringContaining(shared),
  ]);
});

test("Threads without a queue that look like max_connections get a hint, but only if pools are larger in total.", () => {
  const asThreads = "services.db={threads: 40, queue: 0, does: [wait: 10ms]}";
  expect(notes(asThreads)).toEqual([
    "callers of db open up to 48 connections, idle ones included, but services.db.threads counts only those in use: if 40 is its max_connections, set services.db.maxConnections instead",
  ]);
  expect(notes("services.db={threads: 48, queue: 0, does: [wait: 10ms]}")).toEqual([]);
  expect(notes("services.db={threads: 40, queue: 9, does: [wait: 10ms]}")).toEqual([]);
});
