import { expect, test } from "vitest";
import { needOf } from "../../../src/analysis/changes/settings/essential-work.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

test("A partner that is called as a fallback is never left out.", () => {
  const scenario = scenarioOf(`version: 1
name: login
defaults: neutral
traffic: {login: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {login: {does: [call: app]}}
services: {app: {threads: 30, does: [logic: 15ms, call: sms], calls: {sms: {timeout: 1s, whenFailed: {call: spare}}}}}
partners: {sms: {serviceTime: 200ms}, spare: {serviceTime: 400ms}}`);
  expect(needOf("app", "spare", scenario)).toBe("always");
});
