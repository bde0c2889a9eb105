import { createRequire } from "node:module";
import type { main } from "./main.ts";
import { tuneV8 } from "./tune-v8.ts";

/** Loads the command line. The build writes it beside this module as one script, which loads faster than modules do. */
export function load(): { main: typeof main } {
  tuneV8();
  return createRequire(import.meta.url)("./command-line.cjs");
}
