import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const withFault = (fault: string) => `traffic: {login: ${steady(10)}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 1, threads: 20, does: [logic: 5ms, call: sessions], calls: {sessions: {timeout: 1s}}}
  sessions: {servers: 1, threads: 20, does: [logic: 1ms]}
faults: [{${fault}, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`;

test("A service that loses its only server gets a second one.", async () => {
  const all = await sentencesOf(withFault("kind: loseServers, service: web, servers: 1"), "to: 3min");
  expect(all).toContainEqual(
    matching(
      /^What would help: two changes together\. First, 2 servers of web instead of 1\. Second, passive .+ in a row\. Then .+ meets the goal “up”/,
    ),
  );
}, 120_000);

test("A second server of a service that may hold data has a condition.", async () => {
  const all = await answerTo("cure", withFault("kind: loseServers, service: sessions, servers: 1"));
  expect(all).toContainEqual(
    matching(
      /^What would help: two changes together\. First, 2 servers of sessions .+ only if both servers of sessions can answer any call\./,
    ),
  );
}, 120_000);

test("No second server is advised against a fault that would hit it, too.", async () => {
  const all = await answerTo("cure", withFault("kind: grayService, service: web, failures: 100%"));
  expect(all).toContainEqual(matching(/Consider a standby for web/));
  expect(all).not.toContainEqual(matching(/^What would help: .*2 servers/));
}, 120_000);
