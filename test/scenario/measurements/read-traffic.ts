import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadScenario } from "../../../src/scenario/load.ts";
import { customTraffic } from "../../../src/scenario/parts/traffic.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { measuredSize } from "../../../src/scenario/traffic-outline.ts";

/**
 * Reads the traffic of `browse` from a text: the number of requests and their peak in the minutes from 2026-09-12 10:00, and the notes
 * or problems.
 *
 * @param beside keys next to `file`, such as ", unit: each"
 * @param minutes length of the run
 */
export function readTraffic(data: string | Buffer, beside = "", minutes = 5) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-traffic-"));
  writeFileSync(join(folder, "t.log"), data);
  const text = `version: 1
name: traffic
defaults: neutral
run: {from: 2026-09-12 10:00, to: ${minutes}min, zone: "+00:00"}
traffic: {browse: {file: t.log${beside}}}
requests: {browse: {does: [logic: 1ms]}, order: {does: [logic: 1ms]}}
`;
  const loaded = loadScenario({ text, name: join(folder, "s.yaml") });
  rmSync(folder, { recursive: true });
  const plain = (note: string) => note.replaceAll(`${folder}/`, "");
  if (!loaded.ok) return { notes: loaded.problems.map(formatProblem).map(plain) };
  const { measured = [] } = customTraffic(loaded.scenario.traffic, "browse") ?? {};
  const { requests, peakRps } = measuredSize(measured);
  return { measured, requests, peakRps, notes: loaded.source.notes.map(plain) };
}
