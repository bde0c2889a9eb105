import { expect, test } from "vitest";
import { questioned } from "../../../system/cases/ask.ts";
import { verdictsOf } from "../../../system/laws/verdicts-of.ts";

/** After a restart, retries keep the partner beyond its limit for good in about 1 run in 6. */
const SIGN_UP = `version: 1
name: Sign-up
defaults: neutral
run: {from: 2026-05-04 12:00, to: "12:06"}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 2}
traffic:
  verify: {background: [{from: "12:00", to: "12:06", rate: 12/s}]}
  profile: {background: [{from: "12:00", to: "12:06", rate: 30/s}]}
requests:
  verify: {does: [call: app/verify]}
  profile: {does: [call: app/profile]}
services:
  app:
    servers: 3
    cores: 1
    threads: 30
    does: {verify: [logic: 10ms, call: kyc], profile: [logic: 10ms]}
    calls: {kyc: {timeout: 3s, retries: 1}}
partners: {kyc: {serviceTime: 400ms, limit: 15/s}}
faults:
  - {kind: grayPartner, name: errors, partner: kyc, failures: 100%, at: "12:01", for: 20s}
  - {kind: restartServers, name: restart, service: app, batches: 1, at: "12:03", for: 3.2s}
budgets: [{id: profiles, figure: availability, steps: [profile], min: 99.5%}]`;

test("A few lucky seeds pass no check if calls to a partner are retried.", async () => {
  expect(await verdictsOf(SIGN_UP, "faults.grayPartner.off=true")).toEqual({ profiles: "undecided" });
});

test("The system is not said to recover from a second fault if some seeds stay down after it.", async () => {
  expect((await questioned(SIGN_UP).ask("edge")).findings?.map(({ text }) => text)).toContain(
    "If the fault “restart” (app) lasts 5 min, the system may or may not recover, depending on the seed.",
  );
});
