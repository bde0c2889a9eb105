import { expect, test } from "vitest";
import {
  notesOnConsumersApart,
  notesOnConsumersInSets,
  notesOnSlowMessages,
} from "../../../../src/scenario/reasoning/notes/queue-notes.ts";
import { steady, system } from "../../../analysis/ask/small-system.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { load, SMALL, small } from "../../small.ts";

test("a note states the number of a queue's consumers per set and in total", () => {
  const shop = load(
    small(
      'defaults: neutral\nrun: {from: 2026-01-01 20:00, to: "20:02"}\nqueues: {mails: {consumers: 4}}\nrequests: {buy: {does: [publish: mails]}}',
    ).replace("shake:", "buy:"),
  );
  const sets = { ...shop.sets, count: 48 };
  expect(notesOnConsumersInSets({ ...shop, sets })).toEqual([
    "queues.mails: 4 consumers in each of 48 sets, 192 in all. For 4 in all, set queues.mails.consumers={all: 4}",
  ]);
  expect(notesOnConsumersInSets(shop)).toEqual([]);
  // The gala only has built-in queues.
  expect(notesOnConsumersInSets(load(SMALL))).toEqual([]);
});

test("A note says how consumers burden a service, if their work would fill half of its cores.", () => {
  const notes = (...set: string[]) =>
    notesOnConsumersApart(
      scenarioOf(
        `
version: 1
name: invoices
defaults: neutral
run: {from: 2026-01-01 20:00, to: 1min}
traffic: {page: {background: [{from: 0s, to: 1min, rate: 50/s}]}, bill: {background: [{from: 0s, to: 1min, rate: 50/s}]}}
requests: {page: {does: [call: db]}, bill: {does: [publish: bills]}}
services: {db: {threads: 100, cores: 8, does: [logic: 20ms]}}
queues: {bills: {consumers: 20, serviceTime: 100ms}}
`,
        set,
      ),
    );
  // 50/s x 100 ms keep 5 consumers busy.
  expect(notes()).toEqual([expect.stringMatching(/^queues\.bills: (?!.*\bdb\b).*queues\.bills\.calls$/)]);
  expect(notes("services.db.cores=16")).toEqual([]);
  expect(notes("queues.bills.calls=db")).toEqual([]);
});

test("A note names messages that are late without any wait, unless the file says what delay it accepts.", () => {
  const notes = (...set: string[]) =>
    notesOnSlowMessages(
      scenarioOf(
        system(`traffic: {upload: ${steady(1)}}
requests: {upload: {does: [publish: videos]}}
services: {encoder: {threads: 20, cores: 20, does: [logic: 6s]}}
queues: {videos: {consumers: 20, calls: encoder}}`),
        set,
      ),
    );
  expect(notes()).toEqual([
    expect.stringMatching(/^queues\.videos: a message takes 6 s .+ late after 5 s\./),
  ]);
  expect(notes("queues.videos.allowedLag=1min")).toEqual([]);
  expect(notes("services.encoder.does=[logic: 200ms]")).toEqual([]);
});
