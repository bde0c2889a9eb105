/** For tests of a shell, signals, named pipes, symbolic links or the modes of files. */
export const IS_UNIX = process.platform !== "win32";

/** For tests of what only Linux has, such as /proc and /dev/full. */
export const IS_LINUX = process.platform === "linux";
