import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { sources } from "../../house/sources.ts";
import { checkedFiles, missedGoals } from "./missed-budgets.ts";

/** One run of each file takes over a minute, so each change of the code draws some. `test/study/gallery.study.ts` runs all. */
const DRAWN = 4;

const code = sources("src")
  .map(({ code }) => code)
  .join("");
const rank = (file: string) => createHash("sha256").update(file).update(code).digest("hex");
const drawn = checkedFiles()
  .map((file) => ({ file, rank: rank(file) }))
  .sort((a, b) => (a.rank < b.rank ? -1 : 1))
  .slice(0, DRAWN);

test.each(drawn)("$file meets its goals, or says at its top which ones it misses", async ({ file }) => {
  expect(await missedGoals(file)).toEqual([]);
});
