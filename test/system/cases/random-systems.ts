import { range } from "d3-array";
import { parse, stringify } from "yaml";
import { formOf } from "../../../src/findings/form/form.ts";
import type { Explanation } from "../../../src/result/schema/form.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { explained, type Read, readerOf } from "./ask.ts";
import { wrongCells } from "./reruns.ts";
import { variedSystem } from "./varied-system.ts";

/** What reruns, a longer run, and for fixes new seeds, refute in the answer about a random system. */
export async function wrongAbout(seed: string, search: "causes" | "fixes"): Promise<string[]> {
  const text = variedSystem(seed);
  const read = readerOf(text);
  const result = await explained(read, search);
  const form = formOf(result);
  return [
    ...(await wrongCells(form, read, result.seed)),
    ...(await missedInLongerRun(form, text)),
    ...(await missedWithNewSeeds(form, read)),
  ].map((wrong) => `${seed}: ${wrong}`);
}

/** A longer run lasts this many times as long. */
const LONGER = 8;
/** A short run may well have none of the messages that are lost at this rate. */
const RARE = 0.02;

/** Goals that a random system misses if its last traffic goes on, although its own run met all goals without any warning. */
async function missedInLongerRun({ verdict, notes }: Explanation, text: string): Promise<string[]> {
  if (verdict !== "met" || notes.some(({ level, columns }) => level === "warning" && columns.length === 0))
    return [];
  const system = parse(text);
  // A scaling rule may act for the first time after a short run.
  if (system.services.web.scaling !== undefined) return [];
  const end = system.run.to;
  system.run.to = `${LONGER * Number.parseInt(end, 10)}s`;
  for (const { background = [] } of Object.values<{ background?: { to: string }[] }>(system.traffic))
    for (const steady of background) if (steady.to === end) steady.to = system.run.to;
  const { goals = [], books = {} } = await run(scenarioOf(stringify(system), []));
  // A single message that is lost by chance misses any goal on the age of messages.
  const isRare = Object.values(books).some(({ missing, owed }) => missing > 0 && missing < RARE * owed);
  return goals.flatMap(({ id, isKept, value, figure }) =>
    isKept === false && !(isRare && figure === "queueAge")
      ? `all goals were met, but “${id}” is missed in a longer run, with ${value}`
      : [],
  );
}

/** Seeds that no search has seen. */
const NEW_SEEDS = range(10).map((n) => `new/${n}`);

/** Goals that a fix meets in the table, although most runs with new seeds miss them. */
async function missedWithNewSeeds({ columns, rows }: Explanation, read: Read): Promise<string[]> {
  const wrong: string[] = [];
  for (const [i, { kind, set, k }] of columns.entries()) {
    if (kind !== "remedy") continue;
    const missed: string[] = [];
    for (const seed of NEW_SEEDS)
      for (const { id, value, min, max } of (await run(read(set), { seed, k })).goals ?? [])
        if (value !== null && (value < (min ?? value) || value > (max ?? value))) missed.push(id);
    for (const { about, cells } of rows)
      if (cells[i]?.state === "met" && 2 * missed.filter((id) => id === about).length > NEW_SEEDS.length)
        wrong.push(`most new seeds miss “${about}” with ${set.join(" ")}`);
  }
  return wrong;
}
