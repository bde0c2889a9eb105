import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { z } from "zod";
import { QUESTIONS } from "../../../src/analysis/ask/questions.ts";
import { SEEDS, SEEDS_MAX } from "../../../src/analysis/search/base-run.ts";
import { formOf } from "../../../src/findings/form/form.ts";
import { explained, type Question, questioned, readerOf, SEARCHES } from "./ask.ts";
import { factsOfAnswer, factsOfRun } from "./facts.ts";
import { matches } from "./match.ts";
import { QUICK } from "./quick.ts";
import { wrongCells } from "./reruns.ts";
import { SLOW } from "./slow.ts";

/** The names of all cases: "fixes/pools/bulkhead". */
export const CASES = readdirSync(new URL(".", import.meta.url), { recursive: true, encoding: "utf8" })
  .flatMap((path) => (path.endsWith(".yaml") ? path.replaceAll("\\", "/").replace(/\.yaml$/, "") : []))
  .sort();

/** Number of files `long-*.test.ts`. Vitest gives a whole file to one worker. */
const SHARES = 4;

export const longShare = (share: number): string[] =>
  CASES.filter((name, i) => i % SHARES === share - 1 && !QUICK.includes(name) && !SLOW.includes(name));

/** All other members are patterns for facts. */
const expectationSchema = z.looseObject({
  ask: z.enum(["run", ...(Object.keys(QUESTIONS) as Question[])]),
  search: z.enum(SEARCHES).optional(),
});

const caseSchema = z.object({
  "x-expect": z.array(expectationSchema).nonempty(),
  "x-seeds": z.int().min(SEEDS).max(SEEDS_MAX).optional(),
});

/** A rule on other seeds has all of them, so that a case which expects no unlucky seed can fail. The check of a load needs them, too. */
const usualSeeds = (name: string): number => (/\/(other-seeds|room)\//.test(name) ? SEEDS_MAX : SEEDS);

export function readCase(name: string) {
  const text = readFileSync(new URL(`${name}.yaml`, import.meta.url), "utf8");
  const { "x-expect": expectations, "x-seeds": seeds = usualSeeds(name) } = caseSchema.parse(parse(text));
  return { text, expectations, seeds };
}

export function testCases(names: readonly string[]): void {
  for (const name of names)
    test(name, async () => {
      const { text, expectations, seeds } = readCase(name);
      const system = questioned(text, seeds);
      for (const { ask, search, ...patterns } of expectations) {
        const { facts, wrong } = await (ask === "run" ? ofRun(text, search, seeds) : ofAnswer(system, ask));
        expect.soft([...mismatches(facts, patterns), ...wrong].join("\n"), ask).toBe("");
      }
    });
}

async function ofRun(text: string, search: Parameters<typeof explained>[1], seeds: number) {
  const read = readerOf(text);
  const result = await explained(read, search, seeds);
  return { facts: factsOfRun(result), wrong: await wrongCells(formOf(result), read, result.seed) };
}

async function ofAnswer({ ask, read }: ReturnType<typeof questioned>, question: Question) {
  const answer = await ask(question);
  // If the scenario's own seed was lucky, the answer is about another one.
  const seed = answer.tries[0]?.seeds[0] ?? read([]).run.seed;
  return {
    facts: factsOfAnswer(answer),
    wrong: answer.form ? await wrongCells(answer.form, read, seed) : [],
  };
}

/** Shows each pattern that does not fit beside its facts. Of a large document, it shows only the members that differ. */
function mismatches(facts: object, patterns: object, path = ""): string[] {
  return Object.entries(patterns).flatMap(([name, expected]) => {
    const found = Reflect.get(facts, name);
    if (matches(found, expected)) return [];
    if (found?.constructor === Object && expected?.constructor === Object)
      return mismatches(found, expected, `${path}${name}.`);
    return stringify({ [path + name]: { expected, found: found ?? null } }, { aliasDuplicateObjects: false });
  });
}
