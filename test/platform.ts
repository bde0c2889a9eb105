import { existsSync } from "node:fs";

/** For tests of a shell, signals, named pipes, symbolic links or the modes of files. */
export const IS_UNIX = process.platform !== "win32";

/** For tests of what only Linux has, such as /proc and /dev/full. Some sandboxes lack these, too. */
export const IS_LINUX = process.platform === "linux" && ["/proc/self/stat", "/dev/full"].every(existsSync);

/** The only time limit of tests. It finds a test that hangs, and spares a test on a slow and busy machine. */
export const HANG_MS = 900_000;
