/** "seed 7", or "run 4 of seed 1" for the seed "1/4" of a check. */
export function seedText(seed: string): string {
  const [, first, run] = /^(.+)\/(\d+)$/.exec(seed) ?? [];
  return first === undefined ? `seed ${seed}` : `run ${run} of seed ${first}`;
}
