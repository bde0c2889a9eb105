import { sep } from "node:path";

/** A path with forward slashes. Windows accepts them, too, and no shell needs quotes around them. */
export const portablePath = (path: string): string => path.replaceAll(sep, "/");
