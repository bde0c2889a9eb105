const NUMBERED = /^(.+)\/(\d+)$/;

/** Whether a seed has the number of a run, as "1/4" does. */
export const isNumberedSeed = (seed: string): boolean => NUMBERED.test(seed);

/** A seed of `seedsOf` in words: "run 4 of seed 1" for "1/4". */
export function seedText(seed: string): string {
  const [, first = seed, run = "1"] = NUMBERED.exec(seed) ?? [];
  return `run ${run} of seed ${first}`;
}

/** "run 4 of 5". A run that is not among `seeds` is named by its seed. */
export const runAmongText = (seed: string, seeds: readonly string[] = []): string =>
  seeds.includes(seed) ? `run ${seeds.indexOf(seed) + 1} of ${seeds.length}` : seedText(seed);

/** A seed outside a check: "seed 7", or "run 4 of seed 1". */
export const seedName = (seed: string): string => (isNumberedSeed(seed) ? seedText(seed) : `seed ${seed}`);

/** Explains a seed such as "1/4"; undefined for a seed without the number of a run. */
export function seedOptionText(seed: string): string | undefined {
  return isNumberedSeed(seed) ? `--seed=${seed} means ${seedText(seed)}` : undefined;
}
