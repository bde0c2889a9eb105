// The processor time of whole commands for a small shop: their start, their simulations and their reports. Also that
// of loading large files.
// Usage: node test/bench/commands.js [--size 0.1]; needs `npm run build` first.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { commandSeconds, isTiny, report, short } from "./measure.mjs";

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
    const seconds = commandSeconds(COMMANDS[of], folder, { endsAtFirstLine: of.endsWith(" first line") });
    report({ of, perS: short(1 / seconds), cpuSeconds: short(seconds) });
  }
} finally {
  rmSync(folder, { recursive: true });
}
