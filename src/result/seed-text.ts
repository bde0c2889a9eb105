/** A seed of `seedsOf` in words: "run 4 of seed 1" for "1/4". */
export function seedText(seed: string): string {
  const [, first = seed, run = "1"] = /^(.+)\/(\d+)$/.exec(seed) ?? [];
  return `run ${run} of seed ${first}`;
}
