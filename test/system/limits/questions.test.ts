import { expect, test } from "vitest";
import { findLoad } from "../../../src/analysis/capacity/find-load.ts";
import { RUNS, SPARE_RUNS } from "../../../src/analysis/capacity/run-limits.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { questioned } from "../cases/ask.ts";
import { ASKED, systemWithReferences, withReadBack } from "./every-question.ts";

/** `test/study/every-question.study.ts` tries more systems, and all questions on each. */
test.each(["claims/0", "claims/2", "claims/5"])(
  "No limit of the random system %s is refuted.",
  async (seed) => {
    const { ask, refuted } = await withReadBack(systemWithReferences(seed));
    for (const question of ["room", "duration"] as const)
      expect(await refuted(await ask(question))).toEqual([]);
  },
);

/** A silent provider blocks threads for good, because calls have no timeout. */
const SHOP = `
version: 1
name: a provider that falls silent
defaults: neutral
run: {from: 2026-01-01 12:00, to: 40s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 40s, rate: 10/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 60, queue: 0, does: [call: provider]}}
partners: {provider: {serviceTime: 1s}}
faults: [{kind: grayPartner, partner: provider, silent: 100%, at: 10s, for: 2s}]
switches: [{name: fewer buyers, set: requests.buy.admit, to: 50%}]
budgets:
  - {id: buying, figure: availability, min: 85%}
  - {id: quick, figure: latency, step: buy, quantile: 50%, max: 1.7s}
`;

const shop = await withReadBack(SHOP);

test.each(ASKED)("No limit in the answer to %s about a shop is refuted.", async (question) =>
  expect(await shop.refuted(await shop.ask(question))).toEqual([]),
);

test.each([
  [
    "a fault that lasts too long",
    "duration",
    /up to [\d.]+ s/,
    "up to 9 s",
    /\(buying is missed with faults/,
  ],
  [
    "a swapped goal",
    "duration",
    /“buying” (is|may be) missed/,
    "“quick” is missed",
    /\(quick is met with faults/,
  ],
  [
    "too much headroom",
    "room",
    /are met .+?load\./,
    "are met at up to about 6 times the current load.",
    /\(buying is missed with traffic/,
  ],
  [
    "a recovery that does not happen",
    "edge",
    /^The system never fully recovers\. .+/,
    "The system recovers if provider does not respond for 20 s.",
    /at the end, and /,
  ],
  [
    "a range that is too wide",
    "settings",
    /threads is \d+/,
    "threads is 5",
    /\(buying is missed with services/,
  ],
] as const)("The reader finds %s.", async (_, question, right, wrong, why) => {
  const answer = await shop.ask(question);
  const findings = (answer.findings ?? []).flatMap(({ kind, text }) =>
    right.test(text)
      ? [{ kind: kind === "blocked" ? "recovery" : kind, text: text.replace(right, wrong) }]
      : [],
  );
  expect(await shop.refuted({ ...answer, findings })).toEqual([expect.stringMatching(why)]);
});

function capacityOf(read: ReturnType<typeof questioned>["read"]) {
  const scenario = read([]);
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: seedsOf(scenario.run.seed, 20) };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  const terms = { limits: limitsOf(scenario), runsMax: RUNS, spareRuns: SPARE_RUNS, flags: [], command: "" };
  return findLoad(undefined, { trials, ...terms });
}

test("`ask room` and `capacity` name the same limit.", async () => {
  const { ask, read } = questioned(SHOP.replace(/^faults:.*\n/m, ""));
  const { limit, first } = await capacityOf(read);
  const { room } = await ask("room");
  expect(room?.as.first).toBe(first);
  for (const [ofRoom, ofCapacity] of [
    [room?.as.low, limit?.low],
    [room?.as.high, limit?.high],
  ] as const)
    expect(ofRoom).toBeCloseTo(Number(ofCapacity?.number), 2);
});

test("A minimum throughput, which only a lower load misses, is no limit of `capacity`.", async () => {
  const { read } = questioned(`
version: 1
name: idle
defaults: neutral
run: {from: 2026-01-01 12:00, to: 40s, scale: 1/1}
traffic: {get: {background: [{rate: 5/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: none, does: [wait: 1ms]}}
budgets: [{id: through, figure: goodput, min: 3.5/s}]
`);
  expect(await capacityOf(read)).toMatchObject({ status: "all hold", limit: null });
});
