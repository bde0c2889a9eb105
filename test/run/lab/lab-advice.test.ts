import { expect, test } from "vitest";
import { adviceTable } from "../../../src/result/lab/advice-table.ts";
import type { LabResult } from "../../../src/result/lab/lab-result.ts";
import { terminalTable } from "../../../src/result/text/terminal-table.ts";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { readLab } from "../../system/theory/lab-cases.ts";
import { lab } from "./lab-text.ts";

const adviceLines = (result: LabResult) => terminalTable(adviceTable(result));

async function advised(run: string, rate: string) {
  const result = await runLab(
    lab(`
run: {${run}}
sources: [{id: users, arrivals: {poisson: ${rate}}, path: [desk]}]
stations: [{id: desk, service: {exponential: 1s}}]
`),
  );
  const [advice] = result.advice;
  if (advice === undefined) throw new Error("there is no advice");
  return { advice, text: adviceLines(result).join("\n"), mean: result.sources[0]?.figures["response.mean"] };
}

test("if a busy server starts empty, the advice is a warm-up that brings the mean closer to the exact value", async () => {
  const { advice, text, mean } = await advised("requests: 1k, warmup: 0, replications: 800", "0.8/s");
  expect(advice.warmup).toBeGreaterThan(20);
  expect(advice.warmup).toBeLessThan(500);
  const truth = 5000;
  const corrected = (mean?.estimate ?? 0) * (1 + (advice.change ?? 0));
  expect(Math.abs(corrected - truth)).toBeLessThan(Math.abs((mean?.estimate ?? 0) - truth) / 2);
  expect(text).toMatch(
    /^users: the warm-up takes \d+ requests, not 0, which changes the mean by [\d.]+ %: set run\.warmup=\d+$/m,
  );
});

test("to bring the mean's relative error down to 1 %, the advised run length grows with the square of that error", async () => {
  const { advice, text, mean } = await advised("requests: 5k, warmup: 2k, replications: 40", "0.5/s");
  const precision = ((mean?.high ?? 0) - (mean?.low ?? 0)) / 2 / (mean?.estimate ?? 1);
  expect(advice.precision).toBeCloseTo(precision, 5);
  expect(advice.longer).toBeCloseTo((precision / 0.01) ** 2, 3);
  expect(text).toMatch(
    /^source +warm-up ends after +requests left out +precision of the mean +needed for 1 %\nusers /,
  );
  expect(text).not.toContain("users: ");
});

test("there is no advice on the warm-up if a run is too short for it to end", async () => {
  const { advice, text } = await advised("requests: 1k, warmup: 0, replications: 150", "0.999/s");
  expect(advice).toMatchObject({ warmup: null, change: null });
  expect(text).toMatch(/^users +too short to tell /m);
  expect(text).toContain(
    "users: the run is too short for advice on its warm-up: the warm-up takes more than half of the run",
  );
});

test("there is no advice on the warm-up of runs with fewer than 100 answers", async () => {
  const { advice } = await advised("requests: 80, warmup: 0, replications: 20", "0.5/s");
  expect(advice.tooShort).toBe("it has 80 blocks of responses, and 100 are needed");
});

test("there is no advice on run length with fewer than five replications", async () => {
  const { advice, text } = await advised("requests: 3k, warmup: 100, replications: 4", "0.5/s");
  expect([advice.precision, advice.longer]).toEqual([null, null]);
  expect(text).toContain("users: advice on the length of the run needs at least 5 replications");
});

test("There is no advice on the warm-up of a queue that grows without limit.", async () => {
  const { advice, text } = await advised("requests: 3k, warmup: 0, replications: 10", "1.5/s");
  expect(advice).toMatchObject({ warmup: null, change: null, longer: null, tooShort: null });
  expect(text).toMatch(/^users +- +0 +[\d.]+ % +-$/m);
  expect(text).not.toContain("users: ");
});

test.each([
  ["an outage", "retry-storm", ["run.replications=5"]],
  ["a mask", "masked-set", ["run.replications=5", "run.requests=20k"]],
  ["a rush", "mt-m-100", ["run.replications=5"]],
])("There is no advice to leave out the beginning of a lab that is about %s.", async (_, name, set) => {
  const result = await runLab(readLab(name, set));
  for (const { warmup, tooShort } of result.advice) expect([warmup, tooShort]).toEqual([null, null]);
  expect(adviceLines(result).join("\n")).not.toMatch(/set run.warmup|too short/);
});

test("There is no advice to leave out the beginning if retries could keep the system overloaded.", async () => {
  const result = await runLab(
    lab(`
run: {requests: 5k, warmup: 0, replications: 5}
sources: [{id: users, arrivals: {poisson: 80/s}, path: [desk], client: {timeout: 200ms, retries: 2}}]
stations: [{id: desk, service: {exponential: 10ms}}]
`),
  );
  expect(result.advice[0]).toMatchObject({ warmup: null, tooShort: null });
});
