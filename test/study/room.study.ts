import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { systemHeadroom } from "../../src/findings/headroom-left.ts";
import { brokeFirst } from "../../src/findings/moments/broke-first.ts";
import { momentsOf } from "../../src/findings/moments/moments.ts";
import { headroomFactor } from "../../src/result/parts/headroom.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { BOTTLENECKS } from "../system/laws/bottlenecks.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const BIN = fileURLToPath(new URL("../../bin/hongbao.js", import.meta.url));

/** Up to how many times its load a search finds that a system holds. */
async function capacityOf(text: string, set: readonly string[]): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), "room-"));
  try {
    const file = join(folder, "system.yaml");
    await writeFile(file, text);
    const flags = set.flatMap((text) => ["--set", text]);
    const options = ["--vary", "traffic.load=1..3", "--runs", "24", "--quiet", "--json", "--out", folder];
    const args = [BIN, "capacity", file, ...options, ...flags];
    // Without proof from the few runs, the search still has a limit.
    const { stdout } = await promisify(execFile)(process.execPath, args).catch((error) => error);
    return JSON.parse(stdout).limit.at.number;
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Prints, for each system, the room on its page beside the answer of `hongbao capacity`, and what breaks beyond it. */
test("the headroom on a page is within a tenth of the limit that a search finds", async () => {
  const off: number[] = [];
  for (const [part, text, set = []] of BOTTLENECKS) {
    const at = (load: number) => run(scenarioOf(text, [...set, `traffic.load=${load}`]));
    const headroom = systemHeadroom(await at(1));
    const factor = headroom.state === "estimated" ? headroomFactor(headroom.limit) : Number.NaN;
    const limit = await capacityOf(text, set);
    const broken = await at(1.5 * limit);
    const first = brokeFirst(broken, momentsOf(broken));
    const page = factor.toFixed(2);
    const found = limit.toFixed(2);
    process.stdout.write(`| ${part} | ${page} | ${found} | ${plainText(first?.text ?? [])} |\n`);
    off.push(factor / limit - 1);
  }
  expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.1);
});
