import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { exportOf } from "./export-of.ts";

/** Requests a second of each minute: a quiet start, a growing load, and a rush. */
export const RUSH = [10, 10, 20, 30, 44, 44, 20];

/** A shop of two servers, each with four threads: at most 8 requests at a time. */
export const shop = ({ does = "[wait: 30ms]", more = "", rates = RUSH } = {}): string => `version: 1
name: Made-up shop
defaults: neutral
run: {from: 2026-09-11 17:00, to: ${rates.length}min}
traffic:
  browse: {background: [${rates.map((rate, i) => `{from: ${i}min, to: ${i + 1}min, rate: ${rate}/s}`).join(", ")}]}
requests: {browse: {does: [call: shop/browse]}}
services:
  shop:
    servers: 2
    threads: 4
    does:
      browse: ${does}   # a guess
${more}`;

const COLUMNS = {
  "browse rate [/s]": 1,
  "browse errors [%]": 100,
  "browse p50 [ms]": 1,
  "browse p95 [ms]": 1,
  "CPU of shop [%]": 100,
  "browse average [ms]": 1,
};

/** What a dashboard shows, on some day, of a system whose true times only hongbao knows: a row every 20 s. */
export async function dashboardOf(
  truth: string,
  without: readonly string[] = [],
  day = "2026-09-11",
): Promise<string> {
  const loaded = loadScenario({ text: truth, name: "truth.yaml" });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const result = await run(loaded.scenario, { seed: `hidden ${day}` });
  const columns = Object.entries(COLUMNS)
    .filter(([name]) => !without.includes(name))
    .map(([name, times]) => ({ name, text: (value: number) => (value * times).toPrecision(3) }));
  return exportOf(result, columns, 20_000, { start: `${day}T17:00:00` });
}
