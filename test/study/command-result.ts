import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeResult } from "../../src/result/decode.ts";
import type { Result } from "../../src/result/result.ts";
import { seedsOf } from "../../src/result/seeds.ts";
import { ROOT } from "../house/sources.ts";

/** The seeds with which a check of the gala's files begins. */
export const SEEDS = seedsOf("gala-2015", 5);

/** A folder that keeps results, so that studies share runs and redraw without simulating. Empty it after a change of code or scenarios. */
const KEPT = process.env.HONGBAO_RESULTS;

/** The result of `hongbao run`, with the arguments that a reader of the manual types. */
export function resultOf(runArguments: readonly string[], seed: string): Result {
  const words = [...runArguments, "--seed", seed];
  const name = createHash("sha256").update(words.join(" ")).digest("hex").slice(0, 16);
  const folder = KEPT === undefined ? mkdtempSync(join(tmpdir(), "hongbao-study-")) : join(KEPT, name);
  const file = join(folder, "result.json");
  const options = ["--no-why", "--no-report", "--quiet", "--workers", "1", "--out", folder];
  if (!existsSync(file))
    execFileSync(process.execPath, ["bin/hongbao.js", ...words, ...options], { cwd: ROOT });
  const result = decodeResult(readFileSync(file, "utf8"));
  if (KEPT === undefined) rmSync(folder, { recursive: true });
  return result;
}
