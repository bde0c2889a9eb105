import { basename } from "node:path";
import { loadScenario } from "../../../src/scenario/load.ts";
import { customTraffic } from "../../../src/scenario/parts/traffic.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { DISK } from "../../../src/scenario/read/disk.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { measuredSize } from "../../../src/scenario/traffic-outline.ts";

export interface Setup {
  /** The keys next to `file`, for each request type. */
  readonly types?: Readonly<Record<string, string>>;
  readonly run?: string;
  /** The keys next to `file` of a distribution. With them, the file is no traffic. */
  readonly wait?: string;
  readonly partBytes?: number;
}

/** Loads a scenario with a file of measurements in memory. @throws its problems */
export function withData(data: string | Buffer, setup: Setup = {}) {
  const { types = { get: "" }, run = "from: 2026-09-12 10:00, to: 1min", wait, partBytes } = setup;
  const names = Object.keys(types);
  const curveOf = (name: string) =>
    wait === undefined ? `file: data, ${types[name]}` : "background: [{rate: 1/s}]";
  const text = `version: 1
name: data
defaults: neutral
run: {${run}}
traffic: {${names.map((name) => `${name}: {${curveOf(name)}}`).join(", ")}}
requests: {${names.map((name) => `${name}: {does: [call: web]}`).join(", ")}}
services: {web: {servers: 1, threads: 1, does: [wait: ${wait === undefined ? "1ms" : `{file: data, ${wait}}`}]}}
`;
  const read: typeof DISK.read = (path, sizeMax) =>
    basename(path) === "data" ? { bytes: Buffer.from(data) } : DISK.read(path, sizeMax);
  const loaded = loadScenario({
    text,
    name: "s.yaml",
    filesRead: new FilesRead({ ...DISK, read }, partBytes),
  });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const { scenario, source } = loaded;
  const measured = names.map((name) => customTraffic(scenario.traffic, name)?.measured ?? []);
  return {
    scenario,
    source,
    measured,
    requests: measured.map((rates) => Math.round(measuredSize(rates).requests)),
    peaks: measured.map((rates) => measuredSize(rates).peakRps),
    doubts: scenario.doubts?.length ?? 0,
    work: scenario.services?.web?.does,
  };
}

/** An access log with a request in each second from 10:00: "/a", or "POST /a". */
export const logOf = (...requests: string[]): string =>
  requests
    .map((request, i) => {
      const time = new Date(1000 * i).toISOString().slice(14, 19);
      return `10.0.0.1 - - [12/Sep/2026:10:${time} +0000] "${request.replace(/^\//, "GET /")} HTTP/1.1" 200 5\n`;
    })
    .join("");

export const tableOf = (header: string, length: number, row: (i: number) => string): string =>
  `${header}\n${Array.from({ length }, (_, i) => row(i)).join("\n")}\n`;
