import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { renderLab } from "../../src/report/lab/lab-report.ts";
import type { LabResult } from "../../src/result/lab/lab-result.ts";
import { labAnswer, labSummary } from "../../src/result/lab/lab-summary.ts";
import { runLab } from "../../src/run/lab/lab-run.ts";
import { lab } from "../run/lab/lab-text.ts";

const HOSTILE = '</script><script>alert(1)</script>"\u202e';

const SCENARIO = lab(`
run: {requests: 2k, warmup: 100, replications: 5}
sources: [{id: users, arrivals: {poisson: 5/s}, path: [air, desk, store]}]
stations: [{id: desk, servers: 2, service: {exponential: 200ms}}]
links: [{id: air, bandwidth: 1Mbps, delay: 5ms, message: 100B}]
replicaGroups: [{id: store, replicas: 3, write: 2, read: 2, legs: {write: 1ms, ack: 1ms, read: 1ms, reply: 1ms}}]
exact: [{of: desk, figure: utilisation, is: 0.5, tolerance: 50%}]
`);

async function result(changes: Partial<LabResult> = {}): Promise<LabResult> {
  return { ...(await runLab(SCENARIO)), command: "hongbao run FILE --seed=x", ...changes };
}

test("the page of a lab shows its known values with their verdicts, every part, and a chart for each over time", async () => {
  const page = renderLab(await result());
  expect(page).toContain("The run agrees with the known value.");
  for (const id of ["users", "desk", "air", "store"]) expect(page).toContain(`>${id} response<`);
  expect(page.match(/<figure /g)?.length).toBe(
    new Set((await result()).series?.parts.map(({ of }) => of)).size,
  );
  expect(page).toContain("hongbao run FILE --seed=x");
});

test("terminal and page of a lab begin with the same answer, without a tick if nothing was judged", async () => {
  const whole = await result({ exact: [] });
  const { headline } = labAnswer(whole);
  expect(headline).toMatch(/^users: .* on average, and its p99 is /);
  expect(labSummary(whole).split("\n")[2]).toBe(headline);
  const answer = /<header.*?<\/header>/s.exec(renderLab(whole))?.[0] ?? "";
  expect(answer.replaceAll("\u00a0", " ")).toContain(headline);
  expect(answer).not.toContain("✓");
});

test("the page of a lab has no script, names its style by hash, and shows hostile names as text", async () => {
  const whole = await result();
  const page = renderLab({
    ...whole,
    scenario: { ...whole.scenario, name: HOSTILE, description: HOSTILE },
    seed: HOSTILE,
    command: HOSTILE,
    complete: false,
    incompleteBecause: [HOSTILE],
  });
  const [, style = ""] = /<style>([\s\S]*?)<\/style>/.exec(page) ?? [];
  const hash = createHash("sha256").update(style).digest("base64");
  expect(page).toContain(`style-src 'sha256-${hash}'`);
  expect(page).not.toMatch(/<script|\u202e|<link|@import|url\(http|src=/);
  expect(page).toContain("Incomplete run");
});

test("the same result gives the same bytes, and a run without a window still has its page", async () => {
  expect(renderLab(await result())).toBe(renderLab(await result()));
  expect(renderLab(await result({ series: null }))).toContain(
    "The run was shorter than the first window of the charts.",
  );
});

test("the answer of a lab calls refused requests refused, and the response time no wait", async () => {
  const full = lab(`
run: {requests: 500, warmup: 0, replications: 2}
sources: [{id: users, arrivals: {poisson: 3/h}, path: [chair]}]
stations: [{id: chair, servers: 1, queueMax: 3, service: {uniform: {min: 15min, max: 25min}}}]
`);
  const { headline } = labAnswer(await runLab(full));
  expect(headline).toContain("refused");
  expect(headline).not.toMatch(/time|wait/);
});
