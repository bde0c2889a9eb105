import { expect, test } from "vitest";
import { isUnconditional } from "../../../../../src/analysis/ask/change.ts";
import { type Situation, sharedFix } from "../../../../../src/analysis/ask/fixes/loop/shared-fix.ts";
import { pathOf } from "../../../../../src/result/override-path.ts";
import { questioned } from "../../../../system/cases/ask.ts";

const SYSTEM = `version: 1
name: small
defaults: neutral
run: {to: 40s}
client: {retries: 0}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [logic: 5ms, call: maps], calls: {maps: {timeout: 1s}}}}
partners: {maps: {serviceTime: 20ms}}
budgets: [{id: up, figure: availability, min: 97%}]
`;

const withFault = (fault: string): Situation => ({ overrides: [`faults=[{${fault}, at: 5s, for: 25s}]`] });
const HEALTHY = { overrides: [] };
const LOST_SERVER = withFault("kind: loseServers, service: web, servers: 1");
const ERRORS = withFault("kind: grayPartner, partner: maps, failures: 15%");

async function search(situations: Situation[], terms: Partial<Parameters<typeof sharedFix>[2]> = {}) {
  const { trials } = questioned(SYSTEM, 2);
  const fix = await sharedFix(trials, situations, { runsMax: 60, ...terms });
  return {
    keys: fix?.change.overrides.map(pathOf),
    states: fix?.outcomes.map((outcome) => outcome.stateOf("up")),
    conditions: fix?.change.condition?.map(({ kind }) => kind),
    runs: trials.runs,
    end: trials.end,
  };
}

test("a shared fix has a change for each failure, with its condition", async () => {
  expect(await search([LOST_SERVER, ERRORS])).toMatchObject({
    keys: ["services.web.health.passive", "services.web.calls.maps.retries"],
    states: ["kept", "kept"],
    conditions: expect.arrayContaining(["isIdempotent"]),
    end: "complete",
  });
});

test("a shared fix leaves a failure unrepaired if its change is not allowed", async () => {
  expect(await search([LOST_SERVER, ERRORS], { allows: isUnconditional })).toMatchObject({
    keys: ["services.web.health.passive"],
    states: ["kept", "missed"],
  });
});

test("a healthy situation takes one run, and gets no fix", async () => {
  expect(await search([HEALTHY])).toMatchObject({ keys: undefined, runs: 1, end: "complete" });
});

test("a shared fix does not undo the action that makes the situation", async () => {
  const throttled = { overrides: ["actions=[{set: access.admit, to: 50%, at: 5s, for: 25s}]"] };
  expect(await search([throttled])).toMatchObject({ keys: undefined, end: "complete" });
});

test("a situation is simulated in its own period", async () => {
  expect(await search([{ ...ERRORS, window: { toMs: 5000 } }])).toMatchObject({ keys: undefined, runs: 1 });
});

test("at its limit of work, the search keeps the changes that it has", async () => {
  expect(await search([LOST_SERVER, ERRORS], { runsMax: 4 })).toMatchObject({
    keys: ["services.web.health.passive"],
    end: "limited",
  });
});
