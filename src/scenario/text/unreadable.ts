export function tooLargeText(size: number, sizeMax: number): string {
  return `is too large: ${(size / 1e6).toFixed(1)} MB, at most ${sizeMax / 1e6} MB are read`;
}

/** The reason why a file cannot be read, from an error of the file system. */
export function whyUnreadable(error: unknown): string {
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  switch (code) {
    case "ENOENT":
    case "ENOTDIR":
      return "does not exist";
    case "EACCES":
    case "EPERM":
      return "cannot be read: permission denied";
    case "ENAMETOOLONG":
      return "has too long a name";
    default:
      return `cannot be read${typeof code === "string" ? ` (${code})` : ""}`;
  }
}
