import { spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { loadAny } from "../../src/scenario/load.ts";

const BIN = fileURLToPath(new URL("../../bin/hongbao.js", import.meta.url));

/** A small shop that fails, so that commands search for causes and fixes. */
const SHOP = `version: 1
name: Interrupted
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s, drain: 5s}
traffic: {buy: {background: [{from: 0s, to: 20s, rate: 60/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 9, does: [logic: 5ms, call: provider]}}
partners: {provider: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: provider, delay: 5s, at: 5s, for: 10s}]
budgets: [{id: buying, figure: availability, steps: [buy], min: 99%}]
`;

/** Half an hour of one service that users call, as Prometheus saves it. */
const CALLS = JSON.stringify({
  status: "success",
  data: {
    resultType: "matrix",
    result: ["request_total", "request_server_seconds_sum", "request_server_seconds_count"].map((name) => ({
      metric: { __name__: `traces_service_graph_${name}`, client: "user", server: "web" },
      values: Array.from({ length: 30 }, (_, i) => [1789207200 + 60 * i, `${600 * i}`]),
    })),
  },
});

/** A quiet time and a rush. */
const DASHBOARD = `time,buy rate [/s],buy p50 [ms],buy p95 [ms]
${Array.from({ length: 8 }, (_, i) => `2026-01-01T09:0${i},${i < 4 ? 20 : 50},${i < 4 ? 100 : 110},150`).join("\n")}
`;

/** Commands that simulate nothing, or only a little, each with its arguments. */
export const SHORT_COMMANDS: readonly string[][] = [
  ["validate", "shop.yaml"],
  ["keys", "services"],
  ["schema"],
  ["init", "new.yaml", "--ci", "github"],
  ["import", "system", "calls.json"],
  ["fit", "shop.yaml", "dashboard.csv"],
  ["trace", "shop.yaml"],
  ["baseline", "write", "shop.yaml"],
  ["open", "shop.yaml", "--no-browser"],
];

/** Commands that simulate, each with its arguments. */
export const COMMANDS: readonly string[][] = [
  ["run", "shop.yaml"],
  ["run", "shop.yaml", "--advise"],
  ["check", "shop.yaml"],
  ["ask", "shop.yaml", "why"],
  ["ask", "shop.yaml", "cure"],
  ["ask", "shop.yaml", "edge"],
  ["capacity", "shop.yaml"],
  ["compare", "shop.yaml", "shop.yaml"],
  ["sweep", "shop.yaml", "--vary", "services.shop.threads=5..20"],
];

/** Sends Ctrl-C to a command after it has used this much processor time, and returns how it ended. The scenario must stay as it was or valid. */
export async function interrupted(
  words: readonly string[],
  cpuMs: number,
): Promise<{ code: number | null; stderr: string; isWhole: boolean }> {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-interrupted-"));
  try {
    for (const [name, text] of Object.entries({
      "shop.yaml": SHOP,
      "calls.json": CALLS,
      "dashboard.csv": DASHBOARD,
    }))
      writeFileSync(join(folder, name), text);
    const child = spawn(process.execPath, [BIN, ...words, "--debug"], { cwd: folder });
    let stderr = "";
    child.stderr.on("data", (text) => {
      stderr += text;
    });
    // Once a server has printed its address, it uses no processor time.
    let isServing = false;
    child.stdout.on("data", (text) => {
      isServing ||= `${text}`.startsWith("http://");
    });
    const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
    while (child.exitCode === null && !isServing && usedMs(child.pid) < cpuMs) await sleep(10);
    child.kill("SIGINT");
    const code = await ended;
    const written = readdirSync(folder).filter((name) => name.endsWith(".yaml") && !name.startsWith("."));
    return { code, stderr, isWhole: written.every((name) => loadAny({ file: join(folder, name) }).ok) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Processor time that a process has used [ms]; endless after its end. */
function usedMs(pid: number | undefined): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
    // User and system time, in hundredths of a second.
    return 10 * (Number(fields[11]) + Number(fields[12]));
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}
