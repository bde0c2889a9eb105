import { availableParallelism } from "node:os";
import { expect, test } from "vitest";
import { answer } from "../../src/analysis/ask/answer.ts";
import type { QUESTIONS } from "../../src/analysis/ask/questions.ts";
import { workerPool } from "../../src/analysis/execute/worker-pool.ts";
import { withGoals } from "../../src/analysis/experiment/budgets.ts";
import { windowOf } from "../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../src/analysis/search/memory-store.ts";
import { Trials } from "../../src/analysis/search/trials.ts";
import type { AskResult } from "../../src/result/ask/asked.ts";
import { seedsOf } from "../../src/result/seeds.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** Nights of the gallery, what was changed about them, and what is asked: each takes some minutes of two cores. */
const ASKED: readonly (readonly [file: string, set: readonly string[], question: keyof typeof QUESTIONS])[] =
  [
    ["bad-night", [], "why"],
    ["bad-night", [], "cure"],
    ["avalanche", [], "why"],
    ["campus-loss", [], "room"],
    ["gala-peak", [], "room"],
    ["ticket-sale", ["partners.provider.serviceTime=4s"], "cure"],
  ];
/** Threads run compiled code. */
const WORKER = new URL("../../dist/analysis/execute/worker.js", import.meta.url);
const SEEDS = ["one", "two", "three"];

/** Of an answer what another seed must not change: causes by goal, the things that there was too little of. */
const gist = ({ causes, cures }: AskResult) => ({
  causes: causes?.goals.map(({ goal, ways }) => [
    goal,
    ways.map((way) => way.map((i) => causes.suspects[i]?.text)),
  ]),
  cures: cures?.map(({ more }) => more.map(({ key }) => key)),
});

test.each(ASKED)(
  "%s with %j: the answer to %s is the same under three other seeds",
  async (file, set, question) => {
    const executor = workerPool({ workers: availableParallelism(), worker: WORKER });
    try {
      const read = (overrides: readonly string[]) =>
        withGoals(scenarioOf(`version: 1\nextends: ${file}.yaml`, [...set, ...overrides]));
      const answers: AskResult[] = [];
      for (const seed of [read([]).run.seed, ...SEEDS]) {
        const night = { overrides: [], read, window: windowOf(read([])), seeds: seedsOf(seed, 20) };
        const trials = new Trials(night, { version: "study", store: memoryStore(), executor });
        const commandOf = (overrides: readonly string[]) => overrides.join(" ");
        answers.push(await answer(question, { trials, scenario: read([]), commandOf }));
        console.log(file, question, seed, answers.at(-1)?.headline, answers.at(-1)?.runs);
      }
      const [own, ...others] = answers as [AskResult, ...AskResult[]];
      for (const other of others) {
        expect(gist(other)).toEqual(gist(own));
        const room = other.room?.as.factor ?? 1;
        const before = own.room?.as.factor ?? 1;
        expect(Math.abs(room / before - 1)).toBeLessThan(0.05);
      }
    } finally {
      await executor.close();
    }
  },
);
