import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { COMPARED, wrongValues } from "../import/compare-cluster.ts";
import { randomCluster } from "../import/random-cluster.ts";
import { putTable } from "./put-table.ts";

const PAGE = fileURLToPath(new URL("../../docs/evidence/commands.md", import.meta.url));
/** Slices of ten clusters, so that one of them can be run again by itself. */
const SLICES = [0, 1, 2, 3];
const VALUES = 10 * 5 * SLICES.length;
const wrong = new Map<string, number>(COMPARED.map((what) => [what, 0]));

test.each(SLICES)("imported models have the true values of random clusters: slice %i", async (slice) => {
  const found: string[] = [];
  for (let seed = 10 * slice + 1; seed <= 10 * slice + 10; seed++) {
    const cluster = randomCluster(seed);
    for (const [what, words] of await wrongValues(cluster)) {
      wrong.set(what, (wrong.get(what) ?? 0) + 1);
      found.push(`${seed}: ${words} (${cluster.forms.join("; ")})`);
    }
  }
  console.log(found.join("\n"));
  expect(found.length).toBeLessThanOrEqual(5);
});

afterAll(() => {
  const counts = COMPARED.map((what) => VALUES - (wrong.get(what) ?? 0));
  putTable(
    PAGE,
    "Imported clusters",
    `| ${[`of ${VALUES} services`, ...COMPARED].join(" | ")} |\n| ${["---", ...COMPARED.map(() => "---")].join(" | ")} |\n| right | ${counts.join(" | ")} |`,
  );
});
