import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DESK } from "../../analysis/sweep/desk.ts";
import { ROOT } from "../../house/sources.ts";

export const BIN = join(ROOT, "bin/hongbao.js");

/** Writes the scenario file of a small lab. */
export function deskFile(folder: string): string {
  mkdirSync(folder, { recursive: true });
  const file = join(folder, "desk.yaml");
  writeFileSync(file, `version: 1\nkind: lab\nname: desk\n${DESK}`);
  return file;
}

export interface Ended {
  code: number | null;
  stdout: string;
  stderr: string;
}

/** Starts hongbao in its own process, as a shell does. */
export function hongbao(
  words: readonly string[],
  env: Record<string, string> = {},
): ChildProcess & { ended: Promise<Ended> } {
  const child = spawn(process.execPath, [BIN, ...words], { env: { ...process.env, ...env } });
  let stdout = "";
  let stderr = "";
  child.stdout?.on("data", (chunk) => (stdout += chunk));
  child.stderr?.on("data", (chunk) => (stderr += chunk));
  const ended = once(child, "close").then(([code]) => ({ code: code as number | null, stdout, stderr }));
  return Object.assign(child, { ended });
}

/**
 * Environment variables that make a sweep move its own folder away right after it has stored this number of runs. Another process
 * might be too late, because the sweep could have ended.
 */
export function movedAfter(runs: number, folder: string, to: string): Record<string, string> {
  const script = `
    import files from "node:fs/promises";
    import { syncBuiltinESMExports } from "node:module";
    const { rename } = files;
    let kept = 0;
    files.rename = async (from, to) => {
      await rename(from, to);
      if (/runs.[0-9a-f]{64}.json$/.test(to) && ++kept === ${runs})
        await rename(${JSON.stringify(folder)}, ${JSON.stringify(to)});
    };
    syncBuiltinESMExports();`;
  return { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(script)}` };
}

/** The finished runs of a sweep: each file, and when it was written. */
export function finished(folder: string): Map<string, number> {
  const runs = join(folder, "runs");
  try {
    const names = readdirSync(runs).filter((name) => /^[0-9a-f]{64}\.json$/.test(name));
    return new Map(names.map((name) => [name, statSync(join(runs, name)).mtimeMs]));
  } catch {
    return new Map();
  }
}

/** Waits until this number of runs is finished, or the sweep has ended. */
export async function untilFinished(folder: string, runs: number, child: ChildProcess): Promise<void> {
  while (finished(folder).size < runs && child.exitCode === null && child.signalCode === null)
    await new Promise((resolve) => setTimeout(resolve, 5));
}

/** Kills (-9) a sweep at each of these numbers of finished runs, resumes it, and lists runs that were written again. */
export async function killedAndResumed(
  words: readonly string[],
  folder: string,
  killAt: readonly number[],
  resume: () => Promise<Ended> = () => hongbao(words).ended,
): Promise<{ ended: Ended; rewritten: string[] }> {
  const rewritten: string[] = [];
  const seen = new Map<string, number>();
  for (const runs of killAt) {
    const child = hongbao(words);
    await untilFinished(folder, runs, child);
    child.kill("SIGKILL");
    await child.ended;
    const before = finished(folder);
    for (const [name, at] of seen) if (before.get(name) !== at) rewritten.push(name);
    for (const [name, at] of before) seen.set(name, at);
  }
  const ended = await resume();
  const after = finished(folder);
  for (const [name, at] of seen) if (after.get(name) !== at) rewritten.push(name);
  return { ended, rewritten };
}
