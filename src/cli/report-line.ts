import { visible } from "./terminal/terminal.ts";

/** Names the page that a command wrote. It precedes the commands that end an output. */
export const reportLine = (path: string, hasCsv = true): string =>
  `Report: ${visible(path)} (${hasCsv ? "JSON and CSV files are" : "a JSON file is"} in the same folder)`;
