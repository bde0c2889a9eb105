// The processor time of whole commands for a small shop: their start, their simulations and their reports. Also that
// of loading large files.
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
  "validate with 500 services": ["validate", "500.yaml"],
  "validate with 5,000 services": ["validate", "5000.yaml"],
};

const shop = readFileSync(new URL("../system/small-shop.yaml", import.meta.url), "utf8");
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

/** A file with this number of one-line services. */
const manyServices = (count) => `version: 1
name: Many services
defaults: neutral
traffic: {buy: {background: [{rate: 1/s}]}}
requests: {buy: {does: [call: s0]}}
services:
${Array.from({ length: count }, (_, i) => `  s${i}: {servers: 2, threads: 10, does: [logic: 1ms]}`).join("\n")}
`;

try {
  writeFileSync(join(folder, "shop.yaml"), shop);
  for (const count of [500, 5000]) writeFileSync(join(folder, `${count}.yaml`), manyServices(count));
  for (const of of isTiny ? ["validate"] : Object.keys(COMMANDS)) {
    const seconds = secondsOf(of);
    report({ of, perS: short(1 / seconds), cpuSeconds: short(seconds) });
  }
} finally {
  rmSync(folder, { recursive: true });
}
