// The processor time of whole commands for the manual's small shop: their start, their simulations and their reports.
// Usage: node test/bench/commands.js [--size 0.1]; needs `npm run build` first.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, isTiny, report, short } from "./measure.mjs";

const COMMANDS = {
  validate: ["validate", "shop.yaml"],
  "run until its first line": ["run", "shop.yaml"],
  check: ["check", "shop.yaml"],
  "ask cure": ["ask", "shop.yaml", "cure"],
};

const page = readFileSync(new URL("../../docs/tutorials/shop.md", import.meta.url), "utf8");
const [, shop] = /```yaml\n(version: 1\n[\s\S]*?)```/.exec(page);
const folder = mkdtempSync(join(tmpdir(), "hongbao-bench-"));

/** Processor time of a command with all its threads [s]. A busy machine stretches it less than the time that passes. */
function secondsOf(name) {
  const file = join(folder, "cpu.json");
  const atExit = `process.on("exit", () => writeFileSync(${JSON.stringify(file)}, JSON.stringify(process.cpuUsage())));`;
  const atFirstLine = / first line$/.test(name) ? "process.stdout.write = () => process.exit();" : "";
  const preload = `import { writeFileSync } from "node:fs"; ${atExit} ${atFirstLine}`;
  const words = ["--import", `data:text/javascript,${encodeURIComponent(preload)}`];
  const command = [...words, join(build, "bin/hongbao.js"), ...COMMANDS[name]];
  const { status } = spawnSync(process.execPath, command, { cwd: folder, stdio: "ignore" });
  // The shop misses its budget, so that check ends with 1.
  if (status !== 0 && status !== 1) throw new Error(`${COMMANDS[name].join(" ")} ended with ${status}`);
  const { user, system } = JSON.parse(readFileSync(file, "utf8"));
  // Stored runs would spare the next command its simulations.
  rmSync(join(folder, "reports"), { recursive: true, force: true });
  return (user + system) / 1e6;
}

try {
  writeFileSync(join(folder, "shop.yaml"), shop);
  for (const of of isTiny ? ["validate"] : Object.keys(COMMANDS)) {
    const seconds = secondsOf(of);
    report({ of, perS: short(1 / seconds), cpuSeconds: short(seconds) });
  }
} finally {
  rmSync(folder, { recursive: true });
}
