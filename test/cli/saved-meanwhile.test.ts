import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { BACKEND, type Backend } from "../../src/cli/backend.ts";
import { main } from "../../src/cli/main.ts";
import { blankPage } from "./blank-page.ts";
import { type FakeTerminal, fakeTerminal } from "./fake-terminal.ts";
import { remembering } from "./remembering.ts";

/** A shop whose slow provider holds all threads, in three files. */
const FILES = {
  "shop.yaml": `version: 1
extends: base.yaml
name: Shop
faults: [{kind: grayPartner, partner: provider, delay: 20s, at: "20:00:05", for: 10s}]
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.9%, maxDecrease: 1%}]
`,
  "base.yaml": `version: 1
name: Base
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:00:20"}
traffic:
  browse: {file: browse.csv}
  buy: {background: [{from: "20:00", to: "20:00:20", rate: 5/s}]}
requests: {browse: {does: [call: shop/browse]}, buy: {does: [call: shop/buy]}}
services: {shop: {servers: 1, threads: 10, does: {browse: [logic: 10ms], buy: [call: provider]}}}
partners: {provider: {serviceTime: 300ms}}
`,
  "browse.csv": "time,requests/s\n20:00:00,30\n20:00:10,30\n20:00:20,30\n",
};

const SAVED: Record<string, Partial<Record<keyof typeof FILES, string | undefined>>> = {
  "another scenario": { "shop.yaml": FILES["shop.yaml"].replace("20s", "1s").replace("Shop", "Market") },
  "a typo": { "shop.yaml": `${FILES["shop.yaml"]}x: [` },
  "another base": { "base.yaml": FILES["base.yaml"].replace("servers: 1", "servers: 40") },
  "no file": { "shop.yaml": undefined, "base.yaml": undefined, "browse.csv": undefined },
  "another table": { "browse.csv": FILES["browse.csv"].replaceAll("30", "20") },
};

const folder = mkdtempSync(join(tmpdir(), "hongbao-saved-"));
const shop = join(folder, "shop.yaml");
const baseline = join(folder, "baseline.json");
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function save(files: Partial<Record<string, string | undefined>>): void {
  for (const [name, text] of Object.entries(files))
    if (text === undefined) rmSync(join(folder, name));
    else writeFileSync(join(folder, name), text);
}
beforeEach(() => save(FILES));

const backend = remembering();

/** Calls a function as soon as a command has read a scenario: when it first prints something, or begins to simulate. */
function meanwhile(act: () => void, terminal: FakeTerminal): Partial<Backend> {
  let isDone = false;
  const actOnce = (): void => {
    if (!isDone) act();
    isDone = true;
  };
  for (const output of [terminal.stdout, terminal.stderr]) {
    const { write } = output;
    output.write = (...given) => {
      actOnce();
      return write(...given);
    };
  }
  return {
    simulate: (...given) => {
      actOnce();
      return BACKEND.simulate(...given);
    },
    executor: (workers) => {
      actOnce();
      return backend.executor(workers);
    },
  };
}

beforeAll(async () => {
  save(FILES);
  await outcomeOf(["baseline", "write", shop, "--out", baseline], () => {});
});

/** All output and files of a command. */
async function outcomeOf(words: readonly string[], act: () => void) {
  const out = join(folder, "out");
  rmSync(out, { recursive: true, force: true });
  const terminal = fakeTerminal();
  const quiet = words[0] === "validate" ? [] : ["--quiet"];
  const code = await main([...words, ...quiet], terminal, meanwhile(act, terminal));
  const files = existsSync(out) ? readdirSync(out, { recursive: true, withFileTypes: true }) : [];
  const written = files.flatMap((file) =>
    file.isFile() ? [[file.name, readFileSync(join(file.parentPath, file.name), "utf8")]] : [],
  );
  return { code, ...terminal.printed, written };
}

const out = ["--out", join(folder, "out")];
const COMMANDS = {
  run: ["run", shop, "--no-report", ...out],
  ask: ["ask", shop, "cure", "--no-report", ...out],
  capacity: ["capacity", shop, "--runs", "12", "--vary", "traffic.load=0.1..1", ...out],
  sweep: ["sweep", shop, "--vary", "services.shop.threads=10,20", "--seeds", "2", ...out],
  check: ["check", shop, "--seeds", "5", "--junit", join(folder, "out/junit.xml")],
  trace: ["trace", shop, "--step", "browse", "--at", "20:00:07", "--count", "3"],
  baseline: ["baseline", "write", shop, "--seeds", "5", "--out", join(folder, "out/baseline.json")],
  "baseline check": ["baseline", "check", shop, "--baseline", baseline],
  validate: ["validate", shop],
  compare: ["compare", shop, shop, "--b", "services.shop.threads=20", "--seeds", "2"],
};

describe.each(Object.entries(COMMANDS))(
  "%s uses the files as they were when it began, even if they are saved",
  (_, words) => {
    let undisturbed: Awaited<ReturnType<typeof outcomeOf>>;
    beforeAll(async () => {
      save(FILES);
      undisturbed = await outcomeOf(words, () => {});
    });
    test.each(Object.entries(SAVED))("%s meanwhile", async (_, files) => {
      expect(await outcomeOf(words, () => save(files))).toEqual(undisturbed);
      // The next command uses the saved files.
      expect(await outcomeOf(words, () => {})).not.toEqual(undisturbed);
    });
  },
);

test("A check uses the baseline as it was when the check began, even if the file is deleted meanwhile.", async () => {
  const check = COMMANDS["baseline check"];
  await outcomeOf(["baseline", "write", shop, "--out", baseline], () => {});
  const undisturbed = await outcomeOf(check, () => {});
  expect(undisturbed).toMatchObject({ code: 0, stderr: expect.stringContaining("metrics are identical") });
  expect(await outcomeOf(check, () => rmSync(baseline))).toEqual(undisturbed);
  expect(await outcomeOf(check, () => {})).toMatchObject({ code: 2 });
});

test("After an error in the search for causes, the result is still written, and then the error is reported.", async () => {
  const broken = {
    executor: async () => ({ execute: () => Promise.reject(new Error("no cause")), close: async () => {} }),
    renderReport: blankPage,
  };
  const terminal = fakeTerminal();
  expect(await main(["run", shop, "--quiet", ...out], terminal, broken)).toBe(4);
  expect(terminal.printed.stdout).toContain(`Report: ${join(folder, "out", "report.html")}`);
  expect(terminal.printed.stderr).toContain(
    "This is a bug in hongbao, not a mistake in your input: no cause",
  );
  expect(readdirSync(join(folder, "out"))).toContain("result.json");
});
