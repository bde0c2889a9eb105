import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { jobKey } from "../../../src/analysis/execute/job-key.ts";
import { budgetsSchema } from "../../../src/scenario/parts/budgets.ts";
import { load } from "../../scenario/small.ts";
import { compared, hongbao, portalFolder, QUIETLY, verdictsOf } from "./portal.ts";

const { newPath, portal } = portalFolder();

/** A system with errors and lost messages. Its queues state their `allowedLag`, so that no budget implies it. */
const system = (logic = "20ms", threads = 50) => ({
  run: "{to: 20s, drain: 15s}",
  regions: "[{id: eu, users: 60%, campuses: [e1]}, {id: us, users: 40%, campuses: [u1]}]",
  traffic:
    "{page: {background: [{rate: 15/s}]}, list: {background: [{rate: 3/s}], rounds: [{name: sale, at: 3s, frames: [{after: 0s, rate: 5/s}, {after: 4s, rate: 5/s}]}]}}",
  requests: "{page: {does: [call: web]}, list: {does: [call: db/get, publish: mails, publish: logs]}}",
  services: `{web: {servers: {eu: 3, us: 3}, cores: 4, threads: ${threads}, does: [logic: ${logic}]}}`,
  databases: "{db: {primary: e1, replicas: [{in: u1}], reads: {get: [logic: 1ms]}}}",
  partners: "{post: {serviceTime: 20ms}}",
  queues:
    "{allowedLag: 5s, mails: {consumers: 4, calls: post, retries: 0}, logs: {consumers: 4, serviceTime: 10ms}}",
  faults:
    "[{kind: grayService, service: web, failures: 50%, at: 2s, for: 6s}, {kind: grayPartner, partner: post, failures: 100%, at: 4s, for: 4s}]",
});

type Keys = Record<string, string | undefined>;

const BUDGETS: Record<string, Keys> = {
  fast: { figure: "latency", step: "page", clock: "service", quantile: "90%", max: "1s" },
  mean: { figure: "meanLatency", step: "page", clock: "service", max: "1s", when: "{to: 10s}" },
  up: { figure: "availability", steps: "[page]", min: "50%" },
  soon: { figure: "queueAge", queue: "mails", max: "3s" },
  booked: { figure: "bookLag", book: "mails", quantile: "50%", max: "3s" },
  busy: { figure: "utilisation", of: "services", max: "50%", maxIncreaseBy: "1%" },
  lag: { figure: "lag", max: "5s" },
  radius: { figure: "blastRadius", max: "50%" },
  back: { figure: "recovery", fault: "grayService", max: "10s" },
};

const EDITS: [id: string, Keys][] = [
  ["fast", { id: "quick" }],
  ["fast", { step: "list" }],
  ["fast", { clock: "client" }],
  ["fast", { quantile: "50%" }],
  ["fast", { errors: "slow" }],
  ["fast", { judge: "worst" }],
  ["fast", { slices: "{each: 10s}" }],
  ["fast", { samples: "1000" }],
  ["fast", { confidence: "90%" }],
  ["fast", { doubt: "unclear" }],
  ["mean", { max: "1min" }],
  ["mean", { min: "1ms" }],
  ["mean", { max: undefined, maxIncrease: "5%" }],
  ["mean", { max: undefined, maxIncreaseBy: "5ms" }],
  ["mean", { max: undefined, maxDecrease: "5%" }],
  ["mean", { max: undefined, maxDecreaseBy: "5ms" }],
  ["up", { figure: "refused" }],
  ["up", { severity: "warn" }],
  ["up", { steps: "whole" }],
  ["up", { answers: "full" }],
  ["up", { regions: "[eu]" }],
  ["up", { carriers: "[fixed]" }],
  ["up", { when: "{to: 10s}" }],
  ["soon", { queue: "logs" }],
  ["soon", { max: "2min" }],
  ["soon", { sets: "[set-00]" }],
  ["booked", { book: "logs" }],
  ["busy", { of: "queues" }],
  ["busy", { parts: "[web]" }],
  ["lag", { except: "[db/u1]" }],
  ["radius", { hurt: "50%" }],
  ["back", { fault: "grayPartner" }],
  ["back", { fault: undefined, phase: "sale" }],
  ["back", { good: "10%" }],
];

const written = (keys: Keys) =>
  Object.entries(keys)
    .flatMap(([key, value]) => (value === undefined ? [] : `${key}: ${value}`))
    .join(", ");

const budgetsWith = (edited?: string, edit?: Keys) =>
  Object.entries(BUDGETS).map(([id, keys]) => written({ id, ...keys, ...(id === edited && edit) }));

const ORIGINAL = portal(budgetsWith(), system());
const ONE_SEED = ["--seeds", "1", ...QUIETLY];

test("the edits cover all keys of budgets", () => {
  const keys = budgetsSchema.unwrap().element.options.flatMap(({ shape }) => Object.keys(shape));
  expect(new Set(EDITS.flatMap(([, edit]) => Object.keys(edit)))).toEqual(new Set(keys));
});

const USED = newPath();
const keyOf = (file: string) => jobKey({ scenario: load(readFileSync(file, "utf8")), seed: "1" }, "1");

test.each(EDITS)("a used and an empty folder give the same sweep after %s gets %j", async (id, edit) => {
  const sweep = async (file: string, out: string) => {
    const { code, stderr } = await hongbao(
      "sweep",
      file,
      "--vary",
      "services.web.cores=4",
      "--out",
      out,
      ...ONE_SEED,
    );
    expect(code, stderr).toBe(0);
    return readFileSync(join(out, "sweep.json"), "utf8");
  };
  if (!existsSync(USED)) await sweep(ORIGINAL, USED);
  const file = portal(budgetsWith(id, edit), system());
  // Only a run with the same key is reused.
  if (keyOf(file) !== keyOf(ORIGINAL)) return;
  expect(await sweep(file, USED)).toEqual(await sweep(file, newPath()));
});

test.each(EDITS)("a comparison shows no change after %s gets %j", async (id, edit) => {
  // One more idle thread makes both sides run.
  const { figures, verdicts = [] } = await compared(
    ORIGINAL,
    portal(budgetsWith(id, edit), system("20ms", 51)),
    ONE_SEED,
  );
  expect(figures.map(({ id }) => id)).toEqual(expect.arrayContaining(["mean", "soon", "up"]));
  expect(figures.filter(({ change }) => change !== 0)).toEqual([]);
  expect(verdicts.filter(({ estimate }) => estimate)).toEqual([]);
});

/** Each edited budget with a strict limit, alone ("3") and with each lax limit ("3-min"). No budget can take over errors from another. */
function withLimits(strict: string, ofTime: string, ofShare: string): string[] {
  return EDITS.flatMap(([id, edit], i) => {
    const isShare = ["up", "busy", "radius"].includes(id);
    const most = isShare ? "100%" : "12s";
    const lax = {
      max: most,
      min: isShare ? "0%" : "0ms",
      maxIncrease: "100%",
      maxDecrease: "100%",
      maxIncreaseBy: most,
      maxDecreaseBy: most,
    };
    const scope = Object.entries({ ...BUDGETS[id], ...edit }).filter(([key]) => !(key in lax));
    if (edit.errors === "slow" && (strict === "min" || strict === "maxDecrease")) return [];
    const budget = {
      ...Object.fromEntries(scope),
      severity: isShare ? "warn" : "error",
      [strict]: isShare ? ofShare : ofTime,
    };
    const others = Object.entries(lax).filter(([key]) => key !== strict);
    return [
      { ...budget, id: `b${i}` },
      ...others.map(([key, value]) => ({ ...budget, id: `b${i}-${key}`, [key]: value })),
    ].map(written);
  });
}

const checked = (budgets: string[]) =>
  verdictsOf("check", portal(budgets, system()), "--seeds", "5", "--no-why");
const changedTo = (logic: string) => async (budgets: string[]) =>
  (await compared(portal([], system()), portal(budgets, system(logic)))).verdicts ?? [];

test.each([
  ["max", "1s", "1%", checked],
  ["min", "1s", "99%", checked],
  ["maxIncrease", "10%", "10%", changedTo("35ms")],
  ["maxDecrease", "10%", "10%", changedTo("10ms")],
])("a missed %s does not pass if the budget gets another limit", async (strict, ofTime, ofShare, judge) => {
  const verdicts = await judge(withLimits(strict, ofTime, ofShare));
  const missed = verdicts.flatMap(({ id, verdict }) => (verdict === "fail" && !id.includes("-") ? id : []));
  const unmet = new Set(verdicts.flatMap(({ id, verdict }) => (verdict === "pass" ? [] : id)));
  expect(missed.length).toBeGreaterThan(5);
  expect(
    verdicts.flatMap(({ id }) => (missed.includes(id.split("-")[0] ?? "") && !unmet.has(id) ? id : [])),
  ).toEqual([]);
});
