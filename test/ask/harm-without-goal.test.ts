import { expect, test } from "vitest";
import { matching } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const losesMessages = `traffic: {order: ${steady(15)}}
requests: {order: {does: [call: app]}}
services: {app: {servers: 2, threads: 20, does: [logic: 10ms, publish: jobs]}}
queues: {jobs: {consumers: {all: 2}, serviceTime: 50ms, depthMax: 500, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: jobs, at: 30s, for: 80s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`;

test.each([
  ["why", /^Cause: the consumers of jobs were stopped\. /],
  ["cure", /^What would help: [\d,]+ slots in the queue jobs instead of 500\. /],
] as const)(
  "Lost messages that no goal limits come first in the answer to %s.",
  async (question, words) => {
    expect((await answerTo(question, losesMessages)).slice(0, 3)).toEqual([
      matching(/^[\d,]+ of [\d,]+ messages in the queue jobs were not handled within 5 s\. .+ were lost/),
      "Even so, no goal was missed in any run.",
      matching(words),
    ]);
  },
  120_000,
);
