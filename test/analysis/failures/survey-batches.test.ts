import { expect, test } from "vitest";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { surveySummary } from "../../../src/findings/ask/survey-summary.ts";
import type { FailureSurvey } from "../../../src/result/ask/failures.ts";
import { shopTrials, surveyed, TWO_REGIONS, trialsOf } from "./surveyed.ts";

const PATTERNS = ["server/stock/down", "service/stock", "region/us", "database/db/down"];

/** A survey in batches, or without `workers` in one piece. */
async function watchedSurvey(workers?: number, runsMax = 1000) {
  const counts = { runs: 0, lists: 0, listsMax: 0 };
  const here = inProcess();
  const executor: Executor = {
    ...here,
    execute: (tasks, options) => {
      counts.runs += tasks.length;
      counts.listsMax = Math.max(counts.listsMax, ++counts.lists);
      return here.execute(tasks, options).finally(() => counts.lists--);
    },
  };
  const early: FailureSurvey[] = [];
  const take = async (survey: FailureSurvey) => void early.push(survey);
  const soFar = workers === undefined ? undefined : { workers, isDue: () => true, take };
  const survey = await surveyed(PATTERNS, shopTrials(TWO_REGIONS, { executor, runsMax }), { soFar });
  return { survey, early, ...counts };
}

const [whole, alone, together] = [await watchedSurvey(), await watchedSurvey(1), await watchedSurvey(3)];

test("batches give the same survey with the same number of runs, for any number of workers", () => {
  for (const { survey, runs } of [alone, together])
    expect([survey, runs]).toEqual([whole.survey, whole.runs]);
});

test("several workers get the runs of several batches at a time", () => {
  expect(alone.listsMax).toBe(1);
  expect(together.listsMax).toBeGreaterThanOrEqual(3);
});

test("a survey begins with the region, although its catalogue has that last", () => {
  expect(alone.early[0]?.rows.map(({ id }) => id)).toEqual(["region/us/down"]);
});

test("an early row is final, and each other failure is pending", () => {
  expect(alone.early.length).toBeGreaterThan(1);
  for (const { rows, notRun } of [...alone.early, ...together.early]) {
    expect(whole.survey.rows).toEqual(expect.arrayContaining(rows));
    expect(notRun.filter(({ isPending }) => isPending)).toHaveLength(whole.survey.rows.length - rows.length);
  }
});

test("an early survey names a failure that is too large to run, even before its first row", async () => {
  const large = `version: 1
name: large
defaults: neutral
run: {to: 2min, scale: 1/50}
access: {servers: 5000}
traffic: {get: {batch: 2, background: [{rate: 100k/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1000, cores: 1, threads: 20, does: [logic: 7ms]}}
`;
  const early: FailureSurvey[] = [];
  const take = async (survey: FailureSurvey) => void early.push(survey);
  const soFar = { workers: 1, isDue: () => true, take };
  await surveyed(["service/web/down", "server/web/slow"], trialsOf(large, [], { runsMax: 0 }), { soFar });
  expect(early.map(({ rows, notRun }) => [rows.length, notRun[0]?.needs?.k, notRun[1]?.isPending])).toEqual([
    [0, 1, true],
  ]);
  expect(surveySummary(early[0] as FailureSurvey).headline).toContain(" 0 of 2 ");
});

test("a row that ended before a page was due is shown while the next failure still runs", async () => {
  const here = inProcess();
  let finishedCount = 0;
  let isDue = false;
  let take = async (_: FailureSurvey) => {};
  const firstPage = new Promise<FailureSurvey>((resolve) => {
    take = async (survey) => resolve(survey);
  });
  const executor: Executor = {
    ...here,
    execute: async (tasks, options) => {
      if (finishedCount > 0) {
        isDue = true;
        await firstPage;
      }
      return here.execute(tasks, options);
    },
  };
  await surveyed(["region/us", "service/stock/down"], shopTrials(TWO_REGIONS, { executor }), {
    onProgress: (done) => {
      finishedCount = done;
    },
    soFar: { workers: 1, isDue: () => isDue, take },
  });
  expect((await firstPage).rows.map(({ id }) => id)).toEqual(["region/us/down"]);
}, 20_000);

test("the rows within a limit on runs do not depend on the number of workers", async () => {
  const [one, many] = [await watchedSurvey(1, 5), await watchedSurvey(3, 5)];
  expect([many.survey, many.runs]).toEqual([one.survey, 5]);
  expect(one.survey.notRun).toContainEqual(expect.not.objectContaining({ isPending: true }));
});

test("a survey in progress marks its missing cells, and its headline has both counts", () => {
  const { headline, matrix } = surveySummary(alone.early[0] as FailureSurvey);
  const missing = matrix.rows.flatMap(({ cells }) => cells).filter((cell) => cell?.failures.length === 0);
  expect(missing.map((cell) => cell?.text)).toEqual(Array(5).fill("pending"));
  expect(headline).toContain(` 1 of ${whole.survey.rows.length} `);
});

test("a part of a survey claims neither that no write is lost nor that there is no weak point", () => {
  const rows = whole.survey.rows.filter(({ group }) => group === "server");
  const healthy = { ...whole.survey, rows };
  const notRun = [{ id: "database/db/down", label: "", why: "pending", isPending: true } as const];
  const claims = [healthy, { ...healthy, notRun }].map((survey) => {
    const { headline, terms } = surveySummary(survey);
    return [/weak point/.test(headline), /No write/.test(terms)];
  });
  expect(claims).toEqual([
    [true, true],
    [false, false],
  ]);
});

test("a failure with two ids counts once, whether it is pending, beyond the limit on runs or finished", async () => {
  const totalsWith = async (services: string[], runsMax: number) => {
    const overrides = ["sets.count=3", ...services.map((name) => `services.${name}.shards=sets`)];
    const patterns = ["shard/stock/down", "cell/set-00/down", "service/stock/down"];
    const surveys: FailureSurvey[] = [];
    const take = async (survey: FailureSurvey) => void surveys.push(survey);
    const trials = shopTrials(overrides, { runsMax });
    surveys.push(await surveyed(patterns, trials, { soFar: { workers: 1, isDue: () => true, take } }));
    return [...new Set(surveys.map((survey) => surveySummary(survey).headline.match(/(\d+) single/)?.[1]))];
  };
  for (const runsMax of [0, 1000]) {
    expect(await totalsWith(["stock"], runsMax)).toEqual(["2"]);
    expect(await totalsWith(["stock", "web"], runsMax)).toEqual(["3"]);
  }
});
