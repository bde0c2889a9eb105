// The processor time of each command in the tables of docs/explanation/run-times.md, with one worker. Takes minutes.
// Usage: node test/bench/run-times.js; needs `npm run build` first.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { commandSeconds, isTiny, onlyRates, ROOT, report, short } from "./measure.mjs";

const page = readFileSync(join(ROOT, "docs/explanation/run-times.md"), "utf8");
const commands = Array.from(page.matchAll(/^\|.*`hongbao (.+?)`/gm), ([, line]) => ({
  of: line,
  words: line.split(" ").map((word) => (word.endsWith(".yaml") ? existingFile(word) : word)),
}));

function existingFile(path) {
  const file = join(ROOT, path);
  if (!existsSync(file)) throw new Error(`run-times.md names ${path}, which is not in the repository`);
  return file;
}

const folder = mkdtempSync(join(tmpdir(), "hongbao-bench-"));
try {
  // `--beside` repeats a bench ten times, so it compares only the first command.
  for (const { of, words } of isTiny || onlyRates ? commands.slice(0, 1) : commands) {
    const seconds = commandSeconds([...words, "--workers", "1"], folder);
    report({ of, perS: short(1 / seconds), cpuSeconds: short(seconds) });
  }
} finally {
  rmSync(folder, { recursive: true });
}
