import seedrandom from "seedrandom";

export interface Dice {
  chance(probability: number): boolean;
  between(low: number, high: number): number;
  pick<const Options extends readonly unknown[]>(...options: Options): Options[number];
}

/** Each subject of a system has its own random numbers, so a change to one subject leaves the others as they are. */
export function diceOf(system: number, subject: string): Dice {
  const uniform = seedrandom(`${system}/${subject}`);
  return {
    chance: (probability) => uniform() < probability,
    between: (low, high) => low + (high - low) * uniform(),
    pick: (...options) => options[Math.floor(uniform() * options.length)],
  };
}
