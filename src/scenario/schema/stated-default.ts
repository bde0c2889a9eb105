/** The default of an optional key that has no value in the schema, and the key's description without the clause that states it. */
export interface StatedDefault {
  readonly value: string;
  readonly meaning: string;
}

const MARKED = /\[\[(.+)\]\]/;
const BEFORE_CLAUSE = /(?<!\.)(?=[;.] )/;

/** Reads a description that may mark a default in a clause of its own: "Number of pods; [[no limit]] by default". */
export function readDescription(marked: string): { description: string; stated?: StatedDefault } {
  const value = MARKED.exec(marked)?.[1];
  if (value === undefined) return { description: marked };
  const others = marked.split(BEFORE_CLAUSE).filter((clause) => !MARKED.test(clause));
  return { description: marked.replace(MARKED, "$1"), stated: { value, meaning: others.join("") } };
}
