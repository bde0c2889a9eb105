// A question as text: in the page's address, on a command line.

/** "#access.servers=560&faults.0.for=30s" */
export const hashOf = (sets) => `#${sets.map(encodeURIComponent).join("&").replaceAll("%3D", "=")}`;

/** The overrides in an address; none if it links to a section or only to a time. Wrong names are kept, so that the reader sees the error. */
export function setsIn(hash) {
  const parts = hash
    .slice(1)
    .split("&")
    .filter((part) => !part.startsWith("at="));
  try {
    const sets = parts.map(decodeURIComponent);
    return sets.every((set) => /^[^=]+=/.test(set)) ? sets : [];
  } catch {
    return [];
  }
}

export const isInAddress = (sets) => hashOf(setsIn(location.hash)) === hashOf(sets);

/** Makes overrides the page's address, as a step that Back undoes. */
export function putInAddress(sets) {
  if (isInAddress(sets)) return;
  history.pushState(null, "", sets.length === 0 ? location.pathname + location.search : hashOf(sets));
}

/** Quotes a word for a POSIX shell. */
const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** The command of the report's run with other overrides. They replace earlier values of the same keys. */
export function commandOf(command, sets) {
  const paths = sets.map((set) => set.slice(0, set.indexOf("=") + 1));
  const kept = command.replace(/ --set (?:'(?:[^']|'\\'')*'|\S+)/g, (flag) => {
    const word = flag.slice(" --set ".length).replace(/^'/, "");
    return paths.some((path) => word.startsWith(path)) ? "" : flag;
  });
  return `${kept}${sets.map((set) => ` --set ${quoted(set)}`).join("")}`;
}
