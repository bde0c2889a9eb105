// What every bench here is told on the command line, and how all of them measure and print: one JSON object a line.
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

const { values } = parseArgs({
  options: {
    size: { type: "string", default: "1" },
    build: { type: "string", default: ROOT },
    scenarios: { type: "string", default: ROOT },
    rates: { type: "boolean", default: false },
  },
});

/** Share of the full length. */
export const size = Number(values.size);
if (!(size > 0)) throw new Error(`--size: found ${values.size}, expected a number above 0`);

/** Whether to measure this build alone, and only how fast it is. */
export const onlyRates = values.rates;

/** A tiny bench shows only that all still runs: it measures once. */
export const isTiny = size < 0.1;

/** The built folder that is measured. */
export const build = resolve(values.build);
export const built = (file) => import(pathToFileURL(join(build, "dist", file)).href);
export const scenarioFile = (name) => join(resolve(values.scenarios), "scenarios", name);

/** When to end the gala's peak, which takes the six minutes from 22:29 on. */
export function galaEnd() {
  const seconds = Math.ceil(360 * Math.min(1, size));
  return `22:${29 + Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** The processor's time that this process takes for the work, its compiler and garbage collector included [s]. */
export function cpuSeconds(work) {
  const begin = process.cpuUsage();
  work();
  return secondsSince(begin);
}

export function secondsSince(begin) {
  const { user, system } = process.cpuUsage(begin);
  return (user + system) / 1e6;
}

/** Processor time of a command with all its threads [s]. A busy machine stretches it less than the time that passes. */
export function commandSeconds(words, folder, { endsAtFirstLine = false } = {}) {
  const file = join(folder, "cpu.json");
  const atExit = `process.on("exit", () => writeFileSync(${JSON.stringify(file)}, JSON.stringify(process.cpuUsage())));`;
  const atFirstLine = endsAtFirstLine ? "process.stdout.write = () => process.exit();" : "";
  const preload = `import { writeFileSync } from "node:fs"; ${atExit} ${atFirstLine}`;
  const options = ["--import", `data:text/javascript,${encodeURIComponent(preload)}`];
  const command = [...options, join(build, "bin/hongbao.js"), ...words];
  const { status } = spawnSync(process.execPath, command, { cwd: folder, stdio: "ignore" });
  // A check that finds a missed budget ends with 1.
  if (status !== 0 && status !== 1) throw new Error(`${words.join(" ")} ended with ${status}`);
  const { user, system } = JSON.parse(readFileSync(file, "utf8"));
  // Stored runs would spare the next command its simulations.
  rmSync(join(folder, "reports"), { recursive: true, force: true });
  return (user + system) / 1e6;
}

export function median(list) {
  return list.toSorted((a, b) => a - b)[list.length >> 1];
}

export const short = (x) => Number(x.toPrecision(3));

/** Prints what was measured; `perS` is how much of `of` is done in a second of the processor's time. */
export function report(line) {
  console.log(JSON.stringify({ bench: basename(process.argv[1], ".js"), ...line }));
}
