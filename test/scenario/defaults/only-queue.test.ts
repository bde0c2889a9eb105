import { expect, test } from "vitest";
import { scenarioOf } from "../../system/laws/small-night.ts";

const watched = (queues: string, more = "") => {
  const { budgets, queues: read } = scenarioOf(`version: 1
name: mails
defaults: neutral
traffic: {order: {background: [{from: 0s, to: 1min, rate: 5/s}]}${more}}
requests: {order: {does: [publish: mails]}}
queues: ${queues}
budgets: [{id: soon, figure: queueAge, max: 30s}]`);
  return { ...budgets[0], ...read };
};

test("A budget on the age of messages watches the file's only queue, and sets its allowed lag.", () => {
  expect(watched("{mails: {consumers: 2}}")).toMatchObject({ queue: "mails", mails: { allowedLag: 30_000 } });
});

test("A budget keeps watching the wallet if the file has several queues, or sends packets.", () => {
  expect(watched("{mails: {consumers: 2}, texts: {consumers: 2}}")).toMatchObject({ queue: "wallet" });
  expect(
    watched("{mails: {consumers: 2}}", ", send: {background: [{from: 0s, to: 1min, rate: 1/s}]}"),
  ).toMatchObject({ queue: "wallet" });
});
