import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { askedSchema } from "../../src/result/ask/asked.ts";
import { plantedText } from "../analysis/ask/planted.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let folder = "";
let file = "";
/** A complete answer, with which tests compare later ones. */
let whole: Awaited<ReturnType<typeof ask>>;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-ask-"));
  file = join(folder, "planted.yaml");
  writeFileSync(file, plantedText([0.0005, 0.05], { seconds: 10 }));
  whole = await ask("why", "--out", join(folder, "whole"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function ask(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(["ask", file, "--quiet", "--workers", "1", ...words], terminal);
  return { code, ...terminal.printed };
}

test("ask prints an answer with the commands that reproduce it, and writes it as JSON and HTML", async () => {
  const { code, stdout } = whole;
  expect(code).toBe(0);
  expect(stdout).toMatch(/^Cause +p1 was slow and often failed$/m);
  expect(stdout).toContain(`hongbao run ${file} --seed=1 --set faults.1.off=true\n`);
  const answer = askedSchema.parse(JSON.parse(readFileSync(join(folder, "whole/why.json"), "utf8")));
  expect(answer.tries.map(({ what, goals }) => [what, goals.answered])).toEqual([
    ["unchanged", "missed"],
    ["without the failing external service p1", "kept"],
    ["without the failing external service p0", "missed"],
  ]);
  const page = readFileSync(join(folder, "whole/why.html"), "utf8").replaceAll("\u00a0", " ");
  expect(answer.form?.rows[0]?.cells.map(({ state }) => state)).toEqual(["missed", "met", "missed"]);
  expect(page).toMatch(/data-run="cause".*p1 was slow and often failed.*class="cell-met"/s);
  expect(page).not.toMatch(/<script/);
});

test("The run's report contains the answers to all questions about this run.", async () => {
  await ask("plan", "--out", join(folder, "whole"));
  const page = readFileSync(join(folder, "whole/report.html"), "utf8");
  const section = (id: string) => page.split(`<section id="${id}"`)[1]?.split("</section>")[0];
  expect(section("next")).toContain("No switch that was tested helps.");
  expect(section("next")).not.toContain("hongbao ask");
  expect(page).toContain('data-line="cause"');
  expect(section("asked")).toMatch(/What caused each missed budget\?.*What can operators do\?/s);
});

test("The run's report contains earlier answers even if the file name is written differently.", async () => {
  const terminal = fakeTerminal();
  const words = ["--quiet", "--workers", "1", "--out", join(folder, "whole")];
  await main(["ask", `${folder}/./${basename(file)}`, "plan", ...words], terminal);
  const page = readFileSync(join(folder, "whole/report.html"), "utf8");
  expect(page).toContain("What caused each missed budget?");
});

test("A repeated question needs no further run and prints the same bytes; --json prints the file.", async () => {
  const runs = join(folder, "whole/runs");
  const times = () => readdirSync(runs).map((name) => [name, statSync(join(runs, name)).mtimeMs]);
  const before = times();
  const { code, stdout } = await ask("why", "--json", "--out", join(folder, "whole"));
  expect([code, stdout]).toEqual([0, readFileSync(join(folder, "whole/why.json"), "utf8")]);
  expect(times()).toEqual(before);
});

test("With fewer runs allowed, a question whose runs are stored has the same answer.", async () => {
  const { code, stdout } = await ask("why", "--runs", "2", "--out", join(folder, "whole"));
  expect([code, stdout]).toEqual([0, whole.stdout]);
});

test("If a stored result is incomplete, its run is repeated.", async () => {
  const runs = join(folder, "whole/runs");
  const [name = ""] = readdirSync(runs).filter((file) => file.endsWith(".result.json"));
  const text = readFileSync(join(runs, name), "utf8");
  // The hash of its scenario stands near the beginning.
  writeFileSync(join(runs, name), text.slice(0, text.length / 2));
  const { code, stdout } = await ask("why", "--out", join(folder, "whole"));
  expect([code, stdout]).toEqual([0, whole.stdout]);
  expect(readFileSync(join(runs, name), "utf8")).toBe(text);
});

test("Without enough runs there is no answer, and exit code 3.", async () => {
  const { code, stdout, stderr } = await ask("why", "--runs", "2", "--out", join(folder, "few"));
  expect([code, stdout]).toEqual([3, ""]);
  expect(stderr).toContain("No result within 2 runs");
});

test("For an unknown question, the message suggests the nearest valid one.", async () => {
  expect(await ask("whi")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('"whi" is unknown, did you mean why?'),
  });
});

test("An invalid --set is reported with its position.", async () => {
  const { code, stderr } = await ask("why", "--set", "sets.cont=3");
  expect([code, stderr]).toEqual([2, expect.stringContaining('did you mean "count"?')]);
});
