import { expect, test } from "vitest";
import { renderAskResult } from "../../../src/report/ask/asked-report.ts";
import { questioned } from "../../system/cases/ask.ts";

/** Each fault needs a switch of its own. Shedding reads misses their goal unless the ads are off during the first fault. */
const NEWS = `
version: 1
name: News
defaults: neutral
run: {from: 2026-11-27 12:00, to: 3min}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic:
  read: {background: [{from: 0s, to: 3min, rate: 40/s}]}
  comment: {background: [{from: 0s, to: 3min, rate: 10/s}]}
requests:
  read: {does: [call: web/read]}
  comment: {does: [call: web/comment]}
services:
  web:
    servers: 2
    threads: 20
    cores: 2
    queue: 50
    does:
      read: [logic: 10ms, call: db, {part: ads, does: [call: ads]}]
      comment: [logic: 10ms, call: db, publish: notify]
    calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}
  db: {threads: none, cores: 2, maxConnections: 97, does: [logic: {exponential: 12ms}]}
partners:
  ads: {serviceTime: 80ms}
queues:
  notify: {consumers: 2, serviceTime: 100ms}
faults:
  - {name: slow ads, kind: grayPartner, partner: ads, delay: 3s, at: 30s, for: 30s}
  - {name: slow db, kind: grayService, service: db, slower: 5, at: 100s, for: 40s}
switches:
  - {name: ads off, set: services.web.does.ads.share, to: 0%}
  - {name: shed reads, set: requests.read.admit, to: 50%}
  - {name: scale web, set: services.web.servers, to: 8}
budgets:
  - {id: reading, figure: availability, steps: [read], min: 85%}
  - {id: commenting, figure: availability, steps: [comment], min: 98%}
`;

test("A plan combines a switch for each fault, and its sheet ticks only these switches.", async () => {
  const answer = await questioned(NEWS).ask("plan");
  expect(answer.findings?.[0]).toMatchObject({
    kind: "remedy",
    set: expect.arrayContaining(["switches.0.at=12:00:30", "switches.1.at=12:01:40"]),
  });
  const sheet = renderAskResult(answer)
    .replace(/<[^>]+>/g, " ")
    .replace(/\s+/g, " ");
  expect([...sheet.matchAll(/✓ Turn on (.+?) (?:at|from)/g)].map(([, name]) => name)).toEqual([
    "ads off",
    "shed reads",
  ]);
  expect(sheet).toContain("Alternative scale web");
  expect(sheet).toContain("degraded");
});
