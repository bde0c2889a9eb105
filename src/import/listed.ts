import { listText } from "../result/text/listed.ts";

/** Maximum number of names in a note. */
const NAMES_MAX = 6;

/** Names in a row; only the first of many. */
export const listed = (names: readonly string[]): string => listText(names, NAMES_MAX);
