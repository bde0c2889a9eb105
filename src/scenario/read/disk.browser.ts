import type { Disk } from "./disk.ts";

/** A browser has no files but those that a page passes to it. */
export const DISK: Disk = {
  gallery: "",
  read: () => ({ why: "does not exist" }),
  chunksOf: () => () => [],
  namesIn: () => [],
};
