import { sort } from "d3-array";
import { countText } from "../../../result/number-text.ts";

/** All notes of one kind, the worst first. A large system can have thousands. */
export type KindOfNote = readonly string[];

/** A note, and how bad its problem is, to compare it with others of its kind. */
export interface WeighedNote {
  readonly text: string;
  readonly weight: number;
}

export const worstFirst = (notes: readonly WeighedNote[]): KindOfNote =>
  sort(notes, ({ weight }) => -weight).map(({ text }) => text);

/** One line for a kind of note: the worst example, and the number of the others. */
export function lineFor([worst, ...others]: KindOfNote): string[] {
  if (worst === undefined) return [];
  return [others.length === 0 ? worst : `${worst} (and ${countText(others.length)} more like this)`];
}
