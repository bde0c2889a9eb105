import { realpathSync, statSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { loadAny } from "../../../scenario/load.ts";
import { DISK, type Disk, type FileBytes } from "../../../scenario/read/disk.ts";
import { FilesRead } from "../../../scenario/read/files-read.ts";
import { GIVEN_GALLERY } from "../messages.ts";
import type { OtherFile } from "./protocol.ts";

interface LocalFile extends Omit<OtherFile, "stamp"> {
  readonly path: string;
}

/** The files that a scenario extends or measures. Only those in its own folder and in the gallery may be read. */
export class OtherFiles {
  private readonly scenario: string;
  private files: readonly LocalFile[] = [];
  private stamps: string | undefined;

  constructor(scenario: string) {
    this.scenario = scenario;
  }

  /** Pages ask every second, so the scenario is only read again after a change. */
  list(): (LocalFile & OtherFile)[] {
    const stamps = [this.scenario, ...this.files.map(({ path }) => path)].map(stampOf).join();
    if (stamps !== this.stamps) this.files = filesOf(this.scenario, this.files);
    this.stamps = stamps;
    return this.files.map((file) => ({ ...file, stamp: file.why === undefined ? stampOf(file.path) : "" }));
  }
}

function stampOf(path: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(path);
    return `${ino}-${size}-${ctimeMs}`;
  } catch {
    return "";
  }
}

function filesOf(scenario: string, before: readonly LocalFile[]): LocalFile[] {
  const folder = dirname(scenario);
  const found = new Map<string, LocalFile>();
  // The page knows files by their paths from this folder, so the gallery appears as a folder in it.
  const gallery = join(folder, GIVEN_GALLERY);
  const realPath = (path: string) =>
    `${path}${sep}`.startsWith(gallery + sep) ? join(DISK.gallery, relative(gallery, path)) : path;
  const read = (wanted: string, sizeMax: number): FileBytes => {
    const path = realPath(wanted);
    if (wanted === scenario) return DISK.read(path, sizeMax);
    const name = relative(folder, wanted).split(sep).join("/");
    const file = isWithin(path === wanted ? folder : DISK.gallery, path)
      ? DISK.read(path, sizeMax)
      : { why: "is outside the folder of the file that was opened" };
    found.set(name, { name, path, ...("why" in file ? { why: file.why } : {}) });
    return file;
  };
  const disk: Disk = { ...DISK, gallery, read, namesIn: (path) => DISK.namesIn(realPath(path)) };
  const { ok } = loadAny({ file: scenario, filesRead: new FilesRead(disk) });
  // Reading stops at a problem, but the page needs the remaining files again as soon as the problem is mended.
  for (const { name, why } of ok ? [] : before)
    if (why === undefined && !found.has(name)) read(join(folder, name), Number.POSITIVE_INFINITY);
  return [...found.values()];
}

/** Whether a file really lies in a folder: a link may lead out of it. */
function isWithin(folder: string, path: string): boolean {
  try {
    return realpathSync(path).startsWith(realpathSync(folder) + sep);
  } catch {
    return path.startsWith(folder + sep);
  }
}
