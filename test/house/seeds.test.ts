import { expect, test } from "vitest";
import { sources } from "./sources.ts";

/** A statement that draws random values. The formatter ends it on the same line, or on the next line with the same indentation. */
const DRAW = /^( *)(?:\S.*)?\bfc\s*\.(?:assert|check|sample)\((?:.*;$|[\s\S]*?^\1\S.*$)/gm;

/** The last argument of a call: options, or the name of a constant with options. */
const OPTIONS = /(\{[^{}]*\}|\b[A-Z_]+),?\s*\);$/;

test("every property test has a seed, so that it cannot fail by chance", () => {
  const draws = sources("test").flatMap(({ path, code }) =>
    Array.from(code.matchAll(DRAW), ([statement]) => ({
      path,
      options: (OPTIONS.exec(statement)?.[1] ?? "").replace(
        /\b[A-Z_]+\b/g,
        (name) => new RegExp(`const ${name} = .*`).exec(code)?.[0] ?? "",
      ),
    })),
  );
  expect(draws).not.toEqual([]);
  expect(draws.filter(({ options }) => !/\bseed\b/.test(options))).toEqual([]);
});
