import { expect, test } from "vitest";
import { first } from "../../../src/report/first-screen/first.ts";
import { busiestMap } from "../../../src/report/map/map-section.ts";
import { viewOf } from "../../../src/report/view.ts";
import { steady } from "../../analysis/ask/small-system.ts";
import { resultOf } from "../../system/cases/small-result.ts";

/** The first screen of a small system's report, as text. */
const pageOf = async (text: string): Promise<string> =>
  first(viewOf(await resultOf(`client: {retries: 0}\n${text}`)))
    .text.replace(/<\/(?:td|th|h2|small)>|<small>/g, " ")
    .replace(/<[^>]*>/g, "")
    .replace(/\s+/g, " ");

test("A part that is full for part of some windows gives a range for how long it was saturated.", async () => {
  const page = await pageOf(`traffic: {get: ${steady(50)}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, queue: 5, does: [call: db]}
  db: {threads: none, does: [wait: 5ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 12s, for: 26s}]`);
  expect(page).toMatch(/web threads of the service saturated for up to 30 s/);
});

test("A carrier that is cut off is not saturated, unlike one with too little bandwidth.", async () => {
  const pageWith = (fault: string) =>
    pageOf(`traffic: {get: ${steady(50)}}
requests: {get: {does: [logic: 5ms]}}
regions: [{id: eu, users: 100%, campuses: [a]}]
carriers: {downlink: {bandwidth: 2Mbps}, entries: [{id: red, wifi: 100%, cellular: 100%}]}
faults: [{${fault}, region: eu, carrier: red, at: 10s, for: 20s}]`);
  expect(await pageWith("kind: loseEntry")).not.toMatch(/saturated/i);
  expect(await pageWith("kind: congestCarrier, capacity: 2%")).toMatch(/saturated/i);
});

test("A queue with lost messages shows how busy its consumers were at most, and no headroom.", async () => {
  const page = await pageOf(`traffic: {order: ${steady(20)}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 4}, calls: smtp, failure: 0%, retries: 1}}
partners: {smtp: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 10s, for: 10s}]`);
  expect(page).toMatch(/mails consumers of the queue up to \d+ % busy; some messages were lost/);
});

test("The map does not show the fault of one server as that of its service.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {get: ${steady(50)}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 5, threads: 10, does: [wait: 5ms]}}
faults: [{kind: grayService, service: web, servers: 1, failures: 50%, at: 10s, for: 30s}]`);
  expect(busiestMap(result).text).toContain("1 failing server");
});
