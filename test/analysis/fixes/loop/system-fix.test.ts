import { expect, test } from "vitest";
import { combined, isUnconditional } from "../../../../src/analysis/changes/change.ts";
import { trialsIn } from "../../../../src/analysis/failures/situation.ts";
import { systemFix } from "../../../../src/analysis/fixes/loop/system-fix.ts";
import { pathOf } from "../../../../src/result/override-path.ts";
import { questioned } from "../../../system/cases/ask.ts";

const SYSTEM = `version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [logic: 5ms, call: maps], calls: {maps: {timeout: 1s}}}}
partners: {maps: {serviceTime: 20ms}}
budgets: [{id: up, figure: availability, min: 97%}]
`;

const LOST_SERVER = "{kind: loseServers, service: web, servers: 1, at: 5s, for: 25s}";
const ERRORS = "{kind: grayPartner, partner: maps, failures: 15%, at: 30s, for: 25s}";
const BOTH = [`faults=[${LOST_SERVER}, ${ERRORS}]`];

async function search(
  overrides: string[],
  terms: Partial<Parameters<typeof systemFix>[1]> = {},
  toMs = 60_000,
) {
  const trials = trialsIn(questioned(SYSTEM, 2).trials, { overrides, window: { k: 1, fromMs: 0, toMs } });
  const changes = await systemFix(trials, { runsMax: 60, ...terms });
  const fix = changes && combined(changes);
  return {
    keys: fix?.overrides.map(pathOf),
    state: fix && (await trials.runOne({ overrides: fix.overrides, k: 1, seeds: 2 })).stateOf("up"),
    conditions: fix?.condition?.map(({ kind }) => kind),
    runs: trials.runs,
    end: trials.end,
  };
}

test("a fix has a change for each failure, with its condition", async () => {
  expect(await search(BOTH)).toMatchObject({
    keys: ["services.web.health.passive", "services.web.calls.maps.retries"],
    state: "kept",
    conditions: expect.arrayContaining(["isIdempotent"]),
    end: "complete",
  });
});

test("a fix leaves a failure unrepaired if its change is not allowed", async () => {
  expect(await search(BOTH, { allows: isUnconditional })).toMatchObject({
    keys: ["services.web.health.passive"],
    state: "missed",
  });
});

test("a healthy situation takes one run, and gets no fix", async () => {
  expect(await search([])).toMatchObject({ keys: undefined, runs: 1, end: "complete" });
});

test("a fix does not undo the action that makes the situation", async () => {
  const throttled = ["actions=[{set: access.admit, to: 50%, at: 5s, for: 25s}]"];
  expect(await search(throttled)).toMatchObject({ keys: undefined, end: "complete" });
});

test("a situation is simulated in its own period", async () => {
  expect(await search(BOTH, {}, 5000)).toMatchObject({ keys: undefined, runs: 1 });
});

test("at its limit of work, the search keeps the changes that it has", async () => {
  expect(await search(BOTH, { runsMax: 4 })).toMatchObject({
    keys: ["services.web.health.passive"],
    end: "limited",
  });
});
