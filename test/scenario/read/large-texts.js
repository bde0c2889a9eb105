const aliases = Array.from(
  { length: 12 },
  (_, i) => `b${i}: &b${i} [${Array(10).fill(i === 0 ? "x" : `*b${i - 1}`)}]`,
);

/** Invalid scenarios that could keep a reader busy for long. `test/bench/worst-cases.js` measures how soon they are refused. */
export const LARGE_TEXTS = {
  "aliases that multiply": `version: 1\n${aliases.join("\n")}\n`,
  "lists in lists": `version: 1\nname: ${"[".repeat(20_000)}`,
  "maps in maps": `version: 1\nname: ${"{a: ".repeat(20_000)}`,
  dashes: `version: 1\nname:\n${"- ".repeat(20_000)}`,
  "unknown keys": `version: 1\n${Array.from({ length: 1000 }, (_, i) => `key${i}: 1`).join("\n")}`,
  "one long text": `version: 1\nname: ${"x".repeat(900_000)}`,
  "faults that are none": `version: 1\nname: x\nfaults: [${"{kind: x}, ".repeat(1000)}]`,
};
