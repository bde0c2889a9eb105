import { parse, stringify } from "yaml";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import type { Json } from "./reader/figures.ts";

/** A longer run lasts this many times as long. */
const LONGER = 8;
/** A short run may well have none of the messages that are lost at this rate. */
const RARE = 0.02;

/** Goals that a random system misses if its last traffic goes on, although its own run met all goals without any warning. */
export async function missedInLongerRun(text: string, own: Json): Promise<string[]> {
  const isWarned = own.findings?.some((finding) => /^(No verdict|At the end)|\. But /.test(finding.text));
  if (isWarned || own.goals?.some(({ isKept }) => isKept !== true)) return [];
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
