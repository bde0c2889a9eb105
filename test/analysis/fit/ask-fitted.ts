import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runWithWorkRange } from "../../../src/analysis/after-run/work-range.ts";
import { main } from "../../../src/cli/main.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { type RandomSystem, trafficOf } from "./random-system.ts";

/** What a fitted file says about other traffic: the truth, a range, nothing because the fit was refused, or the opposite of the truth. */
export type Answer = "right" | "range" | "refused" | "misled";

/** A verdict counts as right if it is that of the true system at a load that differs by at most this share. */
const NEAR = 0.1;

/** Fits a system to its dashboard, and asks about other traffic. */
export async function askFitted({ truth, guessed, dashboard, questions }: RandomSystem) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-random-"));
  try {
    const file = join(folder, "shop.yaml");
    const csv = join(folder, "dashboard.csv");
    writeFileSync(file, guessed);
    writeFileSync(csv, dashboard(await run(loaded(truth))));
    const terminal = fakeTerminal();
    const code = await main(["fit", file, csv, "--quiet", "--workers", "1", "--out", folder], terminal);
    const { stdout, stderr } = terminal.printed;
    const fitted = readFileSync(file, "utf8");
    const answers: Record<string, Answer> = {};
    for (const [question, rates] of Object.entries(questions)) {
      const isHeldBy = async (times: number) => isHeld(await run(loaded(truth, trafficOf(rates, times))));
      if (code !== 0) answers[question] = "refused";
      else {
        const answer = isHeld(await runWithWorkRange(loaded(fitted, trafficOf(rates)), {}));
        const isRight = async () =>
          answer === (await isHeldBy(1)) || answer === (await isHeldBy(answer ? 1 - NEAR : 1 + NEAR));
        answers[question] = answer === undefined ? "range" : (await isRight()) ? "right" : "misled";
      }
    }
    return { answers, text: `${stdout}${stderr}`, fitted };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function loaded(text: string, set: readonly string[] = []) {
  const found = loadScenario({ text, name: "shop.yaml" }, { set });
  if (!found.ok) throw new Error(JSON.stringify(found.problems));
  return found.scenario;
}

/** Whether all goals were met; undefined without a verdict. */
function isHeld({ goals = [], undecided }: Result): boolean | undefined {
  if (undecided !== undefined) return undefined;
  if (goals.some(({ isKept }) => isKept === false)) return false;
  return goals.every(({ isKept }) => isKept === true) ? true : undefined;
}
