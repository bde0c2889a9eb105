/** A file or folder of this package. Both compiled and bundled modules are two folders below its root. */
export function inPackage(path: string): URL {
  return new URL(`../../${path}`, import.meta.url);
}
