import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { z } from "zod";
import { formOf } from "../../src/answer/form/form.ts";
import { QUESTIONS } from "../../src/ask/questions.ts";
import { explained, type Question, questioned, readerOf, SEARCHES } from "./ask.ts";
import { factsOfAnswer, factsOfRun } from "./facts.ts";
import { matches } from "./match.ts";
import { QUICK } from "./quick.ts";
import { wrongCells } from "./reruns.ts";

/** The names of all cases: "fixes/pools/bulkhead". */
export const CASES = readdirSync(new URL(".", import.meta.url), { recursive: true, encoding: "utf8" })
  .flatMap((path) => (path.endsWith(".yaml") ? path.replaceAll("\\", "/").replace(/\.yaml$/, "") : []))
  .sort();

/** Number of files `long-*.test.ts`. Vitest gives a whole file to one worker. */
const SHARES = 4;

export const longShare = (share: number): string[] =>
  CASES.filter((name, i) => i % SHARES === share - 1 && !QUICK.includes(name));

/** All other members are patterns for facts. */
const expectationSchema = z.looseObject({
  ask: z.enum(["run", ...(Object.keys(QUESTIONS) as Question[])]),
  search: z.enum(SEARCHES).optional(),
});

export function readCase(name: string) {
  const text = readFileSync(new URL(`${name}.yaml`, import.meta.url), "utf8");
  return { text, expectations: z.array(expectationSchema).nonempty().parse(parse(text)["x-expect"]) };
}

export function testCases(names: readonly string[]): void {
  for (const name of names)
    test(name, async () => {
      const { text, expectations } = readCase(name);
      const system = questioned(text);
      for (const { ask, search, ...patterns } of expectations) {
        const { facts, wrong } = await (ask === "run" ? ofRun(text, search) : ofAnswer(system, ask));
        expect.soft([...mismatches(facts, patterns), ...wrong].join("\n"), ask).toBe("");
      }
    });
}

async function ofRun(text: string, search: Parameters<typeof explained>[1]) {
  const read = readerOf(text);
  const result = await explained(read, search);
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
