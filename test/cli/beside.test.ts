import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { main } from "../../src/cli/main.ts";
import { ProgressLine } from "../../src/cli/terminal/progress-line.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-beside-"));
const [shop, down, late, lab] = ["shop", "down", "late", "lab"].map((name) => join(folder, `${name}.yaml`));

beforeAll(() => {
  const text = (name: string, more: string) => `
version: 1
name: ${name}
defaults: neutral
run: {from: 2026-09-12 10:00, to: "10:01", drain: 10s}
traffic: {pay: {background: [{from: "10:00", to: "10:01", rate: 20/s}]}}
requests: {pay: {does: [logic: 1ms, write: 1]}}
sets: {count: 1}
${more}`;
  writeFileSync(shop ?? "", text("A shop", ""));
  writeFileSync(
    down ?? "",
    text("The shop without a database", "faults: [{kind: setDatabaseDown, set: set-00, at: 10s}]"),
  );
  writeFileSync(late ?? "", text("Later", "").replace('to: "10:01", drain', 'to: "10:02", drain'));
  writeFileSync(
    lab ?? "",
    "version: 1\nkind: lab\nname: a lab\nrun: {requests: 10}\nsources: [{id: users, arrivals: {poisson: 5/s}, path: [desk]}]\nstations: [{id: desk, service: 100ms}]\n",
  );
});
afterAll(() => rmSync(folder, { recursive: true }));

async function runs(...words: string[]) {
  const terminal = fakeTerminal();
  const out = join(folder, "out");
  const code = await main(["run", shop ?? "", "--quiet", "--no-report", "--out", out, ...words], terminal);
  return {
    code,
    ...terminal.printed,
    read: () => decodeResult(readFileSync(join(out, "result.json"), "utf8")),
  };
}

test("--beside also simulates another scenario, and stores how its requests ended", async () => {
  const { code, read } = await runs("--beside", down ?? "");
  expect(code).toBe(0);
  const { reruns = [], command, totals } = read();
  expect(reruns).toHaveLength(1);
  const [beside] = reruns;
  expect(beside?.what).toBe("The shop without a database");
  expect(beside?.description).toBe("Differs in faults.");
  const { answered = [], unanswered = [] } = beside?.series?.pay ?? {};
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  // Both scenarios have the same traffic; after 10 s all payments fail.
  expect(sum(answered) + sum(unanswered)).toBe(totals.pay?.offered);
  expect(sum(unanswered)).toBeGreaterThan(sum(answered));
  expect(beside?.evidence.people?.unanswered.pay).toBe(sum(unanswered));
  expect(command).toContain(`--beside ${down}`);
});

test("a run says that --set does not reach the scenario of --beside", async () => {
  const isTold = async (...words: string[]) =>
    (await runs("--no-why", ...words)).stderr.includes("--set changes only");
  const set = ["--set", "traffic.load=0.5"];
  expect([await isTold(...set, "--beside", down ?? ""), await isTold(...set)]).toEqual([true, false]);
});

test("--beside refuses a lab, other hours, and a missing file", async () => {
  expect(await runs("--beside", lab ?? "")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("is a lab"),
  });
  expect(await runs("--beside", late ?? "")).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/simulates .*10:00:00 to 10:02:00, expected the same period: .*10:01:00/),
  });
  expect((await runs("--beside", join(folder, "none.yaml"))).code).toBe(2);
});

test("with --beside, the progress line counts the events of both runs", async () => {
  const lastEvents = async (...words: string[]) => {
    const update = vi.spyOn(ProgressLine.prototype, "update");
    await main(["run", shop ?? "", "--no-report", "--out", join(folder, "out"), ...words], fakeTerminal());
    const steps = update.mock.calls.map(([step]) => step);
    update.mockRestore();
    expect(steps.at(-1)?.share).toBe(1);
    return steps.at(-1)?.events ?? 0;
  };
  expect(await lastEvents("--beside", shop ?? "")).toBeGreaterThan(1.8 * (await lastEvents()));
});
