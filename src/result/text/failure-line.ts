import { columnsOf, plainLine } from "./terminal-text.ts";

/** Ids begin in this column of a terminal, unless the failure's name is too long for that. */
const ID_COLUMN = 51;

/**
 * A failure on a terminal: its name, and the id that `--only` and the key `failures` take.
 *
 * @param indent number of columns before this text
 */
export function failureLine(label: string, id: string, indent: number): string {
  const name = plainLine(label);
  return `${name}${" ".repeat(Math.max(2, ID_COLUMN - indent - columnsOf(name)))}id: ${plainLine(id)}`;
}
