import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { InputError } from "../../src/cli/input-error.ts";
import { main } from "../../src/cli/main.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { fakeEngine } from "./fake-engine.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let out = "";
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), "hongbao-probe-"));
});
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function probe(...more: string[]) {
  const terminal = fakeTerminal();
  const code = await main(
    ["run", "a.yaml", "--probe-recovery", "--out", out, ...more],
    terminal,
    fakeEngine(),
  );
  return { code, ...terminal.printed };
}

test("--probe-recovery says for each load whether requests are answered again, and up to which load they are", async () => {
  const { code, stdout } = await probe();
  expect(code).toBe(0);
  expect(stdout.trimEnd().split("\n").slice(-7)).toEqual([
    "The system recovers from “round 22:30” at up to 50 % of the background traffic",
    "  (500 k/s), but not at 100 % or more.",
    "  50 % of the background traffic (500 k/s)  recovered after 1 min 35 s",
    "  100 % of the background traffic (1 M/s)   not recovered by 22:36:00",
    "Recovered means that at least 99 % of core requests get a response. Times count",
    "  from the end of “round 22:30” at 22:32:00.",
    `Wrote recovery.json to ${out}`,
  ]);
  expect(JSON.parse(readFileSync(join(out, "recovery.json"), "utf8"))).toMatchObject({
    holds: 0.5,
    fails: 1,
  });
});

test("with --json stdout has only the result, and the answer about the recovery goes to stderr", async () => {
  const { stdout, stderr } = await probe("--json");
  expect(decodeResult(stdout).seed).toBe("own");
  expect(stderr).toContain("The system recovers from");
});

test("an interrupted --probe-recovery gives no answer and writes no recovery.json", async () => {
  const terminal = fakeTerminal();
  const { load } = fakeEngine();
  const engine = fakeEngine({
    probeRecovery: async (...asked) => {
      terminal.interrupt();
      const scenario = await load({ file: "a.yaml" }, []);
      if (scenario.kind === "lab") throw new Error("a lab has no recovery");
      return scenario.probeRecovery(...asked);
    },
  });
  const code = await main(["run", "a.yaml", "--probe-recovery", "--out", out], terminal, engine);
  expect(code).toBe(130);
  expect(terminal.printed.stdout).toMatch(/Interrupted: the recovery was not determined\.\n$/);
  expect(readdirSync(out)).not.toContain("recovery.json");
});

test("a scenario without a fault or peak is refused before it is simulated", async () => {
  const terminal = fakeTerminal();
  const checkProbe = async () => {
    throw new InputError("--probe-recovery: there is nothing to recover from, expected a fault");
  };
  const code = await main(
    ["run", "a.yaml", "--probe-recovery", "--out", join(out, "new")],
    terminal,
    fakeEngine({ checkProbe }),
  );
  expect([code, terminal.printed.stdout]).toEqual([2, ""]);
  expect(terminal.printed.stderr).toContain("expected a fault");
  expect(readdirSync(out)).toEqual([]);
});
