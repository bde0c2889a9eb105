import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { readChecked } from "../../../src/cli/files/read-printed.ts";
import { main } from "../../../src/cli/main.ts";
import { summary } from "../../../src/findings/summary.ts";
import { renderReport } from "../../../src/report/report.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { metricNotesOf } from "../../../src/result/figures/metric-notes.ts";
import type { Result } from "../../../src/result/result.ts";
import { budgetWords } from "../../../src/result/text/verdict-table.ts";
import { run } from "../../../src/run/run.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SCENARIO = join(import.meta.dirname, "phrases.yaml");
const stored = (name: string): string =>
  gunzipSync(readFileSync(join(import.meta.dirname, `${name}.json.gz`))).toString();

const folder = mkdtempSync(join(tmpdir(), "hongbao-older-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a text to a temporary file, and returns its path. */
function asFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function printed(...words: string[]): Promise<string> {
  const terminal = fakeTerminal();
  await main(words, terminal);
  return terminal.printed.stdout;
}

const today = await run(scenarioOf(readFileSync(SCENARIO, "utf8")));
const goalOf = ({ goals = [] }: Result, id: string) => goals.find((goal) => goal.id === id);

test.each([
  [
    "0.54",
    "fast",
    { errorsCountAsMs: 15_000, text: "p95 latency of book requests (errors count as taking 15 s)" },
  ],
  ["0.54", "close", { isTooClose: true, text: "availability of look requests" }],
  ["0.54", "few", { fewSamples: 8, text: "availability of rare requests" }],
  ["0.54", "lost", { lostCountAsMs: 100_000 }],
  ["0.54", "later", { ignoresLaterFault: true }],
  ["0.54", "never", { isUnrecovered: true }],
  ["0.55", "stopped", { stoppedCountAsMs: 100_000 }],
])(
  "A result of release %s gets the members of budget “%s” that a new result has.",
  (release, id, members) => {
    expect(goalOf(decodeResult(stored(`result-${release}`)), id)).toMatchObject(members);
    expect(goalOf(today, id)).toMatchObject(members);
  },
);

test("A budget of an older result gets no note that its text lacks.", () => {
  const notesOf = ({ goals = [] }: Result) => goals.map(metricNotesOf);
  expect(notesOf(decodeResult(stored("result-0.55")))).toEqual(notesOf(today));
});

test("The migration changes no budget that has today's members.", () => {
  expect(decodeResult(JSON.stringify({ ...today, version: 1 })).goals).toEqual(today.goals);
});

test("A migrated result that is read and written again keeps its bytes.", () => {
  const text = encodeResult(decodeResult(stored("result-0.54")));
  expect(encodeResult(decodeResult(text)) === text).toBe(true);
});

test.each([
  ["summary", (result: Result) => summary(result, { colour: false })],
  ["report", (result: Result) => renderReport(result)],
])("The %s of an older result is drawn from the members of its budgets.", (_, draw) => {
  const older = decodeResult(stored("result-0.54"));
  const drawn = draw(older);
  expect(drawn.includes("no answer counting as")).toBe(false);
  expect(drawn === draw(decodeResult(encodeResult(older)))).toBe(true);
});

test("The verdicts of an older check get their members, and are worded by them.", async () => {
  const result = decodeResult(stored("result-0.54"));
  const { verdicts } = await readChecked(asFile("check.json", stored("check-0.54")), result);
  const byId = Object.fromEntries(verdicts.map((verdict) => [verdict.id, verdict]));
  expect(byId).toMatchObject({
    fast: { errorsCountAsMs: 15_000 },
    lost: { lostCountAsMs: 100_000 },
    later: { ignoresLaterFault: true },
    never: { isUnrecovered: true },
    chance: { isDecidedByChance: true },
  });
  expect(verdicts.filter(({ isDecidedByChance }) => isDecidedByChance)).toHaveLength(1);
  const estimates = verdicts.map((verdict) => budgetWords(verdict).estimate);
  expect(estimates).toEqual(expect.arrayContaining(["messages lost", "over 40.4 s"]));
});

test("A new check marks a verdict that chance decides.", async () => {
  const options = ["--seeds", "5", "--workers", "1", "--quiet", "--json"];
  const report: CheckReport = JSON.parse(await printed("check", SCENARIO, ...options));
  const verdicts = report.scenarios[0]?.verdicts ?? [];
  expect(verdicts.filter(({ isDecidedByChance }) => isDecidedByChance)).toMatchObject([{ id: "chance" }]);
});

test("Every metric of an older result is paired with that of a new result.", async () => {
  const files = [asFile("older.json", stored("result-0.54")), asFile("new.json", encodeResult(today))];
  const { figures, leftOut } = JSON.parse(await printed("compare", ...files, "--json"));
  expect(figures).toContainEqual(expect.objectContaining({ id: "book.answered", change: 0 }));
  expect(leftOut.filter(({ why }: { why: string }) => why.includes("measures"))).toEqual([]);
});
